/**
 * Brute-force reference for linearizability and sequential consistency. It tries every subset of indeterminate
 * operations in every order, pairs events itself and does no memoisation.
 */
import type { History, HistoryEvent, Value } from '../../history/index.js'
import { ANY, type ObjectDefinition, type TestCall } from './objects.js'

export type Level = 'linearizable' | 'sequential'

interface PairedOperation {
  readonly call: HistoryEvent
  readonly invocation: TestCall
  readonly end: HistoryEvent | undefined
  readonly invoked: number
  readonly completed: number
  readonly isCertain: boolean
}

/** Whether any valid order exists. Exponential, and practical up to about seven operations. */
export function holds(history: History, reference: ObjectDefinition, level: Level = 'linearizable'): boolean {
  return hasOrder(pairEvents(history), reference, level)
}

/** Whether an order, given as invocation positions, is valid and includes every required operation. */
export function accepts(
  history: History,
  reference: ObjectDefinition,
  order: readonly number[],
  level: Level,
): boolean {
  const calls = order.map((position) => history[position]!)
  return remainingAfter(history, reference, calls, level)?.every(({ isCertain }) => !isCertain) === true
}

/** Whether these calls can take effect in this order, ignoring the remaining operations. */
export function isLegalPrefix(history: History, reference: ObjectDefinition, calls: History, level: Level): boolean {
  return remainingAfter(history, reference, calls, level) !== undefined
}

/** The operations that remain after these calls, or `undefined` if the order is invalid. */
function remainingAfter(
  history: History,
  reference: ObjectDefinition,
  calls: History,
  level: Level,
): readonly PairedOperation[] | undefined {
  let left: readonly PairedOperation[] = pairEvents(history)
  let state: readonly unknown[] | undefined = [reference.initial]
  for (const call of calls) {
    const next = left.find((seen) => seen.call === call)
    if (next === undefined || left.some((other) => isBefore(other, next, level) && other.isCertain)) return undefined
    state = apply(next, state[0], reference)
    if (state === undefined) return undefined
    left = left.filter((other) => other !== next)
  }
  return left
}

/** The length of the longest partial linearization, which need not include every required operation. */
export function longest(history: History, reference: ObjectDefinition, level: Level): number {
  const all = pairEvents(history).filter(
    ({ call, isCertain }) => isCertain || !/^(read|get|peek|contains)$/.test(call.f),
  )
  let most = 0
  const extend = (left: readonly PairedOperation[], state: unknown): void => {
    most = Math.max(most, all.length - left.length)
    for (const next of left) {
      if (most === all.length) return
      if (left.some((other) => other.isCertain && isBefore(other, next, level))) continue
      const after = apply(next, state, reference)
      if (after !== undefined)
        extend(
          left.filter((other) => other !== next),
          after[0],
        )
    }
  }
  extend(all, reference.initial)
  return most
}

function pairEvents(history: History): readonly PairedOperation[] {
  const seen: PairedOperation[] = []
  for (const [invoked, call] of history.entries()) {
    if (call.type !== 'invoke') continue
    let completed = invoked + 1
    while (completed < history.length && history[completed]!.process !== call.process) completed += 1
    const end = history[completed]
    if (end?.type === 'fail') continue
    const isCertain = end?.type === 'ok'
    const { f, key, value: input = null, process } = call
    const invocation = key === undefined ? { f, input, process } : { f, input, process, key }
    seen.push({
      call,
      invocation,
      end,
      invoked,
      completed: isCertain ? completed : Number.POSITIVE_INFINITY,
      isCertain,
    })
  }
  return seen
}

/** Sets of operations are bit masks: operation `i` is bit `2 ** i`. */
function hasOrder(all: readonly PairedOperation[], reference: ObjectDefinition, level: Level): boolean {
  const setOf = (isIn: (seen: PairedOperation) => boolean) =>
    all.reduce((set, seen, i) => (isIn(seen) ? set | (1 << i) : set), 0)
  const certain = setOf(({ isCertain }) => isCertain)
  const before = all.map((next) => setOf((other) => isBefore(other, next, level)))
  const extend = (left: number, state: unknown): boolean => {
    if ((left & certain) === 0) return true
    for (let i = 0; i < all.length; i += 1) {
      const bit = 1 << i
      if ((left & bit) === 0 || (left & before[i]!) !== 0) continue
      const after = apply(all[i]!, state, reference)
      if (after !== undefined && extend(left & ~bit, after[0])) return true
      // Try dropping an optional operation.
      if ((certain & bit) === 0 && extend(left & ~bit, state)) return true
    }
    return false
  }
  return extend(2 ** all.length - 1, reference.initial)
}

function isBefore(a: PairedOperation, b: PairedOperation, level: Level): boolean {
  if (level === 'linearizable') return a.completed < b.invoked
  return a.call.process === b.call.process && a.invoked < b.invoked
}

/** Returns the next state in a one-element list, or `undefined` if the recorded outcome is impossible. */
function apply(
  { invocation, end }: PairedOperation,
  state: unknown,
  reference: ObjectDefinition,
): [unknown] | undefined {
  const { f } = invocation
  const answer = reference.answer(state, invocation)
  // The outcome is unknown, so it may have been refused.
  if (end?.type !== 'ok') return answer ? [answer[1]] : [state]
  const reported = end.value ?? null
  if (answer === undefined) return reported === false ? [state] : undefined
  const [result, next] = answer
  // A set's add or remove that echoes its argument does not report whether the set changed.
  const isSilent = (f === 'add' || f === 'remove') && typeof reported !== 'boolean'
  if (result === ANY || isSilent) return [next]
  if (f === 'cas') return (result === false) === (reported === false || reported === 0) ? [next] : undefined
  if (reference.name.includes('mutex') || reference.name === 'semaphore') return reported === false ? undefined : [next]
  return same(result, reported) ? [next] : undefined
}

function same(a: Value, b: Value): boolean {
  if (a === b) return true
  return typeof a === 'object' && typeof b === 'object' && JSON.stringify(a) === JSON.stringify(b)
}
