/** The timer functions, on top of the timer queue of the running node. */
import { perNode, running } from './running.js'
import { bindContext, expectFunction } from './tasks.js'

type Callback = (...args: never[]) => void

/** The timers that the program converted to numbers, which `clearTimeout` accepts too. */
const timersByNumber = perNode(() => new Map<number, Timeout>())

export class Timeout {
  /** The id in the node's queue, or `undefined` once the timer is cleared. */
  #id: number | undefined
  #isRef = true
  readonly #number: number
  readonly #arm: () => number

  constructor(callback: Callback, args: unknown[], delayMs: number, repeats: boolean, isPooled?: true) {
    expectFunction(callback)
    const request = { callback: bindContext(() => Reflect.apply(callback, this, args)), delayMs, repeats, isPooled }
    this.#arm = () => running.node.setTimer(request)
    this.#id = this.#arm()
    this.#number = this.#id
  }

  ref(): this {
    this.#isRef = true
    return this
  }

  unref(): this {
    this.#isRef = false
    return this
  }

  hasRef(): boolean {
    return this.#isRef
  }

  refresh(): this {
    if (this.#id === undefined) return this
    running.node.clearTimer(this.#id)
    this.#id = this.#arm()
    return this
  }

  close(): this {
    if (this.#id !== undefined) running.node.clearTimer(this.#id)
    this.#id = undefined
    return this
  }

  [Symbol.dispose](): void {
    this.close()
  }

  [Symbol.toPrimitive](): number {
    timersByNumber().set(this.#number, this)
    return this.#number
  }
}

/** As in Node, a delay outside the range of a positive 32-bit integer becomes 1. */
const toDelay = (ms: unknown): number => (Number(ms) >= 1 && Number(ms) < 2 ** 31 ? Math.trunc(Number(ms)) : 1)

function clear(timer: unknown): void {
  if (timer instanceof Timeout) timer.close()
  else if (typeof timer === 'number' || typeof timer === 'string') timersByNumber().get(Number(timer))?.close()
}

/** Calls back as Node's thread pool does: after any time, and in any order with timers and other such work. */
export function finishInPool(callback: Callback, ...args: unknown[]): void {
  new Timeout(callback, args, 0, false, true)
}

export const TIMER_FUNCTIONS = {
  setTimeout: (callback: Callback, ms?: number, ...args: unknown[]) => new Timeout(callback, args, toDelay(ms), false),
  setInterval: (callback: Callback, ms?: number, ...args: unknown[]) => new Timeout(callback, args, toDelay(ms), true),
  setImmediate: (callback: Callback, ...args: unknown[]) => new Timeout(callback, args, 0, false),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
}
