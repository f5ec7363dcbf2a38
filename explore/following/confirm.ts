/**
 * Confirms a violation of a smaller configuration in the requested one. A smaller cluster may break a property that the
 * requested one keeps, for example because its quorums do not intersect, so only a run of the requested one is evidence.
 */
import { isLiveness, isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { type AnyView, catchModelError, type Run } from '../../kernel/index.js'
import type { LivenessProperty } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { settle } from '../../traces/follow/index.js'
import { systemOf, type Trace, traceKind } from '../../traces/index.js'
import { embeddings } from '../../traces/shrink/index.js'
import type { Judge } from '../judging/judge.js'
import { type LassoRun, lassoFlaw } from '../liveness/graph/index.js'

/** Whether a counterexample that was recorded in another configuration also occurs in the judge's system. */
export function confirmTrace(trace: Trace, property: AnyProperty, judge: Judge): boolean {
  const smaller = systemOf(trace, judge.system.cluster.protocol)
  const { run } = traceKind(trace).replayEnabled(trace, smaller)
  if (trace.lasso === undefined || !isLiveness(property)) return confirmViolation(run, property, judge) !== undefined
  // A machine's run starts with a step that its trace omits.
  const start = trace.lasso.start + run.length - trace.steps.length
  return confirmLasso({ run, start }, property, judge)
}

/** Returns a run of the judge's system that follows `run` and violates the safety property, if one is found. */
export function confirmViolation(run: Run, property: AnyProperty, judge: Judge): Run | undefined {
  for (const embedded of embeddings(run, judge.system)) {
    const end = catchModelError(() => {
      if (isQuiescenceProperty(property)) settle(embedded, () => judge.isQuiescent(embedded.last, property))
      return judge.failsAt(embedded, property)
    })
    if (typeof end === 'number') return embedded.prefix(end)
  }
  return undefined
}

/** Whether a fair behaviour of the judge's system is found that follows the lasso and violates the property. */
function confirmLasso({ run, start }: LassoRun, property: LivenessProperty<AnyView>, judge: Judge): boolean {
  for (const embedded of embeddings(run, judge.system)) {
    // The cycle may be as long as the original one, empty, or closed by the continuation.
    const isClosed = (): boolean => {
      const last = embedded.last.join()
      const repeated = embedded.states.flatMap((state, i) => (state.join() === last ? [i] : []))
      const starts = [embedded.length - (run.length - start), ...repeated].filter((i) => i >= 0)
      return starts.some((i) => lassoFlaw({ run: embedded, start: i }, property, judge) === undefined)
    }
    if (catchModelError(() => settle(embedded, isClosed)) === true) return true
  }
  return false
}
