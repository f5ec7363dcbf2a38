/**
 * Enumerates every history of a given size: each arrangement of operations in time, with each call and each outcome at
 * each position. Unlike a corrupted run, such a history need not resemble anything that a correct object does.
 */
import type { History, HistoryEvent, Value } from '../../history/index.js'
import type { Level } from './definition.js'
import { ANY, type ObjectDefinition, type TestCall } from './objects.js'

export type SmallCall = Omit<TestCall, 'process'>

/** A call and how it ended. Its `process` is set only if the object cares who calls. */
export interface CallOutcome extends SmallCall {
  readonly type: 'ok' | 'fail' | 'info'
  readonly output: Value
  readonly process?: number
}

/** An operation lasts from one time slot to another. Operations that share a slot are concurrent. */
export interface TimedOutcome {
  readonly outcome: CallOutcome
  readonly first: number
  readonly last: number
  readonly process: number
}

interface Position extends Omit<TimedOutcome, 'outcome'> {
  /** Whether exchanging this operation with the previous one changes nothing that the level looks at. */
  readonly isTwin: boolean
}

/** Whether a history may continue with `next`. The earlier operations began no later than it. */
export type Admission = (earlier: readonly TimedOutcome[], next: TimedOutcome) => boolean

/** Each call with every result that the object gives it after at most `depth` other calls. */
export function successesOf(reference: ObjectDefinition, calls: readonly SmallCall[], depth: number): CallOutcome[] {
  const results = calls.map(() => new Map<string, Value>())
  let states = [reference.initial]
  for (let round = 0; round <= depth; round += 1) {
    const successors = new Map<string, unknown>()
    for (const state of states) {
      for (const [i, call] of calls.entries()) {
        for (const process of [0, 1]) {
          const answer = reference.answer(state, { ...call, process })
          // A lock reports a refusal as `false`. For other objects it is an error, which `fail` stands for.
          if (answer === undefined && !reference.wrongResults.includes(false)) continue
          const [result, next] = answer ?? [false, state]
          const output = result === ANY ? call.input : result
          results[i]!.set(JSON.stringify(output), output)
          successors.set(JSON.stringify(next), next)
        }
      }
    }
    states = [...successors.values()]
  }
  return calls.flatMap((call, i) =>
    [...results[i]!.values()].map((output) => ({ ...call, type: 'ok', output }) as const),
  )
}

/** Visits each history of `size` operations once, apart from the order of events that the level cannot distinguish. */
export function forEachSmallHistory(
  level: Level,
  outcomes: readonly CallOutcome[],
  size: number,
  admits: Admission,
  visit: (history: History) => void,
): void {
  for (const positions of level === 'linearizable' ? overlapsOf(size) : programsOf(size)) {
    const chosen: TimedOutcome[] = []
    const extend = (previous: number): void => {
      const position = positions[chosen.length]
      if (position === undefined) {
        visit(historyOf(chosen))
        return
      }
      const { first, last, process, isTwin } = position
      // An indeterminate operation precedes nothing, so a span that ends early would only repeat another history.
      const endsEarly = level === 'linearizable' && positions.some((other) => other.first > last)
      for (let i = isTwin ? previous : 0; i < outcomes.length; i += 1) {
        const outcome = outcomes[i]!
        const next = { outcome, first, last, process: outcome.process ?? process }
        if ((outcome.type === 'info' && endsEarly) || !isProcessFree(chosen, next) || !admits(chosen, next)) continue
        chosen.push(next)
        extend(i)
        chosen.pop()
      }
    }
    extend(0)
  }
}

function isProcessFree(earlier: readonly TimedOutcome[], next: TimedOutcome): boolean {
  return earlier.every(
    ({ process, last, outcome }) => process !== next.process || (last < next.first && outcome.type !== 'info'),
  )
}

/**
 * Every way in which operations of different processes can overlap: the interval orders. Each has exactly one form in
 * which some operation begins, and some operation ends, in every slot.
 */
export function overlapsOf(size: number): Position[][] {
  const all: Position[][] = []
  const extend = (chosen: Position[]): void => {
    const { first: latest = 0, last: shortest = 0 } = chosen.at(-1) ?? {}
    if (chosen.length === size) {
      const ends = new Set(chosen.map(({ last }) => last))
      if (ends.size === latest + 1 && Math.max(...ends) === latest) all.push(chosen)
      return
    }
    const process = chosen.length
    for (let last = shortest; last < size; last += 1)
      extend([...chosen, { first: latest, last, process, isTwin: process > 0 && last === shortest }])
    if (process === 0) return
    for (let last = latest + 1; last < size; last += 1)
      extend([...chosen, { first: latest + 1, last, process, isTwin: false }])
  }
  extend([])
  return all
}

/** Every division of the operations among processes. They run one after another, since real time does not count. */
function programsOf(size: number, lengthMax = size, done: readonly Position[] = []): Position[][] {
  if (size === 0) return [[...done]]
  const process = (done.at(-1)?.process ?? -1) + 1
  return Array.from({ length: Math.min(size, lengthMax) }, (_, i) => i + 1).flatMap((length) => {
    const isTwin = done.length > 0 && lengthMax === 1
    const program = Array.from({ length }, (_, i) => ({
      first: done.length + i,
      last: done.length + i,
      process,
      isTwin,
    }))
    return programsOf(size - length, length, [...done, ...program])
  })
}

/** The indeterminate operations of odd processes end with `info`, and the others never end. */
export function historyOf(operations: readonly TimedOutcome[]): History {
  const history: HistoryEvent[] = []
  const add = ({ process, outcome: { f, key } }: TimedOutcome, type: HistoryEvent['type'], value: Value) =>
    history.push(key === undefined ? { process, type, f, value } : { process, type, f, key, value })
  const end = Math.max(...operations.map(({ last }) => last))
  for (let slot = 0; slot <= end; slot += 1) {
    for (const each of operations) if (each.first === slot) add(each, 'invoke', each.outcome.input)
    for (const each of operations)
      if (each.last === slot && (each.outcome.type !== 'info' || each.process % 2 === 1))
        add(each, each.outcome.type, each.outcome.output)
  }
  return history
}
