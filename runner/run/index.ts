/** Runs that show what a model does, and what its handlers log in them. */
export { type LogReader, withMutedHandlers } from './logs.js'
export { RUN_OPTIONS, type RunFlags } from './options.js'
export { makeRuns, type RunsOutcome } from './run.js'
