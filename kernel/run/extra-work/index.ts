/** The work that costly steps add to a budget. */
export { OUTCOMES_PER_STEP } from '../../base/wide-work.js'
export type { TriedCall } from '../../system/native-node.js'
export type { FieldReads } from '../../user-code/scope.js'
export { isWatchedStep } from './call-meter.js'
export {
  addExtraWork,
  allowanceOfRuns,
  allowanceOfSteps,
  type ExtraWork,
  NO_EXTRA_WORK,
  ORDINARY_TRIES_MAX,
  totalOf,
  ValueMeter,
  WorkMeter,
  workOfBacklog,
  workOfCalls,
} from './meter.js'
export { workOfReading } from './reading.js'
