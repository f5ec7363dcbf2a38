/** Builds `Observations` from a recorded history, which may have predicate reads and unknown writes. */
import { valueKey } from '../../history/index.js'
import { placeOfTransaction, placeText } from '../../history/places.js'
import type { Access, RecordedTransactions } from '../../history/transactions.js'
import type { Flaw } from './flaws.js'
import type { Observations, TransactionHistory } from './observations.js'
import { observeItems } from './observe-items.js'
import { isPlaceholder, isUnrecorded, withDistinctPlaceholders } from './placeholders.js'
import { expandPredicateReads, hasPredicateReads, OMITTED_MAX } from './predicate-reads.js'
import { UncertainReads } from './unknown-writes.js'

/** @throws HistoryError like `observeItems` and `expandPredicateReads` */
export function observe(
  recorded: TransactionHistory & Partial<Pick<RecordedTransactions, 'format' | 'lines'>>,
): Observations {
  const isExpanded = hasPredicateReads(recorded)
  const expansion = isExpanded ? expandPredicateReads(recorded) : { history: recorded, isTruncated: false }
  const history = withDistinctPlaceholders(expansion.history)
  const uncertain = UncertainReads.of(history)
  const seen = allowForAbortedValues(observeItems(uncertain?.withoutReads() ?? history), recorded)
  if (!isExpanded && uncertain === undefined) return seen
  // A query that no version of any row matches has left no read: it could only have returned nothing.
  const hasResult = ({ type, value, isOmitted }: Access) => type === 'read' && (value !== undefined || isOmitted)
  const observes = history.transactions.some(
    ({ status, accesses }) => status === 'committed' && accesses.some(hasResult),
  )
  const whole = { ...seen, observes, hasPredicates: isExpanded }
  if (expansion.isTruncated) return { ...whole, incomplete: { reason: TOO_MANY_ROWS } }
  if (uncertain === undefined) return whole
  let complete: Observations | undefined
  const place = placeOfTransaction(recorded, uncertain.writer)
  const writer = `T${uncertain.writer + 1}${place === undefined ? '' : ` (${placeText(place)})`}`
  const reason = `${writer} is indeterminate and may have made writes that the history does not show; without them, the level fails`
  return { ...whole, incomplete: { reason, uncertain, complete: () => (complete ??= observeItems(history)) } }
}

/** A value that nobody is known to have written may be that of an aborted placeholder, which read uncommitted allows. */
function allowForAbortedValues(seen: Observations, recorded: TransactionHistory): Observations {
  if (!seen.flawCounts.has('unwritten-read')) return seen
  const keys = new Set<string>()
  for (const { status, accesses } of seen.history.transactions)
    for (const access of status === 'aborted' ? accesses : [])
      if (isPlaceholder(access) || isUnrecorded(access.value)) keys.add(valueKey(access.key))
  // An invocation without steps may have written any key. The history of `seen` also lacks the queries that got no answer.
  const hasAnyKey =
    recorded.realTime &&
    recorded.transactions.some(({ status, accesses }) => status === 'aborted' && accesses.length === 0)
  const mayBeDirty = ({ name, key }: Flaw): boolean =>
    name === 'unwritten-read' && (hasAnyKey || keys.has(valueKey(key)))
  if (!seen.flaws.some(mayBeDirty)) return seen
  const flaws = seen.flaws.map((flaw): Flaw => (mayBeDirty(flaw) ? { ...flaw, refutes: 'read-committed' } : flaw))
  return { ...seen, flaws, incomplete: { reason: ABORTED_VALUE } }
}

const TOO_MANY_ROWS = `the predicate reads cover too many rows to check them all (the limit is ${OMITTED_MAX} omitted rows): query smaller key ranges`
const ABORTED_VALUE = 'a value that was read may be that of an aborted write, which the history does not show'
