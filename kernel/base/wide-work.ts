/** Budgets count steps and states. These rules add the work of a call with many outcomes. */
import { ModelError } from './errors.js'

/** A call with more outcomes than this is wide. */
export const NARROW_OUTCOMES_MAX = 63

/**
 * The work that a call with this many outcomes adds to a budget, in outcomes. A narrow call adds none, because budgets of
 * steps and states already allow for it. The result is independent of any cache, so it may be counted in a shared system.
 */
export const wideWorkOf = (outcomes: number): number => (outcomes > NARROW_OUTCOMES_MAX ? outcomes : 0)

/** Computing about this many outcomes takes as long as a step of a run. */
export const OUTCOMES_PER_STEP = 16

/** The number of steps that a budget is charged for this much wide work, which is counted in outcomes. */
export const stepsOfWideWork = (outcomes: number): number => Math.floor(outcomes / OUTCOMES_PER_STEP)

/** The work of drawing one outcome of an action that computed `width` for it. A draw may need a call, so it is at least a step. */
export const workOfDraw = (width: number): number => Math.max(OUTCOMES_PER_STEP, width)

/**
 * The outcomes of a step could not all be listed. A search that meets this error stops without a proof. Code that has no such way
 * out reports it like any other error of the model, so that nothing is concluded from a part of the outcomes.
 */
export class TooManyOutcomes extends ModelError {}

/** A larger budget would not help. */
export class TooWideForAnySearch extends TooManyOutcomes {}

export const wideWorkSpent = (model: string): TooManyOutcomes =>
  new TooManyOutcomes(model, 'its steps have more outcomes than the budget of this search')
