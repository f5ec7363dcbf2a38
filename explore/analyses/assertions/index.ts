/** Turns a failed assertion or an exception into a counterexample, on a copy of the model in which the failing step exists. */
export { replayAssertion, reproduceAssertion } from './follow.js'
export { type RecordingModel, recordFailures } from './recording.js'
