/**
 * Persistent maps from integers to integers, each of which is one number. Equal maps have equal numbers, so a whole inbox is one word
 * of a state, and a change costs O(log n) however many messages it holds. Keys and values lie between 0 and 2^31 - 1.
 *
 * Source: Okasaki and Gill, "Fast Mergeable Integer Maps" (1998): big-endian Patricia trees, here with interned nodes.
 */
import { Int32Vector, PairTable } from '../../../kernel/base/integers/index.js'

export const EMPTY = 0

export type MapEntry = readonly [key: number, value: number]

export class IntegerMaps {
  /** A leaf is known by its key and the complement of its value, and a branch by its children. */
  readonly #numbers = new PairTable()
  readonly #lefts = new Int32Vector()
  readonly #rights = new Int32Vector()
  /** The largest key under each node, and the bit in which its children differ. A leaf has no such bit. */
  readonly #lastKeys = new Int32Vector()
  readonly #bits = new Int32Vector()

  constructor() {
    this.#node(0, 0, 0, 0)
  }

  /** Returns 0 for the empty map. */
  lastKey(map: number): number {
    return this.#lastKeys.at(map)
  }

  get(map: number, key: number): number | undefined {
    let node = map
    for (let bit = this.#bits.at(node); bit !== 0; bit = this.#bits.at(node))
      node = (key & bit ? this.#rights : this.#lefts).at(node)
    return node !== EMPTY && this.lastKey(node) === key ? ~this.#rights.at(node) : undefined
  }

  /** Without a value, removes the key. */
  with(map: number, key: number, value: number | undefined): number {
    const bit = this.#bits.at(map)
    const differing = key ^ this.lastKey(map)
    if (map !== EMPTY && bit !== 0 && differing >>> 1 < bit) {
      const left = this.#lefts.at(map)
      const right = this.#rights.at(map)
      return key & bit ? this.#join(left, this.with(right, key, value)) : this.#join(this.with(left, key, value), right)
    }
    const leaf = value === undefined ? EMPTY : this.#node(key, ~value, key, 0)
    if (map === EMPTY || differing === 0) return leaf
    return key < this.lastKey(map) ? this.#join(leaf, map) : this.#join(map, leaf)
  }

  *entries(map: number, order: 'ascending' | 'descending' = 'ascending'): Generator<MapEntry, undefined> {
    const stack = map === EMPTY ? [] : [map]
    for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
      const left = this.#lefts.at(node)
      const right = this.#rights.at(node)
      if (this.#bits.at(node) === 0) yield [left, ~right]
      else if (order === 'ascending') stack.push(right, left)
      else stack.push(left, right)
    }
  }

  /** Replaces each value, or removes its key. */
  map(map: number, change: (value: number, key: number) => number | undefined): number {
    return this.entries(map).reduce((result, [key, value]) => this.with(result, key, change(value, key)), map)
  }

  #join(left: number, right: number): number {
    if (left === EMPTY || right === EMPTY) return left + right
    const bit = 1 << (31 - Math.clz32(this.lastKey(left) ^ this.lastKey(right)))
    return this.#node(left, right, this.lastKey(right), bit)
  }

  #node(left: number, right: number, lastKey: number, bit: number): number {
    const node = this.#numbers.numberOf(left, right)
    if (node < this.#bits.length) return node
    this.#lefts.push(left)
    this.#rights.push(right)
    this.#lastKeys.push(lastKey)
    this.#bits.push(bit)
    return node
  }
}
