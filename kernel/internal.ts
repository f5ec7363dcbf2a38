/** What other folders need of the kernel, but no model does. */

export { isCopied, markCopied } from './base/copied.js'
export { guardDate } from './guards/ambient.js'
export { defineInspection } from './guards/inspection.js'
export {
  addedRoleTimersOf,
  addedTimersOf,
  hasTimer,
  noteAddedTimers,
  noteFairness,
  reusesTimerName,
  timerLabels,
  timersOf,
  timersUnknownTo,
} from './protocol/added-timers.js'
export { findUnknownName } from './protocol/event-names.js'
export { locateHandler } from './protocol/handler-location.js'
export { baseOf, isDefinedByCall, isSimplifiable, markHasLemmas, markSimplifiable } from './protocol/provenance.js'
export { handledBy, namesOnlyIn, pairRenamed, renamedRoles } from './protocol/renames.js'
export { type RoleHandler, wrapAllHandlers, wrapHandlers } from './protocol/wrap-handlers.js'
export { timeoutsSpentBy } from './run/run.js'
export { observerTable, type ViewSource } from './run/view.js'
export { describeBusyRun, WAITS_PAST_HORIZON } from './system/busy.js'
export { ALTERNATIVES_MAX } from './system/calls.js'
export type { WorkloadOperation } from './system/cluster.js'
export { findLaterTick, keptDeliveries, ticksUntilWork } from './system/deadlines.js'
export { hasDueWork, isClockHeld, isExempt } from './system/enabled.js'
export { currentEventOf, resolveAlternative } from './system/labels.js'
export { needsIdleProbe, undecidedWaitIn, wouldBeQuiescent } from './system/quiescence.js'
export { type LookupListener, lookups } from './system/reactions.js'
export { findDeadlines } from './system/step-deadlines.js'
export { isStoppedObserver } from './system/stopped-observer.js'
export { followTimers } from './system/timer-chains.js'
export { OTHER_TIMER } from './system/timers.js'
export { findOutermostCaller } from './user-code/location.js'
export { isRoutineName } from './user-code/shapes.js'
export { VIEW_SOURCE } from './vocabulary/runtime.js'
export { Transition } from './vocabulary/vocabulary.js'
