/** Keeps a session guarantee from blaming a read that may have seen an unrecorded write of an indeterminate transaction. */
import type { FormatDefaults, History, HistoryEvent, RecordedTransactions, Value } from '../history/index.js'
import { isTransaction } from '../history/steps.js'
import { type Access, transactionsOfHistory } from '../history/transactions.js'
import { UncertainReads, withDistinctPlaceholders } from '../isolation/index.js'
import type { CheckResult } from '../verdict.js'
import type { SessionEvidence } from './evidence.js'

type Result = CheckResult<SessionEvidence>

/** A violation counts only if it remains without such reads. */
export function checkCertainTransactions(
  recorded: RecordedTransactions,
  check: (recorded: RecordedTransactions) => Result,
): Result {
  const whole = { ...recorded, ...withDistinctPlaceholders(recorded) }
  const result = check(whole)
  const uncertain = result.verdict === 'invalid' ? UncertainReads.of(whole) : undefined
  if (uncertain === undefined) return result
  const certain = check({ ...whole, ...uncertain.withoutReads() })
  if (certain.verdict !== 'valid') return certain
  const reason = `T${uncertain.writer + 1} is indeterminate and may have made writes that the history does not show; without them, the guarantee fails`
  return { verdict: 'unknown', reason, awaitsAnswer: true }
}

/** The same for events whose operations are transactions. The evidence keeps their positions. */
export function checkCertainEvents(
  history: History,
  defaults: FormatDefaults,
  check: (history: History) => Result,
): Result {
  const isOpen = ({ type, value = null }: HistoryEvent): boolean =>
    type === 'invoke' && isTransaction(value) && (value.length === 0 || value.some(isOpenWrite))
  if (!history.some(isOpen)) return check(history)
  const recorded = transactionsOfHistory(history, defaults)
  return checkCertainTransactions(recorded, ({ transactions }) => {
    if (transactions === recorded.transactions) return check(history)
    const events = [...history]
    for (const { accesses, status, invoked, completed } of transactions) {
      const steps = accesses.flatMap(stepOf)
      // An invocation without steps agrees with any completion.
      events[invoked!] = { ...events[invoked!]!, f: 'txn', value: status === 'committed' ? [] : steps }
      if (completed !== undefined) events[completed] = { ...events[completed]!, f: 'txn', value: steps }
    }
    return check(events)
  })
}

const isOpenWrite = ([name, key, value]: readonly Value[]): boolean =>
  name !== 'r' && name !== 'read' && (key === null || value === null)

/** A read without a result is left out. */
const stepOf = ({ type, key, value }: Access): Value[] =>
  type === 'read' && value === undefined ? [] : [[type === 'predicate-read' ? 'rp' : type, key, value ?? null]]
