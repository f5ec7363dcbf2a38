/** Random runs. */
export { type Deepening, type DeepeningRequest, deepen } from './deepen.js'
export { DivergenceSampler, type DivergeRequest, type DivergeResult } from './diverge.js'
