import seedrandom from 'seedrandom'
import { describe, expect, test } from 'vitest'
import { tries } from '../../../test/harness/thorough.js'
import { type History, type HistoryEvent, pairOperations } from '../../history/index.js'
import type { SequentialSpecification } from '../../history/specification.js'
import { EventTable } from '../../history/table.js'
import { linearizable } from '../linearizable.js'
import { problemsOf } from '../search/partition.js'
import { Search } from '../search/search.js'
import { specifications } from '../specifications/named.js'
import { disagreement } from '../testing/disagreement.js'
import { Histories } from '../testing/histories.js'
import { referenceObjects } from '../testing/objects.js'
import { specificationFor } from '../testing/specification-for.js'
import { judgeColumns } from './judge.js'

const samples = Number(process.env.FAULTLINE_HISTORIES ?? tries(2_000, 50_000))
const names = ['register', 'queue', 'stack']
const objects = referenceObjects.filter(({ name }) => names.includes(name))

/** Three clients add and remove three values at most once each. Half of the cases may have a wrong result. */
function setHistory(below: (n: number) => number): History {
  const history: HistoryEvent[] = []
  const members = new Set<number>()
  const used = new Set<string>()
  const open: { process: number; f: string; value: number; result?: boolean }[] = []
  const isSpoiled = below(2) === 0
  for (let turns = 6 + below(24); turns > 0 || open.length > 0; turns -= 1) {
    const process = below(3)
    const at = open.findIndex((call) => call.process === process)
    const call = open[at]
    if (call === undefined) {
      if (turns <= 0) continue
      const wanted = ['add', 'add', 'remove', 'contains'][below(4)]!
      const value = 1 + below(3)
      const f = wanted !== 'contains' && used.has(`${wanted} ${value}`) ? 'contains' : wanted
      used.add(`${f} ${value}`)
      open.push({ process, f, value })
      history.push({ process, type: 'invoke', f, value })
    } else if (call.result === undefined) {
      const isObserved = members.has(call.value)
      call.result = call.f === 'add' ? !isObserved : isObserved
      if (call.f === 'add') members.add(call.value)
      if (call.f === 'remove') members.delete(call.value)
      if (isSpoiled && below(6) === 0) call.result = !call.result
    } else {
      open.splice(at, 1)
      const isTold = call.f !== 'add' || below(3) > 0
      history.push({ process, type: 'ok', f: call.f, value: isTold ? call.result : call.value })
    }
  }
  return history
}

test('the columnar check of a set agrees with the search', () => {
  const random = seedrandom.alea('sets')
  const specification = specifications.set() as SequentialSpecification<unknown>
  const counts = { legal: 0, illegal: 0 }
  for (let i = 0; i < samples; i += 1) {
    const history = setHistory((n) => Math.floor(random() * n))
    const judged = judgeColumns(specification, tableOf(history))
    if (judged === undefined) continue
    const outcomes = problemsOf(specification, pairOperations(history), () => false).map((problem) =>
      new Search(problem).run(100_000),
    )
    const got = outcomes.includes('illegal') ? 'illegal' : 'legal'
    const expected = judged.legality.isLegal ? 'legal' : 'illegal'
    if (got !== expected) throw disagreement(history, `${expected} by columns`, `${got} by search`)
    counts[expected] += 1
  }
  expect(counts.legal / samples).toBeGreaterThan(0.2)
  expect(counts.illegal / samples).toBeGreaterThan(0.2)
})

function tableOf(history: History): EventTable {
  const table = new EventTable()
  for (const [at, event] of history.entries()) table.add(event, at + 1)
  return table
}

describe.each(objects)('$name with distinct values', (naive) => {
  const specification = specificationFor(naive.name)

  test('the columnar check agrees with the search', () => {
    const counts = { legal: 0, illegal: 0, undecided: 0 }
    for (const [operationsMax, share] of [
      [8, 0.75],
      [24, 0.25],
    ] as const) {
      const shape = { operationsMax, unique: true, clients: 5, lostPercent: 2 }
      const histories = new Histories(naive, shape, `columns of ${naive.name} ${operationsMax}`)
      for (let i = 0; i < samples * share; i += 1) {
        const history = histories.next()
        const judged = judgeColumns(specification, tableOf(history))
        if (judged === undefined) {
          counts.undecided += 1
          continue
        }
        const expected = judged.legality.isLegal ? 'legal' : 'illegal'
        const outcomes = problemsOf(specification, pairOperations(history), () => false).map((problem) =>
          new Search(problem).run(100_000),
        )
        if (outcomes.includes('unfinished')) continue
        const got = outcomes.includes('illegal') ? 'illegal' : 'legal'
        if (got !== expected) throw disagreement(history, `${expected} by columns`, `${got} by search`)
        counts[expected] += 1
      }
    }
    expect(counts.legal / samples).toBeGreaterThan(0.1)
    expect(counts.illegal / samples).toBeGreaterThan(0.05)
  })
})

const OBJECTS = [
  ['register', specifications.register(), 'write', 'read', 'zones'],
  ['queue', specifications.queue(), 'enqueue', 'dequeue', 'queue order'],
  ['stack', specifications.stack(), 'push', 'pop', 'stack layers'],
] as const

/** In each round, twenty clients insert and remove one value each. Rounds do not overlap. */
function long(insert: string, remove: string, rounds: number): HistoryEvent[] {
  const clients = Array.from({ length: 20 }, (_, process) => process)
  return Array.from({ length: rounds }, (_, round) => {
    const of = (type: HistoryEvent['type'], f: string, value?: number) => (process: number) => ({
      process,
      type,
      f,
      ...(value === undefined ? {} : { value: value + process }),
    })
    const first = clients.slice(0, 1)
    return [
      ...clients.map(of('invoke', insert, 20 * round)),
      ...clients.map(of('ok', insert, 20 * round)),
      ...first.map(of('invoke', remove)),
      ...first.map(of('ok', remove, 20 * round)),
    ]
  }).flat()
}

describe.each(OBJECTS)('a long history of a %s', (name, specification, insert, remove, algorithm) => {
  const checker = linearizable<unknown>(specification as never)
  const rounds = name === 'register' ? 300 : 1
  const base = long(insert, remove, rounds)
  const padding = Array.from({ length: 12_000 }, (_, i): HistoryEvent[] => [
    { process: 0, type: 'invoke', f: insert, value: 1_000_000 + i },
    { process: 0, type: 'ok', f: insert, value: 1_000_000 + i },
  ]).flat()

  test('is checked in columnar form, with the same result for events and for a table', () => {
    const history = [...base, ...padding]
    const result = checker.check(history)
    expect(result).toMatchObject({ verdict: 'valid', algorithm })
    expect(checker.checkTable!(tableOf(history))).toEqual(result)
  })

  test('is refuted with a small core that has the original positions', () => {
    const lie: HistoryEvent[] = [
      { process: 1, type: 'invoke', f: remove },
      { process: 1, type: 'ok', f: remove, value: name === 'stack' ? 1_011_997 : 1_000_007 },
    ]
    const history = [...base, ...padding, ...lie]
    const result = checker.check(history)
    expect(result).toMatchObject({ verdict: 'invalid', algorithm })
    const { core } = result.evidence as { core: { history: History; positions: readonly number[] } }
    expect(core.history.length).toBeLessThan(10)
    expect(core.positions.map((position) => history[position])).toEqual(core.history)
    expect(checker.check(core.history)).toHaveProperty('verdict', 'invalid')
    expect(checker.explain!(result.evidence!).join('\n')).toContain('client 1')
  })
})

test('the evidence includes a linearization only for a short history', () => {
  const checker = linearizable<unknown>(specifications.register() as never)
  const short = checker.check(long('write', 'read', 3).filter(({ process }) => process === 0))
  expect(short.evidence).toMatchObject({ linearizations: [{ state: expect.any(String) }] })
  expect(checker.check(long('write', 'read', 300)).evidence).toMatchObject({ linearizations: [] })
})

test('a malformed long history is rejected like a short one', () => {
  const checker = linearizable(specifications.register())
  const history = [...long('write', 'read', 300), { process: 3, type: 'ok', f: 'write', value: 1 } as const]
  expect(() => checker.check(history)).toThrow(/event 12600: expected an invocation of write by process 3/)
})

test('equal values match regardless of their representation', () => {
  const lines: readonly [number, HistoryEvent['type'], string, HistoryEvent['value']][] = [
    [0, 'invoke', 'enqueue', -0],
    [0, 'ok', 'enqueue', -0],
    [0, 'invoke', 'enqueue', 2 ** 40],
    [0, 'ok', 'enqueue', 2 ** 40],
    [0, 'invoke', 'enqueue', { a: 1, b: [2] }],
    [0, 'ok', 'enqueue', null],
    [1, 'invoke', 'dequeue', null],
    [1, 'ok', 'dequeue', 0],
    [1, 'invoke', 'dequeue', null],
    [1, 'ok', 'dequeue', 2 ** 40],
    [1, 'invoke', 'dequeue', null],
    [1, 'ok', 'dequeue', { b: [2], a: 1 }],
  ]
  const history = lines.map(([process, type, f, value]): HistoryEvent => ({ process, type, f, value: value! }))
  expect(judgeColumns(specifications.queue(), tableOf(history))?.legality).toEqual({ isLegal: true })
})

test('in a long history, a pending removal explains a missing value, but only after its invocation', () => {
  const call = (f: string, value: number): HistoryEvent[] => [
    { process: 0, type: 'invoke', f, value: f === 'enqueue' ? value : null },
    { process: 0, type: 'ok', f, value },
  ]
  const before = Array.from({ length: 3_000 }, (_, i) => [...call('enqueue', i), ...call('dequeue', i)]).flat()
  const skipping = [...call('enqueue', -1), ...call('enqueue', -2), ...call('dequeue', -2)]
  const unfinished: HistoryEvent = { process: 1, type: 'invoke', f: 'dequeue' }
  const checker = linearizable(specifications.queue())
  expect(checker.check([...before, unfinished, ...skipping])).toHaveProperty('verdict', 'valid')
  expect(checker.check([...before, ...skipping, unfinished])).toMatchObject({
    verdict: 'invalid',
    algorithm: 'queue order',
  })
})
