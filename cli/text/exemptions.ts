/** The properties that a suite waives or gives up, each with the author's reason. */

import { expectationIn, expectedReason } from '../../properties/internal.js'
import { isAcceptance } from '../../properties/kinds/accepted-anomalies/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import type { TargetOutcome } from '../../runner/check/index.js'
import { configName } from '../../runner/loading/index.js'
import { propertyTitle } from '../../traces/index.js'

export interface Exemption {
  readonly title: string
  /** Example: `accepted anomaly in cached`. */
  readonly status: string
  readonly reason: string
}

export const EXEMPTIONS_TITLE = 'Waivers and accepted anomalies'

/** Covers every named configuration, checked or not, and the unnamed ones among `checked`. */
export function exemptionsOf(suite: Suite, checked: readonly TargetOutcome[] = []): Exemption[] {
  const { waived = {}, acceptedAnomalies = {}, properties, protocol } = suite
  const configs = new Map<string, string | object>([
    ...Object.keys(protocol.definition.configs).map((name) => [name, name] as const),
    ...checked.flatMap(({ target, world }) => (world ? [] : [[configName(target), target.config] as const])),
  ])
  const waivers = properties
    .filter(({ name }) => Object.hasOwn(waived, name))
    .map((each) => ({ title: propertyTitle(each), status: 'waived lemma, not checked', reason: waived[each.name]! }))
  const anomalies = properties
    .filter(({ name }) => Object.hasOwn(acceptedAnomalies, name))
    .flatMap((property) => {
      const byReason = Map.groupBy(configs.keys(), (name) => {
        const expected = expectationIn(suite, property, configs.get(name)!)
        return isAcceptance(expected) ? expectedReason(expected)!.replace(/^accepted: /, '') : undefined
      })
      byReason.delete(undefined)
      const title = propertyTitle(property)
      if (byReason.size === 0) return [{ title, status: 'accepted anomaly in no named configuration', reason: '' }]
      return [...byReason].map(([reason, names]) => ({
        title,
        status: `accepted anomaly${names.length === configs.size ? '' : ` in ${names.join(', ')}`}`,
        reason: reason!,
      }))
    })
  return [...waivers, ...anomalies]
}
