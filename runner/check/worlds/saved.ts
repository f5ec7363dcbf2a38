/**
 * Finds the generated worlds and the raised bounds in which earlier checks of a suite saved a failure. An entry that the suite's
 * limits now rule out is set aside, since no check would replay it again.
 */
import { resolve } from 'node:path'
import { canonicalText, catchModelError, type Json, ModelError, toJson } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import type { AnyProperty, Suite } from '../../../properties/kinds/index.js'
import { boundLimitsOf, isWithinBounds, isWithinLimits } from '../../../properties/kinds/world-limits/index.js'
import type { Target } from '../../loading/targets.js'
import { type DatabaseEntry, modelFileOf, readEntries, retireEntry } from '../saved-failures/entries.js'
import { isSameConfig } from '../saved-failures/match-target.js'
import { RaisableBounds } from './raised-target.js'

export interface SavedWorld {
  /** The fields that differ from the first configuration. */
  readonly config: Readonly<Record<string, Json>>
  /** The fields of the counterexample, which shrinking may have made smaller. */
  readonly smallest: Readonly<Record<string, Json>>
  readonly property: string
  /** Sets the entry aside. */
  retire(): void
}

const entriesOf = ({ reference, protocol }: Target): DatabaseEntry[] =>
  readEntries().filter((entry) => {
    const { trace } = entry
    const file = modelFileOf(entry)
    const isOfFile = file !== null && resolve(file) === reference.file
    return isOfFile && trace.protocol === protocol.name && trace.variant === protocol.variant
  })

/** Those of `properties` whose check shows a violation. A failed assertion is no property of the suite, and shows in the check of any. */
export function propertiesShowing(
  violated: string | undefined,
  suite: Suite,
  properties: readonly AnyProperty[],
): AnyProperty[] {
  const isListed = suite.properties.some(({ name }) => name === violated)
  return properties.filter(({ name }) => !isListed || name === violated)
}

export function savedWorldsOf(lead: Target): SavedWorld[] {
  const { protocol, suite } = lead
  const first = toJson(Object.values(protocol.definition.configs)[0]!) as Readonly<Record<string, Json>>
  return entriesOf(lead).flatMap((entry) => {
    const { trace } = entry
    if (!trace.origin.world) return []
    const smallest = trace.config.value as Readonly<Record<string, Json>>
    const whole = { ...smallest, ...trace.config.instead }
    const changed = Object.entries(whole).filter(
      ([field, value]) => !(field in first) || canonicalText(value) !== canonicalText(first[field]!),
    )
    const config = Object.fromEntries(changed)
    const cluster = catchModelError(() => buildCluster(protocol, { config }))
    const exceedsBounds = !(cluster instanceof ModelError) && !isWithinBounds(suite, cluster.budgets)
    if (isWithinLimits(whole, suite.worlds || {}) && !exceedsBounds)
      return { config, smallest, property: trace.property.name, retire: () => retireEntry(entry) }
    retireEntry(entry)
    return []
  })
}

/** One target for each saved failure that needs higher bounds than the configuration has. The check itself replays any other. */
export function savedRaisedTargetsOf(config: Target): Target[] {
  const { suite, properties } = config
  return entriesOf(config).flatMap((entry) => {
    const { origin, property } = entry.trace
    if (origin.raised === undefined || !isSameConfig(origin.raised.config, config.config)) return []
    const judged = propertiesShowing(property.name, suite, properties)
    const bounds = new RaisableBounds(config)
    const limits = boundLimitsOf(suite)
    const needed = Object.entries(origin.raised.bounds).filter(
      ([name, value]) => value > (bounds.declared[name as keyof typeof bounds.declared] ?? Infinity),
    )
    if (judged.length === 0 || (needed.length === 0 && origin.raised.nodes === undefined)) return []
    const isRuledOut = needed.some(([name, value]) => value > (limits[name] ?? Infinity))
    const target = isRuledOut ? undefined : bounds.raise(origin.raised.bounds, judged, origin.raised.nodes)
    if (target === undefined) retireEntry(entry)
    return target ?? []
  })
}
