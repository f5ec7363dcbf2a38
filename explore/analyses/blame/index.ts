/** What a failure depends on: the change that is at fault, a second failing run, and the faults and timers that trigger it. */
export type { DesignChange } from '../rechecks/changes.js'
export { type BlameResult, findBlame } from './blame.js'
export { type CleanSearch, FailingDesign, type ShortEffort } from './failure.js'
export { ingredientsOf, stepNamesOf } from './ingredients.js'
export { findTriggers, type TriggerResult } from './triggers.js'
