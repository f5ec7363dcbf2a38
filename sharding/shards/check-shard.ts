/** The implementation of `check --shard` that the command line and the library share. */
import { resolve } from 'node:path'
import type { CheckFlags } from '../../runner/check/index.js'
import { CHECK_MODES, checkPlan } from '../../runner/check/index.js'
import { planDigest } from '../../runner/check/internal.js'
import { varyPlan } from '../../runner/check/vary/index.js'
import { brokenFiles, parseModelSpecifier } from '../../runner/loading/index.js'
import type { RunProgress, Shard } from '../../runner/options/index.js'
import { currentEnvironment, relativeTo, UsageError } from '../../runner/platform/index.js'
import type { WorkerPool } from '../../runner/workers/index.js'
import { withinLimit } from '../../runner/workers/index.js'
import { checkParts, varyParts } from './check-parts.js'
import { toPortable } from './codec.js'
import { sealShard } from './envelope.js'
import { type JobLog, JobRecorder } from './job-log.js'
import { type ModelSources, modelPathNames, modelSourcesOf } from './model-sources.js'
import { campaignOptionsOf } from './options.js'
import type { ShardOutput } from './result.js'

export interface CheckShardData {
  readonly log: JobLog
  /** In portable form: pairs of a target's index in the plan and its `ShardFindings`. */
  readonly findings: unknown
}

export async function runCheckShard(
  words: readonly string[],
  flags: CheckFlags,
  shard: Shard,
  pool: WorkerPool,
  onProgress: (progress: RunProgress) => void,
): Promise<ShardOutput<'check'>> {
  if (currentEnvironment().inMemory !== undefined)
    throw new UsageError('shard needs a model that merge can identify and load: pass the file that exports the suite')
  const models = await modelsOf(words, flags)
  const makePlan = async () => (flags.vary ? varyPlan(words, flags) : checkPlan(words, flags))
  return withinLimit(pool, words, flags, makePlan, async (plan, stop) => {
    const paths = modelPathNames(models)
    const recorder = new JobRecorder(paths)
    pool.intercept(recorder.intercept)
    pool.watch('comparesSteps', {})
    const { groups, isOverview, checkFiles } = 'reproduction' in plan ? plan.reproduction : plan
    const context = { shard, pool, stop, onProgress, isByExpectation: isOverview || flags.expected === true }
    const parts = await ('reproduction' in plan ? varyParts(plan, context) : checkParts(plan, context))
    const findings = parts.flatMap((part) => (part.findings === undefined ? [] : [[part.position, part.findings]]))
    const data: CheckShardData = { log: recorder.log, findings: toPortable(findings, paths) }
    return sealShard('check', shard, {
      isInvalid: parts.some(({ isFailure }) => isFailure),
      // After a stop, any job may have returned a partial answer.
      interrupted: stop.reason() ?? parts.find(({ interrupted }) => interrupted !== undefined)?.interrupted,
      errors: [
        ...brokenFiles(checkFiles).map(({ reason }) => reason!),
        ...new Set(parts.flatMap(({ error }) => error ?? [])),
      ],
      work: parts.map(({ work }) => work),
      traces: parts
        .flatMap(({ traces }) => traces)
        .map((trace) => ({ ...trace, modelFile: relativeTo('.', trace.modelFile) })),
      campaign: {
        options: campaignOptionsOf(flags, CHECK_MODES),
        inputs: models.map(({ file, digest }) => ({ path: relativeTo('.', file)!, digest })),
        targets: words.map((word) => {
          const named = parseModelSpecifier(word)
          if (named === undefined) return { name: word }
          const input = models.findIndex(({ file }) => file === named.file)
          return named.name === undefined ? { input } : { input, name: named.name }
        }),
        ...(flags.project && {
          project: {
            inputs: flags.project.files.map((found) => models.findIndex(({ file }) => file === found)),
            copies: flags.project.copies.map((copy) => relativeTo('.', copy)!),
          },
        }),
        plan: planDigest(groups.flatMap(({ targets }) => targets)),
      },
      summary: parts.map(({ summary }) => summary),
      data,
    })
  })
}

function modelsOf(words: readonly string[], { modelFile }: CheckFlags): Promise<ModelSources[]> {
  const files =
    modelFile === undefined ? words.flatMap((word) => parseModelSpecifier(word)?.file ?? []) : [resolve(modelFile)]
  return Promise.all([...new Set(files)].map(modelSourcesOf))
}
