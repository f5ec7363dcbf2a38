/** Runs the nodes of an asynchronous library, in a thread that does nothing else. Its timers take no real time. */
import { MessageChannel } from 'node:worker_threads'
import { guardDate } from '../../../kernel/internal.js'
import type { AdapterActionEvent, AdapterEvent, AdapterReply, InitEvent } from '../wire.js'
import type { ThreadAnswer, ThreadJob } from './awaiting.js'
import { describeException } from './in-process.js'
import { type DateOffset, SeededEnvironment } from './seeded-environment.js'

/** A step yields each value that may be a promise, and gets its result. */
type Handler = (event: AdapterEvent | AdapterActionEvent) => Generator<unknown, AdapterReply, unknown>
/** Yielding the result of `idle` waits until the library has no work left. */
export type CreateAwaiting = (init: InitEvent, idle: () => unknown) => Handler

/** A global of the thread. The user's file may load another copy of this module. */
export const AWAITING_ADAPTERS = Symbol.for('faultline.awaiting-adapters')
export type AwaitingAdapters = Map<string, (job: ThreadJob) => Promise<ThreadAnswer>>

const FIRINGS_MAX = 1000

class VirtualTimer {
  constructor(
    readonly dueMs: number,
    public callback: (() => void) | undefined,
  ) {}

  ref = (): this => this
  unref = (): this => this
  /** The thread's `clearTimeout` calls it. */
  close = (): void => {
    this.callback = undefined
  };

  [Symbol.dispose](): void {
    this.close()
  }
}

class AwaitingNode {
  readonly environment: SeededEnvironment
  private readonly handle: Handler
  private timers: VirtualTimer[] = []
  private nowMs = 0

  constructor(create: CreateAwaiting, init: InitEvent, dateOffsetOf: DateOffset) {
    this.handle = create(init, () => new Promise((resolve) => this.arm(Infinity, resolve, [])))
    this.environment = new SeededEnvironment(init, dateOffsetOf(init), {
      queueMicrotask: (callback: () => void) => void Promise.resolve().then(callback),
      // The functions of `node:timers/promises` have the same names, and no callback.
      setImmediate: (first: unknown, ...args: unknown[]) =>
        typeof first === 'function' ? this.arm(0, first, args) : new Promise((done) => this.arm(0, done, [first])),
      setTimeout: (first: unknown, ...[second, ...args]: unknown[]) =>
        typeof first === 'function'
          ? this.arm(Number(second) || 1, first, args)
          : new Promise((done) => this.arm(Number(first) || 1, done, [second])),
      setInterval: () => new VirtualTimer(Infinity, undefined),
    })
  }

  /** Returns `undefined` if the timers never stop. */
  async apply(event: AdapterEvent, drain: () => Promise<unknown>): Promise<AdapterReply | undefined> {
    let reply: AdapterReply | undefined
    const fail = (error: unknown): void => {
      reply = { exception: describeException(error) }
    }
    process.on('unhandledRejection', fail)
    const leave = this.environment.enter(event.now)
    try {
      this.nowMs = 0
      finish(this.handle(event)).then((given) => (reply ??= given), fail)
      for (let firings = 0; firings < FIRINGS_MAX;) {
        await drain()
        if (reply !== undefined) break
        this.timers = this.timers.filter(({ callback }) => callback).sort((a, b) => a.dueMs - b.dueMs)
        const timer = this.timers.shift()
        if (timer === undefined) continue
        firings++
        this.nowMs = Math.min(timer.dueMs, Number.MAX_SAFE_INTEGER / 2)
        timer.callback!()
      }
    } catch (error) {
      fail(error)
    } finally {
      leave()
      process.off('unhandledRejection', fail)
    }
    return reply
  }

  private arm(delayMs: number, callback: unknown, args: readonly unknown[]): VirtualTimer {
    this.timers.push(
      new VirtualTimer(this.nowMs + delayMs, () => Reflect.apply(callback as () => void, undefined, args)),
    )
    return this.timers.at(-1)!
  }
}

async function finish(step: Generator<unknown, AdapterReply, unknown>): Promise<AdapterReply> {
  let next = step.next()
  while (!next.done) next = step.next(await next.value)
  return next.value
}

export function serveEvents(
  create: CreateAwaiting,
  dateOffsetOf: DateOffset,
): (job: ThreadJob) => Promise<ThreadAnswer> {
  const nodes = new Map<string, AwaitingNode>()
  globalThis.Date = guardDate(Date)
  // A message arrives after all microtasks and ticks, and unlike `setImmediate` it has no substitute.
  const { port1, port2 } = new MessageChannel()
  const drain = () =>
    new Promise((resolve) => {
      port1.once('message', resolve)
      port2.postMessage(0)
    })
  return async ({ connection, events }) => {
    const replies: string[] = []
    for (const text of events) {
      const event = JSON.parse(text) as AdapterEvent
      const key = `${connection} ${event.node}`
      if (event.type === 'init') nodes.set(key, new AwaitingNode(create, event as InitEvent, dateOffsetOf))
      const node = nodes.get(key)!
      const reply = await node.apply(event, drain)
      const { refused, misuse } = node.environment
      if (misuse !== undefined) return { replies, problem: misuse }
      if (refused !== undefined) return { replies, problem: `calls ${refused}(), which cannot be replayed` }
      if (reply === undefined)
        return { replies, problem: `still sets timers after ${FIRINGS_MAX} have fired in one step` }
      replies.push(JSON.stringify(node.environment.complete(reply)))
    }
    return { replies }
  }
}
