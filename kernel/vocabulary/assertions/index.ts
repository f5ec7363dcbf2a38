/** Assertions in handlers and actions, and failed assertions and exceptions as data. */
export { assert, enforceAssertions } from './assert.js'
export {
  describeFailure,
  FAILURE_MARKERS,
  type FailedAssertion,
  failedAssertionOf,
  failureKindOf,
  markerWords,
  type StepFailureKind,
} from './failure.js'
