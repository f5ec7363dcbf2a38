/** Keeps the checkpoints of a search in memory, and compares the results of resumed searches. */

import type { Checkpoint, searchOf } from '../../explore/exhaustive/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'

/** Copies a checkpoint, whose image otherwise aliases the engine's memory. */
export const copyCheckpoint = ({ image, ...rest }: Checkpoint): Checkpoint => ({
  ...structuredClone(rest),
  image: { ...image, tables: image.tables.slice(), states: image.states.slice(), log: image.log.slice() },
})

/** The report and the counterexamples of a search that has ended, without measurements. */
export function comparableResult(search: ReturnType<typeof searchOf>, properties: readonly AnyProperty[]) {
  const { storage: _, handlerCalls: __, fastest: ___, resumed: ____, lookups: _____, ...report } = search.report()
  const violated = report.findings.filter(({ length }, i) => length !== undefined && !isReachability(properties[i]!))
  return { report, traces: violated.map(({ property }) => search.counterexample(property, { modelFile: null })) }
}
