/** The implementation of `record` that the command line and the library share. */
import { type HistoryRun, historyRunJson, runHistory } from '../../runner/history/index.js'
import { isModelFile } from '../../runner/loading/index.js'
import { enforceModes } from '../../runner/options/index.js'
import {
  createRedactor,
  currentEnvironment,
  mayHoldPassword,
  secretsInEnvironment,
  UsageError,
  withEnvironment,
} from '../../runner/platform/index.js'
import type { Adapter } from './adapter.js'
import { inspectServer } from './databases/database-adapter.js'
import { databaseAdapter } from './databases/index.js'
import { RECORD_MODES, type RecordFlags } from './options.js'
import { planRecording } from './plan.js'
import { type RecorderHooks, recordToFile } from './recorder.js'
import type { RecordingSummary, RecordOutput } from './result.js'
import { loadAdapter, validateAdapter } from './user-adapter.js'

/** Resolves a database URL, an adapter file or a user's adapter object. Connects to nothing. */
export async function resolveAdapter(target: string | object, flags: RecordFlags): Promise<Adapter> {
  const isUrl = typeof target === 'string' && (mayHoldPassword(target) || !isModelFile(target))
  enforceModes(RECORD_MODES, { ...flags, target: isUrl ? 'url' : 'adapter' })
  if (isUrl) return databaseAdapter(target, flags)
  if (typeof target !== 'string') return validateAdapter(target, 'the adapter', 'adapter')
  return loadAdapter(target).catch((error: unknown) => {
    if (!(error instanceof UsageError)) throw error
    throw new UsageError(createRedactor(secretsInEnvironment(process.env))(error.message))
  })
}

export async function runRecording(
  adapter: Adapter,
  flags: RecordFlags,
  hooks: RecorderHooks,
): Promise<RecordingSummary> {
  // Mistakes in the flags are reported before the first connection.
  const { timeoutMs } = planRecording(adapter, flags)
  await inspectServer(adapter, timeoutMs).catch((error: Error) => {
    throw new UsageError(
      createRedactor([...(adapter.secrets ?? []), ...secretsInEnvironment(process.env)])(error.message),
    )
  })
  return recordToFile(adapter, planRecording(adapter, flags), hooks)
}

/** Like `runRecording`, on a cluster that is started for the run and removed after it. */
export async function runLocalRecording(
  system: string,
  flags: RecordFlags,
  hooks: RecorderHooks,
): Promise<RecordingSummary> {
  enforceModes(RECORD_MODES, { ...flags, target: 'local' })
  const { recordLocally } = await import('./local/record-locally.js')
  return recordLocally(system, flags, hooks, (adapter) => planRecording(adapter, flags))
}

/** Checks the file by its own settings line, exactly as `faultline history FILE` does. */
export async function checkRecording(
  { file }: RecordingSummary,
  flags: RecordFlags,
  writesCores: boolean,
): Promise<HistoryRun> {
  if (file === undefined) return { verdict: 'unknown', outcomes: [], cores: new Map() }
  const { workers, timeLimit, memoryLimit, out, json, html } = flags
  const given = Object.entries({ timeLimit, memoryLimit, out, json, html }).filter(([, value]) => value !== undefined)
  // The time limit applies to the check alone.
  return withEnvironment({ ...currentEnvironment(), startedAt: performance.now() }, () =>
    runHistory([file], { workers, ...Object.fromEntries(given) }, { writesCores }),
  )
}

export const recordRunJson = (recording: RecordingSummary, run: HistoryRun): RecordOutput => ({
  ...historyRunJson(run),
  recording,
})
