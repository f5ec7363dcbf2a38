/** Finds the results that a specification does not look at. */
import { isBuiltInOperation, isRefusedSwap } from '../history/built-in.js'
import { countsNoChange, isZeroValue, reportsFailure } from '../history/formats/index.js'
import { sameValue, showValue } from '../history/index.js'
import type { Call, OperationSpecification, SequentialSpecification } from '../history/specification.js'
import type { CheckedHistory } from './checked-history.js'

interface IgnoredResults {
  /** One for each kind of operation, with its first occurrence, because the verdict does not cover those results. */
  readonly notes: readonly string[]
  /** Describes an ignored result which says that its operation failed. No verdict is reliable then. */
  readonly failure?: string
}

/** O(events). */
export function findIgnoredResults<State>(
  { view, placeOf, findOwnDoubt }: CheckedHistory,
  { operations }: SequentialSpecification<State>,
): IgnoredResults {
  const notes = new Map<string, string>()
  let failure: string | undefined
  view.forEachSuccess((at, invoked) => {
    const [input, output] = [view.valueAt(invoked) ?? null, view.valueAt(at) ?? null]
    // Most operations echo their input.
    if (output === null || output === input || failure !== undefined) return
    const f = view.nameAt(at)
    if (!Object.hasOwn(operations, f) || isResultChecked(operations[f]!, { f, input, output, status: 'ok' })) return
    if (sameValue(input, output)) return
    if (reportsFailure(output) || (f === 'cas' && typeof output === 'object' && countsNoChange(output)))
      failure = `${f} (${placeOf(at)}) is ok, but its result ${showValue(output)} says otherwise; mark it as fail if it had no effect, or info if that is unknown`
    // Go fills the unused result of a write with a zero value.
    else if (!notes.has(f) && !(findOwnDoubt !== undefined && isZeroValue(output)))
      notes.set(f, `results of ${f} are not judged, such as ${showValue(output)} in ${placeOf(at)}`)
  })
  return failure === undefined ? { notes: [...notes.values()] } : { notes: [], failure }
}

function isResultChecked<State>(rules: OperationSpecification<State>, call: Call): boolean {
  const isFlag = call.output === true || call.output === 1 || isRefusedSwap(call.output)
  if (call.f === 'cas' && isBuiltInOperation(rules) && !isFlag) return false
  return rules.observes?.(call) ?? rules.kind !== 'write'
}
