/** Pairs the memoised answer of a step property with its direct one. */

import { TooManyOutcomes } from '../../kernel/base/index.js'
import type { State } from '../../kernel/index.js'
import { type GeneralStepJudge, RefinementJudge, type StepJudge } from '../judging/steps/index.js'
import { type AnswerPair, returnsTrue, type ValueForm } from './direct-model.js'

export interface ViewedState {
  readonly stored: State
  view(form: ValueForm): unknown
}

export interface ViewedStep {
  readonly before: ViewedState
  /** The event's key in the judge's source. */
  readonly key: number
  event(form: ValueForm): object
}

/** For a rule about whole states. `step` is absent in the initial state. */
export function evaluateStep(judge: StepJudge, step: ViewedStep | undefined, after: ViewedState): AnswerPair[] {
  if (step === undefined) return []
  const { before, key, event } = step
  const call = (form: ValueForm): unknown => {
    const [from, to] = [before.view(form) as never, after.view(form) as never]
    if (judge instanceof RefinementJudge) return judge.abstractAnswer(judge.idOfView(from), judge.idOfView(to))
    return (judge as GeneralStepJudge).rule.holds(from, to, event(form) as never)
  }
  try {
    const memoised = judge.answer(before.stored, after.stored, key) === true
    return [{ memoised, direct: (form) => returnsTrue(() => call(form)) }]
  } catch (error) {
    // The step has no answer to compare.
    if (error instanceof TooManyOutcomes) return []
    throw error
  }
}
