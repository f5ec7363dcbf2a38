/**
 * Hash-consing of the parts of states, messages and observers. Most parts do not change between steps. Equal parts
 * become the same normalised object, so comparisons, above all in user code, succeed on identity.
 */

import { isImmutable } from 'immutable'
import type { Diagnostics } from '../user-code/diagnostics.js'
import { Buckets } from './buckets.js'
import { Digests } from './digest.js'
import { normaliseValue } from './normalise.js'
import { isSame } from './same.js'

export class Parts {
  readonly #digests: Digests
  readonly #kept: object[] = []
  readonly #buckets = new Buckets()

  constructor(readonly diagnostics?: Diagnostics) {
    this.#digests = new Digests(diagnostics)
  }

  /** See `Digests`. */
  get sizeWork(): number {
    return this.#digests.sizeWork
  }

  /** Returns a value's digest (see `Digests`), in time linear in the size of its new parts. */
  digestOf(value: unknown): number {
    return this.#digests.of(value)
  }

  /** Whether the value is a canonical instance. If so, all of its parts are too. */
  readonly isKept = (value: object): boolean => this.#digests.isKept(value)

  /** Returns the canonical instance of a value. Plain objects and arrays are not stored, but their parts are. */
  readonly keep = <T>(value: T): T => {
    if (value === null || typeof value !== 'object' || this.isKept(value)) return value
    return isImmutable(value) ? this.keepWith(value, this.#digests.of(value)) : normaliseValue(value, this.keep)
  }

  /** Like `keep`, for an Immutable value whose digest is known. */
  keepWith<T>(value: T, digest: number): T {
    for (let i = this.#buckets.first(digest); i >= 0; i = this.#buckets.next(i))
      if (isSame(this.#kept[i], value)) return this.#kept[i] as T
    const kept = normaliseValue(value, this.keep)
    this.#digests.keep(kept as object, digest)
    this.#buckets.add(digest, this.#kept.push(kept as object) - 1)
    return kept
  }
}
