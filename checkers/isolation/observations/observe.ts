/** Builds `Observations` from a recorded history, which may have predicate reads and unknown writes. */
import { placeOfTransaction, placeText } from '../../history/places.js'
import type { Access, RecordedTransactions } from '../../history/transactions.js'
import type { Observations, TransactionHistory } from './observations.js'
import { observeItems } from './observe-items.js'
import { expandPredicateReads, hasPredicateReads, OMITTED_MAX } from './predicate-reads.js'
import { withoutUncertainReads } from './unknown-writes.js'

/** @throws HistoryError like `observeItems` and `expandPredicateReads` */
export function observe(
  recorded: TransactionHistory & Partial<Pick<RecordedTransactions, 'format' | 'lines'>>,
): Observations {
  const isExpanded = hasPredicateReads(recorded)
  const { history, isTruncated } = isExpanded
    ? expandPredicateReads(recorded)
    : { history: recorded, isTruncated: false }
  const hasRows = () => history.transactions.some(({ accesses }) => accesses.some(({ statement }) => statement))
  const certain = withoutUncertainReads(history, isExpanded || hasRows())
  const seen = observeItems(certain?.history ?? history)
  if (!isExpanded && certain === undefined) return seen
  // A query that no version of any row matches has left no read: it could only have returned nothing.
  const hasResult = ({ type, value, isOmitted }: Access) => type === 'read' && (value !== undefined || isOmitted)
  const observes = history.transactions.some(
    ({ status, accesses }) => status === 'committed' && accesses.some(hasResult),
  )
  const whole = { ...seen, observes, hasPredicates: isExpanded }
  if (isTruncated) return { ...whole, incomplete: { reason: TOO_MANY_ROWS } }
  if (certain === undefined) return whole
  let complete: Observations | undefined
  const place = placeOfTransaction(recorded, certain.writer)
  const writer = `T${certain.writer + 1}${place === undefined ? '' : ` (${placeText(place)})`}`
  const reason = `${writer} is indeterminate and may have made writes that the history does not show; without them, the level fails`
  return { ...whole, incomplete: { reason, complete: () => (complete ??= observeItems(history)) } }
}

const TOO_MANY_ROWS = `the predicate reads cover too many rows to check them all (the limit is ${OMITTED_MAX} omitted rows): query smaller key ranges`
