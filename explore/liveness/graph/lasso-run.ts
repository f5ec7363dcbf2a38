/** Presents the lasso of a run to the validator. */
import type { AnyView } from '../../../kernel/index.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import type { Judge } from '../../judging/judge.js'
import { ClusterSpace } from '../../state-space/cluster-space.js'
import { fairCluster } from './cluster-steps.js'
import type { LassoRun } from './concretise.js'
import { flawForAll, type LassoValidator, validatorsOf } from './lasso-validator.js'
import type { LassoPath } from './lazy-graph.js'
import type { LabelledSteps } from './steps.js'

export type RunValidator = LassoValidator<AnyView>

export const runValidatorsOf = (property: LivenessProperty<AnyView>, judge: Judge): RunValidator[] =>
  validatorsOf(fairCluster(new ClusterSpace(judge.system), judge), property)

export const lassoPathOf = (
  { run: { states, choices }, start }: LassoRun,
  { equivalence }: LabelledSteps,
): LassoPath => ({
  states,
  start,
  labelAt: (position) => equivalence!.label(states[position]!, choices[position]!.event),
})

/** Returns why the lasso does not violate the property, or `undefined` if it does. */
export function lassoFlaw(lasso: LassoRun, property: LivenessProperty<AnyView>, judge: Judge): string | undefined {
  const validators = runValidatorsOf(property, judge)
  return flawForAll(validators, lassoPathOf(lasso, validators[0]!.steps))
}
