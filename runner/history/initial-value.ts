/** Suggests `--initial` for a violation that an initial value may explain, after checking the history with it. */
import { HistoryError } from '../../checkers/history/index.js'
import { describeInitialValues, findInitialValues, type Recorded } from '../../checkers/history/internal.js'
import { quoteShellWord, type Value } from '../../kernel/base/index.js'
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
  const found = findInitialValues(recorded.history, recorded.defaults)
  if (found === undefined) return []
  let passing: Value | undefined
  for (const candidate of found.candidates)
    if (passing === undefined && !(await isViolatedWith(candidate, task, recheck))) passing = candidate
  // A check that was stopped has shown nothing.
  if (task.shouldStop()) return []
  const place = ` in line ${recorded.lines[found.position]}`
  const note = describeInitialValues(found, passing, { place, option: flagFor })
  return note === undefined ? [] : [note]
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
