/** What a variant or an edited copy has added to its base, and what it has renamed. */
export {
  type AddedTimer,
  addedRoleTimersOf,
  addedTimersOf,
  hasTimer,
  inheritsTimeoutBound,
  noteAddedTimers,
  noteFairness,
  reusesTimerName,
  timerLabels,
  timerNamesOf,
  timersOf,
  timersUnknownTo,
} from './added-timers.js'
export { handledBy, namesOnlyIn, pairRenamed, renamedRoles } from './renames.js'
