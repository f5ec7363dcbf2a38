/**
 * Tells the errors with which the engine reports faulty code from those of the same classes that code creates on purpose.
 * Only the second kind passes through the global constructors.
 */

const DEFECT_CLASSES = [TypeError, ReferenceError]
const STACK_OVERFLOW = 'Maximum call stack size exceeded'
/** Temporal reports a missing field of its input as a `TypeError`, with this prefix. */
const INVALID_TEMPORAL_INPUT = 'Temporal error: '
const constructed = new WeakSet<object>()

/** Records an error that the engine did not raise in this node. */
export function markConstructed<T extends object>(error: T): T {
  constructed.add(error)
  return error
}

/** Other errors of the engine, such as those of `JSON.parse` and `BigInt`, usually report bad data. */
export function isProgrammingError(error: unknown): error is Error {
  if (!(error instanceof Error) || constructed.has(error)) return false
  if (error instanceof RangeError) return error.message === STACK_OVERFLOW
  if (error.message.startsWith(INVALID_TEMPORAL_INPUT)) return false
  return DEFECT_CLASSES.some(({ prototype }) => Object.getPrototypeOf(error) === prototype)
}

export function installErrorClasses(): void {
  for (const Native of DEFECT_CLASSES) {
    function Marking(...args: unknown[]): Error {
      return markConstructed(Reflect.construct(Native, args, new.target ?? Marking))
    }
    Object.defineProperties(Object.setPrototypeOf(Marking, Error), Object.getOwnPropertyDescriptors(Native))
    Object.assign(Native.prototype, { constructor: Marking })
    Object.assign(globalThis, { [Native.name]: Marking })
  }
}
