/**
 * Divides the work on a target into rounds, so that every phase gets a small share before any gets a large one. A bug
 * that is cheap for one phase to find then does not wait for the others to reach their limits.
 *
 * Random runs and guided searches continue from one round to the next. A breadth-first search starts again with ten times the
 * limit, which repeats about a ninth of its work: keeping the states of every open configuration would take too much memory.
 * The limits are counts, so the rounds are the same on any number of workers.
 */

import { PHASE_BUDGETS } from './budgets.js'
import type { RoundLimits, SamplingPlan, SharedLimits } from './sampling-plan.js'

/**
 * The plan of a target, with its limits lowered to those of one round. A search whose limit is 0 is skipped in this
 * round, and keeps its earlier result.
 */
export type Round<Plan extends SharedLimits = SamplingPlan> = Plan & {
  readonly isFirst: boolean
  readonly isLast: boolean
  /** Set for the few runs with which `--bail` begins, unless a first search came before. */
  readonly isProbe?: true
}

/**
 * The limits of the first round, for a model with pure handlers. Each later round multiplies them by `ROUND_GROWTH`.
 * `npm run bench -- phases` measures what each phase finds within these limits.
 */
export const FIRST_ROUND: RoundLimits = {
  runs: PHASE_BUDGETS.runs.quick,
  states: PHASE_BUDGETS.search.quick,
  guidedSteps: 4_000,
}
/** The probe round has the runs of the first round divided by this. So few runs already find most bugs. */
const PROBE_DIVISOR = 5
export const ROUND_GROWTH = 10
/**
 * If a phase's final limit is within this factor of a round's, it gets the final one at once, rather than start again
 * for little more.
 */
const ROUNDING_FACTOR = 2

/**
 * With `--bail`, every target should get a little work before any gets a whole round. Where the first search has not seen to that,
 * as for a simulation or a planted bug, the check begins with a round of only a few runs.
 */
export const hasProbeRound = ({ goal, followsFirstSearch }: SamplingPlan): boolean =>
  goal.stopsAt === 'violation' && !followsFirstSearch

const NO_WORK: RoundLimits = { runs: 0, states: 0, guidedSteps: 0 }

/** Hands out the rounds of one target. Its plan may grow between them, when other targets leave their shares unused. */
export class RoundSchedule {
  /**
   * The highest limits that any round has had; undefined before the first. They never fall, so a limit that equals the
   * earlier one means that its phase has nothing to do.
   */
  #earlier: RoundLimits | undefined
  /** The factor by which the next round exceeds the first: a power of `ROUND_GROWTH`. A probe round leaves it at 1. */
  #scale = 1
  /** The number of rounds so far, with the probe round. None follows a round that has `isLast`. */
  rounds = 0

  /**
   * Whether the target has had at most two rounds besides a probe round, and so has used little of its share of the
   * work.
   */
  get isEarly(): boolean {
    return this.#scale <= ROUND_GROWTH ** 2
  }

  /** `isOutOfReach` says that the bounded search is not expected to finish. */
  next(plan: SamplingPlan, isOutOfReach = false): Round {
    return { ...this.#nextBudgets(plan, isOutOfReach), isFirst: this.rounds++ === 0 }
  }

  /**
   * Returns the last round of a target whose work is cut short, because another configuration has failed. The default
   * limits stay where they are, and only the work that flags asked for is completed.
   */
  finish(plan: SamplingPlan): Round {
    const earlier = this.#earlier ?? NO_WORK
    const limits = {
      runs: plan.goal.makesAllRuns ? plan.runs : earlier.runs,
      states: plan.hasGivenStates ? plan.searchStates : earlier.states,
      guidedSteps: plan.guided?.isRequested ? plan.guided.steps : earlier.guidedSteps,
    }
    const round = { ...roundOf(plan, limits, earlier, true), isFirst: this.rounds++ === 0 }
    if (plan.hasGivenStates) return round
    return { ...round, scopeStates: 0, livenessStates: roundOf(plan, limits, earlier, false).livenessStates }
  }

  #nextBudgets(plan: SamplingPlan, isOutOfReach: boolean): Omit<Round, 'isFirst'> {
    const { firstRound } = plan
    if (firstRound === undefined) return { ...plan, isLast: true }
    const whole = { runs: plan.runs, states: plan.searchStates, guidedSteps: plan.guided?.steps ?? 0 }
    if (hasProbeRound(plan) && this.#earlier === undefined) {
      this.#earlier = NO_WORK
      const probe = { ...NO_WORK, runs: Math.min(whole.runs, Math.ceil(firstRound.runs / PROBE_DIVISOR)) }
      return { ...roundOf(plan, probe, NO_WORK, false), livenessStates: { initial: 0, max: 0 }, isProbe: true }
    }
    const [scale, earlier] = [this.#scale, this.#earlier ?? NO_WORK]
    const limitOf = (phase: keyof RoundLimits): number => {
      // A quick check may end after its first round, so that round has all of its quick limits.
      const quick = Math.min(whole[phase], plan.quick?.[phase] ?? 0)
      if (scale === 1 && plan.quick !== undefined) return quick
      // Most small configurations are proved in the first round, and never need guided search.
      if (scale === 1 && phase === 'guidedSteps') return 0
      const scaled = scale * firstRound[phase]
      return whole[phase] <= ROUNDING_FACTOR * scaled ? whole[phase] : Math.max(scaled, quick)
    }
    const limits = { runs: limitOf('runs'), states: limitOf('states'), guidedSteps: limitOf('guidedSteps') }
    // A guided search stays in memory while it waits for the next round. A very short first turn is not worth that, so
    // it is put off.
    const isShortTurn = limits.guidedSteps < Math.min(whole.guidedSteps, FIRST_ROUND.guidedSteps)
    if (plan.guided?.isShared && plan.quick === undefined && isShortTurn) limits.guidedSteps = earlier.guidedSteps
    // The first two rounds are cheap, and flags fix the order of the work that they ask for.
    const mayLag = scale > ROUND_GROWTH && !plan.goal.makesAllRuns
    // A search that cannot finish goes last, since the runs reach deeper for the same cost.
    const laggingStates = (scale * firstRound.states) / ROUND_GROWTH
    if (mayLag && isOutOfReach && !plan.hasGivenStates && whole.states > ROUNDING_FACTOR * laggingStates)
      limits.states = Math.max(earlier.states, laggingStates)
    // Otherwise the searches find more for their cost than further runs do, and may end in a proof. So
    // the runs stay one round behind for as long as a search still grows.
    const hasLargerSearch = limits.states > earlier.states || limits.guidedSteps > earlier.guidedSteps
    if (mayLag && hasLargerSearch)
      limits.runs = Math.max(earlier.runs, Math.min(limits.runs, (scale * firstRound.runs) / ROUND_GROWTH))
    const isLast =
      limits.runs >= whole.runs && limits.states === whole.states && limits.guidedSteps === whole.guidedSteps
    // A breadth-first search starts again from nothing. It is not repeated if its limit has grown only a little, or if
    // the target's share may grow again before the last round.
    const gainsLittle = limits.states < ROUNDING_FACTOR * earlier.states || (!isLast && limits.states === whole.states)
    if (plan.sharesSearch && scale > 1 && gainsLittle) limits.states = earlier.states
    this.#earlier = limits
    this.#scale *= ROUND_GROWTH
    return roundOf(plan, limits, earlier, isLast)
  }
}

function roundOf(
  plan: SamplingPlan,
  limits: RoundLimits,
  earlier: RoundLimits,
  isLast: boolean,
): Omit<Round, 'isFirst'> {
  const { guided, livenessStates } = plan
  const repeatsGuided = limits.guidedSteps > earlier.guidedSteps || (isLast && guided?.fuzzMs !== undefined)
  const livenessMax = Math.min(livenessStates.initial, Math.max(limits.states, plan.firstRound!.states))
  return {
    ...plan,
    isLast,
    runs: limits.runs,
    searchStates: limits.states > earlier.states ? limits.states : 0,
    // Restrictions and symbolic search gain something only with a large limit.
    restrictionStates: limits.states < plan.searchStates ? 0 : plan.restrictionStates,
    skipsSymbolic: plan.skipsSymbolic === true || limits.states < plan.searchStates,
    extendsSearch: plan.extendsSearch === true && limits.states === plan.searchStates,
    livenessStates: isLast ? livenessStates : { ...livenessStates, initial: livenessMax, max: livenessMax },
    guided: guided && {
      ...guided,
      steps: repeatsGuided ? limits.guidedSteps : 0,
      fuzzMs: isLast ? guided.fuzzMs : undefined,
    },
  }
}
