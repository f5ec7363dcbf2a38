/**
 * Bounds the work spent on one counterexample. A unit of work is one step of a candidate, or one state of a search. No
 * count depends on time or on a cache, so every worker cuts shrinking at the same candidate.
 */
import { wideWorkOf } from '../../kernel/base/index.js'
import type { Run, System } from '../../kernel/index.js'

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

export class ShrinkBudget {
  readonly spent: Record<ShrinkPass, number> = { removal: 0, search: 0, simplification: 0, replacement: 0 }
  /** The reactions of wide steps that have been paid for. */
  readonly #paid = new WeakMap<System, Set<number>>()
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

  /** A wide step that no earlier candidate took may have needed a call of its handler, so it counts with all its outcomes. */
  spendOn(pass: ShrinkPass, { system, reactions, length }: Run): void {
    this.spend(pass, length)
    for (const id of reactions) {
      const outcomes =
        id < 0 ? 0 : (system.native?.costOf(~id)?.work ?? wideWorkOf(system.reactions.reaction(id).alternatives))
      if (outcomes === 0) continue
      const paid = this.#paid.getOrInsertComputed(system, () => new Set())
      if (!paid.has(id)) this.spend(pass, outcomes * WORK_PER_OUTCOME)
      paid.add(id)
    }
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
