/** Plans the guided search of a check: its budget, and the sequence of searches that `fuzz` runs. */
import { mixA } from '../../../explore/judging/coverage/index.js'
import type { GuidedRequest, GuidedStrategyName } from '../../../explore/random/guided/index.js'
import { UsageError } from '../../platform/errors.js'
import { budgetPerRun, PHASE_BUDGETS } from '../budgets.js'
import type { CheckFlags } from '../options.js'

export interface GuidedPlan {
  /** Each gets a search of its own, in this order. */
  readonly strategies: readonly GuidedStrategyName[]
  /** Steps of the first search. */
  readonly steps: number
  /** The steps of each of `FURTHER_STRATEGIES`, which take turns with that search. Default: 0. */
  readonly furtherSteps?: number
  /** Whether `steps` may grow when other configurations are finished. */
  readonly isShared?: boolean
  /** Time for each target. Without it, there is only the first search. */
  readonly fuzzMs: number | undefined
  /** Whether `guided` or `fuzz` was given. */
  readonly isRequested: boolean
}

/** About half of the steps of the random runs of a typical protocol. The configurations of a protocol share them. */
export const STEPS_PER_RUN = budgetPerRun('guided')
/** The least that a configuration gets. */
const STEPS_PER_RUN_MIN = 1
/** Below this the budget would be too small to beat random runs, and the user has asked for a quick check. */
const RUNS_MIN = 2_000
/** Unit length of the searches of `fuzz` if the runs give no budget. */
const FUZZ_STEPS = 250_000
/** Caps the length of one search of `fuzz`, in units, so that repeating it stays practical. */
const FUZZ_UNITS_MAX = 64

/** These find a bug early or not at all, so they get a small part of the steps, in the first turns. */
const FURTHER_STRATEGIES: readonly GuidedStrategyName[] = ['conflicts', 'bursts']
const FURTHER_SHARE = PHASE_BUDGETS.furtherGuided.default / PHASE_BUDGETS.guided.default
/** A search spends its first steps on learning the model, so a smaller budget is not divided. */
const DIVIDED_STEPS_MIN = 20_000
/** Each later turn doubles the steps so far. */
const FIRST_TURN_STEPS = 10_000

interface Effort {
  /** Random runs per target, after `thorough`. */
  readonly runs: number
  readonly isOverview: boolean
  /** Targets that share the `fuzz` duration. */
  readonly targets: number
  /** Configurations of the protocol that share the default budget. Default: 1. */
  readonly configurations?: number
  /** Multiplies an explicit budget. */
  readonly factor: number
  /** The cost of a step, relative to a pure handler's. Default: 1. */
  readonly cost?: number
}

/** Returns undefined if guided search is disabled. */
export function guidedPlan(
  { guided, fuzz, strategy, workers }: CheckFlags,
  { runs, isOverview, targets, configurations = 1, factor, cost = 1 }: Effort,
): GuidedPlan | undefined {
  const isRequested = fuzz !== undefined || (guided ?? 0) > 0
  if (fuzz !== undefined && guided === 0) throw new UsageError('--fuzz needs guided search, which --guided 0 disables')
  const perRun = Math.max(STEPS_PER_RUN_MIN, Math.floor(STEPS_PER_RUN / configurations))
  const byRuns = isOverview || runs * cost < RUNS_MIN ? 0 : runs * perRun
  const steps = guided === undefined ? byRuns || (isRequested ? Math.ceil(FUZZ_STEPS / cost) : 0) : guided * factor
  if (steps === 0) return undefined
  // Each worker takes one target at a time.
  const rounds = Math.max(1, Math.ceil(targets / workers))
  // Earlier releases had only `bursts`, and printed `--runs 1 --guided <n>` without a strategy to repeat a search.
  const isRepetition = runs === 1 && guided !== undefined
  const strategies: GuidedStrategyName[] = strategy ? [strategy] : isRepetition ? ['bursts', 'phases'] : ['phases']
  const isDivided = strategy === undefined && guided === undefined && cost === 1 && steps >= DIVIDED_STEPS_MIN
  return {
    strategies,
    steps,
    furtherSteps: isDivided ? Math.ceil(steps * FURTHER_SHARE) : 0,
    isShared: configurations > 1 && guided === undefined,
    fuzzMs: fuzz === undefined ? undefined : fuzz / rounds,
    isRequested,
  }
}

/** `steps` includes those of the strategy's earlier turns. */
export interface GuidedTurn extends Pick<GuidedRequest, 'strategy' | 'steps'> {
  readonly isFurther: boolean
}

/** All turns up to the budget of the plan, in order. */
export function turnsOf({ strategies, steps, furtherSteps = 0 }: GuidedPlan): GuidedTurn[] {
  const main = (total: number): GuidedTurn[] =>
    strategies.map((strategy) => ({ strategy, steps: total, isFurther: false }))
  const further = (total: number): GuidedTurn[] =>
    FURTHER_STRATEGIES.map((strategy) => ({
      strategy,
      steps: Math.min(furtherSteps, Math.ceil(total / 2)),
      isFurther: true,
    }))
  if (furtherSteps === 0 || steps < FIRST_TURN_STEPS) return main(steps)
  const totals: number[] = []
  for (let total = FIRST_TURN_STEPS; total < steps; total *= 2) totals.push(total)
  return [...totals, steps].flatMap((total) => [...main(total), ...further(total)])
}

/**
 * The strategy, seed and budget of the search with this index. The best length is unknown, so lengths follow the restart sequence of
 * Luby, Sinclair and Zuckerman (1993), which gives every length the same share of the time.
 */
export function nthSearchPlan(
  index: number,
  seed: number,
  { strategies, steps }: GuidedPlan,
): Pick<GuidedRequest, 'strategy' | 'seed' | 'steps'> {
  const round = Math.floor(index / strategies.length)
  return {
    strategy: strategies[index % strategies.length]!,
    seed: round === 0 ? seed : mixA(mixA(seed) + round) >>> 1,
    steps: steps * Math.min(FUZZ_UNITS_MAX, luby(round + 1)),
  }
}

/** 1, 1, 2, 1, 1, 2, 4, … for `position` from 1. */
function luby(position: number): number {
  const half = 2 ** (31 - Math.clz32(position))
  return position === 2 * half - 1 ? half : luby(position - half + 1)
}
