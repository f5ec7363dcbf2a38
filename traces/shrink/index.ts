/** Shrinks a failing run to a small counterexample. */
export { type ShrinkProgress, shorterRuns } from './candidates.js'
export { withoutDetours } from './detours.js'
export { embeddings } from './embed.js'
export {
  continueWith,
  ENCODINGS,
  type LabelledEvent,
  labelsOf,
  participantsOf,
  resolveLabel,
} from './labels.js'
export { failingWithout } from './needs.js'
export { Rank, scheduleKey } from './rank.js'
export { type OperationFreedom, type Scenario, withSmallerConfigs } from './scenario.js'
export { type ShrinkOptions, shrinkRun } from './shrink.js'
export { type FailingSystem, type ScenarioChanges, type Simplified, shrinkWithScenario } from './simplify.js'
export { renamedScenarios } from './symmetry.js'
