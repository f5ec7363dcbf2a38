/** Coverage of handlers and properties by random runs. */
export { type Activity, mergeActivities } from './activity.js'
export { type BatchCoverage, dropKnownCoverage, mergeCoverage } from './batch.js'
export { diagnose } from './diagnose.js'
export { countDistinct, mergeSketches, sketchOf } from './distinct.js'
export { mixA } from './fingerprint.js'
export { announceRun, type StepListener, stepListeners } from './judged-steps.js'
