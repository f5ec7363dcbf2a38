/**
 * Enumerates every small history of transactions, up to the names of keys, clients and values.
 *
 * Reads get every result that the scope allows, whether or not a store could have returned it. A generator that
 * corrupts correct runs rarely reaches a history in which several wrong reads hide each other.
 */
import type { HistoryEvent, Value } from '../history/index.js'
import { permutations, product, subsets } from './combinations.js'

export type Step =
  | readonly [type: 'r' | 'w' | 'append', key: string, value: Value]
  | readonly [type: 'delete', key: string]
  | readonly [type: 'rp', predicate: Value, rows: readonly (readonly [key: string, value: number])[] | null]

export interface SmallTransaction {
  readonly process: number
  /** The first and last time slot. Transactions that share a slot are concurrent. */
  readonly start: number
  readonly end: number
  /** Only the reads of a committed transaction (`ok`) have results. */
  readonly outcome: 'ok' | 'fail' | 'info'
  readonly steps: readonly Step[]
}

export type SmallHistory = readonly SmallTransaction[]

export interface Scope {
  /** Registers get a new value with each write, or 1 and 2 if values repeat. Rows add deletions and a query for odd values. */
  readonly data: 'registers' | 'repeated values' | 'lists' | 'rows'
  readonly transactions: number
  /** The number of steps of all transactions together. */
  readonly steps: number
  /** Default: 2. */
  readonly keys?: number
  /** Each transaction has its own client and overlaps the others, or every division into sessions, or every order in time. */
  readonly timing: 'concurrent' | 'sessions' | 'real time'
  /** Whether transactions also abort, and end without an answer. */
  readonly hasFaults?: boolean
  /**
   * - `arbitrary`: also values that nobody wrote, and lists that show an element twice.
   * - `written`: any value of the key, and its elements in any selection and order.
   * - `versions`: what whole transactions leave behind, with the lists of a key in one order. Only the order of
   *   transactions can then violate a level.
   */
  readonly results: 'arbitrary' | 'written' | 'versions'
}

/** The rows that a table starts with. */
export const INITIAL_ROWS: Readonly<Record<string, number>> = { x: 99 }
const ODD: Value = ['mod', 2, 1]
const NEVER_WRITTEN = 77
const KEYS = ['x', 'y', 'z']

export const scopeTitle = ({ data, transactions, steps, keys = 2, timing, hasFaults, results }: Scope): string =>
  `${data}: ${steps} steps in ${transactions} transactions on ${KEYS.slice(0, keys).join(' and ')}, ${timing}, ${results} results${hasFaults ? ', with faults' : ''}`

export function* smallHistories(scope: Scope): Generator<SmallHistory> {
  for (const program of programsOf(scope)) {
    const reads = program.flatMap((transaction) =>
      transaction.steps.flatMap((step, at) => (isRead(step) ? [resultsOf(scope, program, transaction, at)] : [])),
    )
    for (const results of product(reads)) {
      if (scope.data === 'lists' && scope.results === 'versions' && !showOneOrder(results)) continue
      let next = 0
      yield program.map((each) => ({
        ...each,
        steps: each.steps.map((step) => (isRead(step) ? results[next++]! : step)),
      }))
    }
  }
}

const isRead = ([type]: Step): boolean => type === 'r' || type === 'rp'

/** The histories whose reads have no results yet. */
function* programsOf(scope: Scope): Generator<SmallHistory> {
  const keys = KEYS.slice(0, scope.keys ?? 2)
  // A table starts with one of its rows, so its keys differ by more than their names.
  const renamings = scope.data === 'rows' ? [keys] : permutations(keys)
  const bodies = divisionsOf(scope.steps, scope.transactions).flatMap((sizes) =>
    product(sizes.map((size) => product(Array<Step[]>(size).fill(stepsOn(scope, keys))))),
  )
  const known = new Set<string>()
  for (const frame of framesOf(scope)) {
    for (const body of bodies) {
      const program = frame.map((transaction, i) => ({ ...transaction, steps: body[i]! }))
      if (!isInformative(scope, program)) continue
      const name = renamings.map((renamed) => nameOf(program, keys, renamed)).sort()[0]!
      if (known.has(name)) continue
      known.add(name)
      yield scope.data === 'repeated values' ? program : withDistinctValues(program)
    }
  }
}

function stepsOn({ data }: Scope, keys: readonly string[]): Step[] {
  const onKey = (key: string): Step[] => {
    if (data === 'lists') return [['append', key, 1]]
    if (data === 'registers') return [['w', key, 1]]
    const writes = [1, 2].map((value): Step => ['w', key, value])
    return data === 'rows' ? [...writes, ['delete', key]] : writes
  }
  const queries: Step[] = data === 'rows' ? [['rp', ODD, null]] : []
  return [...keys.flatMap((key): Step[] => [['r', key, null], ...onKey(key)]), ...queries]
}

/** A read of a key that nobody writes constrains nothing, and scopes without queries already cover the rows' other steps. */
function isInformative({ data }: Scope, program: SmallHistory): boolean {
  const reads = program.flatMap(({ outcome, steps }) => (outcome === 'ok' ? steps.filter(isRead) : []))
  const isWritten = (key: Value) => program.some(({ steps }) => valuesWritten(steps, key).length > 0)
  if (data === 'rows' && !reads.some(([type]) => type === 'rp')) return false
  return reads.length > 0 && reads.every(([type, key]) => type === 'rp' || isWritten(key))
}

/** Equal for programs that differ only in the numbers of their clients, once `keys` are `renamed`. */
function nameOf(program: SmallHistory, keys: readonly string[], renamed: readonly string[]): string {
  const sessions: string[] = []
  for (const { process, start, end, outcome, steps } of program) {
    const body = steps.map(([type, key, value]) => `${type}${renamed[keys.indexOf(key as string)]}${value}`)
    sessions[process] = `${sessions[process] ?? ''}${start}-${end}${outcome}${body};`
  }
  return sessions.sort().join('|')
}

/** Keeps the parity of each value, which decides whether a row matches the query. */
function withDistinctValues(program: SmallHistory): SmallHistory {
  let writes = 0
  const renumber = (step: Step): Step =>
    step[0] === 'w' || step[0] === 'append' ? [step[0], step[1], (step[2] as number) + 2 * writes++] : step
  return program.map((transaction) => ({ ...transaction, steps: transaction.steps.map(renumber) }))
}

/** Every list of `parts` positive numbers with the sum `total`. */
function divisionsOf(total: number, parts: number): number[][] {
  if (parts === 1) return [[total]]
  return range(total - parts + 1).flatMap((i) => divisionsOf(total - i - 1, parts - 1).map((rest) => [i + 1, ...rest]))
}

const range = (length: number): number[] => [...Array(length).keys()]

type Frame = readonly Omit<SmallTransaction, 'steps'>[]

/** Every choice of clients, times and outcomes. A client whose transaction gets no answer does not go on. */
function framesOf(scope: Scope): Frame[] {
  return timingsOf(scope).flatMap((spans) =>
    product(
      spans.map((span) => {
        const isLast = !spans.some(({ process, start }) => process === span.process && start > span.start)
        const outcomes = (['ok', 'fail', 'info'] as const).slice(0, scope.hasFaults ? (isLast ? 3 : 2) : 1)
        return outcomes.map((outcome) => ({ ...span, outcome }))
      }),
    ),
  )
}

type Span = Pick<SmallTransaction, 'process' | 'start' | 'end'>

function timingsOf({ timing, transactions }: Scope): Span[][] {
  if (timing === 'real time') return intervalOrders(transactions)
  const sessionCounts = timing === 'concurrent' ? [transactions] : range(transactions).map((i) => i + 1)
  return sessionCounts
    .flatMap((count) => divisionsOf(transactions, count))
    .filter((sizes) => sizes.every((size, i) => i === 0 || size <= sizes[i - 1]!))
    .map((sizes) =>
      sizes.flatMap((size, process) =>
        range(size).map((i) => ({ process, start: i, end: i < size - 1 ? i : transactions })),
      ),
    )
}

/** Each way in which spans can overlap has one form in which a span starts and a span ends in every slot. */
function intervalOrders(count: number): Span[][] {
  return range(count).flatMap((last) => {
    const spans = range(last + 1).flatMap((end) => range(end + 1).map((start) => ({ start, end })))
    const usesEverySlot = (slots: readonly number[]) => new Set(slots).size === last + 1
    return product(Array<number[]>(count).fill(range(spans.length)))
      .filter((chosen) => chosen.every((index, i) => i === 0 || index >= chosen[i - 1]!))
      .map((chosen) => chosen.map((index, process) => ({ process, ...spans[index]! })))
      .filter((all) => usesEverySlot(all.map(({ start }) => start)) && usesEverySlot(all.map(({ end }) => end)))
  })
}

/** A deletion writes nil. */
export const valuesWritten = (steps: readonly Step[], key: Value): Value[] =>
  steps.flatMap((step) => (!isRead(step) && step[1] === key ? [step[2] ?? null] : []))

/** Returns step `at` of the transaction with each of its possible results. */
function resultsOf(scope: Scope, program: SmallHistory, transaction: SmallTransaction, at: number): Step[] {
  const step = transaction.steps[at]!
  if (transaction.outcome !== 'ok') return [step]
  const possible = (key: string): Value[] => {
    const own = valuesWritten(transaction.steps.slice(0, at), key)
    const writers = scope.results === 'versions' ? program.filter((other) => other !== transaction) : program
    const written = writers.map(({ steps }) => valuesWritten(steps, key)).filter(({ length }) => length > 0)
    return scope.data === 'lists' ? listsOf(scope, written, own) : valuesOf(scope, key, written, own)
  }
  if (step[0] !== 'rp') return possible(step[1]).map((value) => ['r', step[1], value])
  const rows = KEYS.slice(0, scope.keys ?? 2).map((key) => {
    const returned = possible(key).filter((value) => value !== null) as number[]
    const shown = scope.results === 'arbitrary' ? returned : returned.filter((value) => value % 2 === 1)
    return [[], ...shown.map((value) => [[key, value] as const])]
  })
  return product(rows).map((chosen) => ['rp', ODD, chosen.flat()])
}

/** @param written the values of each writer */
function valuesOf({ data, results }: Scope, key: string, written: readonly Value[][], own: readonly Value[]): Value[] {
  const initial = data === 'rows' ? (INITIAL_ROWS[key] ?? null) : null
  if (results === 'versions')
    return own.length > 0 ? own.slice(-1) : [...new Set([initial, ...written.map((each) => each.at(-1)!)])]
  return [...new Set([initial, ...written.flat(), ...(results === 'arbitrary' ? [null, NEVER_WRITTEN] : [])])]
}

function listsOf({ results }: Scope, written: readonly Value[][], own: readonly Value[]): Value[][] {
  const selections = <T>(items: readonly T[]): T[][] => subsets(items).flatMap(permutations)
  if (results === 'versions') return selections(written).map((writers) => [...writers.flat(), ...own])
  const lists = selections(written.flat())
  if (results === 'written') return lists
  return [...lists, ...lists.flatMap((list) => [NEVER_WRITTEN, ...list.slice(0, 1)].map((extra) => [...list, extra]))]
}

export const isPrefix = (list: readonly Value[], of: readonly Value[]): boolean =>
  list.every((element, i) => element === of[i])

function showOneOrder(reads: readonly Step[]): boolean {
  const lists = reads.filter((read) => read[2] !== null) as readonly unknown[] as readonly (readonly [
    string,
    string,
    readonly Value[],
  ])[]
  return lists.every(([, key, a]) => lists.every(([, other, b]) => key !== other || isPrefix(a, b) || isPrefix(b, a)))
}

type Call = Pick<HistoryEvent, 'f' | 'key' | 'value'>

/** Each transaction as one operation whose value is its steps. */
export const transactionEvents = (history: SmallHistory): HistoryEvent[] =>
  eventsOf(history, (steps) => ({ f: 'txn', value: steps as Value }))

const OPERATION_NAMES: Readonly<Record<string, string>> = { r: 'read', w: 'write', append: 'append' }

/** For a history whose transactions have one step each: that step as a plain operation. */
export const operationEvents = (history: SmallHistory): HistoryEvent[] =>
  eventsOf(history, ([step]) => ({ f: OPERATION_NAMES[step![0]]!, key: step![1], value: step![2] ?? null }))

function eventsOf(history: SmallHistory, callOf: (steps: readonly Step[]) => Call): HistoryEvent[] {
  const timed = history.flatMap(({ process, start, end, outcome, steps }) => {
    const invoked = steps.map((step) => (isRead(step) ? ([step[0], step[1], null] as Step) : step))
    return [
      { time: start, event: { process, type: 'invoke' as const, ...callOf(invoked) } },
      { time: end + 0.5, event: { process, type: outcome, ...callOf(outcome === 'ok' ? steps : invoked) } },
    ]
  })
  return timed.sort((a, b) => a.time - b.time).map(({ event }) => event)
}

/** For the message of a failed test. */
export const historyText = (history: SmallHistory): string =>
  history
    .map(
      ({ process, start, end, outcome, steps }) =>
        `client ${process} [${start}..${end}] ${outcome}: ${JSON.stringify(steps)}`,
    )
    .join('\n')
