/** Reads one history and dispatches it to the right checker. Runs in a worker. */

import { HistoryError, type RecordedHistory, type RecordedTransactions } from '../../checkers/history/index.js'
import {
  defaultCheckFor,
  findUnsupportedQuery,
  type Recorded,
  transactionsOf,
} from '../../checkers/history/internal.js'
import type { Definition } from '../../checkers/index.js'
import { isModelFile } from '../loading/model-specifier.js'
import { UsageError } from '../platform/errors.js'
import { judgeUnmodelled, limitToCoverage } from './coverage.js'
import { withDurability } from './durability.js'
import { checkerOptions, judgeFamily } from './families.js'
import { ALL, checkNamed, familyChecks, type HistoryFlags, isolationChecks } from './flags.js'
import { parseInitial } from './initial-flag.js'
import { adviseInitialValue } from './initial-value.js'
import { readSource } from './input.js'
import { judgeOperations } from './operations.js'
import {
  type FileOutcome,
  type HistoryJudgement,
  type HistoryTask,
  type JudgedFile,
  partialJudgement,
  unexplainedViolation,
} from './outcome.js'
import { ownSpecificationOf } from './specification.js'
import { explanationWarnings, judgeTransactions, type TransactionsOutcome } from './transactions.js'
import { withoutVacuousPass } from './vacuity.js'

/** Returns the full evidence and the parsed history as well, because a page shows more than the outcome. */
export async function judgeHistoryFile(task: HistoryTask): Promise<JudgedFile> {
  const { source, flags } = task
  const recorded = readSource(source, flags, await ownSpecificationOf(flags.model))
  const begin = performance.now()
  const report: ReportPartial = (partial) =>
    task.onProgress?.(judgedFileOf(limitToCoverage(partial, recorded, task), recorded, task, begin))
  const covered = limitToCoverage(await judgeOrRefuse(recorded, task, report), recorded, task)
  const advice = await adviseInitialValue(covered, recorded, task, (other) => {
    // The check with another initial value may outlast a time limit.
    task.onProgress?.(judgedFileOf(covered, recorded, task, begin))
    return judgeRecorded(recorded, other)
  })
  return judgedFileOf(covered, recorded, task, begin, advice)
}

type ReportPartial = (partial: HistoryJudgement) => void

function judgedFileOf(
  covered: HistoryJudgement,
  recorded: Recorded,
  task: HistoryTask,
  begin: number,
  advice: readonly string[] = [],
): JudgedFile {
  const { source } = task
  const { judge: judgedBy, ...judged } = withoutVacuousPass(withDurability(covered, recorded, task), recorded)
  const seconds = (performance.now() - begin) / 1000
  const notes = [...source.notes, ...(recorded.notes ?? []), ...advice, ...(judged.notes ?? [])]
  const outcome: FileOutcome = {
    file: source.name,
    format: recorded.format,
    seconds,
    ...judged,
    ...(notes.length === 0 ? {} : { notes }),
  }
  return { outcome, recorded, ...(judgedBy === undefined ? {} : { judge: judgedBy }) }
}

/** Every built-in checker rejects aggregates, joins and limits, each in its own words, so the common cause is looked for only then. */
async function judgeOrRefuse(recorded: Recorded, task: HistoryTask, report: ReportPartial): Promise<HistoryJudgement> {
  try {
    return await judgeRecorded(recorded, task, report)
  } catch (error) {
    const rewriting = recorded.kind === 'events' ? recorded.own?.rewriting : undefined
    if (error instanceof UsageError && rewriting !== undefined)
      throw new UsageError(`${error.message}\nnote: ${rewriting}`)
    const isRefusal = error instanceof HistoryError || error instanceof UsageError
    const isBuiltIn = recorded.kind === 'events' && !isModelFile(task.flags.model ?? '')
    const query = isRefusal && isBuiltIn ? findUnsupportedQuery(recorded) : undefined
    if (query === undefined) throw error
    throw new UsageError(
      `${task.source.file}:${query.line}: ${query.feature} are not supported: record a query as ["rp", predicate, rows], with every matching row`,
    )
  }
}

function judgeRecorded(
  recorded: Recorded,
  task: HistoryTask,
  report?: ReportPartial,
): HistoryJudgement | Promise<HistoryJudgement> {
  const { flags, source } = task
  const check = flags.check ?? checkNamed(defaultCheckFor(recorded, flags.model !== undefined), `in ${source.file}`)
  if (check !== 'linearizable' && (flags.keyShard?.index ?? 1) > 1) return partialJudgement(check)
  const undecided = judgeUnmodelled(recorded, check, task)
  if (undecided !== undefined) return undecided
  if (familyChecks.includes(check)) return judgeByFamily(recorded, check, task)
  if (flags.options !== undefined && check !== ALL) throw new UsageError(`expected no --options with --check ${check}`)
  if (isolationChecks.includes(check)) return judgeIsolation(recorded, check, task, report)
  if (recorded.kind === 'events') return judgeOperations(recorded, check, task, report)
  throw new UsageError(
    `expected --check all, or a level of isolation, for ${source.file}, got ${check}: its format (${recorded.format}) ` +
      'records only the order of transactions in each session, not when they happened',
  )
}

function judgeByFamily(
  recorded: Recorded,
  check: string,
  { flags, onRead, shouldStop }: HistoryTask,
): HistoryJudgement {
  if (flags.model !== undefined) throw new UsageError(`expected no --model with --check ${check}`)
  onRead(recorded.kind === 'events' ? recorded.operations : recorded.transactions.length)
  const { options, nil } = flags
  const outcome = judgeFamily(recorded, { check, options, initial: initialValue(flags), nil }, shouldStop)
  return { checker: check, model: '', ...outcome }
}

function judgeIsolation(
  recorded: Recorded,
  check: string,
  { flags, onRead, shouldStop }: HistoryTask,
  report: ReportPartial | undefined,
): HistoryJudgement {
  if (flags.model !== undefined)
    throw new UsageError(
      `expected no --model with --check ${check}: transactions are judged by what they read and wrote`,
    )
  const initial = initialValue(flags)
  const declared = initial === undefined ? {} : { initial }
  const transactions =
    recorded.kind === 'events'
      ? transactionsIn({ ...recorded, defaults: { ...recorded.defaults, ...declared } }, check)
      : { ...recorded, ...declared }
  onRead(transactions.transactions.length)
  const judgementOf = (isolation: TransactionsOutcome): HistoryJudgement => {
    const { result, steps } = isolation
    const notes = explanationWarnings(isolation)
    return {
      checker: check,
      model: transactions.type,
      operations: steps,
      result,
      isolation,
      ...(notes.length > 0 && { notes }),
    }
  }
  // After the first violation, the reports of the levels have the verdict, and say more.
  let isViolated = false
  const onViolation = (level: string): void => {
    const steps = transactions.transactions.reduce((sum, { accesses }) => sum + accesses.length, 0)
    if (!isViolated) report?.(unexplainedViolation(level, transactions.type, steps))
    isViolated = true
  }
  const isolation = judgeTransactions(
    transactions,
    {
      check,
      definition: flags.definition as Definition | undefined,
      isNilWildcard: flags.nil === 'wildcard',
      keys: check === ALL ? checkerOptions(ALL, flags.options) : {},
      eventLines: recorded.kind === 'events' ? recorded.lines : undefined,
    },
    { shouldStop, onViolation },
    report && ((partial) => report(judgementOf(partial))),
  )
  return judgementOf(isolation)
}

function transactionsIn(recorded: RecordedHistory, check: string): RecordedTransactions {
  try {
    return transactionsOf(recorded)
  } catch (error) {
    if (!(error instanceof HistoryError) || defaultCheckFor(recorded) !== 'linearizable') throw error
    throw new UsageError(`${error.message} (--check ${check} is for transactions, --check linearizable for operations)`)
  }
}

const initialValue = ({ initial }: HistoryFlags) => (initial === undefined ? undefined : parseInitial(initial))

/** Drops the witness orders of a valid history. They are as large as the history, and only `--json` prints them. */
export function withoutWitnessOrders(outcome: FileOutcome): FileOutcome {
  const { result, isolation } = outcome
  const hasNoViolation = result.verdict === 'valid' || outcome.vacuous !== undefined
  if (isolation !== undefined || !hasNoViolation || result.evidence === undefined) return outcome
  const { evidence: _, ...rest } = result
  return { ...outcome, result: rest }
}
