/** Options of a property that list configurations by name. Such a list says nothing about a configuration that has none. */

import { listText } from '../../../kernel/base/index.js'
import type { Conditions } from '../conditions.js'

type PropertyListOption = 'only' | 'expectation' | 'refuted'
/** The options of a property, or of its suite, that may list configurations by name. */
export type ListOption = PropertyListOption | 'acceptedAnomalies'

/** The property's options that list names. A list that expects no violation anywhere leaves nothing open, and is left out. */
export function listOptionsOf(property: Conditions): ListOption[] {
  const { appliesTo, expectation, refutedBecause } = property
  const isOpen: Record<PropertyListOption, boolean> = {
    only: appliesTo === undefined && property.only !== undefined,
    expectation: typeof expectation === 'object' && Object.values(expectation).some((each) => each?.type !== 'holds'),
    refuted: refutedBecause === undefined && Object.values(property.refuted ?? {}).some(Boolean),
  }
  return (Object.keys(isOpen) as PropertyListOption[]).filter((option) => isOpen[option])
}

/** Explains why a violation in a configuration without a name is `unknown`, and what would decide it. */
export function functionAdvice(lists: readonly ListOption[]): string {
  const options = listText(lists.map((option) => `\`${option}\``))
  const [verb, request] = lists.length === 1 ? ['lists', 'it as a function'] : ['list', 'them as functions']
  return `${options} ${verb} only named configurations. To say whether this violation is a failure, write ${request} of the configuration`
}

/** The options that cannot speak of the configuration of this expectation, because they list names. */
export const silentLists = (expected: {
  readonly type: string
  readonly lists?: readonly ListOption[]
}): readonly ListOption[] => expected.lists ?? []
