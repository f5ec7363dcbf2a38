/** The implementation of `history` that the command line and the library share. */
import { type Verdict, worst } from '../../checkers/index.js'
import type { RunProgress } from '../options/types.js'
import { checkNamed, expectKnown, type HistoryFlags } from './flags.js'
import { historyJson } from './json.js'
import { type JudgedHistories, judgeAll } from './judge-all.js'
import type { FileOutcome } from './outcome.js'
import type { HistoryOutput } from './result.js'
import { saveCores } from './save-cores.js'
import { maskOutcome } from './secrets.js'
import { groupedPaths } from './sources.js'

export interface HistoryRun {
  readonly verdict: Verdict
  readonly outcomes: readonly FileOutcome[]
  /** The files that the invalid parts were written to. */
  readonly cores: ReadonlyMap<FileOutcome, string>
}

interface HistoryHooks {
  readonly writesCores: boolean
  readonly onProgress?: (progress: RunProgress) => void
}

export async function runHistory(
  files: readonly string[],
  flags: HistoryFlags,
  { writesCores, onProgress }: HistoryHooks,
): Promise<HistoryRun> {
  expectKnown(flags)
  const { outcomes } = await judgeHistories(groupedPaths(files), flags, onProgress)
  return concludeHistories(outcomes, flags.out, writesCores)
}

/** Like `judgeAll`, but accepts an alias for `check`. */
export async function judgeHistories(
  histories: readonly (readonly string[])[],
  flags: HistoryFlags,
  onProgress: HistoryHooks['onProgress'],
): Promise<JudgedHistories> {
  const check = flags.check === undefined ? undefined : checkNamed(flags.check)
  const judged = await judgeAll(histories, check === undefined ? flags : { ...flags, check }, onProgress)
  if (check === flags.check) return judged
  const note = `${flags.check} is judged as ${check}`
  return { ...judged, outcomes: judged.outcomes.map((each) => ({ ...each, notes: [note, ...(each.notes ?? [])] })) }
}

export function concludeHistories(
  outcomes: readonly FileOutcome[],
  out: string | undefined,
  writesCores: boolean,
): HistoryRun {
  const verdict = worst(outcomes.map(({ result }) => result.verdict))
  const masked = new Map(outcomes.map((outcome) => [outcome, maskOutcome(outcome)]))
  const saved = writesCores ? [...saveCores(outcomes, out)] : []
  const cores = new Map(saved.map(([outcome, file]) => [masked.get(outcome)!, file]))
  return { verdict, outcomes: outcomes.map((outcome) => masked.get(outcome)!), cores }
}

export const historyRunJson = ({ verdict, outcomes, cores }: HistoryRun): HistoryOutput => ({
  verdict,
  files: outcomes.map((outcome) => historyJson(outcome, cores.get(outcome))),
})
