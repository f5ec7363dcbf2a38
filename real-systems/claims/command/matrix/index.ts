/** `systems`: computes the system matrix. */
export type { CellOutput, LatencyOutput, SystemOutput, SystemRowOutput, SystemsOutput } from './result.js'
export { runSystems } from './run.js'
