/** Random runs. */
export { type Deepening, type DeepeningRequest, deepen } from './deepen.js'
export { DivergenceSampler, type DivergeRequest, type DivergeResult } from './diverge.js'
export { pickExamples } from './example-runs.js'
export { type RecordedRun, recordExample } from './example-traces.js'
