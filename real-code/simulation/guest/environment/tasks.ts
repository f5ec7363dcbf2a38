/** Callbacks that run outside promise reactions: their async context, `process.nextTick` and `queueMicrotask`. */
import { type AsyncContext, running } from './running.js'

const resolved = Promise.resolve()
let ticks: (() => void)[] = []
const lateTasks: (() => void)[] = []
const finalTasks: (() => void)[] = []

export function expectFunction(callback: unknown): void {
  if (typeof callback === 'function') return
  throw Object.assign(new TypeError('The "callback" argument must be of type function'), {
    code: 'ERR_INVALID_ARG_TYPE',
  })
}

export function runInContext<T>(context: AsyncContext, action: () => T): T {
  const outer = running.context
  running.context = context
  try {
    return action()
  } finally {
    running.context = outer
  }
}

/** As `AsyncLocalStorage.enterWith`, whose `disable` calls the method of that name on the current context. */
export function enterStore(key: object, store: unknown): void {
  running.context = Object.assign(new Map(running.context).set(key, store), { disable: Map.prototype.delete })
}

export function bindContext<Args extends unknown[]>(callback: (...args: Args) => void): (...args: Args) => void {
  const { context } = running
  return (...args) => runInContext(context, () => callback(...args))
}

/** Runs a callback that has no caller to throw to. */
export function runTask(callback: () => void): void {
  try {
    callback()
  } catch (error) {
    running.node.reportUncaught(error)
  }
}

export function nextTick<Args extends unknown[]>(callback: (...args: Args) => void, ...args: Args): void {
  expectFunction(callback)
  ticks.push(bindContext(() => callback(...args)))
}

/** Runs ticks until none is left. Returns whether there were any. */
export function runTicks(): boolean {
  if (ticks.length === 0) return false
  while (ticks.length > 0) {
    const batch = ticks
    ticks = []
    for (const tick of batch) runTask(tick)
  }
  return true
}

/** Runs a callback as Node runs those of I/O, with no tick or microtask pending, but still within the step. */
export function afterMicrotasks(callback: () => void): void {
  lateTasks.push(bindContext(callback))
}

/** Runs a callback when the step has nothing else to do. */
export function atEndOfStep(callback: () => void): void {
  finalTasks.push(bindContext(callback))
}

/** Runs the oldest callback of `afterMicrotasks` or else of `atEndOfStep`, and its ticks. Returns whether there was one. */
export function runLateTask(): boolean {
  const task = lateTasks.shift() ?? finalTasks.shift()
  if (task === undefined) return false
  runTask(task)
  runTicks()
  return true
}

export function enqueueMicrotask(callback: () => void): void {
  expectFunction(callback)
  resolved.then(() => runTask(callback))
}
