/** Checks a history in memory, in the calling thread. A thread per history would cost more than most checks. */

import { maskData } from '../../kernel/base/secrets/index.js'
import type { HistoryOutput, JudgedFile } from '../../runner/history/index.js'
import {
  checkNamed,
  expectKnown,
  HISTORY_OPTIONS,
  type HistoryFlags,
  historyJson,
  judgeHistoryFile,
  rememberRecordedSecrets,
} from '../../runner/history/index.js'
import { optionTypes, parseArgument, parseCall } from '../../runner/options/index.js'
import { UsageError } from '../../runner/platform/index.js'

/** Validates the options of `history`, and resolves the checker's name. Throws `UsageError`. */
export function inlineFlags(options: unknown): HistoryFlags {
  const { given } = parseCall('history', options, HISTORY_OPTIONS)
  for (const name of ['out', 'shard'])
    if (name in given) throw new UsageError(`expected option ${name} only with "files", got it with "text"`)
  expectKnown(given)
  return { ...given, ...(given.check === undefined ? {} : { check: checkNamed(given.check) }), workers: 1 }
}

/** `name` stands for the file in messages. */
export async function judgeContent(name: string, content: Uint8Array, flags: HistoryFlags): Promise<JudgedFile> {
  const { timeLimit } = flags
  const deadline = performance.now() + (timeLimit ?? 0)
  const shouldStop = timeLimit === undefined ? () => false : () => performance.now() >= deadline
  const source = { name, file: name, content, notes: [] }
  const judged = await judgeHistoryFile({ source, flags, shouldStop, onRead: () => {} })
  const { result } = judged.outcome
  if (result.verdict !== 'unknown' || !shouldStop()) return judged
  const reason = `time limit of ${timeLimit! / 1000} s reached: ${result.reason}`
  return { ...judged, outcome: { ...judged.outcome, result: { ...result, reason } } }
}

/** Returns what `history` returns for a file named `text` with this content. */
export async function checkHistoryText(text: unknown, options: unknown): Promise<HistoryOutput> {
  const content = Buffer.from(parseArgument('"text"', text, optionTypes.text))
  const judged = await judgeContent('text', content, inlineFlags(options))
  rememberRecordedSecrets(judged.recorded)
  const outcome = maskData(judged.outcome)
  return { verdict: outcome.result.verdict, files: [historyJson(outcome, undefined)] }
}
