/** `check` as a library function. */
import { CHECK_MODES, CHECK_OPTIONS, type CheckOutput, checkResult } from '../runner/check/index.js'
import { expandTargets, resolveTarget } from '../runner/loading/index.js'
import { createModelPool } from '../runner/model-worker/index.js'
import {
  type CallOptions,
  type FileUrl,
  libraryCall,
  type OptionsOf,
  parseCall,
  type ShardOptions,
  type SuiteOrName,
} from '../runner/options/index.js'
import { UsageError } from '../runner/platform/index.js'
import type { WithTraces } from '../runner/replay/index.js'
import type { ShardOutput } from '../sharding/shards/index.js'

/** Options of `check`. They match the flags of `faultline check`. */
export interface CheckOptions extends CallOptions, OptionsOf<typeof CHECK_OPTIONS> {}

type CheckTarget = SuiteOrName | readonly (string | FileUrl)[]

/** Executes one shard of a check, and writes no files. Pass the results of all shards to `merge`. */
export function check(target: CheckTarget, options: CheckOptions & ShardOptions): Promise<ShardOutput<'check'>>
/**
 * Checks a model with random runs and a bounded search, which also covers liveness, and shrinks each counterexample.
 * A violation is a result, not an exception.
 *
 *     const { verdict, asExpected, traces } = await check(mySuite, { runs: 1000 })
 *
 * @param target A suite or a file is checked in every configuration and with every planted bug, a protocol name in one
 * configuration. A folder or a glob pattern stands for its `*.check.*` files; their errors are reported in the result, not
 * thrown. An array lists several targets, and `'*'` is the whole shipped catalogue.
 * @throws UsageError for an unknown name or an invalid option
 * @throws ModelError if the model is broken and no violation was found first
 */
export function check(target: CheckTarget, options?: CheckOptions): Promise<CheckOutput & WithTraces>
export async function check(
  target: CheckTarget,
  options: CheckOptions = {},
): Promise<(CheckOutput & WithTraces) | ShardOutput<'check'>> {
  const call = parseCall('check', options, CHECK_OPTIONS, CHECK_MODES)
  const { given } = call
  const isCatalogue = target === '*' && given.variant === undefined
  const { words: named, inMemory } = isCatalogue ? { words: [] } : await resolveTarget('check', target, given)
  if (inMemory !== undefined && given.memoryLimit !== undefined)
    throw new UsageError('memoryLimit needs worker threads: pass the file that exports the suite instead of the suite')
  return libraryCall({ ...call, inMemory }, ({ shard, ...own }, onProgress) =>
    createModelPool(own.workers, given.memoryLimit).use(async (pool) => {
      const { words, project } = await expandTargets(named, given.modelFile)
      const flags = { ...own, project, workers: pool.size }
      if (shard === undefined) return checkResult(words, flags, pool, onProgress)
      return (await import('../sharding/shards/index.js')).runCheckShard(words, flags, shard, pool, onProgress)
    }),
  )
}
