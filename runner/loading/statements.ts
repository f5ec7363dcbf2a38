/**
 * Derives the suite that an author would have after stating some assumptions, so that a check can try a piece of advice before it
 * gives it. The statements are plain data in the target's reference, from which each worker derives the same suite.
 */
import { isDeepEqual } from '../../explore/vary/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import { withDurableSends, withMaxDelay, withOptions } from '../../kernel/protocol/assumed/index.js'
import { adaptProperty, ofMachine } from '../../properties/internal.js'
import { type AllowedWaits, isDeadlockProperty, noDeadlockAllowing } from '../../properties/kinds/deadlock/index.js'
import { withAcceptedAnomaly } from '../../properties/kinds/giving-up/index.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import { withProtocol } from '../../properties/kinds/origin/index.js'
import type { WorldLimits } from '../../properties/kinds/world-limits/index.js'

type Config = Readonly<Record<string, unknown>>

export interface Statements {
  /** The roles that get `durableSends: true`. */
  readonly durableSends?: readonly string[]
  /** The clock's `maxDelay`. */
  readonly maxDelay?: number
  /** Limits that are added to the suite's `worlds`. */
  readonly limits?: WorldLimits
  /**
   * Fields that a rule in `conflict` relates. Only the author knows that rule, so the strictest one stands in for it: their values
   * occur together only as they do in a named configuration.
   */
  readonly related?: readonly string[]
  /** The fairness that a liveness property of a machine states. */
  readonly fairness?: { readonly property: string; readonly weak: readonly string[] }
  /** A simulation's `programmingErrors: false`. */
  readonly allowsProgrammingErrors?: true
  /** Edits of `mayWait`. */
  readonly waits?: readonly AllowedWaits[]
  /** A property that is added to `acceptedAnomalies`. */
  readonly accepted?: string
}

/** Whether some named configuration has all of these values together. One with higher budgets has the lower ones too. */
export function occurTogether({ definition }: AnyProtocol, config: Config, fields: readonly string[]): boolean {
  const isIn = (named: Config, field: string): boolean =>
    'budgets' in (definition.fields?.[field] ?? {})
      ? Object.entries(Object(config[field])).every(([name, most]) => Number(most) <= (Object(named[field])[name] ?? 0))
      : isDeepEqual(config[field], named[field])
  return Object.values(definition.configs).some((named) => fields.every((field) => isIn(named as Config, field)))
}

/** Adds limits to those of the option `worlds`. Of two limits on one size, the added one stands. */
export function withLimits(stated: WorldLimits, added: WorldLimits): WorldLimits {
  const merged = Object.entries(added).map(([field, limit]) => {
    const before = stated[field]
    return [field, typeof limit === 'object' && typeof before === 'object' ? { ...before, ...limit } : limit]
  })
  return { ...stated, ...Object.fromEntries(merged) }
}

function protocolAssuming(original: AnyProtocol, statements: Statements): AnyProtocol {
  const { durableSends = [], maxDelay, related, allowsProgrammingErrors } = statements
  const { conflict, runtime } = original.definition
  let protocol = allowsProgrammingErrors ? withOptions(original, runtime!.programmingErrors!.allow()) : original
  protocol = durableSends.reduce(withDurableSends, protocol)
  if (maxDelay !== undefined) protocol = withMaxDelay(protocol, maxDelay)
  if (related === undefined) return protocol
  return withOptions(protocol, {
    conflict: (config) => (occurTogether(original, config, related) ? conflict?.(config) : 'the settings are mixed'),
  })
}

/** Returns `undefined` unless the statements change this property of a machine. */
function propertyAssuming(
  { definition }: AnyProtocol,
  property: AnyProperty,
  { fairness, waits }: Statements,
): AnyProperty | undefined {
  const changed = (changes: object): AnyProperty =>
    adaptProperty(definition.machine!, { ...ofMachine(property), ...changes })
  if (property.name === fairness?.property) return changed({ fairness: { weak: fairness.weak } })
  return waits !== undefined && isDeadlockProperty(property) ? changed({ holds: noDeadlockAllowing(waits) }) : undefined
}

const derivedSuites = new WeakMap<Suite, Map<string, Suite>>()

/** Equal statements give the same suite, so that the jobs of one trial share their caches. */
export function suiteAssuming(suite: Suite, statements: Statements | undefined): Suite {
  if (statements === undefined) return suite
  const known = derivedSuites.getOrInsertComputed(suite, () => new Map())
  return known.getOrInsertComputed(JSON.stringify(statements), () => {
    const protocol = protocolAssuming(suite.protocol, statements)
    const derived = protocol === suite.protocol ? suite : withProtocol(suite, protocol)
    // The built-in properties of real code read the program of the protocol that made them.
    const builtIn = (protocol.definition.runtime?.properties ?? []) as Suite['properties']
    const { limits, accepted } = statements
    const properties = derived.properties.map(
      (each) => propertyAssuming(protocol, each, statements) ?? builtIn.find(({ name }) => name === each.name) ?? each,
    )
    const stated = { ...derived, properties, ...(limits && { worlds: withLimits(suite.worlds || {}, limits) }) }
    return accepted === undefined ? stated : withAcceptedAnomaly(stated, accepted)
  })
}
