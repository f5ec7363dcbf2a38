import { describe, expect, test } from 'vitest'
import { tries } from '../../../test/harness/thorough.js'
import { type History, type HistoryEvent, type Operation, pairOperations } from '../../history/index.js'
import { TestRandom } from '../../testing/random.js'
import type { NotLinearizableEvidence } from '../explanation/evidence.js'
import { linearizable } from '../linearizable.js'
import { problemsOf } from '../search/partition.js'
import { problemOf } from '../search/problem.js'
import { Search } from '../search/search.js'
import { specifications } from '../specifications/named.js'
import { disagreement } from '../testing/disagreement.js'
import { Histories } from '../testing/histories.js'
import { referenceObjects } from '../testing/objects.js'
import { historyOf, type TimedOutcome } from '../testing/small-histories.js'
import { specificationFor } from '../testing/specification-for.js'
import { judgeDistinctValues } from './judge.js'

const samples = Number(process.env.FAULTLINE_HISTORIES ?? tries(2_000, 50_000))
const names = ['register', 'growing set', 'log', 'queue', 'stack', 'priority-queue']
const objects = referenceObjects.filter(({ name }) => names.includes(name))

describe.each(objects)('$name with distinct values', (naive) => {
  const specification = specificationFor(naive.name)

  test('the fast algorithm agrees with the search', () => {
    const counts = { legal: 0, illegal: 0, undecided: 0, unfinished: 0 }
    for (const [operationsMax, share] of [
      [8, 0.75],
      [24, 0.25],
    ] as const) {
      const shape = { operationsMax, unique: true, clients: 5, lostPercent: 4 }
      const histories = new Histories(naive, shape, `${naive.name} ${operationsMax}`)
      for (let i = 0; i < samples * share; i += 1) {
        const history = histories.next()
        const [problem] = problemsOf(specification, pairOperations(history), () => false)
        const fast = judgeDistinctValues(specification, problem!)
        if (fast === undefined) {
          // A register has no removals, so only a failed replay could leave it undecided.
          if (naive.name === 'register') throw disagreement(history, 'a verdict', 'a failed replay')
          counts.undecided += 1
          continue
        }
        const expected = fast.isLegal ? 'legal' : 'illegal'
        const got = new Search(problem!).run(100_000)
        // The search may not finish, which is why the specialised algorithms exist.
        if (got === 'unfinished') {
          counts.unfinished += 1
          continue
        }
        if (got !== expected) throw disagreement(history, `${expected} by ${fast.algorithm}`, `${got} by search`)
        counts[expected] += 1
      }
    }
    expect(counts.legal / samples).toBeGreaterThan(0.15)
    expect(counts.illegal / samples).toBeGreaterThan(0.15)
    expect(counts.unfinished / samples).toBeLessThan(0.01)
    // Indeterminate removals leave a small share of histories to the search.
    expect(counts.undecided / samples).toBeLessThan(0.1)
  })
})

/** Two to five values with plausible results and arbitrary spans. Some dequeues and enqueues are indeterminate. */
function queueWithArbitrarySpans(random: TestRandom): History {
  const operations: TimedOutcome[] = []
  const width = 4 + random.below(20)
  const add = (f: string, value: number | null, first: number, type: 'ok' | 'info' = 'ok'): void => {
    const outcome = { f, type, input: f === 'enqueue' ? value : null, output: type === 'ok' ? value : null }
    operations.push({ outcome, first, last: first + random.below(width), process: operations.length })
  }
  for (let value = 2 + random.below(4); value > 0; value -= 1) {
    let at = random.below(30)
    add('enqueue', value, at, random.chance(0.1) ? 'info' : 'ok')
    for (let peeks = random.below(3); peeks > 0; peeks -= 1) {
      at += random.below(10)
      add('peek', value, at)
    }
    if (random.chance(0.9)) add('dequeue', value, at + random.below(10), random.chance(0.15) ? 'info' : 'ok')
  }
  while (random.chance(0.3)) add(random.pick(['peek', 'dequeue']), null, random.below(60))
  return historyOf(operations)
}

test('the order of a queue agrees with the search on arbitrary spans, and its suspects suffice for a refutation', () => {
  const specification = specifications.queue()
  const random = new TestRandom('spans')
  const searched = (operations: readonly Operation[]) =>
    new Search(problemOf(specification, undefined, operations, () => false)).run(1_000_000)
  const counts = { legal: 0, illegal: 0, undecided: 0 }
  for (let i = 0; i < samples; i += 1) {
    const history = queueWithArbitrarySpans(random)
    const problem = problemOf(specification, undefined, pairOperations(history), () => false)
    const indeterminate = problem.operations.filter(({ f, status }) => f === 'dequeue' && status !== 'ok')
    const fast = judgeDistinctValues(specification, problem)
    if (fast === undefined && indeterminate.length === 0) throw disagreement(history, 'a verdict', 'a failed replay')
    const got = fast === undefined ? 'undecided' : fast.isLegal ? 'legal' : 'illegal'
    counts[got] += 1
    if (fast === undefined) continue
    if (got !== searched(problem.operations)) throw disagreement(history, searched(problem.operations), got)
    const suspects = [...fast.suspects.map((at) => problem.operations[at]!), ...indeterminate]
    if (fast.suspects.length > 0 && searched(suspects.sort((a, b) => a.index - b.index)) !== 'illegal')
      throw disagreement(history, 'suspects without a linearization', fast.suspects)
  }
  expect(Math.min(counts.legal, counts.illegal) / samples).toBeGreaterThan(0.2)
  expect(counts.undecided / samples).toBeLessThan(0.05)
})

function events(lines: readonly string[]): History {
  return lines.map((line): HistoryEvent => {
    const [process, type, f, value] = line.split(' ')
    return {
      process: Number(process),
      type: type as HistoryEvent['type'],
      f: f!,
      ...(value === undefined ? {} : { value: Number(value) }),
    }
  })
}

/** `n` concurrent insertions, followed by removals that are consistent with the same order. */
function crowd(n: number, insert: string, remove: string): readonly string[] {
  const all = Array.from({ length: n }, (_, i) => i + 1)
  return [
    ...all.map((i) => `${i} invoke ${insert} ${i}`),
    ...all.map((i) => `${i} ok ${insert} ${i}`),
    ...all.map((i) => `${i} invoke ${remove}`),
    ...all.map((i) => `${i} ok ${remove} ${i}`),
  ]
}

describe('decides histories that are too hard for the search:', () => {
  const late = (n: number, insert: string, remove: string) => [
    ...[1, 2].flatMap((i) => [`0 invoke ${insert} ${n + i}`, `0 ok ${insert} ${n + i}`]),
    ...[2, 1].flatMap((i) => [`0 invoke ${remove}`, `0 ok ${remove} ${n + i}`]),
  ]
  const limits = { configurations: 50_000 }

  test.each([
    ['queue', specifications.queue(), 'enqueue', 'dequeue', 'queue order', 'invalid'],
    ['stack', specifications.stack(), 'push', 'pop', 'stack layers', 'valid'],
    ['priority queue', specifications.priorityQueue(), 'insert', 'poll', 'priority order', 'valid'],
  ] as const)('a %s', (_, specification, insert, remove, algorithm, last) => {
    const checker = linearizable<string>(specification)
    const many = crowd(300, insert, remove)
    expect(checker.check(events(many), limits)).toMatchObject({ verdict: 'valid', algorithm })
    const result = checker.check(events([...many, ...late(300, insert, remove)]), limits)
    expect(result).toMatchObject({ verdict: last, algorithm })
    if (last === 'valid') return
    // No search finished, so the orders cover only the core, and the evidence states that.
    const { among, operations, core } = result.evidence as NotLinearizableEvidence
    expect([among, operations]).toEqual([core.history.filter(({ type }) => type === 'invoke').length, 604])
    expect(checker.explain?.(result.evidence!)[0]).toContain(`of ${among} operations can be put in order`)
  })

  test('a queue in which an indeterminate dequeue took a value', () => {
    const lost = crowd(300, 'enqueue', 'dequeue').map((line) => (line === '7 ok dequeue 7' ? '7 info dequeue' : line))
    const history = events([...lost, '0 invoke dequeue', '0 ok dequeue'])
    const result = linearizable(specifications.queue()).check(history, limits)
    expect(result).toMatchObject({ verdict: 'valid', algorithm: 'queue order' })
  })

  test('a register', () => {
    const all = Array.from({ length: 300 }, (_, i) => i + 1)
    const lines = [
      ...all.map((i) => `${i} invoke write ${i}`),
      ...all.flatMap((i) => [`500 invoke read`, `500 ok read ${i}`]),
      ...all.map((i) => `${i} ok write ${i}`),
    ]
    const checker = linearizable(specifications.register())
    expect(checker.check(events(lines), limits)).toMatchObject({ verdict: 'valid', algorithm: 'zones' })
    const result = checker.check(events([...lines, '500 invoke read', '500 ok read 7']), limits)
    expect(result).toMatchObject({ verdict: 'invalid', algorithm: 'zones' })
  })
})

test('falls back to the search for a repeated value or an unsupported operation', () => {
  const duplicate = events(['0 invoke enqueue 1', '0 ok enqueue 1', '0 invoke enqueue 1', '0 ok enqueue 1'])
  expect(linearizable(specifications.queue()).check(duplicate)).toHaveProperty('algorithm', 'search')
  const cas: History = [{ process: 0, type: 'invoke', f: 'cas', value: [0, 1] }]
  expect(linearizable(specifications.casRegister()).check(cas)).toHaveProperty('algorithm', 'search')
})

test('a derived specification does not inherit the fast algorithm', () => {
  const plain = specifications.queue()
  const odd = { ...plain, operations: { ...plain.operations, peek: plain.operations.dequeue! } }
  const history = events(['0 invoke enqueue 1', '0 ok enqueue 1', '0 invoke peek', '0 ok peek 1'])
  expect(linearizable(plain).check(history)).toHaveProperty('algorithm', 'queue order')
  expect(linearizable(odd).check(history)).toHaveProperty('algorithm', 'search')
  expect(linearizable({ ...plain, initial: '1\n' }).check(history)).toHaveProperty('algorithm', 'search')
})
