/** Whether the change of a variant or an edited copy took effect, and what it gained and cost. */
export { isJudgingJob, withComparedSteps } from './compared-steps.js'
export { EffectWatch } from './effect-watch.js'
export { answerChange, measureChange } from './measure.js'
export { differsInRuns, differsInWorlds, type Sampling } from './sampled-difference.js'
