/**
 * Where a history came from. A checker is given only events, but its verdict also depends on what the reader found: the
 * settings of the file, and the fields that it could not interpret. So the readers leave their results here.
 */
import { type History, sameValue } from '../../kernel/base/index.js'
import type { RecordedHistory } from './recorded.js'
import type { SequentialSpecification } from './specification.js'
import { EventTable } from './table.js'
import type { RecordedTransactions } from './transactions.js'

export interface HistoryOrigin {
  readonly recorded: RecordedHistory
  /** Reads the text again. Present if the reader applied conventions that a user's specification may not share. */
  readonly read?: (specification: SequentialSpecification<unknown> | undefined) => RecordedHistory
}

const origins = new WeakMap<EventTable | RecordedTransactions['transactions'], HistoryOrigin>()

export function rememberOrigin(origin: HistoryOrigin): void {
  const { table, defaults } = origin.recorded
  // What leaves a file undecided does the same to each part of it.
  table.tracesEveryEvent = Boolean(defaults.ambiguousOutcome ?? defaults.unmodelled ?? defaults.stopped)
  origins.set(table, origin)
}

export function rememberOriginOfTransactions({ transactions }: RecordedTransactions, recorded: RecordedHistory): void {
  origins.set(transactions, { recorded })
}

export function originOf(given: History | EventTable | RecordedTransactions): HistoryOrigin | undefined {
  if (given instanceof EventTable) return origins.get(given)
  if ('kind' in given) return origins.get(given.transactions)
  const table = EventTable.behind(given)
  return table && origins.get(table)
}

const COMPARED_FIELDS = ['process', 'type', 'f', 'key', 'value', 'error', 'final'] as const

/** Whether the caller has changed the events since they were read. O(events). */
export function isEdited(events: History | EventTable, { recorded, read }: HistoryOrigin): boolean {
  if (events instanceof EventTable) return false
  if (events.length !== recorded.table.length) return true
  // The table shares its lists and objects with the events, so only the text shows a change inside one.
  const hasObjects = events.some(({ value }) => typeof value === 'object' && value !== null)
  const { table } = read !== undefined && hasObjects ? read(undefined) : recorded
  return events.some((event, at) => {
    const original = table.event(at)
    return COMPARED_FIELDS.some((field) => !sameValue(event[field] ?? null, original[field] ?? null))
  })
}
