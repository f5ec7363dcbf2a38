/** `run`: makes runs of one target, in a worker thread, and writes them as traces. */
import { join } from 'node:path'
import { PROOF_STATES } from '../../explore/index.js'
import type { RecordedRun } from '../../explore/random/sample/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { holdsSecret } from '../../kernel/base/secrets/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { propertyTitle, rememberSecretsInTrace } from '../../traces/index.js'
import { DEFAULT_TRACE_FOLDER, writeTrace } from '../check/counterexamples/save-traces.js'
import { expectApplicableFaults } from '../loading/fault-budgets.js'
import { configName, expectedViolationReason, namedTarget, type Target } from '../loading/targets.js'
import { wireTarget } from '../loading/wire-target.js'
import { UsageError, unknownName } from '../platform/errors.js'
import { traceName } from '../platform/file-names.js'
import { outputNamer } from '../platform/output-names.js'
import { warnAboutSecretIn } from '../platform/secrets.js'
import { awaitJob, SHRINK_GRACE } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import { stopControl } from '../workers/stop.js'
import type { RunFlags } from './options.js'
import type { RunAnswer } from './worker.js'

export interface RunsOutcome extends Omit<RunAnswer, 'runs'> {
  readonly target: Target
  /** `file` is the path of the trace, if it was written. */
  readonly runs: readonly (RecordedRun & { readonly file: string | undefined })[]
  /** Why the work ended before it had the runs that were asked for. */
  readonly interrupted?: string
}

export async function makeRuns(word: string, flags: RunFlags, pool: WorkerPool): Promise<RunsOutcome> {
  const { seed, runs: count, depth, faults } = flags
  const target = await namedTarget(word, 'run', { ...flags, needsNoProperties: true })
  expectApplicableFaults([target], faults)
  const until = flags.until === undefined ? undefined : sometimesNamed(target, flags.until).name
  // What the suite expects of its protocol also holds for a planted bug, except that the bug's own violation is the news.
  const isExcused = (property: AnyProperty): boolean =>
    property.name !== target.caughtBy && expectedViolationReason({ ...target, caughtBy: null }, property) !== undefined
  const excused = target.properties.filter(isExcused).map(({ name }) => name)
  const request = { seed, count, depth, until, excused, proofStates: PROOF_STATES }
  const stop = stopControl(flags.timeLimit, 0)
  pool.observe(stop)
  const job = pool.run({ type: 'run', target: wireTarget(target, faults), ...request })
  const result = await awaitJob(pool, job, stop, SHRINK_GRACE).finally(stop.release)
  if ('lost' in result) return { target, runs: [], logs: [], interrupted: result.lost }
  const interrupted = result.answer.runs.length < count ? stop.reason() : undefined
  return {
    ...result.answer,
    target,
    runs: saveRuns(target, result.answer.runs, flags),
    ...(interrupted && { interrupted }),
  }
}

function sometimesNamed(target: Target, wanted: string): AnyProperty {
  const known = target.properties.filter(isReachability)
  const found = known.find((each) => each.name === wanted || propertyTitle(each) === wanted)
  if (found !== undefined) return found
  const where = `of ${target.name} in config ${configName(target)}`
  if (known.length > 0) throw unknownName('sometimes', wanted, known.map(propertyTitle), { where })
  throw new UsageError(`expected --until to name a sometimes ${where}, got '${wanted}', but there is none`)
}

function saveRuns(target: Target, runs: readonly RecordedRun[], { out, runs: count }: RunFlags): RunsOutcome['runs'] {
  const free = outputNamer('trace')
  return runs.map((run, i) => {
    const { trace, end } = run
    // Even if no file is written, this makes the secrets known to the report.
    rememberSecretsInTrace(trace)
    const folder = out ?? (count > 1 || end === 'violated' ? DEFAULT_TRACE_FOLDER : undefined)
    if (folder === undefined) return { ...run, file: undefined }
    const number = String(i + 1).padStart(String(count).length, '0')
    const subject = end === 'violated' ? trace.property.name : count > 1 ? `run ${number}` : 'run'
    const name = free(folder, traceName(target.name, configName(target), subject))
    const file = writeTrace(join(folder, name), trace)
    if (holdsSecret(trace)) warnAboutSecretIn(file)
    return { ...run, file }
  })
}
