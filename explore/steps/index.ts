/** Step properties and refinement: their evaluation on transitions, and the explanation of a violation. */
export { explainRunStep, explainStep, machineStepValues, stepReaderOf } from './explain.js'
export { withAbstractRun } from './explain-refinement.js'
export { refinementActivityOf } from './refinement-activity.js'
export { RefinementJudge } from './refinement-judge.js'
export { AFTER, DecisionTree, EVENT_READ, impurityOf, sideOf, slotOfRead } from './step-function.js'
export { GeneralStepJudge, NodeStepJudge, type StepJudge } from './step-judge.js'
export { NETWORK } from './step-source.js'
export { firstViolation, machineStepJudge, type StepPath, SystemSteps, violatingAction } from './system-steps.js'
