import { Map as ImmutableMap, List } from 'immutable'
import { describe, expect, test } from 'vitest'
import { ModelGuards } from '../model-guards.js'
import { runGuarded } from '../run-guarded.js'

type Numbers = IteratorObject<number, unknown>

const inProperty = (call: () => unknown): unknown => runGuarded(new ModelGuards('toy').propertyScope('p'), call, [])
const inHandler = (call: () => unknown): unknown => runGuarded(new ModelGuards('toy').scopeOf('toy: h'), call, [])
const returnsNothing = (): void => {}
const FINISHED = /an iterator that an earlier use has finished.*iterator-hooks\.test\.ts:\d+/

function* generate(items: readonly number[]) {
  yield* items
}

const SOURCES: Record<string, (items: number[]) => Numbers> = {
  'an array': (items) => items.values(),
  'a Map': (items) => new Map(items.entries()).values(),
  'a Set': (items) => new Set(items).keys(),
  'a generator': generate,
  'a helper': (items) => items.values().map((n) => n),
  'a converted Immutable iterator': (items) => Iterator.from(List(items).values()),
}

const USES: ((numbers: Numbers) => unknown)[] = [
  (numbers) => numbers.every((n) => n > 0),
  (numbers) => numbers.some((n) => n < 0),
  (numbers) => numbers.reduce((sum, n) => sum + n, 0),
  (numbers) => numbers.filter((n) => n > 1).toArray(),
  (numbers) => [...numbers.drop(1)],
  (numbers) => [...numbers],
  (numbers) => new Set(numbers).size,
  (numbers) => List(numbers).size,
  (numbers) => {
    let count = 0
    for (const _ of numbers) count++
    return count
  },
]

describe.each(Object.entries(SOURCES))('the iterator of %s', (_, iterate) => {
  test('is refused in a second use, unless it never had an element', () => {
    for (const first of USES)
      for (const second of USES) {
        const useTwice = (items: number[]) => () => {
          const numbers = iterate(items)
          return [first(numbers), second(numbers)]
        }
        expect(() => inProperty(useTwice([1, 2])), `${first}, ${second}`).toThrow(FINISHED)
        expect(inProperty(useTwice([]))).toEqual(useTwice([])())
      }
  })

  test('gives a single use the same result as without the guards', () => {
    for (const use of USES) expect(inProperty(() => use(iterate([1, 2])))).toEqual(use(iterate([1, 2])))
  })
})

test("Immutable's iterators, handlers and nested loops are covered", () => {
  const spreadTwice = () => {
    const votes = ImmutableMap({ a: 1 }).values()
    return [...votes, ...votes]
  }
  const listPairs = () => {
    const [numbers, pairs] = [[1, 2].values(), [] as number[][]]
    for (const a of numbers) for (const b of numbers) pairs.push([a, b])
    return pairs
  }
  for (const slip of [spreadTwice, listPairs]) expect(() => inHandler(slip)).toThrow(FINISHED)
})

test('a generator that a short circuit has closed is finished', () => {
  const numbers = generate([1, 2])
  expect(() => inProperty(() => numbers.some((n) => n === 1) && numbers.every((n) => n < 2))).toThrow(FINISHED)
})

test('an iterator may be read in parts', () => {
  const headAndRest = () => {
    const numbers = [1].values()
    const [head] = numbers
    return [head, numbers.toArray()]
  }
  const chunks = () => {
    const numbers = [1, 2, 3].values()
    return Array.from({ length: 3 }, () => numbers.take(2).toArray())
  }
  const hasSubsequence = () => {
    const numbers = [1, 2, 3].values()
    return [1, 3].every((wanted) => numbers.some((n) => n === wanted))
  }
  expect([headAndRest, chunks, hasSubsequence].map(inProperty)).toEqual([[1, []], [[1, 2], [3], []], true])
})

test('a predicate of an iterator is checked like that of an array', () => {
  const [a, b] = [new Set([1]), new Set([2])]
  expect(() => inProperty(() => a.values().some(returnsNothing))).toThrow('returns nothing')
  expect(() => inProperty(() => [...a.values().filter(returnsNothing)])).toThrow('returns nothing')
  expect(() => inProperty(() => a.values().every(() => b.values().map(() => false)))).toThrow('that .map(…) makes')
  expect(() => inProperty(() => [a].every((each) => each.intersection(b)))).toThrow('that .intersection(…) makes')
  const queue = { take: () => ({ id: 1 }) }
  expect(inProperty(() => [queue].every((each) => each.take()))).toBe(true)
})
