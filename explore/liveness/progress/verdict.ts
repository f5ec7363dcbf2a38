/** The verdict on a property whose stall is not proved to be a violation. */
import { isLiveness, isPersistence } from '../../../kernel/base/property-kinds/index.js'
import { type UnknownVerdict, unknownVerdict } from '../../judging/unknown-cause.js'

/** `error` is the message of a model error that kept the probe from going on, and `wait` describes an undecided wait. */
export function noProgressVerdict(property: { readonly kind: string }, error?: string, wait?: string): UnknownVerdict {
  if (wait !== undefined && error === undefined) return unknownVerdict('no-progress', wait)
  const goal = isPersistence(property)
    ? 'way to stay at the goal'
    : isLiveness(property)
      ? 'way to the goal'
      : 'quiescent state that satisfies it'
  const reason = `no progress: a run reaches a state from which no ${goal} was found, even with fresh timeouts and no more faults`
  return unknownVerdict(
    'no-progress',
    error === undefined ? reason : `${reason}; further on, the model fails: ${error}`,
  )
}
