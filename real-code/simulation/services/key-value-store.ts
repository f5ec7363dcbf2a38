/** A linearizable key-value store with compare-and-set and expiry, in the manner of a single Redis or etcd server. */
import { Map as ImmutableMap, is, Record, type RecordOf } from 'immutable'
import { Choice, Transition } from '../../../kernel/index.js'
import type { FrozenValue, ServiceRole } from '../types.js'
import { defineService, expectArgument, replyTo, type ServiceCall, timerWhile } from './service.js'

interface Expiry {
  /** The key is deleted this many milliseconds after the store handles the call. Default: never. */
  readonly ttlMs?: number
}

interface KeyValueMethods<Value> {
  /** Returns `undefined` for a key that is absent or has expired. */
  get(key: string): Value | undefined
  /** Replaces the value and the expiry. */
  set(key: string, value: Value, options?: Expiry): void
  /** Returns whether the key was present. */
  delete(key: string): boolean
  /** Sets the key if its value equals `expected`, and returns whether it did. `undefined` stands for an absent key. */
  compareAndSet(key: string, expected: Value | undefined, value: Value | undefined, options?: Expiry): boolean
  /** Adds to a number, which starts at 0, and returns the sum. The expiry stays. */
  increment(key: string, by?: number): number
}

interface KeyValueFields<Value> {
  /** With a clock, an expired key stays here until it is written again. */
  disk: ImmutableMap<string, FrozenValue<Value>>
  /** The time of each key's expiry, in milliseconds from tick 0; `null` without a clock. */
  expiresAt: ImmutableMap<string, number | null>
}

export type KeyValueStore<Value = unknown> = ServiceRole<KeyValueMethods<Value>, RecordOf<KeyValueFields<Value>>>

const Store = Record<KeyValueFields<unknown>>({ disk: ImmutableMap(), expiresAt: ImmutableMap() })
type Store = ReturnType<typeof Store>
type Options = ImmutableMap<string, unknown> | undefined

const without = ({ disk, expiresAt }: Store, key: string): Store =>
  Store({ disk: disk.delete(key), expiresAt: expiresAt.delete(key) })

/** Without a clock, a timer stands for the expiry of any key that has one. */
const expiryTimer = ({ expiresAt }: Store) => timerWhile('expiry', expiresAt.includes(null))

const respond = (store: Store, call: ServiceCall, value?: unknown) =>
  new Transition(store, [...replyTo(call, value), expiryTimer(store)])

function read(store: Store, call: ServiceCall, key: string): unknown {
  expectArgument(typeof key === 'string', call, 'a string as the key', key)
  const deadline = store.expiresAt.get(key)
  return typeof deadline === 'number' && deadline <= call.nowMs()! ? undefined : store.disk.get(key)
}

function write(store: Store, call: ServiceCall, key: string, value: unknown, options: Options): Store {
  expectArgument(typeof key === 'string', call, 'a string as the key', key)
  const ttlMs = ImmutableMap.isMap(options) ? options.get('ttlMs') : undefined
  const hasTtl = typeof ttlMs === 'number' && ttlMs > 0
  // An option that is `undefined` arrives in its encoded form.
  const isUnset = (option: unknown) => ImmutableMap.isMap(option) && option.get('$type') === 'undefined'
  const areValid =
    ImmutableMap.isMap(options) && options.every((option, name) => name === 'ttlMs' && (hasTtl || isUnset(option)))
  expectArgument(options === undefined || areValid, call, '{ ttlMs } with a positive number', options)
  const { disk, expiresAt } = without(store, key)
  if (value === undefined) return Store({ disk, expiresAt })
  if (!hasTtl) return Store({ disk: disk.set(key, value), expiresAt })
  const nowMs = call.nowMs()
  return Store({
    disk: disk.set(key, value),
    expiresAt: expiresAt.set(key, nowMs === undefined ? null : nowMs + ttlMs),
  })
}

/** The keys that expire after `fromMs` and by `toMs`, sorted. Empty if `state` is not that of a store. */
export function keysExpiringIn(state: unknown, fromMs: number, toMs: number): string[] {
  if (!(state instanceof Store)) return []
  const expiring = (state as Store).expiresAt.filter((atMs) => atMs !== null && fromMs < atMs && atMs <= toMs)
  return [...expiring.keys()].sort()
}

/** Whether both states are those of a store, and differ at most in when their keys expire. */
export const hasSameContents = (first: unknown, second: unknown): boolean =>
  first instanceof Store && second instanceof Store && is((first as Store).disk, (second as Store).disk)

/** Creates the role of a key-value store: `roles: { kv: keyValueStore() }`. */
export function keyValueStore<Value = unknown>(): KeyValueStore<Value> {
  return defineService({
    initial: Store(),
    guarantees: [
      { text: 'has no stale reads', methods: ['get'] },
      { text: 'writes atomically', methods: ['set', 'delete', 'compareAndSet', 'increment'] },
    ],
    methods: {
      get: (store, call, key: string) => respond(store, call, read(store, call, key)),
      set: (store, call, key: string, value: unknown, options: Options) =>
        respond(write(store, call, key, value, options), call),
      delete: (store, call, key: string) => respond(without(store, key), call, read(store, call, key) !== undefined),
      compareAndSet: (store, call, key: string, expected: unknown, value: unknown, options: Options) => {
        const written = write(store, call, key, value, options)
        const matches = is(read(store, call, key), expected)
        return respond(matches ? written : store, call, matches)
      },
      increment: (store, call, key: string, by: unknown = 1) => {
        const current = read(store, call, key)
        const numbers = [current ?? 0, by]
        expectArgument(numbers.every(Number.isFinite), call, 'a number to add to a number', numbers)
        const sum = Number(current ?? 0) + Number(by)
        const { disk, expiresAt } = current === undefined ? without(store, key) : store
        return respond(Store({ disk: disk.set(key, sum), expiresAt }), call, sum)
      },
    },
    timers: {
      expiry: (store) =>
        new Choice(
          [...store.expiresAt.keys()].sort().map((key) => {
            const after = without(store, key)
            return [key, new Transition(after, [expiryTimer(after)])]
          }),
        ),
    },
  })
}
