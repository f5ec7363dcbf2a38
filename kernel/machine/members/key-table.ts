/**
 * Numbers the members of a Set or the keys of a Map in the order in which a search meets them. That order is never observable.
 *
 * The one order that models see is that of a normalised value (see `normalise.ts`): by content while a collection is small, and
 * otherwise that of Immutable's hash trie.
 */
import { type Collection, hash, Map as ImmutableMap, is, isCollection, isRecord, type RecordOf } from 'immutable'
import { canonicalText, toJson } from '../../base/json.js'
import { findOwner } from '../../guards/immutable-hooks.js'
import { Buckets } from '../../value/buckets.js'
import { findFlaw } from '../../value/flaw.js'
import type { Parts } from '../../value/parts.js'
import { isSame } from '../../value/same.js'

/** The result of `find` for a key that equals none in the table. */
export const UNKNOWN_KEY = -1
/** The result of `find` for a value that only Immutable can compare with the keys. */
export const IRREGULAR_KEY = -2

export type KeyOrder = 'content' | 'hash'

export class SlotKeys {
  readonly keys: unknown[] = []
  /** Keys with equal hashes are listed in an order that depends on the other keys of a collection. */
  readonly hashes: number[] = []
  /** By hash, the indices of the keys that share it, in content order. */
  readonly collisions = new Map<number, readonly number[]>()
  readonly #texts: string[] = []
  readonly #indices = new Map<unknown, number>()
  readonly #buckets = new Buckets()
  readonly #byContent: number[] = []
  #trie = ImmutableMap<unknown, number>()
  #ranks: Partial<Record<KeyOrder, readonly number[]>> = {}

  constructor(
    private readonly parts: Parts,
    readonly capacity: number,
  ) {}

  /** Returns the index of the key that Immutable takes to be equal. Call it with the guards off. */
  find(key: unknown): number {
    const known = this.#indices.get(key)
    if (known !== undefined) return known
    const buckets = this.#buckets
    if (typeof key === 'object')
      for (let index = buckets.first(this.parts.digestOf(key)); index >= 0; index = buckets.next(index))
        if (isSame(this.keys[index], key) || is(this.keys[index], key)) return index
    return findFlaw(key, '', false, this.parts.isKept) === undefined && !hasOwnEquality(key)
      ? UNKNOWN_KEY
      : IRREGULAR_KEY
  }

  /** Returns the index of this very key, or -1 if it can never have one. Call it with the guards off. */
  intern(given: unknown): number {
    const known = this.find(given)
    if (known >= 0) return isSame(this.keys[known], given) ? known : -1
    if (known === IRREGULAR_KEY || this.keys.length === this.capacity) return -1
    const key = this.parts.keep(given)
    const text = canonicalText(toJson(key))
    // Keys with one text have no order.
    if (this.#texts.includes(text)) return -1
    const follows = (other: number): boolean =>
      typeof key === 'number' && typeof this.keys[other] === 'number'
        ? this.keys[other] > key
        : this.#texts[other]! > text
    const next = this.#byContent.findIndex(follows)
    const index = this.keys.push(key) - 1
    this.#byContent.splice(next < 0 ? index : next, 0, index)
    this.#texts.push(text)
    this.hashes.push(hash(key) | 0)
    this.#indices.set(key, index)
    this.#buckets.add(this.parts.digestOf(key), index)
    const alike = this.#byContent.filter((other) => this.hashes[other] === this.hashes[index])
    this.#trie = this.#trie.set(key, index)
    if (alike.length > 1) this.collisions.set(this.hashes[index]!, alike)
    this.#ranks = {}
    return index
  }

  /** By index. A further key does not change the order of the others. */
  ranksIn(order: KeyOrder): readonly number[] {
    if (this.#ranks[order] !== undefined) return this.#ranks[order]
    const ranks = this.keys.map(() => 0)
    let rank = 0
    for (const index of order === 'content' ? this.#byContent : this.#byHash()) ranks[index] = rank++
    this.#ranks[order] = ranks
    return ranks
  }

  /** Keys with equal hashes are in content order. */
  #byHash(): Set<number> {
    return new Set([...this.#trie.values()].flatMap((index) => this.collisions.get(this.hashes[index]!) ?? index))
  }
}

/** Whether a value has a Record whose class overrides `equals` or `hashCode`. */
function hasOwnEquality(value: unknown): boolean {
  if (isCollection(value))
    return (value as Collection<unknown, unknown>).some((part, key) => hasOwnEquality(part) || hasOwnEquality(key))
  if (!isRecord(value)) return false
  const base = findOwner(value, 'toSeq')
  const isOverridden = findOwner(value, 'equals') !== base || findOwner(value, 'hashCode') !== base
  return isOverridden || (value as RecordOf<object>).toSeq().some(hasOwnEquality)
}
