/**
 * Detects a step of a simulated program that is stuck inside the engine, where the program's own countdown does not run.
 * A worker publishes the number of its running step in shared memory, and the thread that owns the worker watches it.
 */

/** Global, because a model may use its own copy of Faultline. */
const HEARTBEAT = Symbol.for('faultline.heartbeat')
const holder = globalThis as { [HEARTBEAT]?: Int32Array }

/** The heartbeat while no step runs. */
export const BETWEEN_STEPS = 0
/** Longer than the limits inside the sandbox, whose messages are more precise. */
const STALL_SECONDS = 30

export const STALL_MESSAGE =
  `a step did not end within ${STALL_SECONDS} s, inside one call of a built-in function. Look for a regular expression ` +
  'that backtracks, such as /(a+)+$/, or for an operation on a very large value'

export const createHeartbeat = (): Int32Array => new Int32Array(new SharedArrayBuffer(4))

export function publishHeartbeat(heartbeat: Int32Array): void {
  holder[HEARTBEAT] = heartbeat
}

/** Outside a worker, nothing watches the result. */
export const ownHeartbeat = (): Int32Array => holder[HEARTBEAT] ?? new Int32Array(1)

/** Counts polls rather than time, so that a suspended process raises no alarm. Returns a function that ends the watch. */
export function watchHeartbeat(heartbeat: Int32Array, onStall: () => void): () => void {
  let [last, polls] = [BETWEEN_STEPS, 0]
  const timer = setInterval(() => {
    const step = Atomics.load(heartbeat, 0)
    polls = step === last && step !== BETWEEN_STEPS ? polls + 1 : 0
    last = step
    if (polls === STALL_SECONDS) onStall()
  }, 1_000).unref()
  return () => clearInterval(timer)
}
