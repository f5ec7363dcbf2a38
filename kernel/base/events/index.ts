/** The table of events and faults, and the questions that it answers. */
export {
  awaitedBudgets,
  BUDGETS,
  canStopNodes,
  comesWithCrash,
  defaultUnsentBudget,
  eventOfBudget,
  faultsEndedBy,
  hasFaultThat,
  hasPermanentFault,
  isBound,
  isCrashStop,
  isPartOfCrash,
  prerequisitesOf,
  RECOVERIES,
  recoveriesNeeded,
  STOPPING_FAULTS,
} from './budgets.js'
export {
  EVENT,
  EVENT_DEFINITIONS,
  EVENT_TYPES,
  type EventDefinition,
  eventDefinitionOf,
  isMessageEvent,
  isMessageFault,
  isMessageLoss,
  isNodeStop,
  KINDS,
} from './kinds.js'
export { OBSERVED_AS, OBSERVED_TYPES } from './observed.js'
export type { FaultRequirement, MessageEffect, NodeEffect, NodeFlag } from './row.js'
export type { BudgetName, EventName, EventsWith, RecoveryName } from './table.js'
