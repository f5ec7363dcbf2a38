/**
 * Sorts the records of a history by time. The result does not depend on the order in which they arrive.
 *
 * Equal times say nothing about order. Unless an index decides, such events are arranged as `faultline history` arranges
 * timed operations: by default invocations come first, so that operations that touch are concurrent.
 */

import { type JsonObject, parseExact } from '../../checkers/history/formats/index.js'
import { isNemesis, Times } from '../../checkers/history/internal.js'
import { showValue, valueKey } from '../../kernel/base/index.js'
import { UsageError } from '../../runner/platform/index.js'
import type { RowLayout } from './rows.js'

export interface OrderedRows {
  readonly lines: readonly string[]
  /** Whether an operation ended when another began, so that the meaning of ties mattered. */
  readonly hasTies: boolean
  /** Whether an operation moved to a new process, because it overlaps the previous one of its client. */
  readonly hasSplitClients: boolean
}

interface TimedLine {
  readonly time: number
  readonly text: string
}

interface TiedEvent {
  readonly line: TimedLine
  readonly event: JsonObject
  readonly process: string
  readonly isInvocation: boolean
  /** The other event of the operation. */
  partner?: TiedEvent
  /** The process under which the operation runs, if it had to move. */
  movedTo?: string
}

export const rowOfRecord = (record: string): string => record.slice(record.indexOf('\t') + 1)

/** Adds each record's time, on one scale. */
export function timedLines(records: readonly string[], times = new Times()): TimedLine[] {
  return records.map((record) => ({
    time: times.of(record.slice(0, record.indexOf('\t')))!,
    text: rowOfRecord(record),
  }))
}

/** Throws `UsageError` if equal times make the operations of one process ambiguous. */
export function orderRecords(records: readonly string[], layout: RowLayout, ties = 'concurrent'): OrderedRows {
  // Differences from a fixed origin round in the same way for any order of arrival.
  const times = new Times()
  const origin = records.reduce((least, record) => (record < least ? record : least))
  timedLines([origin], times)
  const sorted = timedLines(records, times).sort((a, b) => a.time - b.time || (a.text < b.text ? -1 : 1))
  if (layout === 'operations' || sorted.every(({ time }, i) => time !== sorted[i - 1]?.time))
    return { lines: sorted.map(({ text }) => text), hasTies: false, hasSplitClients: false }
  const events = sorted.map((line): TiedEvent => {
    const event = parseExact(line.text) as JsonObject
    return { line, event, process: valueKey(event.process ?? null), isInvocation: /invoke/i.test(String(event.type)) }
  })
  if (events.some(({ event }) => typeof event.index !== 'number')) return orderTiedEvents(events, ties === 'concurrent')
  // The reader refuses an index that contradicts the times.
  events.sort((a, b) => a.line.time - b.line.time || (a.event.index as number) - (b.event.index as number))
  return { lines: events.map(({ line }) => line.text), hasTies: false, hasSplitClients: false }
}

function orderTiedEvents(events: readonly TiedEvent[], isConcurrent: boolean): OrderedRows {
  const open = new Map<string, TiedEvent>()
  const busy = new Set<string>()
  const lines: string[] = []
  let [hasTies, moves] = [false, 0]
  for (const instant of groupsOf(events, ({ line }) => line.time)) {
    const clients = instant.filter(({ process }) => !isNemesis(process))
    for (const ofProcess of groupsOf(clients, ({ process }) => process)) pairTiedEvents(ofProcess, open)
    const [starts, ends] = [clients.filter((each) => each.isInvocation), clients.filter((each) => !each.isInvocation)]
    hasTies ||= starts.some((start) => ends.some((end) => end !== start.partner))
    for (const each of instant.sort((a, b) => rankOf(a, isConcurrent) - rankOf(b, isConcurrent))) {
      const { event, process, partner } = each
      if (each.isInvocation && !isNemesis(process)) {
        if (busy.has(process)) each.movedTo = `${showValue(event.process ?? 0).replaceAll('"', '')}+${++moves}`
        else busy.add(process)
      }
      if (!each.isInvocation && partner?.movedTo === undefined) busy.delete(process)
      const movedTo = each.isInvocation ? each.movedTo : partner?.movedTo
      lines.push(movedTo === undefined ? each.line.text : JSON.stringify({ ...event, process: movedTo }))
    }
  }
  return { lines, hasTies, hasSplitClients: moves > 0 }
}

function groupsOf<T>(items: readonly T[], keyOf: (item: T) => unknown): Iterable<T[]> {
  const groups = new Map<unknown, T[]>()
  for (const item of items) groups.get(keyOf(item))?.push(item) ?? groups.set(keyOf(item), [item])
  return groups.values()
}

/** Pairs the events of one process at one instant. A process runs one operation at a time. */
function pairTiedEvents(events: readonly TiedEvent[], open: Map<string, TiedEvent>): void {
  const { process, line } = events[0]!
  const refuse = (got: string, fix: string): never => {
    throw new UsageError(`expected one operation at a time from process ${process}, got ${got} (${fix}): ${line.text}`)
  }
  const ambiguous = (): never => refuse('several with the same time', 'add an "index" column, or use a finer clock')
  const earlier = open.get(process)
  const starts = events.filter(({ isInvocation }) => isInvocation)
  for (const ends of groupsOf(
    events.filter(({ isInvocation }) => !isInvocation),
    ({ event }) => event.f,
  )) {
    const end = ends[0]!
    const candidates = starts.filter(({ event }) => event.f === end.event.f)
    const start = earlier !== undefined && earlier.event.f === end.event.f ? earlier : candidates[0]
    if (ends.length > 1 || candidates.length > 1 || (start === undefined && events.length > 1)) ambiguous()
    // The reader reports a completion without an invocation.
    if (start === undefined) continue
    start.partner = end
    end.partner = start
  }
  const [unfinished, other] = [earlier, ...starts].filter((start) => start !== undefined && start.partner === undefined)
  if (other !== undefined || (unfinished !== undefined && unfinished === earlier && starts.length > 0))
    refuse('an invocation while another is open', 'concurrent clients need ids of their own')
  if (unfinished === undefined) open.delete(process)
  else open.set(process, unfinished)
}

/** Operations that begin and end at one instant are concurrent with each other under both meanings of ties. */
function rankOf({ line, partner, isInvocation }: TiedEvent, isConcurrent: boolean): number {
  if (isConcurrent) return isInvocation ? 0 : 1
  if (partner?.line.time === line.time) return isInvocation ? 1 : 2
  return isInvocation ? 3 : 0
}
