/** `history` as a library function. */
import {
  HISTORY_MODES,
  HISTORY_OPTIONS,
  type HistoryOutput,
  historyRunJson,
  runHistory,
} from '../runner/history/index.js'
import {
  asPrinted,
  type CallOptions,
  type FileUrl,
  libraryCall,
  type OptionsOf,
  optionTypes,
  parseArgument,
  parseCall,
  type ShardOptions,
} from '../runner/options/index.js'
import type { ShardOutput } from '../sharding/shards/index.js'

/** Options of `history`. They match the flags of `faultline history`. */
export interface HistoryOptions extends CallOptions, OptionsOf<typeof HISTORY_OPTIONS> {}

type HistoryFiles = string | FileUrl | readonly (string | FileUrl)[]

/** Checks one shard of the histories, and writes no files. Pass the results of all shards to `merge`. */
export function checkHistories(
  files: HistoryFiles,
  options: HistoryOptions & ShardOptions,
): Promise<ShardOutput<'history'>>
/**
 * Checks recorded histories in files or folders. For a history in memory, use `faultline/checkers`.
 *
 *     const { verdict, files } = await history('store/latest/history.edn', { check: 'linearizable' })
 *
 * @throws UsageError or HistoryError if the only history cannot be read; one among several is `unknown` and has an `error`
 */
export function checkHistories(files: HistoryFiles, options?: HistoryOptions): Promise<HistoryOutput>
export async function checkHistories(
  files: HistoryFiles,
  options: HistoryOptions = {},
): Promise<HistoryOutput | ShardOutput<'history'>> {
  const call = parseCall('history', options, HISTORY_OPTIONS, HISTORY_MODES)
  const paths = parseArgument('the files of history', files, optionTypes.words)
  return libraryCall(call, async ({ shard, ...flags }, onProgress) => {
    if (shard !== undefined) {
      const { runHistoryShard } = await import('../sharding/shards/index.js')
      return runHistoryShard(paths, flags, shard, onProgress)
    }
    const hooks = { writesCores: flags.out !== undefined, onProgress }
    return asPrinted(historyRunJson(await runHistory(paths, { ...flags, json: true }, hooks)))
  })
}
