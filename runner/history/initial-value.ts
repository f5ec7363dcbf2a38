/** Suggests `--initial` for a violation that an initial value may explain, after checking the history with it. */
import { HistoryError } from '../../checkers/history/index.js'
import { findInitialValues, type Recorded } from '../../checkers/history/internal.js'
import { quoteShellWord, showValue, type Value } from '../../kernel/base/index.js'
import { isModelFile } from '../loading/model-specifier.js'
import { UsageError } from '../platform/errors.js'
import type { HistoryJudgement, HistoryTask } from './outcome.js'

type Recheck = (task: HistoryTask) => HistoryJudgement | Promise<HistoryJudgement>

/** Returns at most one note. */
export async function adviseInitialValue(
  { result }: HistoryJudgement,
  recorded: Recorded,
  task: HistoryTask,
  recheck: Recheck,
): Promise<readonly string[]> {
  const { initial, model = '' } = task.flags
  if (result.verdict !== 'invalid' || recorded.kind !== 'events' || initial !== undefined) return []
  // The recorder verifies the initial state, and a user's specification has its own.
  if (recorded.defaults.recording !== undefined || isModelFile(model)) return []
  const found = findInitialValues(recorded)
  if (found === undefined) return []
  const { value, line, isBeforeWrites, candidates } = found
  const read = `${showValue(value)} was read in line ${line}, ${isBeforeWrites ? 'before any write' : 'and never written'}`
  for (const candidate of candidates) {
    if (await isViolatedWith(candidate, task, recheck)) continue
    return [`${read} (if it was there from the start, judge with ${flagFor(candidate)})`]
  }
  return isBeforeWrites ? [`${read}, but the check also fails with ${flagFor(candidates[0]!)}`] : []
}

async function isViolatedWith(initial: Value, task: HistoryTask, recheck: Recheck): Promise<boolean> {
  // The shards' logs hold searches from the other initial value.
  const { keyShard: _, turnLog: __, ...flags } = task.flags
  try {
    const { result } = await recheck({ ...task, flags: { ...flags, initial: JSON.stringify(initial) }, onRead() {} })
    return result.verdict === 'invalid'
  } catch (error) {
    // The object cannot start with this value.
    if (error instanceof HistoryError || error instanceof UsageError) return true
    throw error
  }
}

/** A separate word with a leading minus would be taken for a flag. */
function flagFor(initial: Value): string {
  const text = JSON.stringify(initial)
  return `--initial${text.startsWith('-') ? '=' : ' '}${quoteShellWord(text)}`
}
