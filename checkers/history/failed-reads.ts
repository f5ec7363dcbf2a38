/** Reads that ended in an error. One that says "not found" has observed something, and the others are counted. */
import { isList, showValue, type Value } from '../../kernel/base/index.js'
import { isNotFoundError } from './error-texts.js'
import { isReadName, operationNames } from './formats/fields.js'
import { MissingKeys } from './own-specification/missing-keys.js'
import type { OwnReading } from './own-specification/reading.js'
import { ByProcess } from './paired.js'
import type { EventTable } from './table.js'

const [INVOKE, OK, FAIL] = [0, 1, 2]
const TEXTS_MAX = 5

/** Some clients record the error in place of the result. */
function errorAt(table: EventTable, at: number, invoked: number): string | undefined {
  const { error, value } = table.event(at)
  return error || (typeof value === 'string' && table.values[at] !== table.values[invoked] ? value : undefined)
}

function eachFailure(table: EventTable, visit: (f: string, at: number, invoked: number) => void): void {
  const { types, names, processes, length } = table
  const invocations = new ByProcess(length, 0)
  for (let at = 0; at < length; at += 1)
    if (types[at] === INVOKE) invocations.set(processes[at]!, at)
    else if (types[at] !== OK) visit(table.valueOf(names[at]!) as string, at, invocations.get(processes[at]!))
}

/** Turns each read that failed with "not found" into a read of nothing. Returns a note if there is one. O(events). */
export function completeNotFoundReads(table: EventTable, own: OwnReading | undefined): string | undefined {
  const meansNotFound = new Map<string, boolean>()
  const reads: { readonly at: number; readonly invoked: number; readonly error: string }[] = []
  eachFailure(table, (f, at, invoked) => {
    const error = (own?.mayBeLookup(f) ?? isReadName(f)) ? errorAt(table, at, invoked) : undefined
    if (error === undefined || !meansNotFound.getOrInsertComputed(error, () => isNotFoundError(error))) return
    if (!own?.judgesFailures(f)) reads.push({ at, invoked, error })
    // "Not found" is an answer, also if the client recorded it as an unknown outcome.
    else if (own.isLookup(f)) table.types[at] = FAIL
  })
  if (reads.length === 0) return undefined
  const usual = emptyValueOf(table)
  const missingKeys = own && new MissingKeys(own, table)
  let note: string | undefined
  for (const { at, invoked, error } of reads) {
    const nothing = missingKeys ? missingKeys.resultOf(invoked, at, error) : usual
    if (nothing === undefined) continue
    table.replaceFailure(at, nothing, error)
    note ??= `a read with the error ${showValue(error)} counts as a read of ${showValue(nothing)} (first in line ${table.lines[at]})`
  }
  return note
}

/** What a read of an object that does not exist yet returns. A bank has no such value. */
function emptyValueOf(table: EventTable): Value | undefined {
  const names = operationNames(table)
  if (names.has('transfer')) return undefined
  if (!names.has('add') && !names.has('broadcast')) return null
  for (const { type, f, value } of table.events()) {
    if (type !== 'ok' || !isReadName(f)) continue
    if (isList(value)) return []
    if (typeof value === 'number') return 0
  }
  return null
}

/** Returns a note that counts the reads without a result by their error, the most frequent first. O(events). */
export function describeFailedReads(table: EventTable, own: OwnReading | undefined): string | undefined {
  const counts = new Map<string | undefined, number>()
  let total = 0
  eachFailure(table, (f, at, invoked) => {
    const isRead = own?.isLookup(f) ?? (isReadName(f) || f === 'contains')
    if (!isRead || (own?.judgesFailures(f) && table.event(at).type === 'fail')) return
    const error = errorAt(table, at, invoked)
    counts.set(error, (counts.get(error) ?? 0) + 1)
    total += 1
  })
  if (total === 0) return undefined
  const shown = [...counts].sort(([, a], [, b]) => b - a).slice(0, TEXTS_MAX)
  const parts = shown.map(([error, count]) => `${count} with ${error ? showValue(error, 100) : 'no error text'}`)
  const others = total - shown.reduce((sum, [, count]) => sum + count, 0)
  if (others > 0) parts.push(`${others} with other errors`)
  return `failed reads were not checked: ${parts.join(', ')}`
}

const REMOVALS: readonly string[] = ['dequeue', 'pop', 'poll']

/** Returns a note if removals from an empty queue are recorded as failures, as Jepsen's RabbitMQ tests do. O(events). */
export function describeEmptyRemovals(table: EventTable): string | undefined {
  const lines: number[] = []
  eachFailure(table, (f, at, invoked) => {
    if (REMOVALS.includes(f) && /empty|exhausted/i.test(errorAt(table, at, invoked) ?? '')) lines.push(table.lines[at]!)
  })
  if (lines.length === 0) return undefined
  return `removals that failed because nothing was there were not checked (${lines.length}, the first in line ${lines[0]}); record them as ok with nil`
}
