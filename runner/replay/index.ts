/** The commands `replay` and `shrink`, which take a saved trace back to its model. */
export type { WithTraces } from '../loading/library-arguments.js'
export { modelOf, propertyOf, protocolOfTrace, replayOnModel, type TracedModel } from '../loading/model-of-trace.js'
export { parseForeignTrace } from './foreign-traces.js'
export { REPLAY_MODES, REPLAY_OPTIONS, SHRINK_OPTIONS, type ShrinkFlags } from './options.js'
export { replayJson, runReplay } from './replay.js'
export type { ReplayOutput, ShrinkOutput } from './result.js'
export { runShrink, shrunkFileName } from './shrink.js'
