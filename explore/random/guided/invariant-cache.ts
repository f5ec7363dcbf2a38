/** Remembers the states in which all invariants hold, so that one lookup replaces one for each invariant and node. */

import { PairTable } from '../../../kernel/base/integers/index.js'
import { isInvariant } from '../../../kernel/base/property-kinds/index.js'
import type { Memoised, State } from '../../../kernel/index.js'
import { NETWORK_BIT, slotBit } from '../../../kernel/system/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Judge } from '../../judging/judge.js'

/** With fewer functions, their own caches are faster. */
const FUNCTIONS_MIN = 9

export class InvariantCache {
  readonly #functions: readonly Memoised<boolean | string>[]
  /** The slots that any function has read. States that agree on them have the same answers. */
  #slotsRead = 0
  /** Numbers each sequence of values in those slots, one value at a time. */
  #keys = new PairTable()
  #passed = new Set<number>()

  constructor(
    readonly judge: Judge,
    readonly properties: readonly AnyProperty[],
  ) {
    this.#functions = properties.flatMap((each) => (isInvariant(each) ? judge.memosOf(each) : []))
  }

  allHold(state: State): boolean {
    const key = this.#keyOf(state)
    if (key !== undefined && this.#passed.has(key)) return true
    let read = this.#slotsRead
    for (const memo of this.#functions) {
      if (memo.of(state) !== true) return false
      read |= memo.everRead
    }
    if (read !== this.#slotsRead) [this.#slotsRead, this.#keys, this.#passed] = [read, new PairTable(), new Set()]
    else if (key !== undefined) this.#passed.add(key)
    return true
  }

  #keyOf(state: State): number | undefined {
    if ((this.#slotsRead & NETWORK_BIT) !== 0 || this.#functions.length < FUNCTIONS_MIN) return undefined
    let key = 0
    for (let slot = 0; slot < this.judge.system.at.network; slot++)
      if ((this.#slotsRead & slotBit(slot)) !== 0) key = this.#keys.numberOf(key, state[slot]!) + 1
    return key
  }
}
