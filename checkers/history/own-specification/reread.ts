/**
 * Gives a library user's specification the same calls as `--model` does. `readHistory` may not know the specification,
 * and then applies the conventions of the built-in ones; the checker asks here for the history as it was recorded.
 */
import type { History } from '../../../kernel/base/index.js'
import { isBuiltInOperation, isBuiltInSpecification } from '../built-in.js'
import type { RecordedHistory } from '../recorded.js'
import type { SequentialSpecification } from '../specification.js'
import { EventTable } from '../table.js'
import { findStepMistake } from './flaws.js'
import { SpecificationProbe } from './probe.js'
import { sampleOf } from './sample.js'

type Reread = (specification: SequentialSpecification<unknown>) => RecordedHistory

/**
 * How to read each table again. A checker is given only events, so `readHistory` leaves this here, and the checker finds
 * it through the table behind those events.
 */
const origins = new WeakMap<EventTable, Reread>()

export function rememberOrigin(table: EventTable, reread: Reread): void {
  origins.set(table, reread)
}

/**
 * Checks the events as they were recorded. They have the same positions as the given ones. A pass becomes `unknown` if the
 * specification did not get all of the record, or has a flaw.
 */
export function checkAsRecorded<
  State,
  Events extends History | EventTable,
  Result extends { readonly verdict: string } | undefined,
>(
  specification: SequentialSpecification<State>,
  events: Events,
  check: (events: Events) => Result,
): Result | { readonly verdict: 'unknown'; readonly reason: string } {
  if (isBuiltInSpecification(specification)) return check(events)
  const recorded = readAgain(events, specification)
  const result = check(recorded === undefined ? events : inSameForm(events, recorded))
  if (result?.verdict !== 'valid') return result
  const doubt = findDoubt(specification, events, recorded)
  return doubt === undefined ? result : { verdict: 'unknown', reason: `no violation was found, but ${doubt}` }
}

/** Returns `undefined` unless the events come from `readHistory`, and the caller has not changed them. */
function readAgain(
  events: History | EventTable,
  specification: SequentialSpecification<unknown>,
): RecordedHistory | undefined {
  if (events instanceof EventTable) return origins.get(events)?.(specification)
  const table = EventTable.behind(events)
  if (table === undefined || !origins.has(table) || isEdited(events, table)) return undefined
  return origins.get(table)!(specification)
}

const inSameForm = <Events extends History | EventTable>(events: Events, recorded: RecordedHistory): Events =>
  (events instanceof EventTable ? recorded.table : recorded.history) as Events

function findDoubt(
  specification: SequentialSpecification<unknown>,
  events: History | EventTable,
  recorded: RecordedHistory | undefined,
): string | undefined {
  if (recorded !== undefined) return recorded.own?.findDoubt() ?? recorded.defaults.ambiguousOutcome
  return typeof FAULTLINE_PAGE === 'undefined' ? findFlaw(specification, events) : undefined
}

/** Defined in the bundle of a page, which reports no passes and should stay small. */
declare const FAULTLINE_PAGE: true | undefined

function findFlaw(specification: SequentialSpecification<unknown>, events: History | EventTable): string | undefined {
  // A search checks every history of a model, so skip a specification that only adds writes to a single built-in object.
  const hasKeys = events instanceof EventTable ? events.keys !== undefined : events.some(({ key }) => key !== undefined)
  const rules = Object.values(specification.operations)
  if (!hasKeys && rules.every((each) => each.kind === 'write' || isBuiltInOperation(each))) return undefined
  const probe = new SpecificationProbe(specification)
  return findStepMistake(probe, sampleOf(events, probe), true)
}

const CHECKED_FIELDS = ['process', 'type', 'f', 'key', 'value'] as const

function isEdited(history: History, table: EventTable): boolean {
  if (history.length !== table.length) return true
  return history.some((event, at) => {
    const read = table.event(at)
    return CHECKED_FIELDS.some((field) => event[field] !== read[field])
  })
}
