/** The work that costly steps add to a budget. */
export { OUTCOMES_PER_STEP } from '../../base/wide-work.js'
export {
  addExtraWork,
  allowanceOfRuns,
  allowanceOfSteps,
  type ExtraWork,
  NO_EXTRA_WORK,
  ORDINARY_TRIES_MAX,
  totalOf,
  ValueMeter,
  WATCHED_ACTIONS_STRIDE,
  WorkMeter,
  workOfBacklog,
  workOfCalls,
} from './meter.js'
