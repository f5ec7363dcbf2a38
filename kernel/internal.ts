/** What other folders need of the kernel, but no model does. */

export { isCopied, markCopied } from './base/copied.js'
export { guardDate } from './guards/ambient/hooks.js'
export { defineInspection } from './guards/inspection.js'
export { addedTimersOf, noteAddedTimers, noteFairness } from './protocol/changes/index.js'
export { findUnknownName } from './protocol/event-names.js'
export { locateHandler } from './protocol/handler-location.js'
export type { AnyOf } from './protocol/protocol.js'
export { baseOf, isDefinedByCall, isSimplifiable, markHasLemmas, markSimplifiable } from './protocol/provenance.js'
export { type RoleHandler, wrapAllHandlers, wrapHandlers } from './protocol/wrap-handlers.js'
export {
  addExtraWork,
  allowanceOfRuns,
  allowanceOfSteps,
  type ExtraWork,
  NO_EXTRA_WORK,
  ORDINARY_TRIES_MAX,
  totalOf,
  ValueMeter,
  WATCHED_ACTIONS_STRIDE,
  WorkMeter,
  workOfBacklog,
  workOfCalls,
} from './run/extra-work.js'
export { listedRun } from './run/listed-run.js'
export { timeoutsSpentBy } from './run/run.js'
export { observerTable, type ViewSource } from './run/view.js'
export { describeBusyRun, WAITS_PAST_HORIZON } from './system/busy.js'
export { ALTERNATIVES_MAX } from './system/calls.js'
export { findLaterTick, keptDeliveries, ticksUntilWork } from './system/deadlines.js'
export { hasDueWork, isClockHeld, isExempt } from './system/enabled.js'
export { currentEventOf, resolveAlternative } from './system/labels.js'
export { needsIdleProbe, undecidedWaitIn, wouldBeQuiescent } from './system/quiescence.js'
export { type LookupListener, lookups } from './system/reactions.js'
export { findDeadlines, NextDeadlines } from './system/step-deadlines.js'
export { isStoppedObserver } from './system/stopped-observer.js'
export { followTimers } from './system/timer-chains.js'
export { OTHER_TIMER } from './system/timers.js'
export type { WorkloadOperation } from './system/workload/entries.js'
export { findOutermostCaller } from './user-code/location.js'
export { isRoutineName } from './user-code/shapes.js'
export { includesLabel } from './vocabulary/choice-labels.js'
export { VIEW_SOURCE } from './vocabulary/runtime.js'
export { Transition, type WithTag } from './vocabulary/vocabulary.js'
