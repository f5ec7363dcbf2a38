/**
 * Bounds the work spent on one counterexample. A unit of work is one step of a candidate, or one state of a search. No
 * count depends on time or on a cache, so every worker cuts shrinking at the same candidate.
 */
import { OUTCOMES_PER_STEP } from '../../kernel/base/index.js'
import type { Run, System } from '../../kernel/index.js'
import { WorkMeter } from '../../kernel/internal.js'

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
/** A new draw of a machine's action is a guarded call. */
const WORK_PER_DRAW = 80 * WORK_PER_OUTCOME
/** This is less than a unit of extra work takes, since a short counterexample is worth more than the same time in runs. */
const WORK_PER_EXTRA = 20

export class ShrinkBudget {
  readonly spent: Record<ShrinkPass, number> = { removal: 0, search: 0, simplification: 0, replacement: 0 }
  /** What has been paid for in each system. A draw is known by its reaction. */
  readonly #paid = new WeakMap<System, { readonly meter: WorkMeter; readonly draws: Set<number> }>()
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
    const { system, reactions, length } = candidate
    const { meter, draws } = this.#paid.getOrInsertComputed(system, () => ({
      meter: new WorkMeter(system),
      draws: new Set(),
    }))
    const before = priceOf(meter, draws)
    meter.addRun(candidate)
    if (system.native !== undefined) for (const id of reactions) if (system.native.costOf(~id)) draws.add(id)
    this.spend(pass, length + priceOf(meter, draws) - before)
  }

  /** A run is shrunk again after each search, mostly unchanged, and its replacements are not worth paying for twice. */
  isIrreplaceable(run: Run): boolean {
    return this.#irreplaceable.get(run.system)?.has(keyOf(run)) ?? false
  }

  markIrreplaceable(run: Run): void {
    this.#irreplaceable.getOrInsertComputed(run.system, () => new Set()).add(keyOf(run))
  }
}

const priceOf = ({ total, work: { outcomes } }: WorkMeter, draws: ReadonlySet<number>): number =>
  WORK_PER_EXTRA * (total - outcomes) + WORK_PER_OUTCOME * OUTCOMES_PER_STEP * outcomes + WORK_PER_DRAW * draws.size

const keyOf = ({ choices }: Run): string => choices.map(({ event, alternative }) => `${event} ${alternative}`).join()
