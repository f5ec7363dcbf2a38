/** Finds out whether a changed model behaved differently from its base in the work that was done on it. */

export { type ComparedSteps, DifferenceFinder } from './difference-finder.js'
export { hasOtherSettings } from './settings.js'
export { findUnexplainedMiss } from './unexplained-miss.js'
