/** Exports for other folders. They are not part of the public `index.ts`. */

export { knownConsistencyLevel } from './consistency/index.js'
export { knownLevel } from './isolation/index.js'
export { vacuityOf, vacuousResult } from './vacuity.js'
export { expectChecker, findResultProblem, judgesWholeHistories, judgingWholeHistories } from './verdict.js'
