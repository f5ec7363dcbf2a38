/** The domains of a machine's variables. A declared domain is checked at every step, and packs into few bits. */

declare const held: unique symbol
declare const entries: unique symbol

/** One of finitely many values. */
export interface OneOf<T> {
  readonly kind: 'one-of'
  readonly values: readonly T[]
}

/** A subset of a finite universe, typically a set of messages. Takes one bit per element. */
export interface SubsetOf<T> {
  readonly kind: 'subset-of'
  readonly universe: readonly T[]
}

/** Any value that compares by content: a number, a string, or an Immutable Record, List, Map or Set. */
export interface AnyValue<T> {
  readonly kind: 'any-value'
  readonly [held]?: { readonly value: T }
}

/** A function from finitely many keys to values, read and written key by key. */
export interface Each<K, T> {
  readonly kind: 'each'
  readonly keys: readonly K[]
  readonly of: OneOf<T> | AnyValue<T>
}

/** An `Each` whose values depend on the key. `Entry` is a union of pairs of some keys and their values. Only the type differs. */
export interface EachByKey<Entry extends readonly [unknown, unknown]> extends Each<Entry[0], Entry[1]> {
  readonly [entries]: Entry
}

/** A set for each of finitely many keys. */
export interface EachSubset<K, T> {
  readonly kind: 'each'
  readonly keys: readonly K[]
  readonly of: SubsetOf<T>
}

export type Domain =
  OneOf<unknown> | SubsetOf<unknown> | AnyValue<unknown> | Each<unknown, unknown> | EachSubset<unknown, unknown>
export type Variables = Readonly<Record<string, Domain>>

/** `x ∈ {a, b, …}` */
export function oneOf<const T extends readonly unknown[]>(...values: T): OneOf<T[number]> {
  return { kind: 'one-of', values }
}

/** `x ⊆ universe` */
export function subsetOf<const T>(universe: readonly T[]): SubsetOf<T> {
  return { kind: 'subset-of', universe }
}

/** `x` without a declared domain. Takes a whole word, and a table lookup on every read. */
export function anyValue<T>(): AnyValue<T> {
  return { kind: 'any-value' }
}

/** `x ∈ [keys → of]`; of sets, `x ∈ [keys → SUBSET universe]`. */
export function each<const K, T>(keys: readonly K[], of: SubsetOf<T>): EachSubset<K, T>
export function each<const K, T>(keys: readonly K[], of: OneOf<T> | AnyValue<T>): Each<K, T>
export function each(keys: readonly unknown[], of: SubsetOf<unknown> | OneOf<unknown> | AnyValue<unknown>) {
  return { kind: 'each', keys, of }
}

/** `first..last`, both included. */
export function range(first: number, last: number): number[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i)
}

/** In `init` or the result of an action: the variable takes any value of its domain. */
export const ANY: unique symbol = Symbol('any value of the domain')

/**
 * A set as an action reads it. `add` and `delete` return a new set, which can be read and updated in turn. Reading
 * `size` or iterating (in the order of the universe) makes the result depend on the whole set.
 */
export interface Subset<T> extends Iterable<T> {
  readonly universe: readonly T[]
  readonly size: number
  /** Makes the result depend on this element only. */
  has(element: T): boolean
  /** Whether both have the same elements, in any order. `===` compares only the identity of two sets. */
  equals(other: Iterable<T>): boolean
  /** Returns the members that satisfy `test`, in the order of the universe. Other elements are not read. */
  filter<Found extends T>(test: (element: T) => element is Found): Found[]
  filter(test: (element: T) => boolean): T[]
  add(...elements: readonly T[]): Subset<T>
  delete(...elements: readonly T[]): Subset<T>
}

/**
 * A function as an action reads it. `set` returns a new function (TLA+: `[f EXCEPT ![key] = value]`), which can be read
 * and updated in turn.
 */
export interface Func<K, T, NextT = T> {
  readonly keys: readonly K[]
  /** Makes the result depend on this key only. */
  get(key: K): T
  set(key: K, value: NextT): Func<K, T, NextT>
}

/** The values that a key of this type may have. A key such as `string` may be that of several entries. */
type ValuesAt<Entry, Key> = Entry extends readonly [infer K, infer T] ? ([Key & K] extends [never] ? never : T) : never

interface FuncByKey<Entry extends readonly [unknown, unknown]> extends Func<Entry[0], Entry[1]> {
  /** Makes the result depend on this key only. */
  get<const Key extends Entry[0]>(key: Key): ValuesAt<Entry, Key> & Entry[1]
}

/** The elements of a set: an array, a `Subset`, or any other collection. A string is not one. */
type Elements<T> = readonly T[] | (Iterable<T> & object)

type ReadOf<D> =
  D extends OneOf<infer T>
    ? T
    : D extends SubsetOf<infer T>
      ? Subset<T>
      : D extends EachSubset<infer K, infer T>
        ? Func<K, Subset<T>, Elements<T>>
        : D extends Each<infer K, infer T>
          ? D extends EachByKey<infer Entry>
            ? FuncByKey<Entry>
            : Func<K, T>
          : D extends AnyValue<infer T>
            ? T
            : never

type StartOf<D> =
  D extends OneOf<infer T>
    ? T | typeof ANY
    : D extends SubsetOf<infer T>
      ? Elements<T> | typeof ANY
      : D extends EachSubset<infer K, infer T>
        ? PerKey<K, Elements<T> | typeof ANY>
        : D extends Each<infer K, infer T>
          ? PerKey<K, T | typeof ANY>
          : D extends AnyValue<infer T>
            ? T
            : never

/** One value for all keys, or a function from key to value. */
type PerKey<K, T> = T | ((key: K) => T)

/** The variables as an action reads them. */
export type Reading<V> = { readonly [Name in keyof V]: ReadOf<V[Name]> }
/** Next values of the variables that a step changes, in any form that `init` accepts. All others stay as they are. */
export type Next<V> = { readonly [Name in keyof V]?: ReadOf<V[Name]> | StartOf<V[Name]> }
/** Initial values of all variables. For a function: one value for all keys, or a function from key to value. */
export type Start<V> = { readonly [Name in keyof V]: StartOf<V[Name]> }
