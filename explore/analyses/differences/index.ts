/** Finds out whether a changed model behaved differently from its base in the work that was done on it. */
export { hasOtherSettings } from './settings.js'
export { type ComparedSteps, StepWatch } from './step-watch.js'
