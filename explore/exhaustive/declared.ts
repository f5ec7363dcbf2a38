/** Searches of the configurations that a suite declares as `exhaustive`, and their recorded counts. */
import { isLiveness, isReachability } from '../../kernel/base/property-kinds/index.js'
import { type Exhaustive, exhaustiveProperties, exhaustiveSystem } from '../../properties/internal.js'
import type { AnyProperty, PlantedBug, Suite } from '../../properties/kinds/index.js'
import type { Reductions } from './explicit/reduction/index.js'
import type { SearchReport } from './explicit/search-report.js'
import { type ProtocolChecker, type ProtocolSearchOptions, protocolChecker } from './model/protocol-instance.js'

/** Returns the default reductions. Liveness checking permits none. */
export function reductionsFor(properties: readonly AnyProperty[], exhaustive: Exhaustive | undefined): Reductions {
  const isSafetyOnly = !properties.some(isLiveness)
  return { obsolete: isSafetyOnly, symmetry: isSafetyOnly && exhaustive?.symmetry === true }
}

/** Creates the search that `faultline exhaust --config` runs for a protocol or one of its planted bugs. */
export function declaredSearch(
  suite: Suite,
  bug: PlantedBug | null,
  exhaustive: Exhaustive,
  more: ProtocolSearchOptions = {},
): ProtocolChecker {
  const properties = exhaustiveProperties(suite, exhaustive)
  return protocolChecker(bug?.protocol ?? suite.protocol, properties, {
    system: exhaustiveSystem(suite.protocol, exhaustive),
    reductions: reductionsFor(properties, exhaustive),
    ...(bug === null ? {} : { until: bug.caughtBy }),
    ...more,
  })
}

export function recordedCountsOf(
  { distinct, generated, statesPerDepth, findings, until }: SearchReport,
  properties: readonly AnyProperty[],
): NonNullable<Exhaustive['found']> {
  const lengths = properties.flatMap(({ name, kind }) => {
    const length = findings.find(({ property }) => property === name)?.length
    const isRelevant = !isReachability({ kind }) && (until === undefined || until === name)
    return isRelevant && length !== undefined ? [length] : []
  })
  const length = lengths.length === 0 ? {} : { length: Math.min(...lengths) }
  return { distinct, generated, depth: statesPerDepth.length, ...length }
}
