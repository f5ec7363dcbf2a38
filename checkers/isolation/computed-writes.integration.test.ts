/** Transactions whose writes depend on their reads, so that only the answer says what was written. */
import { describe, expect, test } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import type { History, HistoryEvent, Value } from '../history/index.js'
import { transactionsOfHistory } from '../history/transactions.js'
import { explainIsolation, sessionCheckers } from '../index.js'
import { TestRandom } from '../testing/random.js'
import { checkHistory } from './check.js'
import { holdsByAxioms } from './reference/by-axioms.js'
import { LEVELS, type Level } from './reference/levels.js'

type Step = readonly [kind: 'r' | 'w' | 'append', key: string, value: Value]

/** Few values, so that they repeat. */
const VALUES = [0, 1, 2]
const INITIAL = { initial: 0 }

const requestOf = (steps: readonly Step[]): Value => steps.map(([kind, key]) => [kind, key, null])
const invoke = (process: number, value: Value): HistoryEvent => ({ process, type: 'invoke', f: 'txn', value })
const ok = (process: number, value: Value): HistoryEvent => ({ process, type: 'ok', f: 'txn', value })
const info = (process: number): HistoryEvent => ({ process, type: 'info', f: 'txn' })
const answered = (process: number, ...steps: Step[]): History => [invoke(process, requestOf(steps)), ok(process, steps)]
const update = (key: string, read: Value, written: Value): Step[] => [
  ['r', key, read],
  ['w', key, written],
]

interface ExecutionShape {
  readonly transactions: number
  readonly type: 'register' | 'interactive' | 'list'
  readonly lostMax: number
}

/** Each transaction runs in one step, some time after its invocation. Its reply comes later, or never. */
function serialExecution(random: TestRandom, { transactions, type, lostMax }: ExecutionShape) {
  const rows = new Map<string, Value>()
  const events: HistoryEvent[] = []
  let [lost, elements] = [0, 0]
  const run = ([kind, key]: Step): Step => {
    const old = rows.get(key) ?? (type === 'list' ? [] : 0)
    if (kind === 'r') return [kind, key, old]
    const value = kind === 'w' ? ((old as number) + random.pick([1, 2])) % VALUES.length : ++elements
    rows.set(key, kind === 'w' ? value : [...(old as Value[]), value])
    return [kind, key, value]
  }
  function* client(process: number): Generator<void> {
    const steps = random.pick([['x'], ['x'], ['y'], ['x', 'y']]).flatMap((key): Step[] => {
      const write: Step = [type === 'list' ? 'append' : 'w', key, null]
      return random.pick<Step[]>([[['r', key, null]], [['r', key, null], write], [write]])
    })
    events.push(invoke(process, type === 'interactive' ? [] : steps))
    yield
    const results = steps.map(run)
    yield
    if (lost === lostMax || random.chance(0.6)) return void events.push(ok(process, results))
    lost += 1
    if (random.chance(0.5)) events.push(info(process))
  }
  let clients = Array.from({ length: transactions }, (_, process) => client(process))
  while (clients.length > 0) {
    const next = random.pick(clients.slice(0, 3))
    if (next.next().done) clients = clients.filter((each) => each !== next)
  }
  return { events, rows }
}

test.each(['register', 'interactive', 'list'] as const)('no level blames a serial execution: %s', (type) => {
  const random = new TestRandom(`serial ${type}`)
  const verdicts = new Set<string>()
  for (let i = 0; i < tries(40, 2_000); i += 1) {
    const { events } = serialExecution(random, { transactions: 6, type, lostMax: i % 3 })
    const options = type === 'list' ? {} : INITIAL
    // A prefix is an execution whose replies are late.
    for (const history of [events, events.slice(0, random.below(events.length))]) {
      for (const definition of ['adya', 'biswas-enea'] as const) {
        const { verdict } = checkHistory(history, 'all', { ...options, definition })
        expect(verdict, JSON.stringify(history)).not.toBe('invalid')
        if (history === events && i % 3 === 0) expect(verdict, JSON.stringify(history)).toBe('valid')
        verdicts.add(verdict)
      }
      const sessions = sessionCheckers['session-guarantees'](options).check(history)
      expect(sessions.verdict, JSON.stringify(history)).not.toBe('invalid')
    }
  }
  expect([...verdicts].sort()).toEqual(['unknown', 'valid'])
})

/** Tries every value for every placeholder, and one that nobody read. */
function referenceVerdict(history: History, level: Level): 'valid' | 'invalid' | 'unknown' {
  const recorded = transactionsOfHistory(history, INITIAL)
  const open = recorded.transactions.flatMap(({ accesses }) => accesses.filter(({ value }) => value === null))
  const cases = open.reduce<Value[][]>(
    (before) => before.flatMap((values) => [...VALUES, 'unread'].map((value) => [...values, value])),
    [[]],
  )
  const holds = cases.map((values) => {
    const transactions = recorded.transactions.map((transaction) => ({
      ...transaction,
      accesses: transaction.accesses.map((each) => ({
        ...each,
        ...(open.includes(each) && { value: values[open.indexOf(each)]! }),
      })),
    }))
    return holdsByAxioms({ ...recorded, transactions }, level, 'adya')
  })
  return holds.every(Boolean) ? 'valid' : holds.some(Boolean) ? 'unknown' : 'invalid'
}

test('with a lost update among the answered transactions, every level agrees with the reference', () => {
  const random = new TestRandom('planted')
  const counts = { valid: 0, invalid: 0, unknown: 0 }
  for (let i = 0; i < tries(30, 1_500); i += 1) {
    const { events, rows } = serialExecution(random, { transactions: 2, type: 'register', lostMax: 1 })
    const read = rows.get('x') ?? 0
    const racing = Array.from({ length: 2 + (i % 2) }, (_, n) =>
      answered(10 + n, ...update('x', read, random.pick(VALUES))),
    )
    // The reference lets a read see a write that was invoked after the read had ended, so no answer comes that early.
    const isInvocation = ({ type }: HistoryEvent): boolean => type === 'invoke'
    const all = [...events, ...racing.flat()]
    const history = [...all.filter(isInvocation), ...all.filter((event) => !isInvocation(event))]
    for (const level of LEVELS) {
      const expected = referenceVerdict(history, level)
      expect(checkHistory(history, level, INITIAL).verdict, `${level} ${JSON.stringify(history)}`).toBe(expected)
      counts[expected] += 1
    }
  }
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(10)
})

describe('beside a transaction that timed out', () => {
  const timedOut = (key: string): History => [invoke(9, requestOf(update(key, null, null))), info(9)]
  const racing = (...written: number[]): History =>
    written.flatMap((value) => answered(value, ...update('x', 0, value)))
  const verdictOf = (history: History) => checkHistory(history, 'serializable', INITIAL).verdict

  test('a lost update is unknown if that may have restored the value', () => {
    expect(verdictOf([...timedOut('x'), ...racing(1, 2)])).toBe('unknown')
  })

  test('a lost update is a violation if it is on another key, or ended earlier', () => {
    expect(verdictOf([...timedOut('y'), ...racing(1, 2)])).toBe('invalid')
    expect(verdictOf([...racing(1, 2), ...timedOut('x')])).toBe('invalid')
  })

  test.each([timedOut('x'), [invoke(9, []), info(9)]].map((each) => [each]))(
    'two lost updates are a violation, which is shown for one value',
    (lost) => {
      const { verdict, evidence } = checkHistory([...lost, ...racing(1, 2, 3)], 'serializable', INITIAL)
      expect(verdict).toBe('invalid')
      expect(explainIsolation(evidence!).at(-1)).toContain('Every possible value was tried')
    },
  )

  test('its placeholder does not count as a write of nil', () => {
    const history = [
      ...answered(0, ['w', 'x', 1]),
      ...timedOut('x'),
      ...answered(1, ['r', 'x', 1]),
      ...answered(1, ['r', 'x', null]),
    ]
    expect(checkHistory(history, 'strict-serializable').verdict).toBe('unknown')
  })
})

test.each<[Value]>([[[['w', 'x', null]]], [[]]])(
  'a value that an aborted %j may have written violates read committed, and leaves read uncommitted open',
  (request) => {
    const history: History = [invoke(0, request), { process: 0, type: 'fail', f: 'txn' }, ...answered(1, ['r', 'x', 5])]
    expect(checkHistory(history, 'read-uncommitted').verdict).toBe('unknown')
    expect(checkHistory(history, 'read-committed').evidence!.notes).toContainEqual(expect.stringContaining('(G1a)'))
    expect(checkHistory(history.slice(2), 'read-uncommitted').verdict).toBe('invalid')
  },
)
