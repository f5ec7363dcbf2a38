/**
 * Proxies of plain objects and arrays that report reads of missing members. A proxy, unlike a trap in the prototype, leaves
 * the value plain for `fromJS`, deep equality and `in`.
 */

import { isList, isMap, type List } from 'immutable'
import { hasPlainPrototype } from '../../base/value.js'
import type { Callee } from '../../user-code/location.js'
import { guardState } from '../../user-code/scope.js'
import { LIST, type Shape } from '../../user-code/shapes.js'

/** Array methods that return a new array. */
const DERIVING = new Set('concat filter flat flatMap map slice splice toReversed toSorted toSpliced with'.split(' '))

export const isPlain = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && (Array.isArray(value) || hasPlainPrototype(value))

export class WatchedValues {
  /** One proxy per value, so that `===` between two values of a view is unaffected. */
  readonly #proxies = new WeakMap<object, object>()
  #eventProxies = new WeakMap<object, object>()
  readonly #events = new WeakSet<object>()

  /** Returns a watched deep copy of a value that never changes. */
  watch<T>(value: T, shape: Shape): T {
    if (typeof value !== 'object' || value === null) return value
    return (this.#proxies.get(value) ??
      (isPlain(value) ? this.#copy(value, shape) : this.#watchParts(value, shape))) as T
  }

  /** Like `watch`, for an event of a history. */
  watchEvent<T extends object>(event: T, shape: Shape): T {
    const known = this.#eventProxies.get(event)
    if (known !== undefined) return known as T
    const proxy = this.#copy(event, shape, this.#eventProxies)
    this.#events.add(proxy)
    return proxy as T
  }

  /** Whether `watchEvent` has returned this object. */
  isEvent(value: object): boolean {
    return this.#events.has(value)
  }

  /** Gives every event a new proxy from now on. Their parts keep theirs. */
  forgetEvents(): void {
    this.#eventProxies = new WeakMap()
  }

  #copy(value: object, shape: Shape, proxies = this.#proxies): object {
    const copy = (Array.isArray(value) ? [...value] : { ...value }) as Record<string, unknown>
    if (Object.getPrototypeOf(value) === null) Object.setPrototypeOf(copy, null)
    const proxy = watchShallow(copy, shape)
    proxies.set(value, proxy)
    const { members, rest = shape } = shape
    for (const key in copy) {
      const part = copy[key]
      if (typeof part === 'object')
        copy[key] = this.watch(part, members && Object.hasOwn(members, key) ? members[key]! : rest)
    }
    if (Object.isFrozen(value)) Object.freeze(copy)
    return proxy
  }

  /** A List or Map in a message or a configuration may hold plain values. */
  #watchParts(value: object, shape: Shape): object {
    if (!isList(value) && !isMap(value)) return value
    const collection = value as List<unknown>
    const watched = collection.some(isPlain) ? collection.map((part) => this.watch(part, shape)) : value
    this.#proxies.set(value, watched)
    return watched
  }
}

const handlers = new WeakMap<Shape, ProxyHandler<object>>()

/** Watches the members of `target` itself. The caller must hold the only reference to it. */
export function watchShallow<T extends object>(target: T, shape: Shape): T {
  const handler = handlers.getOrInsertComputed(shape, () => createHandler(shape))
  return new Proxy<T>(target, handler)
}

function createHandler(shape: Shape): ProxyHandler<object> {
  const hasIdentityParts = (shape.rest ?? shape).hasIdentity === true
  const get = (target: object, name: string | symbol, proxy: object): unknown => {
    const value: unknown = (target as Record<string | symbol, unknown>)[name]
    if (value === undefined) {
      if (typeof name === 'string' && !(name in target)) guardState.scope?.slips?.onMissing(target, name, shape, get)
    } else if (typeof value === 'function') {
      if (Array.isArray(target) && name !== 'constructor') return bindArrayMethod(target, proxy, name, value as Callee)
    } else if (hasIdentityParts && typeof value === 'object' && value !== null) guardState.scope?.slips?.onCopyRead()
    return value
  }
  return { get }
}

/** Runs the method on the array itself, since built-ins are many times slower on a proxy. */
function bindArrayMethod(target: unknown[], proxy: object, name: string | symbol, method: Callee): Callee {
  const guardedMethod = (...args: unknown[]): unknown => {
    const result: unknown = Reflect.apply(method, target, args)
    if (result === target) return proxy
    return DERIVING.has(name as string) ? watchShallow(result as object, LIST) : result
  }
  return guardedMethod
}
