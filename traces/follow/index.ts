/** Follows a run on another model, in another scenario, or after some of its steps were removed. */
export { type Matching, resolveLabel, STRICT_MATCHINGS } from './counterpart.js'
export { firstUnfollowed, followWithNewSteps } from './edited.js'
export { continueWith, type FollowedRun, followSteps, settle } from './follow.js'
export {
  eventSubjectOf,
  type LabelledEvent,
  labelsOf,
  labelsOfTrace,
  PARTICIPANT_FIELDS,
  participantsOf,
} from './labels.js'
export { scheduleOfTrace } from './schedule.js'
export { findSimilarMessageEvent } from './similar-messages.js'
