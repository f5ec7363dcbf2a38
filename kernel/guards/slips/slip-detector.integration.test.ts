import * as fc from 'fast-check'
import { Set as ImmutableSet, List } from 'immutable'
import { expect, test } from 'vitest'
import { ModelGuards } from '../model-guards.js'
import { runGuarded } from '../run-guarded.js'
import { neverReturnsValue, PREDICATE_METHODS } from './missing-return.js'

const returnsNothing = (): void => {}
const newScope = () => new ModelGuards('toy').propertyScope('tested')

function sizeAfter(keys: number[][], insert: (map: Map<number[], unknown>, key: number[]) => unknown): number {
  const map = new Map()
  for (const key of keys) insert(map, key)
  return map.size
}

test.each<[string, (keys: number[][]) => number]>([
  ['a native Set', (keys) => new Set(keys).size],
  ['an Immutable Set', (keys) => ImmutableSet(keys).size],
  ['a grouping', (keys) => List(keys).groupBy((key) => key).size],
  ['getOrInsert', (keys) => sizeAfter(keys, (map, key) => map.getOrInsert(key, 0))],
  ['getOrInsertComputed', (keys) => sizeAfter(keys, (map, key) => map.getOrInsertComputed(key, Array))],
  ['a union', (keys) => keys.reduce((all, key) => all.union(new Set([key])), new Set<number[]>()).size],
  ['indexOf', (keys) => keys.filter((key, i) => keys.indexOf(key) === i).length],
])('tuples in %s are refused exactly if two are equal', async (_, countDistinct) => {
  const tuples = fc.array(fc.array(fc.nat(6), { minLength: 2, maxLength: 2 }), { maxLength: 24, size: 'max' })
  const agree = (keys: number[][]): void => {
    const count = () => runGuarded(newScope(), countDistinct, [keys])
    if (new Set(keys.map(String)).size === keys.length) expect(count()).toBe(keys.length)
    else expect(count).toThrow('an array as a key')
  }
  await fc.assert(fc.property(tuples, agree), { numRuns: 40, seed: 1 })
})

test('an Immutable value in a native collection is refused where an equal one would change the result', () => {
  const evaluate = (property: () => unknown): unknown => runGuarded(newScope(), property, [])
  const [a, b] = [List([1]), List([1])]
  for (const slip of [() => new Set([a, b]).size, () => new Map([[a, 1]]).get(b), () => [a].includes(b)])
    expect(() => evaluate(slip)).toThrow('a native Set, Map or array')
  expect(evaluate(() => [...new Set([a, b])].every((list) => list.size === 1))).toBe(true)
  expect(evaluate(() => [a, b].indexOf(b))).toBe(1)
})

test('two Sets of equal tuples are not taken to be disjoint', () => {
  const isDisjoint = (a: unknown, b: unknown) =>
    runGuarded(newScope(), () => new Set([a]).isDisjointFrom(new Set([b])), [])
  const shared = [1, 2]
  expect(() => isDisjoint([1, 2], [1, 2])).toThrow('an array as a key')
  expect([isDisjoint([1, 2], [2, 1]), isDisjoint(shared, shared), isDisjoint('a', 'a')]).toEqual([true, false, false])
})

test('toArray keeps the identity of the elements, and an index may be null', () => {
  const token = { id: 1 }
  const read = (index: unknown) => List([token]).toArray().slice()[index as number]
  expect(runGuarded(newScope(), read, [0])).toBe(token)
  expect(runGuarded(newScope(), read, [null])).toBeUndefined()
})

test('a deliberate read does not hide a later slip, however often it runs', () => {
  const scope = newScope()
  const list = List([1]) as List<number> & { length?: number }
  for (let i = 0; i < 20; i++) expect(runGuarded(scope, () => list.length ?? list.size, [])).toBe(1)
  expect(() => runGuarded(scope, () => list.length, [])).toThrow('use .size')
})

test('a slip is refused in whichever call it first occurs', () => {
  const scope = newScope()
  const count = (calls: number) => new Set([[0], [1000 - calls]]).size
  for (let calls = 0; calls < 1000; calls++) runGuarded(scope, count, [calls])
  expect(() => runGuarded(scope, count, [1000])).toThrow('an array as a key')
})

test('the built-in methods are replaced during a call, and restored after a refusal', () => {
  const methodsOf = (owner: object, names: readonly string[]): unknown[] =>
    names.flatMap((name) => Reflect.get(owner, name) ?? [])
  const methods = (): unknown[] => [
    ...methodsOf(Array.prototype, [...PREDICATE_METHODS, 'includes', 'indexOf', 'lastIndexOf']),
    ...methodsOf(Set.prototype, ['add', 'has', 'delete']),
    ...methodsOf(Map.prototype, ['get', 'set', 'has', 'delete', 'getOrInsert', 'getOrInsertComputed']),
    ...methodsOf(Map, ['groupBy']),
  ]
  const before = methods()
  const during = runGuarded(newScope(), methods, []) as unknown[]
  expect(during.filter((method) => before.includes(method))).toEqual([])
  expect(() => runGuarded(newScope(), () => [1].some(returnsNothing), [])).toThrow('returns nothing')
  expect(methods()).toEqual(before)
  expect([List([1]).toSeq().filter(Boolean).size, ImmutableSet([[1], [1]]).size]).toEqual([undefined, 2])
})

test.each([
  ['(a) => { a > 1 }', true],
  ['function ({ a }) { if (a) return; a > 1 }', true],
  ['(a) => { a.some((b) => { return b }) }', true],
  ['(a) => { a === "return 1" }', true],
  ['(a) => { if (a) { return true } }', false],
  ['(a) => { for (const b of a) return b }', false],
  ['(a) => a.optional', false],
  ['({ a }) => a.find((b) => { b })', false],
  ['(a) => a && { b: 1 }', false],
  ['function () { [native code] }', false],
])('%s never returns a value: %s', (source, expected) => {
  expect(neverReturnsValue(source)).toBe(expected)
})
