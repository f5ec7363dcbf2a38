/**
 * Bounds the work spent on one counterexample. A unit of work is one step of a candidate, or one state of a search. No
 * count depends on time or on a cache, so every worker cuts shrinking at the same candidate.
 */
import type { Run, System } from '../../kernel/index.js'
import { ORDINARY_TRIES_MAX, OUTCOMES_PER_STEP, WorkMeter } from '../../kernel/run/extra-work/index.js'

/**
 * The kinds of pass, the most productive first:
 *
 * - `removal` removes steps, faults and parts of the scenario. Only if it finishes is the result 1-minimal;
 * - `search` looks for a shorter run, and may prove that there is none;
 * - `simplification` renames nodes and exchanges single steps, which leaves the length as it is;
 * - `replacement` removes pairs of steps and replaces windows, and has quadratically many candidates.
 */
export type ShrinkPass = 'removal' | 'search' | 'simplification' | 'replacement'

export type ShrinkShares = Readonly<Record<ShrinkPass, number>>

/** Each kind of pass has its own share, so that one with endless candidates takes nothing from a more productive one. */
export const SHRINK_SHARES: ShrinkShares = {
  removal: 10_000_000,
  search: 2_000_000,
  simplification: 2_000_000,
  replacement: 3_000_000,
}

/** A handler takes about as long to build one outcome as a candidate takes for this many memoised steps. */
export const WORK_PER_OUTCOME = 5
/** A draw costs this much because it calls the machine's action under all guards. */
const WORK_PER_DRAW = 80 * WORK_PER_OUTCOME
/** This is less than a unit of extra work takes, since a short counterexample is worth more than the same time in runs. */
const WORK_PER_EXTRA = 20

/** The work of the distinct steps of all candidates in one system, beyond one unit for each step. */
class StepPrices {
  readonly #meter: WorkMeter
  /** By their reactions. */
  readonly #draws = new Set<number>()
  /** The states of a machine with many actions. Replacing a step that is disabled in one of them calls all the others, at a unit each. */
  readonly #triedStates = new Set<number>()
  readonly #extraActions: number

  constructor(private readonly system: System) {
    this.#meter = new WorkMeter(system)
    this.#extraActions = system.native === undefined ? 0 : system.inFlight(system.initial).length - ORDINARY_TRIES_MAX
  }

  get total(): number {
    const { total, work } = this.#meter
    const extra = total - work.outcomes + this.#extraActions * this.#triedStates.size
    return (
      WORK_PER_EXTRA * extra + WORK_PER_OUTCOME * OUTCOMES_PER_STEP * work.outcomes + WORK_PER_DRAW * this.#draws.size
    )
  }

  add(candidate: Run): void {
    const { native } = this.system
    this.#meter.addRun(candidate)
    if (native !== undefined) for (const id of candidate.reactions) if (native.costOf(~id)) this.#draws.add(id)
    if (this.#extraActions > 0) for (const [local] of candidate.states) this.#triedStates.add(local!)
  }
}

export class ShrinkBudget {
  readonly spent: Record<ShrinkPass, number> = { removal: 0, search: 0, simplification: 0, replacement: 0 }
  readonly #prices = new WeakMap<System, StepPrices>()
  /** The choices of the runs that no replacement improves. */
  readonly #irreplaceable = new WeakMap<System, Set<string>>()

  constructor(readonly shares: ShrinkShares = SHRINK_SHARES) {}

  /** The part of a pass's share that is left, from 1 down to 0. */
  left(pass: ShrinkPass): number {
    return this.spent[pass] < this.shares[pass] ? 1 - this.spent[pass] / this.shares[pass] : 0
  }

  workLeft(pass: ShrinkPass): number {
    return Math.max(0, this.shares[pass] - this.spent[pass])
  }

  isSpent(pass: ShrinkPass): boolean {
    return this.left(pass) === 0
  }

  spend(pass: ShrinkPass, work: number): void {
    this.spent[pass] += work
  }

  /** A step that no earlier candidate took may have needed a call of its handler, so it counts with its extra work. */
  spendOn(pass: ShrinkPass, candidate: Run): void {
    const prices = this.#prices.getOrInsertComputed(candidate.system, (system) => new StepPrices(system))
    const before = prices.total
    prices.add(candidate)
    this.spend(pass, candidate.length + prices.total - before)
  }

  /** A run is shrunk again after each search, mostly unchanged, and its replacements are not worth paying for twice. */
  isIrreplaceable(run: Run): boolean {
    return this.#irreplaceable.get(run.system)?.has(keyOf(run)) ?? false
  }

  markIrreplaceable(run: Run): void {
    this.#irreplaceable.getOrInsertComputed(run.system, () => new Set()).add(keyOf(run))
  }
}

const keyOf = ({ choices }: Run): string => choices.map(({ event, alternative }) => `${event} ${alternative}`).join()
