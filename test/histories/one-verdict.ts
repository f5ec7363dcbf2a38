/** Checks one history file by the command, the library and the matchers, for the law that they agree. */
import { readFileSync } from 'node:fs'
import { readHistory, readTransactions } from '../../checkers/history/index.js'
import { defaultCheckFor, readRecorded } from '../../checkers/history/internal.js'
import {
  checkHistory,
  type HistoryChecker,
  historyMatchers,
  type IsolationLevel,
  isolation,
  linearizable,
  sequential,
  specificationNamed,
  type Verdict,
} from '../../checkers/index.js'
import { ALL, checkNamed, families, type HistoryFlags, isolationChecks } from '../../runner/history/flags.js'
import { judgeHistoryFile } from '../../runner/history/judge.js'
import { historySourceOf } from '../../runner/history/sources.js'
import { ownSpecificationOf } from '../../runner/history/specification.js'

export type GivenFlags = Pick<HistoryFlags, 'check' | 'model' | 'initial'>

/** A checker alone reports a vacuous history as valid, and leaves the conclusion to its caller. */
const concluded = ({ verdict, vacuous }: { verdict: Verdict; vacuous?: string }, hasSuccess: boolean): Verdict =>
  verdict === 'valid' && (vacuous !== undefined || !hasSuccess) ? 'unknown' : verdict

function verdictOfMatcher(match: () => { readonly pass: boolean }): Verdict {
  try {
    return match().pass ? 'valid' : 'invalid'
  } catch (error) {
    if (String(error).includes('expected to know whether')) return 'unknown'
    throw error
  }
}

/** Returns the verdict of each way, by its name. */
export async function verdictsOfFile(file: string, flags: GivenFlags): Promise<Record<string, Verdict>> {
  const task = { source: historySourceOf(file), flags: { workers: 1, ...flags }, shouldStop: () => false, onRead() {} }
  const { outcome } = await judgeHistoryFile(task)
  const text = readFileSync(file)
  const initial = flags.initial === undefined ? {} : { initial: JSON.parse(flags.initial) }
  const verdicts: Record<string, Verdict> = { command: outcome.result.verdict }
  const own = await ownSpecificationOf(flags.model)
  const read = readRecorded(text, { specification: own })
  const check = flags.check ?? checkNamed(defaultCheckFor(read, flags.model !== undefined))
  const recorded = read.kind === 'events' ? readHistory(text, { specification: own }) : undefined
  const hasSuccess = recorded?.history.some(({ type }) => type === 'ok') ?? true

  let checker: HistoryChecker
  if (isolationChecks.includes(check)) {
    const level = check as IsolationLevel
    for (const [name, history] of Object.entries({ events: recorded?.history, transactions: readTransactions(text) })) {
      if (history === undefined) continue
      verdicts[`checkHistory of ${name}`] = concluded(checkHistory(history, level, initial), hasSuccess)
      if (check !== ALL)
        verdicts[`toBeIsolated of ${name}`] = verdictOfMatcher(() =>
          historyMatchers.toBeIsolated(history, level, initial),
        )
    }
    if (check === ALL || recorded === undefined) return verdicts
    checker = isolation(level, initial)
  } else if (check === 'linearizable' || check === 'sequential') {
    const specification =
      own ??
      specificationNamed(flags.model ?? recorded!.defaults.model ?? 'register', { ...recorded!.defaults, ...initial })!
    checker = (check === 'linearizable' ? linearizable : sequential)(specification)
  } else checker = (families[check as keyof typeof families] as (options: object) => HistoryChecker)(initial)

  verdicts.checker = concluded(checker.check(recorded!.history), hasSuccess)
  verdicts['checker of a copy'] = concluded(checker.check([...recorded!.history]), hasSuccess)
  verdicts.toSatisfyChecker = verdictOfMatcher(() => historyMatchers.toSatisfyChecker(recorded!.history, checker))
  return verdicts
}
