/**
 * Searches for a run that explains a log. A position is a state, with the number of lines matched in each sequence. A new position
 * first follows the lines for as long as they match. Its other steps wait, and are tried only once the log is stuck, mostly near
 * the place where it is. Every position gets its turn, so an empty frontier proves that there is no such run.
 */

import { Sequences } from '../../kernel/base/integers/index.js'
import { Frontier } from './frontier.js'
import type { Line } from './lines.js'
import type { LogSpace, Move, NextLines, PathEntry } from './space.js'

export interface LogPosition<Step> extends PathEntry<Step> {
  readonly cursors: readonly number[]
  /** The numbers of lines and of unlogged steps that lead to it. */
  readonly matched: number
  readonly unlogged: number
  readonly previous: LogPosition<Step> | undefined
}

/** `complete`: there is no such run. `limit`: the search has tried as many states as it may. */
export type LogSearchEnd = 'matched' | 'complete' | 'limit'

const FURTHEST_MAX = 200
const RECENT_MAX = 1_000
/** The limit grows by its own size for this many matched lines, because a refusal must revisit each of them. */
const LINES_PER_LIMIT = 5_000
/** Any limit on the states of one stretch would let a long log fill the memory. */
const STATES_MAX = 4_000_000
const STATES_PER_YIELD = 1_024
const ONLY_SEQUENCE = [0]

export class LogSearch<Step> {
  /** The positions that match the most lines. */
  furthest: LogPosition<Step>[] = []
  /** The latest positions, which show what the search spends its states on. */
  readonly recent: LogPosition<Step>[] = []
  readonly total: number
  /** The number of positions so far. */
  states = 0
  #seen = new Sequences()
  #key = new Int32Array(0)
  #frontier = new Frontier<LogPosition<Step>>()
  #statesAtProgress = 0

  /** `limit` is the number of states to try without matching a further line. */
  constructor(
    private readonly space: LogSpace<Step>,
    private readonly sequences: readonly (readonly Line[])[],
    private readonly limit: number,
  ) {
    this.total = sequences.reduce((sum, { length }) => sum + length, 0)
  }

  get #isMatched(): boolean {
    return this.furthest[0]?.matched === this.total
  }

  headsOf({ cursors }: LogPosition<Step>): NextLines {
    return this.sequences.map((lines, i) => lines[cursors[i]!])
  }

  /** The sequence that lags goes first, so that few messages are in flight at once. */
  turnAt(position: LogPosition<Step>, heads = this.headsOf(position)) {
    if (heads.length === 1) return this.space.turn(position.state, heads, ONLY_SEQUENCE)
    const share = (i: number): number => position.cursors[i]! / this.sequences[i]!.length
    // This runs for every line, and the native sort takes far longer than an insertion sort of so few.
    const open: number[] = []
    for (let i = 0; i < heads.length; i++) {
      if (heads[i] === undefined) continue
      let at = open.length
      for (; at > 0 && share(open[at - 1]!) > share(i); at--) open[at] = open[at - 1]!
      open[at] = i
    }
    return this.space.turn(position.state, heads, open)
  }

  /** Yields from time to time, so that the caller can stop it. */
  *run(): Generator<void, LogSearchEnd> {
    const cursors = this.sequences.map(() => 0)
    const first = { step: undefined, line: undefined, cursors, matched: 0, unlogged: 0, previous: undefined }
    try {
      for (const state of this.space.initial) if (yield* this.#dive({ state, ...first })) return 'matched'
      for (let round = 1; !this.#frontier.isEmpty; round++) {
        if (round % STATES_PER_YIELD === 0) yield
        for (const next of this.#successors(this.#frontier.take(round), true)) {
          if (yield* this.#dive(next)) return 'matched'
          if (this.#isOverLimit) return 'limit'
        }
      }
      return 'complete'
    } finally {
      // Only the furthest positions are needed from here on.
      this.#seen = new Sequences()
      this.#frontier = new Frontier()
    }
  }

  get #isOverLimit(): boolean {
    const allowed = this.limit * (1 + this.furthest[0]!.matched / LINES_PER_LIMIT)
    return this.states - this.#statesAtProgress > allowed || this.states > Math.max(STATES_MAX, this.limit)
  }

  /** Returns whether the whole log is matched. */
  *#dive(first: LogPosition<Step>): Generator<void, boolean> {
    for (let position: LogPosition<Step> | undefined = first; position && this.#add(position) && !this.#isMatched;) {
      if (this.states % STATES_PER_YIELD === 0) yield
      position = this.#successors(position, false).next().value
    }
    return this.#isMatched
  }

  #add(position: LogPosition<Step>): boolean {
    const { state, cursors, matched } = position
    if (this.#key.length === 0) this.#key = new Int32Array(cursors.length + state.length)
    this.#key.set(cursors)
    this.#key.set(state, cursors.length)
    if (!this.#seen.add(this.#key, this.#key.length)) return false
    this.states++
    this.#frontier.add(position)
    const best = this.furthest[0]?.matched ?? -1
    if (matched > best) [this.furthest, this.#statesAtProgress] = [[], this.states]
    if (matched >= best && this.furthest.length < FURTHEST_MAX) this.furthest.push(position)
    this.recent[this.states % RECENT_MAX] = position
    return true
  }

  *#successors(previous: LogPosition<Step>, withUnlogged: boolean): Generator<LogPosition<Step>, undefined> {
    const heads = this.headsOf(previous)
    const turn = this.turnAt(previous, heads)
    const after = (
      { state, step }: Move<Step>,
      cursors: readonly number[],
      line: Line | undefined,
    ): LogPosition<Step> => {
      const matched = previous.matched + (line === undefined ? 0 : 1)
      return {
        state,
        step,
        line,
        cursors,
        matched,
        unlogged: previous.unlogged + (line === undefined ? 1 : 0),
        previous,
      }
    }
    for (const i of turn.sequences)
      for (const move of this.space.matches(previous.state, heads[i]!))
        yield after(move, previous.cursors.with(i, previous.cursors[i]! + 1), heads[i])
    if (withUnlogged) for (const move of turn.unlogged()) yield after(move, previous.cursors, undefined)
  }
}

export function positionsUpTo<Step>(last: LogPosition<Step>): LogPosition<Step>[] {
  const path: LogPosition<Step>[] = []
  for (let each: LogPosition<Step> | undefined = last; each !== undefined; each = each.previous) path.push(each)
  return path.reverse()
}
