/** The library functions on traces: `replay`, `shrink` and `drawTrace`. */
import type { MachineSuite, Suite } from '../properties/kinds/index.js'
import { attachTraces, resolveTrace, SUITE_PARSER } from '../runner/loading/index.js'
import { createModelPool } from '../runner/model-worker/index.js'
import {
  type CallOptions,
  type FileUrl,
  libraryCall,
  libraryOnly,
  type OptionsOf,
  optionTypes,
  parseCall,
  parseOptions,
  TIME_OPTION,
} from '../runner/options/index.js'
import { traceName, UsageError } from '../runner/platform/index.js'
import {
  REPLAY_OPTIONS,
  type ReplayOutput,
  replayJson,
  runShrink,
  SHRINK_OPTIONS,
  type ShrinkOutput,
  shrunkFileName,
  type WithTraces,
} from '../runner/replay/index.js'
import { awaitJob, stopControl } from '../runner/workers/index.js'
import { renderTrace, type Trace } from '../traces/index.js'
import { PLAIN_RENDERING } from '../traces/render/index.js'

const SUITE_OPTION = {
  /** Run the trace on this suite, which must contain the protocol or variant that the trace names. */
  suite: libraryOnly<Suite, Suite | MachineSuite>(SUITE_PARSER),
}
const REPLAY_CALL_OPTIONS = { ...TIME_OPTION, ...SUITE_OPTION, ...REPLAY_OPTIONS }
const SHRINK_CALL_OPTIONS = { ...SUITE_OPTION, ...SHRINK_OPTIONS }

/** Options of `replay`. By default a trace runs on the model that it was found in. */
export interface ReplayOptions extends CallOptions, OptionsOf<typeof REPLAY_CALL_OPTIONS> {}

/** Options of `shrink`. */
export interface ShrinkTraceOptions extends CallOptions, OptionsOf<typeof SHRINK_CALL_OPTIONS> {}

/**
 * Replays a trace on the current model and evaluates its property again. `invalid` means that the violation reproduces.
 *
 * @param trace An element of a result's `traces`, or the path of a trace file.
 * @throws UsageError if the model no longer behaves as the trace records
 */
export async function replay(trace: Trace | string | FileUrl, options: ReplayOptions = {}): Promise<ReplayOutput> {
  const call = parseCall('replay', options, REPLAY_CALL_OPTIONS)
  const { inMemory, ...source } = await resolveTrace('replay', trace, call.given)
  return libraryCall({ ...call, inMemory }, async (given, onProgress) => {
    const request = { ...source, modelFile: given.modelFile }
    const stop = stopControl(given.timeLimit, 0)
    const result = await createModelPool(1)
      .use((pool) => awaitJob(pool, pool.run({ type: 'replay', request }), stop))
      .finally(stop.release)
    onProgress({ done: 1, total: 1 })
    if ('answer' in result) return result.answer
    return replayJson(source.trace, undefined, { verdict: 'unknown', reason: result.lost })
  })
}

/**
 * Searches for a shorter trace that violates the same property, and returns it in `traces`.
 *
 * @param trace An element of a result's `traces`, or the path of a trace file.
 * @throws UsageError for a lasso, or if the model no longer behaves as the trace records
 */
export async function shrink(
  trace: Trace | string | FileUrl,
  options: ShrinkTraceOptions = {},
): Promise<ShrinkOutput & WithTraces> {
  const call = parseCall('shrink', options, SHRINK_CALL_OPTIONS)
  const { given } = call
  const { inMemory, isFile, ...source } = await resolveTrace('shrink', trace, given)
  if (given.inPlace && !isFile) throw new UsageError('expected the path of a trace with inPlace, got a trace object')
  const { protocol, variant, config, property } = source.trace
  const name = isFile
    ? source.file
    : traceName(...[protocol, variant, config.name, property.name].filter((part) => part !== null))
  const destination = given.inPlace || given.out !== undefined ? shrunkFileName(name, given) : undefined
  return libraryCall({ ...call, inMemory }, async (flags, onProgress) => {
    const { output, trace: shrunk } = await createModelPool(1).use((pool) =>
      runShrink(source, flags, destination, pool),
    )
    onProgress({ done: 1, total: 1 })
    return attachTraces(output, shrunk === undefined ? [] : [shrunk])
  })
}

const SWITCH = libraryOnly(optionTypes.boolean)
const DRAW_OPTIONS = {
  width: libraryOnly(optionTypes.integer(80, 1000)),
  ascii: SWITCH,
  color: SWITCH,
  verbose: SWITCH,
}

const SUMMARY = { hint: 'drawTrace(trace, { verbose: true }) shows more' }

/** Returns the diagram and explanation of a trace as text. Default: 100 columns, Unicode, no colour, steps summarised. */
export function drawTrace(
  trace: Trace,
  options: {
    readonly width?: number
    readonly ascii?: boolean
    readonly color?: boolean
    readonly verbose?: boolean
  } = {},
): string {
  const { verbose, ...rendering } = parseOptions('drawTrace', options, DRAW_OPTIONS)
  return renderTrace(trace, { ...PLAIN_RENDERING, ...rendering, summary: verbose ? undefined : SUMMARY })
}
