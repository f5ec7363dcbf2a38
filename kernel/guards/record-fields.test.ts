import * as fc from 'fast-check'
import { List, Record } from 'immutable'
import { expect, test } from 'vitest'
import { ModelGuards } from './model-guards.js'
import { FLAT_FIELDS_MAX } from './record-fields.js'
import { runGuarded } from './run-guarded.js'

const guards = new ModelGuards('toy')

test.each([1, FLAT_FIELDS_MAX, FLAT_FIELDS_MAX + 1])(
  'a Record of %i fields behaves like a plain object',
  async (size) => {
    const names = Array.from({ length: size }, (_, index) => `field${index}`)
    const defaults: { [name: string]: unknown } = Object.fromEntries(names.map((name) => [name, name]))
    const create = Record(defaults)
    const changes = fc.array(
      fc.tuple(fc.constantFrom(names[0]!, names.at(-1)!), fc.constantFrom(undefined, null, 0, NaN)),
    )
    const build = (all: [string, unknown][]) => {
      const plain = { ...defaults }
      for (const [name, value] of all) plain[name] = value === undefined ? name : value
      return { plain, record: all.reduce((record, [name, value]) => record.set(name, value), create()) }
    }
    const agree = (first: [string, unknown][], second: [string, unknown][]): void => {
      const [a, b] = [build(first), build(second)]
      for (const record of [a.record, create(a.plain), b.record.merge(a.plain)])
        expect(names.map((name) => record.get(name))).toEqual(Object.values(a.plain))
      expect(a.record.clear().toObject()).toEqual(defaults)
      expect(a.record.equals(b.record)).toBe(names.every((name) => Object.is(a.plain[name], b.plain[name])))
    }
    await fc.assert(fc.property(changes, changes, agree), { numRuns: 30, seed: 1 })
  },
)

test('each property has its own reads, and a comparison reads every field', () => {
  const create = Record({ a: 1, b: List([1]) })
  const readsOf = (name: string, read: () => unknown): string[] => {
    const scope = guards.propertyScope(name)
    runGuarded(scope, read, [])
    return [...scope.reads!.values()].flatMap((fields) => [...fields])
  }
  expect(readsOf('first', () => create().a)).toEqual(['a'])
  expect(readsOf('second', () => create().a)).toEqual(['a'])
  expect(readsOf('first', () => create().b)).toEqual(['a', 'b'])
  expect(readsOf('third', () => create().equals(create({ a: 2 })))).toEqual(['a', 'b'])
  expect(create().equals(create({ b: List([1]) }))).toBe(true)
})
