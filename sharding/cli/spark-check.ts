/** `faultline spark check`: runs the shards of a check on Spark, and merges them like `faultline merge`. */

import { withReportFiles } from '../../cli/commands/report-files.js'
import { targetsOrDefault } from '../../cli/commands/start.js'
import { CHECK_MODES, checkPlan } from '../../runner/check/index.js'
import { varyPlan } from '../../runner/check/vary/index.js'
import { expandTargets, parseModelSpecifier } from '../../runner/loading/index.js'
import type { FlagsOf, OutputFlags } from '../../runner/options/index.js'
import { defaultWorkers, EXIT, UsageError } from '../../runner/platform/index.js'
import { verifyShard } from '../shards/index.js'
import { type DriverRecord, jobOptionsOf, type SPARK_CHECK_OPTIONS } from '../spark/index.js'
import { reportMerged } from './merge.js'
import { portablePath, submitToSpark } from './spark.js'

type SparkCheckFlags = FlagsOf<typeof SPARK_CHECK_OPTIONS> & OutputFlags

interface ShardRecord extends DriverRecord {
  readonly result?: unknown
  readonly error?: { readonly message: string }
}

export const sparkCheckCommand = (named: readonly string[], flags: SparkCheckFlags): Promise<number> =>
  withReportFiles(flags, () => checkOnSpark(named, flags))

async function checkOnSpark(named: readonly string[], given: SparkCheckFlags): Promise<number> {
  const { master: _, conf: __, include: ___, executorNode: ____, shards, modelFile, ...rest } = given
  const { words } = await expandTargets(await targetsOrDefault(named, given), modelFile)
  // Saved failures stay on this machine, so executors could not replay them.
  const flags = { ...rest, workers: defaultWorkers(), database: false }
  // Report a mistake before Spark starts.
  await (flags.vary ? varyPlan : checkPlan)(words, { ...flags, ...(modelFile === undefined ? {} : { modelFile }) })
  const options = {
    ...jobOptionsOf(flags, CHECK_MODES),
    memoryLimit: flags.memoryLimit,
    modelFile: modelFile && portablePath(modelFile),
  }
  const work = { target: words.length === 0 ? '*' : words.map(portablePath), options, shards }
  const models = modelFile === undefined ? words.flatMap((word) => parseModelSpecifier(word)?.file ?? []) : [modelFile]
  const records = await submitToSpark({ command: 'check', work, models, urls: [] }, given)
  if (records === undefined) return EXIT.unknown
  const verified = (records as readonly ShardRecord[]).map(({ result, error }, i) => {
    const source = `shard ${i + 1}/${records.length}`
    if (error === undefined) return verifyShard(result, source)
    const hint = /ENOENT|Cannot find/.test(error.message)
      ? '\n  --include ships a file that the model does not import'
      : ''
    throw new UsageError(`${source} failed on its executor, so there is no verdict: ${error.message}${hint}`)
  })
  return reportMerged(verified, flags)
}
