/** Checks that the log of a real system is a run of a model. Start at `run.ts`. */
export { isLogFormat, loadLogFormat } from './load.js'
export { CONFORM_OPTIONS, type ConformFlags } from './options.js'
export type { ConformOutput } from './result.js'
export { runConform } from './run.js'
export { conformHeadline, conformText, pageTrace } from './text.js'
