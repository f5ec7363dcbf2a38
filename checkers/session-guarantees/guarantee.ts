/** Types and base constraints shared by the four guarantees, each of which constrains the version order. */

import type { SessionGuarantee } from './evidence.js'
import type { WriteOrder } from './from-history.js'
import { OrderConstraints } from './order.js'
import { NO_INDEX, READ, type SessionLog, WRITE } from './session-log.js'
import type { Versions } from './versions.js'

export interface GuaranteeContext {
  readonly log: SessionLog
  readonly versions: Versions
  /** All that must hold together. */
  readonly guarantees: readonly SessionGuarantee[]
  readonly shouldStop: () => boolean
}

/**
 * A session read a version after its overwriter, which is a violation in any version order.
 *
 * - `issued`: one session wrote `a` and then `b` to a key; another read `b` and then `a`.
 * - `followed`: one session read `a` and then wrote `b` to that key; another read `b` and then `a`.
 */
export interface Overwritten {
  readonly rule: 'issued' | 'followed'
  /** The write or read of `a`, the write of `b`, the read of `b`, and the stale read of `a`. */
  readonly accesses: readonly [number, number, number, number]
}

interface GuaranteeResult {
  /** Whether the history could have violated the guarantee. */
  readonly isTested: boolean
  readonly overwritten?: Overwritten
}

/** Adds a guarantee's constraints to `order`. Returns `undefined` if stopped. */
export type GuaranteeEncoder = (context: GuaranteeContext, order: OrderConstraints) => GuaranteeResult | undefined

/**
 * Builds the constraints common to all guarantees: the initial version is first, a transaction's writes to a key are in
 * program order, and list reads show the true order.
 */
export function baseConstraints({ log, versions }: GuaranteeContext, known: WriteOrder): OrderConstraints {
  const { count, of, writeOf, initialOf, shown } = versions
  const order = new OrderConstraints(count)
  for (let version = 0; version < count; version += 1) {
    const write = writeOf[version]!
    if (write === NO_INDEX) continue
    const initial = initialOf[log.keys[write]!]!
    if (initial !== NO_INDEX) order.before(initial, version, 'first')
    const before = previousWrite(log, versions, write)
    if (before !== NO_INDEX && log.units[before] === log.units[write])
      order.before(of[before]!, version, 'program', before, write)
  }
  for (let key = 0; shown && key < log.keyCount; key += 1) {
    const [shownOrder, read] = [shown.orders[key]!, shown.longest[key]!]
    for (let i = 1; i < shownOrder.length; i += 1)
      order.before(of[shownOrder[i - 1]!]!, of[shownOrder[i]!]!, 'listed', read)
  }
  if (shown) addUnlistedOrder(log, versions, order)
  if (known !== 'any') addIssueOrder(log, versions, order)
  if (known === 'real-time') addRealTimeOrder(log, versions, order)
  return order
}

export function addIssueOrder(log: SessionLog, versions: Versions, order: OrderConstraints): void {
  for (const first of log.firstOnKey) {
    let before = NO_INDEX
    for (let at = first; at !== NO_INDEX; at = log.nextOnKey[at]!) {
      if (!isEffectiveWrite(log, versions, at)) continue
      if (before !== NO_INDEX) order.before(versions.of[before]!, versions.of[at]!, 'issued', before, at)
      before = at
    }
  }
}

/** Orders non-overlapping writes to a key, through a chain of auxiliary nodes. */
function addRealTimeOrder(log: SessionLog, { writeOf, of }: Versions, order: OrderConstraints): void {
  const writes = Array.from(writeOf).filter((write) => write !== NO_INDEX)
  const timeOf = (write: number) => log.unitOf(write).time ?? log.unitOf(write)
  const began = (write: number) => timeOf(write).invoked
  const ended = (write: number) => timeOf(write).completed ?? began(write)
  const ends = writes.filter((write) => log.isCertain(write)).sort((a, b) => ended(a) - ended(b) || a - b)
  let next = 0
  const points = new Int32Array(log.keyCount).fill(NO_INDEX)
  for (const write of writes.sort((a, b) => began(a) - began(b) || a - b)) {
    for (; next < ends.length && ended(ends[next]!) < began(write); next += 1) {
      const end = ends[next]!
      const point = order.point()
      const before = points[log.keys[end]!]!
      if (before !== NO_INDEX) order.before(before, point, 'through')
      order.before(of[end]!, point, 'through', end)
      points[log.keys[end]!] = point
    }
    const point = points[log.keys[write]!]!
    if (point !== NO_INDEX) order.before(point, of[write]!, 'real-time', write)
  }
}

/** Orders unobserved appends after all observed ones. */
function addUnlistedOrder(log: SessionLog, { count, of, writeOf, shown }: Versions, order: OrderConstraints): void {
  const isListed = new Uint8Array(count)
  for (const each of shown!.orders) for (const write of each) isListed[of[write]!] = 1
  for (let version = 0; version < count; version += 1) {
    const write = writeOf[version]!
    if (write === NO_INDEX || isListed[version] === 1) continue
    const key = log.keys[write]!
    const last = shown!.orders[key]!.at(-1)
    if (last !== undefined) order.before(of[last]!, version, 'unlisted', shown!.longest[key]!)
  }
}

/** Returns the session's previous effective write to the same key, or `NO_INDEX`. */
function previousWrite({ kinds, previousOnKey }: SessionLog, { of }: Versions, at: number): number {
  let before = previousOnKey[at]!
  while (before !== NO_INDEX && (kinds[before] !== WRITE || of[before] === NO_INDEX)) before = previousOnKey[before]!
  return before
}

export const isResolvedRead = ({ kinds }: SessionLog, { of }: Versions, at: number): boolean =>
  kinds[at] === READ && of[at] !== NO_INDEX

export const isEffectiveWrite = ({ kinds }: SessionLog, { of }: Versions, at: number): boolean =>
  kinds[at] === WRITE && of[at] !== NO_INDEX

/** Whether any session could observe a wrong order, which takes one list read or two register reads. */
export function isObserved(log: SessionLog, versions: Versions): boolean {
  const needed = log.type === 'list-append' ? 1 : 2
  for (let session = 0; session < log.sessions; session += 1) {
    let reads = 0
    for (let at = log.starts[session]!; at < log.starts[session + 1]!; at += 1) {
      if (isResolvedRead(log, versions, at)) reads += 1
    }
    if (reads >= needed) return true
  }
  return false
}
