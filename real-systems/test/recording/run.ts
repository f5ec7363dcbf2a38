/** Records and checks in the test's own thread. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { historyRunJson, runHistory } from '../../../runner/history/run.js'
import { withEnvironment } from '../../../runner/platform/environment.js'
import { folder } from '../../../test/cli/run.js'
import type { RecordFlags } from '../../recording/options.js'
import { checkRecording, resolveAdapter, runRecording } from '../../recording/run.js'

export interface HistoryLine {
  readonly process: number | string
  readonly type: string
  readonly f: string
  readonly key?: number
  readonly value?: unknown
  readonly node?: string
  readonly error?: string
  readonly final?: true
}

export const linesOfHistory = (file: string): HistoryLine[] =>
  readFileSync(file, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as HistoryLine)

export interface TrialOptions extends Partial<RecordFlags> {
  readonly signal?: AbortSignal
}

/** Runs 200 operations unless a limit is given. */
export async function recordTrial(target: string | object, { signal, ...given }: TrialOptions = {}) {
  const history = given.history ?? join(folder(), 'history.jsonl')
  const flags = { workers: 1, ...(given.duration === undefined ? { operations: 200 } : {}), ...given, history }
  const warnings: string[] = []
  const environment = { inProcess: true, onWarning: (message: string) => warnings.push(message) }
  const recording = await withEnvironment({ ...environment, signal }, async () =>
    runRecording(await resolveAdapter(target, flags), flags, {}),
  )
  const { verdict, files } = historyRunJson(
    await withEnvironment(environment, () => checkRecording(recording, flags, false)),
  )
  return {
    ...files[0]!,
    verdict,
    recording,
    warnings,
    lines: recording.file === undefined ? [] : linesOfHistory(history),
  }
}

/** The result of `faultline history FILE`. */
export async function checkLater(file: string, flags: { readonly check?: string } = {}) {
  const check = () => runHistory([file], { ...flags, workers: 1 }, { writesCores: false })
  return historyRunJson(await withEnvironment({ inProcess: true }, check)).files[0]!
}
