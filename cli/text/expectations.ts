/** Words for expectations: those of a configuration, with the levels of a lattice collapsed, and those of one verdict. */

import type { PropertyVerdict } from '../../explore/index.js'
import { type Expected, expectationIn } from '../../properties/internal.js'
import { type AnyProperty, expectationOf, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { levelsAmong, type Strongest, weakestAmong } from '../../properties/oracles/lattices/index.js'
import { inheritedText } from '../../runner/check/counterexamples/index.js'
import { expectedViolationReason, type Target } from '../../runner/loading/index.js'
import { propertyTitle } from '../../traces/index.js'
import { count } from '../../traces/render/index.js'

/** Why the suite expects levels to be violated in this configuration, if it does. */
export const levelsReason = (suite: Suite, config: string): string | undefined =>
  levelsAmong(propertiesFor(suite, config)).find((level) => expectationOf(level, config) === 'refuted')?.refuted?.[
    config
  ]

/** The weakest levels with this expectation stand for the rest. Example: `'causal' and 2 stronger levels`. */
export function levelsText(suite: Suite, config: string, type: Expected['type']): string | undefined {
  const levels = levelsAmong(propertiesFor(suite, config))
  const some = levels.filter((level) => expectationIn(suite, level, config).type === type)
  if (some.length === 0) return undefined
  const weakest = weakestAmong(levels, some).map((level) => `'${level}'`)
  const stronger = some.length - weakest.length
  return weakest.join(', ') + (stronger === 0 ? '' : ` and ${count(stronger, 'stronger level')}`)
}

/** The named configurations in which the property has this expectation, each with the reason. */
export const reasonsByConfig = (
  suite: Suite,
  property: AnyProperty,
  type: 'violated' | 'may-be-violated',
): [config: string, because: string][] =>
  (property.only ?? Object.keys(suite.protocol.definition.configs)).flatMap((config): [string, string][] => {
    const expected = expectationIn(suite, property, config)
    return expected.type === type ? [[config, expected.because]] : []
  })

/** Other operations may violate a level that these passed. Examples: `causal, for this workload`, `none`. */
export const passedLevelsText = ({ levels }: Strongest): string =>
  levels.length === 0 ? 'none' : `${levels.join(' and ')}, for this workload`

export function partitionLevels({ properties }: Suite) {
  const levels = levelsAmong(properties)
  return { levels, others: properties.filter((property) => !levels.includes(property)) }
}

const EXCEPTIONS = [
  ['violated', 'expected to violate'],
  ['may-be-violated', 'may violate'],
  ['undeclared', 'no expectation for'],
] as const

/**
 * What the suite declares for a configuration. Example: `expected to violate 'agreement'`. It names no level that holds, which a
 * reader would credit to the design, although it may hold only for the few operations of this configuration.
 */
export function expectationText(suite: Suite, config: string): string {
  const properties = propertiesFor(suite, config)
  const levels = levelsAmong(properties)
  const exceptions = EXCEPTIONS.flatMap(([type, lead]) => {
    const titles = properties
      .filter((property) => !levels.includes(property) && expectationIn(suite, property, config).type === type)
      .map((property) => `'${propertyTitle(property)}'`)
    const names = titles.concat(levelsText(suite, config, type) ?? [])
    return names.length === 0 ? [] : `${lead} ${names.join(', ')}`
  })
  return exceptions.join('; ') || 'expected to pass'
}

/** Example: ` (inherited from quorum-store)`. Empty if the expectation is the suite's own. */
export const inheritedNote = ({ inherited }: Pick<PropertyVerdict, 'inherited'>): string =>
  inherited === undefined ? '' : ` (${inheritedText(inherited)})`

/** For a property that holds: the violation that its suite expects or inherits, if any. */
export function missingViolationText(property: PropertyVerdict, { target }: { readonly target: Target }): string {
  if (property.verdict !== 'valid') return ''
  const because = expectedViolationReason(target, property)
  return because === undefined ? inheritedNote(property) : `, but a violation was expected: ${because}`
}
