/** `merge` as a library function. */
import { type CheckOutput, checkResult } from '../../runner/check/index.js'
import { type HistoryOutput, historyRunJson } from '../../runner/history/index.js'
import {
  asPrinted,
  type CallOptions,
  libraryCall,
  type OptionsOf,
  parseArgument,
  parseCall,
} from '../../runner/options/index.js'
import type { WithTraces } from '../../runner/replay/index.js'
import { MERGE_OPTIONS, type ShardOutput } from '../shards/index.js'

/** Options of `merge`. Those that affect the result come from the shards. */
export interface MergeOptions extends CallOptions, OptionsOf<typeof MERGE_OPTIONS> {}

type Merged<Command> = Command extends 'check' ? CheckOutput & WithTraces : HistoryOutput

/**
 * Combines the results of all shards, in any order, into the result of the unsharded call. Repeated shards are accepted if
 * they agree. Merging a check loads the model, and executes any search whose result no shard has.
 *
 *     const { verdict } = await merge([await check('model.ts', { shard: '1/2' }), await check('model.ts', { shard: '2/2' })])
 *
 * @throws UsageError if a shard is missing, damaged or stopped early, or if the shards belong to different runs
 */
export async function merge<Command extends ShardOutput['command']>(
  results: readonly ShardOutput<Command>[],
  options: MergeOptions = {},
): Promise<Merged<Command>> {
  const call = parseCall('merge', options, MERGE_OPTIONS)
  const values = parseArgument('the results of merge', results, {
    expected: 'an array of the results of shards',
    parse: (value) => (Array.isArray(value) ? value : undefined),
  })
  const { completeCampaign, mergeHistories, verifyShard, withMergedCheck } = await import('../shards/index.js')
  const shards = completeCampaign(values.map((value, i) => verifyShard(value, `results[${i}]`)))
  const merged = await libraryCall(call, async (flags, onProgress) => {
    if (shards[0]!.output.command === 'history')
      return asPrinted(historyRunJson(await mergeHistories(shards, flags, flags.out !== undefined)))
    return withMergedCheck(shards, flags, (...run) => checkResult(...run, onProgress))
  })
  return merged as Merged<Command>
}
