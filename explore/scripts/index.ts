/** Scripts: the search for a run that follows one, and the search for violations that continues from that run. */
export { type ContinuationRequest, continueScript, type ScriptFinding, withTrace } from './continue.js'
export { partialEventText } from './event-text.js'
export { conditionsOfScript, followScript, type ScriptResult, type ScriptVerdict } from './follow.js'
export { timeOfScript } from './script-time.js'
