/** Checks history files in worker threads, so that a time limit or Ctrl-C also ends user code that loops. */

import { HistoryError } from '../../checkers/history/index.js'
import { stringifyThrown } from '../../kernel/base/index.js'
import { ModelError } from '../../kernel/index.js'
import type { RunProgress } from '../options/types.js'
import { elapsedMs } from '../platform/environment.js'
import { UsageError } from '../platform/errors.js'
import { WorkerLost, WorkerPool } from '../workers/pool.js'
import { type StopControl, stopControl } from '../workers/stop.js'
import type { HistoryFlags } from './flags.js'
import { formatOfSource, inputOf } from './input.js'
import type { FileOutcome } from './outcome.js'
import { historySourceOf } from './sources.js'

/** Time for a search to return its partial result after Ctrl-C. */
const GRACE_INTERRUPT_MS = 1000
/**
 * The final share of a time limit that is reserved for partial results, so that the command ends on time. It is enough
 * to explain a violation that was found in time, and only 2% of a long limit.
 */
const gracePeriodMs = (timeLimitMs: number) =>
  Math.max(Math.min(GRACE_INTERRUPT_MS, timeLimitMs / 10), timeLimitMs / 50)

export interface JudgedHistories {
  readonly outcomes: readonly FileOutcome[]
  /** The reason for a time limit or an interrupt, if there was one. */
  readonly stopped: string | undefined
}

/**
 * `named` has the paths of each history, and the outcomes are in its order. The error of an unreadable file becomes its
 * outcome, or is thrown if it is the only file.
 */
export async function judgeAll(
  named: readonly (readonly string[])[],
  flags: HistoryFlags,
  onProgress?: (progress: RunProgress) => void,
): Promise<JudgedHistories> {
  const { timeLimit, files = named.length } = flags
  const stop = stopControl(timeLimit, elapsedMs() + (timeLimit === undefined ? 0 : gracePeriodMs(timeLimit)))
  const pool = new WorkerPool(Math.min(flags.workers, named.length), flags.memoryLimit, {
    script: 'runner/history/worker',
    loadHandler: async () => (await import('./history-jobs.js')).handleHistoryJob,
  })
  pool.observe(stop)
  let done = 0
  const end = awaitGracePeriod(stop, pool, flags)
  // With fewer histories than workers, each history gets several.
  const workers = Math.max(1, Math.floor(flags.workers / named.length))
  const context: CheckContext = {
    flags: { ...flags, workers, files },
    pool,
    end,
    stopReason: stop.reason,
  }
  try {
    const outcomes = await Promise.all(
      named.map(async (group) => {
        try {
          return await judgeOne(group, context)
        } catch (error) {
          if (files === 1) throw error
          const message = isBadInput(error) ? error.message : `internal error, please report it: ${stackOf(error)}`
          return unknownOutcome(group[0]!, flags, message, { error: message, seconds: 0 })
        } finally {
          done++
          onProgress?.({ done, total: named.length })
        }
      }),
    )
    return { outcomes, stopped: stop.reason() }
  } finally {
    stop.release()
    await pool.close()
  }
}

interface CheckContext {
  readonly flags: HistoryFlags
  readonly pool: WorkerPool
  /** Resolves with the stop reason when the grace period ends. */
  readonly end: Promise<string>
  readonly stopReason: () => string | undefined
}

async function judgeOne(
  group: readonly string[],
  { flags, pool, end, stopReason }: CheckContext,
): Promise<FileOutcome> {
  const [first, ...more] = group
  const source = historySourceOf(first!, ...more)
  // Fail early on errors that need no worker, and detect the format now so that it is known even if the job is stopped.
  inputOf(source)
  const format = flags.format ?? formatOfSource(source) ?? 'unknown'
  const progress = new Int32Array(new SharedArrayBuffer(4))
  let partial: FileOutcome | undefined
  const stoppedOutcome = (reason: string, detail = ''): FileOutcome =>
    partial === undefined
      ? unknownOutcome(source.name, flags, reason + detail, { format, operations: Atomics.load(progress, 0) })
      : withReason({ ...partial, seconds: elapsedMs() / 1000, notes: [...(partial.notes ?? []), reason] }, reason)
  const keep = (decided: FileOutcome): void => {
    partial = decided
  }
  const answer = pool.run({ type: 'history', source, flags, progress }, keep).then(
    (outcome) => withReason(outcome, stopReason()),
    (error: unknown) => {
      if (error instanceof WorkerLost) return stoppedOutcome(error.message)
      throw error
    },
  )
  return Promise.race([answer, end.then((reason) => stoppedOutcome(reason, ': the file was not judged to its end'))])
}

function unknownOutcome(
  file: string,
  { check, model }: HistoryFlags,
  reason: string,
  known: Partial<FileOutcome>,
): FileOutcome {
  return {
    file,
    format: 'unknown',
    checker: check ?? 'linearizable',
    model: model ?? '',
    operations: 0,
    seconds: elapsedMs() / 1000,
    result: { verdict: 'unknown', reason },
    ...known,
  }
}

const isBadInput = (error: unknown): error is Error =>
  error instanceof UsageError || error instanceof HistoryError || error instanceof ModelError

const stackOf = (error: unknown): string => (error instanceof Error && error.stack) || stringifyThrown(error)

async function awaitGracePeriod(stop: StopControl, pool: WorkerPool, { timeLimit }: HistoryFlags): Promise<string> {
  const reason = await stop.promise
  pool.finishEarly()
  const grace = stop.isTimeLimit() ? gracePeriodMs(timeLimit!) : GRACE_INTERRUPT_MS
  await new Promise((settle) => setTimeout(settle, grace).unref())
  return reason
}

/** Prepends the stop reason, which the worker does not know. */
function withReason(outcome: FileOutcome, reason: string | undefined): FileOutcome {
  const { result } = outcome
  if (reason === undefined || result.verdict !== 'unknown') return outcome
  return { ...outcome, result: { ...result, reason: `${reason}: ${result.reason}` } }
}
