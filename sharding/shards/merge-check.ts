/** Prepares the merge of a check: the ordinary check, on a pool that answers its jobs from the shards' logs. */
import { relative, resolve } from 'node:path'
import { textOrJson } from '../../kernel/base/index.js'
import { CHECK_MODES, CHECK_OPTIONS, type CheckFlags } from '../../runner/check/index.js'
import type { ShardFindings } from '../../runner/check/internal.js'
import { parseModelSpecifier } from '../../runner/loading/index.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import { enforceModes, withDefaults } from '../../runner/options/index.js'
import { logVerbose, warn } from '../../runner/platform/index.js'
import type { Job, WorkerPool } from '../../runner/workers/index.js'
import type { CheckShardData } from './check-shard.js'
import { fromPortable, type PathNames } from './codec.js'
import { damagedShard, shardData, type VerifiedShard } from './envelope.js'
import { replayJobs } from './job-log.js'
import { locateModel, type ModelSources, modelPathNames } from './model-sources.js'
import { MERGE_MODES, type MergeFlags, parseCampaignOptions } from './options.js'

/** The jobs that can take as long as a shard does. */
const LONG_JOBS: Partial<Record<Job['type'], string>> = {
  batch: 'some random runs',
  scenario: 'some scenarios',
  guided: 'the guided search',
}

/** Calls `check` with the arguments of the unsharded run. `shards` must be a complete campaign. */
export async function withMergedCheck<T>(
  shards: readonly VerifiedShard[],
  mergeFlags: MergeFlags,
  check: (words: readonly string[], flags: CheckFlags, pool: WorkerPool) => Promise<T>,
): Promise<T> {
  const first = shards[0]!
  const { campaign } = first.output
  const options = parseCampaignOptions(first.source, campaign.options, CHECK_MODES)
  enforceModes(MERGE_MODES, { ...mergeFlags, shardsOf: options.vary ? 'vary' : 'check' })
  const { modelFile: given = [], database, html: _, workers, ...own } = mergeFlags
  const models = await Promise.all(
    campaign.inputs.map((_, i) =>
      locateModel(
        shards.map(({ output }) => output.campaign.inputs[i]!),
        given,
      ),
    ),
  )
  const paths = modelPathNames(models)
  const isModelFileFlag = models.length > 0 && campaign.targets!.every(({ input }) => input === undefined)
  const data = shards.map((shard) => shardData(shard) as CheckShardData)
  const flags: CheckFlags = {
    ...withDefaults(CHECK_OPTIONS, options),
    ...own,
    ...(isModelFileFlag && { modelFile: models[0]!.file }),
    project: campaign.project && {
      files: models.filter((_, i) => campaign.project!.inputs.includes(i)).map(({ file }) => file),
      copies: campaign.project.copies.map((copy) => resolve(copy)),
    },
    database: database && options.database === true,
    // With several workers, the runner would request batches and scenarios past the deciding one, which no shard executed.
    workers: 1,
    merged: { plan: campaign.plan, findings: findingsByTarget(data, paths) },
  }
  const words = targetArguments(first, models)
  const pool = createModelPool(options.vary ? 1 : workers, own.memoryLimit)
  const logs = data.map(({ log }) => log)
  pool.intercept(replayJobs(logs, paths, missingJobReporter()))
  return pool.use(() => check(words, flags, pool))
}

function findingsByTarget(data: readonly CheckShardData[], paths: PathNames): Map<number, ShardFindings> {
  const merged = new Map<number, ShardFindings>()
  for (const { findings } of data)
    for (const [position, own] of fromPortable(findings, paths) as [number, ShardFindings][]) {
      const { seconds = 0, error, facts = [] } = merged.get(position) ?? {}
      merged.set(position, {
        seconds: seconds + own.seconds,
        error: error ?? own.error,
        facts: [...facts, ...own.facts],
      })
    }
  return merged
}

/** Only files whose digest was verified may be loaded, so a name must not be a path. */
function targetArguments({ source, output }: VerifiedShard, models: readonly ModelSources[]): string[] {
  return output.campaign.targets!.map(({ input, name }) => {
    const file = input === undefined ? undefined : models[input]?.file
    const word = [...(file === undefined ? [] : [relative('.', file)]), ...(name === undefined ? [] : [name])].join('/')
    if (parseModelSpecifier(word)?.file !== file)
      throw damagedShard(source, `its target ${word} is not among its models`)
    return word
  })
}

function missingJobReporter(): (job: Job) => void {
  const reported = new Set<string>()
  return (job) => {
    // Shards leave generated worlds and raised bounds to the merge.
    if (!('target' in job) || job.target.isWorld) return
    const { reference, config } = job.target
    const name = [reference.suite, ...(reference.variant === null ? [] : [reference.variant])].join('/')
    const target = `suite ${name} (${textOrJson(config)})`
    logVerbose(() => `merge executes a job of type ${job.type} for ${target}`)
    const work = LONG_JOBS[job.type]
    const message = `merge executes ${work} of ${target} itself, because no shard has the result`
    // One warning for each kind of work: the configurations of a file usually lack a result for the same reason.
    if (work !== undefined && reported.size < reported.add(work).size) warn(message)
  }
}
