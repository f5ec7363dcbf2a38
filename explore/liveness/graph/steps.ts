/** The interface through which liveness checking sees a model: labelled transitions and state predicates. */
import type { Fairness, ForEachScope, LivenessProperty } from '../../../properties/internal.js'
import type { FairnessLabel } from './fairness.js'
import type { HorizonLabels } from './horizon.js'
import type { StateEquivalence } from './state-equivalence.js'

export interface StepVisitor {
  /**
   * Receives one transition. The next one overwrites `words`. `event` and `alternative` are the model's own ids for it.
   */
  step(label: number, words: Int32Array, length: number, event: number, alternative: number): void
  /** Receives a transition that cannot be followed, because a budget is exhausted or the clock is at its horizon. */
  blocked(label: number): void
  /** Receives a transition that leaves a machine's constraint. It enables its label, but no search follows it. */
  exit(label: number): void
}

export interface LabelledSteps {
  /** Grows as new labels are encountered. */
  readonly labels: readonly FairnessLabel[]
  /** The equivalence on states; `null` for equality. */
  readonly equivalence: StateEquivalence | null
  of(state: readonly number[], visitor: StepVisitor): void
  /** The labels that may change the state, if they are known without computing every successor. */
  changingLabels?(state: readonly number[]): number[] | undefined
  /** Returns `undefined` before the clock's horizon, and if the effect of time cannot be told. */
  atHorizon?(state: readonly number[]): HorizonLabels | undefined
}

export interface FairModel {
  readonly name: string
  /** What the `forEach` of a property reads. */
  readonly scope: ForEachScope
  /** The reason why no liveness property of this model can be judged, if there is one. */
  readonly undecidable?: string | undefined
  /** The fairness under which a property is judged in this model. */
  fairnessOf(property: { readonly fairness?: Fairness }): Fairness
  /** Validates a fairness assumption. Returns the problem, if any. */
  fairnessFlaw(fairness: Fairness): string | undefined
  stepsUnder(view: LivenessProperty<never>['view']): LabelledSteps
  /** Returns an evaluator for the goal or the trigger. A string result describes an exception or a non-boolean value. */
  predicate(property: LivenessProperty<never>, role: 'holds' | 'from'): (state: readonly number[]) => boolean | string
  /** Whether the goal reads the time in this state. Absent in a model without a clock. */
  readsTime?(property: LivenessProperty<never>, state: readonly number[]): boolean
}
