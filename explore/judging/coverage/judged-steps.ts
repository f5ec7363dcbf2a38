/**
 * Announces the steps that runs and searches take and judge. Handlers are also called for steps that nothing judges, as to
 * look ahead, to probe a timer beyond its bound, or to shrink a run. Those are not announced.
 */
import type { Run, State, System } from '../../../kernel/index.js'

export interface StepListener {
  /** `reaction` is -1 for a step that no node takes. */
  onStep(system: System, reaction: number): void
  onState(system: System, state: State): void
  /** `taken` holds all reactions of a search so far. */
  onSearch(system: System, taken: readonly number[]): void
}

export const judgedSteps: { listener: StepListener | undefined } = { listener: undefined }

export function announceRun({ system, states, reactions }: Run): void {
  const { listener } = judgedSteps
  if (listener === undefined) return
  for (const state of states) listener.onState(system, state)
  for (const reaction of reactions) listener.onStep(system, reaction)
}
