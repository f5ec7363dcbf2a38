/**
 * Finds unhandled rejections within a step, through V8's promise hooks. Node would report them only after the search.
 *
 * A promise is handled once `then` or `await` has been applied to it. A promise that settles before that gets a handler
 * of ours, which also keeps it out of Node's own list of rejections, where it would stay until the search yields.
 */
import type { PromiseHookSet } from './boundary.js'
import { type AsyncContext, running } from './running.js'
import { captureFrames } from './stack.js'

interface PromiseRecord {
  handlerCount: number
  isResolved: boolean
  /** Whether the promise needs no handler of ours: it has one, or the program cannot see it. */
  isWatched: boolean
  /** For a promise that `await` created, the record of its parent. */
  parent: PromiseRecord | undefined
  /** The async context in which the promise was created, and in which its reaction runs. */
  readonly context: AsyncContext
}

class ReturnsArgument {
  constructor(target: object) {
    // biome-ignore lint/correctness/noConstructorReturn: lets the subclass add a private field to `target`
    return target
  }
}

/** A private field is faster than a WeakMap and, unlike a symbol, invisible to the program. */
class Tracked extends ReturnsArgument {
  readonly #record: PromiseRecord = {
    handlerCount: 0,
    isResolved: false,
    isWatched: false,
    parent: undefined,
    context: running.context,
  }

  static recordOf(promise: object): PromiseRecord {
    return (#record in promise ? promise : new Tracked(promise)).#record
  }
}

const { recordOf } = Tracked
const NativePromise = Promise
const promisePrototype = Promise.prototype
const nativeThen = promisePrototype.then
const resolve = Promise.resolve.bind(Promise)
let rejections: { record: PromiseRecord; reason: unknown }[] = []
/** The operation that is creating a promise, if it is not `await`. */
let creator: 'then' | 'watch' | undefined
let isReadingHost = false

function watch(promise: Promise<unknown>, record: PromiseRecord): void {
  record.isWatched = true
  // Hide the constructor of a subclass, which `then` would otherwise call.
  const isSubclass =
    Object.getPrototypeOf(promise) !== promisePrototype &&
    Reflect.defineProperty(promise, 'constructor', { value: undefined, configurable: true })
  const outer = creator
  creator = 'watch'
  nativeThen.call(promise, undefined, (reason) => void rejections.push({ record, reason }))
  creator = outer
  if (isSubclass) Reflect.deleteProperty(promise, 'constructor')
}

/** Node answers such an import with a promise of the host, which would never settle within the search. */
function refuseHostPromise(): void {
  if (isReadingHost) return
  const message = 'import() inside eval or new Function is not simulated: import the module by a literal name'
  running.host.refuse({ message, module: undefined, frames: captureFrames() })
}

/** Reads a member of the host. That may load a part of Node, whose promises are not the program's. */
export function readHost<T>(read: () => T): T {
  isReadingHost = true
  try {
    return read()
  } finally {
    isReadingHost = false
  }
}

/** Node's source has a subclass of its own, whose prototype inherits nothing. */
const isOfThisContext = (promise: object): boolean =>
  promise instanceof NativePromise || Object.getPrototypeOf(Object.getPrototypeOf(promise)) === null

/** V8 also calls the hooks for the promises of other contexts. A hook must not throw. */
export const PROMISE_HOOKS: PromiseHookSet = {
  init(promise, parent) {
    if (!isOfThisContext(promise)) return refuseHostPromise()
    const record = recordOf(promise)
    if (creator === 'watch') record.isWatched = true
    else if (parent !== undefined && creator === undefined) {
      record.isWatched = true
      record.parent = recordOf(parent)
      record.parent.handlerCount++
      // `await` wraps a value that is not a native promise, and names the async function's own promise as the wrapper's
      // parent. That is no handler. Only such a wrapper is both created by `await` and awaited.
      if (record.parent.parent !== undefined) record.parent.parent.handlerCount--
    }
  },
  before(promise) {
    if (isOfThisContext(promise)) running.context = recordOf(promise).context
  },
  settled(promise) {
    if (!isOfThisContext(promise)) return
    const record = recordOf(promise)
    record.isResolved = true
    if (!record.isWatched && record.handlerCount === 0) watch(promise, record)
  },
}

type RejectionHandler = (reason: unknown) => unknown

function reportingReason(handler: RejectionHandler | undefined): RejectionHandler | undefined {
  if (typeof handler !== 'function') return undefined
  return (reason) => {
    running.node.reportCaught(reason, 'handler')
    return handler(reason)
  }
}

/** The hooks report no parent for `then` on a subclass, so `then` records its own use. */
export function installPromiseTracking(): void {
  const patch = {
    // biome-ignore lint/suspicious/noThenProperty: replaces the built-in method
    then(this: Promise<unknown>, onFulfilled?: () => unknown, onRejected?: RejectionHandler) {
      const outer = creator
      creator = 'then'
      try {
        const derived = nativeThen.call(this, onFulfilled, reportingReason(onRejected))
        recordOf(this).handlerCount++
        return derived
      } finally {
        creator = outer
      }
    },
  }
  Object.assign(promisePrototype, patch)
}

export const isPromisePending = (promise: Promise<unknown>): boolean => !recordOf(promise).isResolved

const ignore = (): void => {}

/**
 * Prepares a value that a built-in is about to await without calling any hook. The built-in makes the same conversion to a
 * promise, which then changes nothing, so the order of microtasks stays. Our reaction runs right before the built-in's,
 * and so restores the async context for it.
 */
export function awaitedByEngine(value: unknown): Promise<unknown> {
  const promise = resolve(value)
  recordOf(promise).handlerCount++
  const outer = creator
  creator = 'watch'
  nativeThen.call(promise, ignore, ignore)
  creator = outer
  return promise
}

/** Ends a step. Returns the reasons of its rejections that still have no handler. */
export function takeUnhandledRejections(): unknown[] {
  if (rejections.length === 0) return []
  const unhandled = rejections.filter(({ record }) => record.handlerCount === 0)
  rejections = []
  return unhandled.map(({ reason }) => reason)
}
