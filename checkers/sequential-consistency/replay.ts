/** Confirms an order that a search has found, by the definition of sequential consistency alone. */
import type { OperationIndex } from '../linearizability/explanation/index.js'
import { findReplayFlaw, type OrderFlaw, type Problem } from '../linearizability/search/index.js'

/**
 * Returns why the order breaks a process's own order or the specification, or `undefined` if it does neither.
 * @throws Interrupted if the caller requests a stop
 */
export function findSequentialFlaw<State>(
  problems: readonly Problem<State>[],
  order: readonly OperationIndex[],
): OrderFlaw | undefined {
  const latestOfProcess = new Map<number, number>()
  const orders = problems.map((): number[] => [])
  for (const { object, at } of order) {
    const { f, process, invoked } = problems[object]!.operations[at]!
    if (invoked < (latestOfProcess.get(process) ?? -1)) return { type: 'misplaced', f }
    latestOfProcess.set(process, invoked)
    orders[object]!.push(at)
  }
  for (const [object, problem] of problems.entries()) {
    const flaw = findReplayFlaw(problem, orders[object]!)
    if (flaw) return flaw
  }
  return undefined
}
