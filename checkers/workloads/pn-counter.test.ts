/** The eventually consistent counter against an enumeration of all subsets of the additions. */
import { expect, test } from 'vitest'
import type { EventType, HistoryEvent } from '../history/index.js'
import { TestRandom } from '../testing/random.js'
import { eventualCounter } from './pn-counter.js'

const checker = eventualCounter('pn-counter')
const operation = (process: number, f: string, value: number, type: EventType = 'ok'): HistoryEvent[] => [
  { process, type: 'invoke', f, value },
  { process, type, f, value },
]

function isValidByEnumeration(history: readonly HistoryEvent[]): boolean {
  const operations = history.flatMap(({ type, process, f, value }, start) => {
    const end = history.findLastIndex((event) => event.process === process)
    return type === 'invoke' ? [{ f, value: value as number, start, end, status: history[end]!.type }] : []
  })
  const adds = operations.filter(({ f }) => f === 'add')
  const subsets = Array.from({ length: 2 ** adds.length }, (_, mask) => adds.filter((_, i) => mask & (1 << i)))
  return operations
    .filter(({ f }) => f === 'final-read')
    .every((read) =>
      subsets.some(
        (applied) =>
          applied.reduce((sum, { value }) => sum + value, 0) === read.value &&
          adds.every((add) =>
            applied.includes(add)
              ? add.status !== 'fail' && add.start < read.end
              : add.status !== 'ok' || add.end > read.start,
          ),
      ),
    )
}

test('agrees with the enumeration on random histories', () => {
  const rng = new TestRandom('pn-counter')
  const counts = { valid: 0, invalid: 0, unknown: 0 }
  for (let run = 0; run < 2000; run += 1) {
    const queues = [0, 1, 2, 3, 4].map((process) =>
      operation(process, 'add', rng.below(11) - 5, rng.pick(['ok', 'info', 'fail'])).slice(0, rng.chance(0.1) ? 1 : 2),
    )
    queues.push(operation(5, 'read', 99), operation(6, 'final-read', rng.below(9) - 4))
    const history: HistoryEvent[] = []
    while (queues.some(({ length }) => length > 0)) history.push(...rng.pick(queues).splice(0, 1))
    const { verdict } = checker.check(history)
    expect(verdict, JSON.stringify(history)).toBe(isValidByEnumeration(history) ? 'valid' : 'invalid')
    counts[verdict] += 1
  }
  expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(400)
})

test('is unknown without a completed final read, or with too many sums', () => {
  expect(checker.check([...operation(0, 'read', 0), ...operation(1, 'final-read', 0, 'info')]).verdict).toBe('unknown')
  const adds = Array.from({ length: 25 }, (_, i) => operation(i, 'add', 2 * 3 ** i, 'info')).flat()
  expect(checker.check([...adds, ...operation(99, 'final-read', 1)]).verdict).toBe('unknown')
})

test('without marks, checks the last read of each client', () => {
  const history = [operation(0, 'add', 2), operation(1, 'read', 0), operation(1, 'read', 2)].flat()
  expect(checker.check(history).verdict).toBe('valid')
  expect(checker.check([...history, ...operation(2, 'read', 0)]).verdict).toBe('invalid')
})
