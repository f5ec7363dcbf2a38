/**
 * Fills in invocations from their completions in Jepsen histories.
 *
 * The value of an `:ok` completion is authoritative, even for writes and insertions: it may be known only then, or
 * carry a version. It is copied into the invocation, as in Knossos, so that the history has the same meaning in every
 * format. A boolean result is a success flag, unless the argument was itself a boolean.
 *
 * A completion without an invocation, as in Elle's examples, has an unknown start. It gets the earliest possible one:
 * the previous completion of its process.
 */

import { isList, sameValue, showValue, type Value } from '../../../kernel/base/index.js'
import { ByProcess } from '../paired.js'
import type { Collector } from '../recorded.js'
import { isLogStepList, isTransaction } from '../steps.js'
import { ABSENT, type EventTable } from '../table.js'

const [INVOKE, OK] = [0, 1]
/** Sentinel: the process has no open invocation. */
const NO_INVOCATION = -1

/** Operations that store their argument. */
export const STORING_OPERATIONS: readonly string[] = [
  'write',
  'put',
  'append',
  'add',
  'insert',
  'enqueue',
  'push',
  'send',
  'publish',
  'cas',
]
/** Operations that take no argument and return a value. */
const READS = ['read', 'get', 'peek', 'dequeue', 'pop', 'poll', 'receive', 'deliver', 'drain']

/** Copies completion values into invocations. Returns a note if two plain values differ. O(events). */
export function completeWrites(collector: Collector): string | undefined {
  const { table, own } = collector
  const { types, processes, values, names, lines, length } = table
  const writes = new Set(STORING_OPERATIONS.map((name) => table.codeOf(name)))
  const open = new ByProcess(length, NO_INVOCATION)
  const differing: string[] = []
  for (let at = 0; at < length; at += 1) {
    if (types[at] === INVOKE) open.set(processes[at]!, at)
    if (types[at] !== OK || values[at] === ABSENT) continue
    const invoked = open.get(processes[at]!)
    if (invoked === NO_INVOCATION || values[at] === values[invoked] || !writes.has(names[at]!)) continue
    const requested = values[invoked] === ABSENT ? null : table.valueOf(values[invoked]!)
    const got = table.valueOf(values[at]!)
    const name = table.valueOf(names[at]!) as string
    if (sameValue(requested, got) || !isWritten(name, requested, got)) continue
    if (own?.takesInputFromCompletion(name, requested) === false) continue
    own?.noteRewriting(requested, got, lines[invoked]!)
    collector.isInterpreted = true
    values[invoked] = values[at]!
    if (isScalar(requested) && isScalar(got))
      differing.push(`line ${lines[at]}: ${showValue(got)}, not ${showValue(requested)}`)
  }
  if (differing.length === 0) return undefined
  const more = differing.length === 1 ? '' : `, and ${differing.length - 1} more`
  return `what an :ok completion says was written counts, not what its invocation asked for (${differing[0]}${more})`
}

function isWritten(name: string, requested: Value, got: Value): boolean {
  // The results of steps are not part of the request.
  if (isLogStepList(got) || (isTransaction(got) && got.length > 0)) return false
  if (name === 'cas') return got !== null && isList(got) && got.length === 2
  return got !== null && (typeof got !== 'boolean' || typeof requested === 'boolean')
}

const isScalar = (value: Value) => value !== null && typeof value !== 'object'

/**
 * Adds an invocation for each event of a completion-only history. If no event has a process, each gets its own client.
 * O(events).
 */
export function addInvocations(table: EventTable, isNameless: boolean): string | undefined {
  const { length } = table
  if (length === 0 || table.types.subarray(0, length).includes(INVOKE)) return undefined
  if (isNameless) for (let at = 0; at < length; at += 1) table.processes[at] = table.processCode(at)
  const next = new Int32Array(length).fill(length)
  const last = new Map<number, number>()
  const firsts: number[] = []
  for (let at = 0; at < length; at += 1) {
    const before = last.get(table.processes[at]!)
    if (before === undefined) firsts.push(at)
    else next[before] = at
    last.set(table.processes[at]!, at)
  }
  const order: number[] = []
  const invocations: number[] = []
  const invoke = (at: number) => {
    invocations.push(order.length)
    order.push(at)
  }
  firsts.forEach(invoke)
  for (let at = 0; at < length; at += 1) {
    order.push(at)
    if (next[at]! < length) invoke(next[at]!)
  }
  table.rearrange(order)
  const reads = new Set(READS.map((name) => table.codeOf(name)))
  for (const at of invocations) {
    table.types[at] = INVOKE
    if (reads.has(table.names[at]!)) table.values[at] = ABSENT
    if (table.times) table.times[at] = Number.NaN
    if (table.errors) table.errors[at] = ABSENT
  }
  return 'no event is an invocation: each operation is taken to have begun when its client had nothing else to do'
}
