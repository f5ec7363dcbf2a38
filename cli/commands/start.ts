/** Starts the commands that use worker threads. It imports little, so that a worker starts while the command loads. */
import type { CheckFlags } from '../../runner/check/index.js'
import type { ExhaustFlags } from '../../runner/exhaust/index.js'
import {
  defaultTargets,
  expandTargets,
  isShippedName,
  mayBeTarget,
  onlyTarget,
  parseModelSpecifier,
  systemCalled,
} from '../../runner/loading/index.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import type { OutputFlags, Shard } from '../../runner/options/index.js'
import { faultlineCommand } from '../../runner/platform/index.js'
import type { WorkerPool } from '../../runner/workers/index.js'
import { warnAboutOtherInstallation } from '../other-installation.js'
import { printError } from '../print.js'

/** Runs `run` with a worker pool. If the targets appear to exist, one worker starts at once. */
export function withPool(
  size: number,
  targets: readonly string[],
  { memoryLimit, modelFile }: Pick<ExhaustFlags, 'memoryLimit' | 'modelFile'>,
  run: (pool: WorkerPool) => Promise<number>,
): Promise<number> {
  const pool = createModelPool(size, memoryLimit)
  warnAboutOtherInstallation(
    modelFile ? [modelFile] : targets.flatMap((each) => parseModelSpecifier(each)?.typed ?? []),
  )
  const [first = ''] = targets
  const isBuiltIn = modelFile === undefined && parseModelSpecifier(first) === undefined
  if (targets.every((target) => mayBeTarget(target, modelFile))) pool.prepare(isBuiltIn ? { shipped: first } : 'loader')
  return pool.use(run)
}

/** Returns the targets that the user named, or else those of the working directory, and says so. */
export async function targetsOrDefault(
  named: readonly string[],
  { modelFile, quiet, json }: Pick<CheckFlags, 'modelFile'> & OutputFlags,
): Promise<readonly string[]> {
  if (named.length > 0 || modelFile !== undefined) return named
  const targets = await defaultTargets()
  if (targets.length > 0 && !quiet && !json)
    printError(
      `note: without a target, check runs the check files in this folder and below, as with: ${faultlineCommand('check', ...targets)}`,
    )
  return targets
}

/** Executes one shard of a check, prints its partial result, and returns the exit code. */
export type ShardCommand = (
  words: readonly string[],
  flags: CheckFlags & OutputFlags,
  shard: Shard,
  pool: WorkerPool,
) => Promise<number>

export async function startCheck(
  named: string[],
  flags: CheckFlags & OutputFlags,
  checkShard: ShardCommand,
): Promise<number> {
  if (!flags.watch) return checkOnce(named, flags, checkShard)
  if ((await import('./watched-process.js')).isWatched())
    return (await import('./watched-checks.js')).repeatOnRequest(() => checkOnce(named, flags, checkShard))
  return (await import('./watch.js')).watch(await targetsOrDefault(named, { ...flags, quiet: true }), flags)
}

async function checkOnce(
  named: string[],
  { shard, ...given }: CheckFlags & OutputFlags,
  checkShard: ShardCommand,
): Promise<number> {
  const { withReportFiles } = await import('./report-files.js')
  return withReportFiles(given, async () => {
    const { words: expanded, project } = await expandTargets(await targetsOrDefault(named, given), given.modelFile)
    const { words, selection } = await withSystemResolved(expanded, given)
    const flags = { ...given, ...selection, project }
    return withPool(flags.workers, words, flags, async (pool) =>
      shard === undefined
        ? (await import('./check.js')).checkCommand(words, flags, pool)
        : checkShard(words, flags, shard, pool),
    )
  })
}

/** The name of a real system selects a configuration, so it must be the only target. A model of that name comes first. */
async function withSystemResolved(words: readonly string[], flags: CheckFlags & OutputFlags) {
  const system = words.length === 1 && flags.modelFile === undefined ? systemCalled(words[0]!) : undefined
  if (system === undefined || isShippedName(words[0]!.toLowerCase())) return { words, selection: {} }
  const { target, selection, note } = await (await import('./check-system.js')).systemCheck(system, flags)
  printError(note)
  return { words: [target], selection }
}

/** These flags refer to a single search. */
const SINGLE_FLAGS = ['html', 'checkpoint', 'resume', 'show'] as const

export async function startExhaust(target: string, flags: ExhaustFlags & OutputFlags): Promise<number> {
  const { words, project } = await expandTargets([target], flags.modelFile)
  const single = SINGLE_FLAGS.find((flag) => flags[flag] !== undefined)
  return withPool(1, words, flags, async (pool) =>
    project !== undefined && single === undefined
      ? (await import('./exhaust-project.js')).exhaustProjectCommand(words, { ...flags, project }, pool)
      : (await import('./exhaust.js')).exhaustCommand(onlyTarget(words, `with --${single}`), flags, pool),
  )
}
