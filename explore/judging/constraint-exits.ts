/**
 * Judges the steps that leave a machine's constraint. No scheduler takes such a step, because the run would have to end there.
 * A state of a run answers for its exits instead, and the one at fault is appended when the run is recorded.
 */
import { isInvariant, isStepProperty } from '../../kernel/base/property-kinds/index.js'
import type { ChosenEvent, Run, State } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { StepAnswer } from './steps/index.js'

/** The part of a `Judge` that this module needs. */
interface ExitJudge {
  readonly system: Run['system']
  answer(property: AnyProperty, state: State): StepAnswer
  stepsOf(property: Extract<AnyProperty, { readonly step: unknown }>): {
    answer(before: State, after: State, event: number): StepAnswer
    firstViolation(run: Run): { readonly answer: StepAnswer } | undefined
  }
}

export const judgesExits = ({ system }: ExitJudge, property: AnyProperty): boolean =>
  system.native?.hasConstraint === true && (isInvariant(property) || isStepProperty(property))

/** Returns the first exit from a state that violates a step property, or that ends in a violation of an invariant. */
export function violatingExit(
  judge: ExitJudge,
  property: AnyProperty,
  state: State,
): { readonly choice: ChosenEvent; readonly answer: StepAnswer } | undefined {
  const { system } = judge
  if (!judgesExits(judge, property)) return undefined
  for (const choice of system.native!.exitsFrom(state)) {
    const after = system.successor(state, choice.event, choice.alternative)
    const answer = isStepProperty(property)
      ? judge.stepsOf(property).answer(state, after, choice.event)
      : judge.answer(property, after)
    if (answer !== true) return { choice, answer }
  }
  return undefined
}

/**
 * Returns the index of the first state with a violating exit. `failsAt` is where the run itself fails, if it does. The state just
 * before that is left out, since the run may have taken that very exit.
 */
export function firstViolatingExit(
  judge: ExitJudge,
  run: Run,
  property: AnyProperty,
  failsAt: number | undefined,
): number | undefined {
  if (!judgesExits(judge, property)) return undefined
  const end = failsAt === undefined ? run.states.length : failsAt - 1
  for (let index = 0; index < end; index++) if (violatingExit(judge, property, run.states[index]!)) return index
  return undefined
}

/** Expects a run that is cut at its violation. Appends the violating exit, unless the run itself is at fault. */
export function withViolatingExit(judge: ExitJudge, run: Run, property: AnyProperty): Run {
  const exit = violatingExit(judge, property, run.last)
  if (exit === undefined) return run
  const failsItself = isStepProperty(property)
    ? judge.stepsOf(property).firstViolation(run) !== undefined
    : judge.answer(property, run.last) !== true
  if (failsItself) return run
  const extended = run.prefix(run.length)
  extended.take(exit.choice)
  return extended
}
