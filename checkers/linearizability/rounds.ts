/** Schedules the searches of a history's objects and divides the budget among them. */

import { type DistinctValuesVerdict, judgeDistinctValues } from './distinct-values/index.js'
import type { Orders } from './explanation/index.js'
import { type ObjectPartition, problemOfObject } from './search/index.js'
import type { SequentialSpecification } from './specifications/index.js'
import { firstTurnBudget, type Searcher, type Turn, type TurnResult } from './turns.js'

/** A configuration and its state take a few hundred bytes, so this many fit on a small machine. */
const CONFIGURATIONS_DEFAULT = 2_000_000
/** Extra budget per operation. An easy history of any length needs one or two configurations for each. */
const CONFIGURATIONS_PER_OPERATION = 4

/** Budget growth factor per round, chosen so that restarting a search adds little cost. */
const growth = 8

/** Maximum history size for retaining orders. For larger histories they are recomputed on demand. */
const RETAINED_ORDERS_MAX = 100_000

export interface Legal {
  readonly type: 'legal'
  readonly algorithms: ReadonlySet<string>
  readonly observes: boolean
  /** Known orders, by object index. */
  readonly orders: ReadonlyMap<number, Int32Array>
}

/** The first object without a linearization, and how it was refuted. */
export interface RefutedObject {
  readonly type: 'illegal'
  readonly objectIndex: number
  readonly fast?: DistinctValuesVerdict
  readonly longest?: Orders | undefined
}

export interface Undecided {
  readonly type: 'undecided'
  readonly why: string
  readonly count: number
  readonly total: number
}

/** No object was refuted, and the order that was found for one failed its replay. */
interface Unconfirmed {
  readonly type: 'unconfirmed'
  readonly reason: string
}

export type RoundsOutcome = Legal | RefutedObject | Undecided | Unconfirmed

/** Yields rounds of turns and receives their results in the same order. Results not yet available may be missing. */
export type Rounds<Result> = Generator<readonly Turn[], Result, readonly (TurnResult | undefined)[]>

/**
 * In order of appearance, each object gets one turn or is decided by a fast algorithm. Undecided objects get longer
 * turns in each round, so a hard object cannot starve an easy one. Within a round the first illegal object decides,
 * regardless of which worker finishes first.
 */
export function* judgeInRounds<State>(
  specification: SequentialSpecification<State>,
  partition: ObjectPartition,
  searcher: Searcher<State>,
  { configurations, shouldStop }: { readonly configurations?: number | undefined; readonly shouldStop: () => boolean },
): Rounds<RoundsOutcome> {
  const budget = configurations ?? CONFIGURATIONS_DEFAULT + CONFIGURATIONS_PER_OPERATION * partition.total
  const judging = new RoundScheduler(partition, budget)
  for (let objectIndex = 0; objectIndex < partition.count; objectIndex += 1) {
    const problem = problemOfObject(specification, partition, objectIndex, shouldStop)
    judging.observes ||= problem.observations > 0
    const fast = judgeDistinctValues(specification, problem)
    if (fast?.isLegal === false) return { type: 'illegal', objectIndex, fast }
    if (fast) judging.noteAlgorithm(fast.algorithm)
    else {
      const turn = {
        objectIndex,
        spent: 0,
        target: Math.min(firstTurnBudget(partition.size(objectIndex)), judging.left),
      }
      const outcome = judging.take(
        turn,
        judging.left > 0 ? searcher.take(turn, problem) : { type: 'unfinished', cost: 0 },
      )
      if (outcome) return outcome
    }
  }
  for (let turns = judging.round(); turns.length > 0; turns = judging.round()) {
    const all = yield turns
    for (const [i, turn] of turns.entries()) {
      const outcome = judging.take(turn, all[i] ?? { type: 'interrupted' })
      if (outcome) return outcome
    }
  }
  return judging.end()
}

class RoundScheduler {
  observes = false
  left: number
  readonly #algorithms = new Set<string>()
  readonly #orders = new Map<number, Int32Array>()
  readonly #spent = new Map<number, number>()
  #legal = 0
  #lost: string[] = []
  #unconfirmed: Unconfirmed | undefined

  constructor(
    readonly partition: ObjectPartition,
    readonly budget: number,
  ) {
    this.left = budget
  }

  noteAlgorithm(algorithm: string): void {
    this.#algorithms.add(algorithm)
    this.#legal += 1
  }

  /** Records a turn's result, and returns the outcome if that ends the check. */
  take({ objectIndex, spent }: Turn, searched: TurnResult): RoundsOutcome | undefined {
    if (searched.type === 'interrupted') return this.#undecided('when told to stop')
    if (searched.type === 'lost') {
      this.#spent.delete(objectIndex)
      this.#lost.push(searched.why)
      return undefined
    }
    if (searched.type === 'illegal') return { type: 'illegal', objectIndex, longest: searched.longest }
    this.left -= searched.cost - spent
    if (searched.type === 'unfinished') this.#spent.set(objectIndex, searched.cost)
    else if (searched.type === 'unconfirmed') {
      this.#spent.delete(objectIndex)
      this.#unconfirmed ??= { type: 'unconfirmed', reason: searched.reason }
    } else {
      this.#spent.delete(objectIndex)
      this.noteAlgorithm('search')
      // An order found in the first turn is cheap to recompute.
      if (spent > 0 || this.partition.total <= RETAINED_ORDERS_MAX) this.#orders.set(objectIndex, searched.placed)
    }
    return undefined
  }

  /** Divides the remaining budget equally among the undecided objects, unless a part is too small for a restart. */
  round(): Turn[] {
    const isLast = this.#spent.size === 1
    const part = Math.floor(this.left / this.#spent.size)
    const turns: Turn[] = []
    for (const [objectIndex, spent] of this.#spent) {
      const more = isLast ? part : Math.min(part, spent * (growth - 1))
      if (more > 0 && (isLast || 2 * more >= spent)) turns.push({ objectIndex, spent, target: spent + more })
    }
    return turns
  }

  end(): RoundsOutcome {
    if (this.#unconfirmed) return this.#unconfirmed
    if (this.#spent.size > 0) return this.#undecided(`after ${this.budget} configurations`)
    if (this.#lost.length > 0) return this.#undecided(`early (${this.#lost[0]})`)
    const { observes } = this
    return { type: 'legal', algorithms: this.#algorithms, observes, orders: this.#orders }
  }

  #undecided(why: string): RoundsOutcome {
    const { count: total } = this.partition
    return { type: 'undecided', why, count: total - this.#legal, total }
  }
}
