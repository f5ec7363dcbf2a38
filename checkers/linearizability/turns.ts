/**
 * Searches a history's objects in turns. A turn's result depends only on the object and the turn, so it is the same on
 * any thread and at any time.
 */

import type { Orders } from './explanation/index.js'
import {
  describeOrderFlaw,
  findLinearizationFlaw,
  Interrupted,
  type ObjectPartition,
  type Problem,
  problemOfObject,
  Search,
} from './search/index.js'
import type { SequentialSpecification } from './specifications/index.js'

/** A request to start or resume an object's search until its total cost reaches `target`. */
export interface Turn {
  readonly objectIndex: number
  readonly spent: number
  readonly target: number
}

/** The result of a turn. It is plain data, because it may cross threads. */
export type TurnResult =
  /** `placed` holds the operation indices in linearization order. The order has been replayed. */
  | { readonly type: 'legal'; readonly cost: number; readonly placed: Int32Array }
  /** The search found an order that failed its replay. */
  | { readonly type: 'unconfirmed'; readonly cost: number; readonly reason: string }
  /** `longest` is absent if the search pruned branches. */
  | { readonly type: 'illegal'; readonly cost: number; readonly longest?: Orders }
  | { readonly type: 'unfinished'; readonly cost: number }
  | { readonly type: 'interrupted' }
  /** The worker running the turn died. */
  | { readonly type: 'lost'; readonly why: string }

/** The results of turns that were taken elsewhere, by object index and target. */
export type TurnLog = ReadonlyMap<number, ReadonlyMap<number, TurnResult>>

/** A search that ended below the target ends the same way under that target. */
function loggedResult(log: TurnLog | undefined, { objectIndex, target }: Omit<Turn, 'spent'>): TurnResult | undefined {
  const results = log?.get(objectIndex)
  if (results === undefined) return undefined
  const hasEnded = (result: TurnResult) =>
    (result.type === 'legal' || result.type === 'illegal' || result.type === 'unconfirmed') && result.cost < target
  return results.get(target) ?? [...results.values()].find(hasEnded)
}

/** Minimum budget of the first turn. Large objects get `FIRST_TURN_PER_OPERATION` for each operation instead. */
const FIRST_TURN_MIN = 4_096
const FIRST_TURN_PER_OPERATION = 4

export function firstTurnBudget(operations: number): number {
  return Math.max(FIRST_TURN_MIN, FIRST_TURN_PER_OPERATION * operations)
}

export function searchUntil<State>(search: Search<State>, target: number): TurnResult {
  try {
    const type = search.run(target - search.cost)
    const { cost } = search
    if (type === 'legal') return confirm(search)
    return type !== 'illegal' || search.hasGivenUp ? { type, cost } : { type, cost, longest: search.longest }
  } catch (error) {
    if (error instanceof Interrupted) return { type: 'interrupted' }
    throw error
  }
}

function confirm<State>({ problem, solution, cost }: Search<State>): TurnResult {
  const flaw = findLinearizationFlaw(problem, solution)
  if (flaw === undefined) return { type: 'legal', cost, placed: Int32Array.from(solution) }
  return { type: 'unconfirmed', cost, reason: describeOrderFlaw(problem.specification, flaw) }
}

/** Runs a search that is only for evidence, with a small budget. */
export function searchForEvidence<State>(
  search: Search<State>,
  problem: Problem<State>,
): ReturnType<Search<State>['run']> {
  try {
    return search.run(firstTurnBudget(problem.operations.length))
  } catch (error) {
    if (error instanceof Interrupted) return 'unfinished'
    throw error
  }
}

export function stateAfter<State>({ transitions, calls }: Problem<State>, placed: Iterable<number>): number {
  let state = transitions.initial
  for (const i of placed) state = transitions.stepIgnoringStop(state, calls[i]!)
  return state
}

/** Runs turns in this thread. Unfinished searches resume where they stopped. */
export class Searcher<State> {
  readonly #open = new Map<number, Search<State>>()

  constructor(
    private readonly specification: SequentialSpecification<State>,
    private readonly partition: ObjectPartition,
    private readonly shouldStop: () => boolean,
    private readonly log?: TurnLog,
  ) {}

  /** @param known the problem, if it is already built */
  take({ objectIndex, target }: Omit<Turn, 'spent'>, known?: Problem<State>): TurnResult {
    const logged = loggedResult(this.log, { objectIndex, target })
    if (logged !== undefined) return logged
    const search =
      this.#open.get(objectIndex) ??
      new Search(known ?? problemOfObject(this.specification, this.partition, objectIndex, this.shouldStop))
    const searched = searchUntil(search, target)
    if (searched.type === 'unfinished') this.#open.set(objectIndex, search)
    else this.#open.delete(objectIndex)
    return searched
  }

  /** Stops after the first turn that finds an illegal object. */
  takeAll(turns: readonly Turn[]): readonly TurnResult[] {
    const all: TurnResult[] = []
    for (const turn of turns) {
      const searched = this.take(turn)
      all.push(searched)
      if (searched.type === 'illegal' || searched.type === 'interrupted') break
    }
    return all
  }

  /** Drops the unfinished searches, which other threads will restart. */
  forget(): void {
    this.#open.clear()
  }
}
