/**
 * The Lists that actions and properties receive for a spread List. They override the methods of a queue and a stack, on which
 * Immutable builds `first`, `last`, `rest`, `take` and `skip`. All other methods read every element.
 */
import { List } from 'immutable'
import { STAND_IN } from '../assignments.js'
import type { Listings } from './listings.js'
import { createPrototype, type Methods } from './stand-in-prototype.js'

/** The List of a state, as one call sees it. Its size has been recorded as read. */
interface ListSource {
  readonly spread: { readonly listings: Listings }
  readonly size: number
  /** Records the read. */
  elementAt(index: number): unknown
}

/** The elements of the state from `start` to before `end`, followed by those that the call has pushed. It is never empty. */
export class ListWindow {
  readonly size: number
  #real: List<unknown> | undefined

  constructor(
    readonly source: ListSource,
    readonly start: number,
    readonly end: number,
    readonly pushed: readonly unknown[],
  ) {
    this.size = end - start + pushed.length
  }

  at(index: number): unknown {
    const kept = this.end - this.start
    return index < kept ? this.source.elementAt(this.start + index) : this.pushed[index - kept]
  }

  /** Expects `0 <= from < to <= size`. */
  slice(from: number, to: number): ListWindow {
    const { source, start, end, pushed } = this
    const kept = end - start
    const rest = pushed.slice(Math.max(0, from - kept), Math.max(0, to - kept))
    return new ListWindow(source, start + Math.min(from, kept), start + Math.min(to, kept), rest)
  }

  real(): List<unknown> {
    if (this.#real === undefined) this.source.spread.listings.note(false)
    this.#real ??= List(Array.from({ length: this.size }, (_, index) => this.at(index)))
    return this.#real
  }
}

type StandIn = List<unknown> & { [STAND_IN]: ListWindow }

const LIST = List.prototype as Methods

export function listStandInFor(window: ListWindow): List<unknown> {
  const standIn: StandIn = Object.create(LIST_STAND_IN)
  standIn[STAND_IN] = window
  return standIn
}

export function windowOf(value: unknown): ListWindow | undefined {
  const contents = (value as StandIn | null | undefined)?.[STAND_IN]
  return contents instanceof ListWindow ? contents : undefined
}

/** The bounds are whole numbers, which count from the end if they are negative. */
function sliceOf(owner: StandIn, begin: number, end: number): List<unknown> {
  const window = owner[STAND_IN]
  const resolve = (index: number): number =>
    index < 0 ? Math.max(0, window.size + index) : Math.min(window.size, index)
  const [from, to] = [resolve(begin), resolve(end)]
  if (from >= to) return List()
  return to - from === window.size ? owner : listStandInFor(window.slice(from, to))
}

const isWhole = (value: unknown): value is number => Number.isInteger(value)

const LIST_METHODS: object & ThisType<StandIn> = {
  get(index: unknown, fallback: unknown): unknown {
    if (!isWhole(index)) return LIST.get!.call(this, index, fallback)
    const window = this[STAND_IN]
    const at = index < 0 ? window.size + index : index
    return at >= 0 && at < window.size ? window.at(at) : fallback
  },
  push(...elements: unknown[]): unknown {
    const { source, start, end, pushed } = this[STAND_IN]
    return elements.length === 0 ? this : listStandInFor(new ListWindow(source, start, end, [...pushed, ...elements]))
  },
  shift(): unknown {
    return sliceOf(this, 1, this.size)
  },
  pop(): unknown {
    return sliceOf(this, 0, -1)
  },
  slice(begin?: unknown, end?: unknown): unknown {
    const [from = 0, to = this.size] = [begin, end]
    return isWhole(from) && isWhole(to) ? sliceOf(this, from, to) : LIST.slice!.call(this, begin, end)
  },
}

const LIST_STAND_IN = /* @__PURE__ */ createPrototype(LIST, STAND_IN, LIST_METHODS)
