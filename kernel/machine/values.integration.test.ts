/** Reads and updates of sets and functions, compared with an interpreter over plain arrays. */

import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { Map as ImmutableMap, Set as ImmutableSet, List, OrderedSet, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { errorOf } from '../../test/protocols/bad-models.js'
import type { Json } from '../base/json.js'
import { ANY, anyValue, each, type Func, MachineSystem, oneOf, type Subset, subsetOf, variables } from './index.js'

type Bit = 0 | 1
const BITS: readonly Bit[] = [0, 1]

/** Two variables of each kind, so that values can be copied between them. */
const domains = () => ({
  s: subsetOf(BITS),
  t: subsetOf(BITS),
  f: each(BITS, oneOf(...BITS)),
  g: each(BITS, anyValue<Bit>()),
  h: each(BITS, subsetOf(BITS)),
})

/** A program appends to lists of values. Operands are indices into those lists, so any earlier value may be reused. */
type Instruction = readonly [operation: string, a: number, b: number, c: number]
const OPERATIONS = ['add', 'delete', 'has', 'size', 'filter', 'first', 'get', 'set', 'getSet', 'setSet', 'setList']

interface Values<S, F, H> {
  readonly sets: S[]
  readonly funcs: F[]
  readonly nested: H[]
}
type SetValue = Pick<Subset<Bit>, 'has' | 'size' | typeof Symbol.iterator> & {
  filter(test: (bit: Bit) => boolean): Bit[]
  add(bit: Bit): SetValue
  delete(bit: Bit): SetValue
}
interface FuncValue<T, Next = T> {
  get(key: Bit): T
  set(key: Bit, value: Next): FuncValue<T, Next>
}
type AnyValues = Values<SetValue, FuncValue<Bit>, FuncValue<SetValue, Iterable<Bit> & object>>

function execute(program: readonly Instruction[], { sets, funcs, nested }: AnyValues) {
  const bits: Bit[] = [0, 1]
  const pick = <T>(list: readonly T[], i: number): T => list[list.length - 1 - (i % list.length)]!
  for (const [operation, a, b, c] of program) {
    const [set, func, byKey, x, y] = [pick(sets, a), pick(funcs, a), pick(nested, a), pick(bits, b), pick(bits, c)]
    if (operation === 'add') sets.push(set.add(x))
    if (operation === 'delete') sets.push(set.delete(x))
    if (operation === 'has') bits.push(set.has(x) ? 1 : 0)
    if (operation === 'size') bits.push(set.size === 1 ? 1 : 0)
    if (operation === 'filter') bits.push(set.filter((bit) => bit === x).length as Bit)
    if (operation === 'first') bits.push([...set][0] ?? x)
    if (operation === 'get') bits.push(func.get(x))
    if (operation === 'set') funcs.push(func.set(x, y))
    if (operation === 'getSet') sets.push(byKey.get(x))
    if (operation === 'setSet') nested.push(byKey.set(x, pick(sets, c)))
    if (operation === 'setList') nested.push(byKey.set(x, [y]))
  }
  return { s: pick(sets, 0), t: pick(sets, 1), f: pick(funcs, 0), g: pick(funcs, 1), h: pick(nested, 0) }
}

const plainSet = (members: readonly Bit[]): SetValue => ({
  has: (bit) => members.includes(bit),
  size: members.length,
  filter: (test) => members.filter(test),
  [Symbol.iterator]: () => members[Symbol.iterator](),
  add: (bit) => plainSet(BITS.filter((each) => each === bit || members.includes(each))),
  delete: (bit) => plainSet(members.filter((each) => each !== bit)),
})
const plainFunc = <T, Next>(values: readonly T[], convert: (value: Next) => T): FuncValue<T, Next> => ({
  get: (key) => values[key]!,
  set: (key, value) => plainFunc(values.with(key, convert(value)), convert),
})

function referenceSuccessor(program: readonly Instruction[], state: { readonly [name: string]: Json }) {
  const setOf = (json: unknown) => plainSet((json as { $set: Bit[] }).$set)
  const valuesOf = (json: unknown) => (json as { $map: [Bit, Bit][] }).$map.map(([, value]) => value)
  const { s, t, f, g, h } = execute(program, {
    sets: [state.s, state.t].map(setOf),
    funcs: [state.f, state.g].map((json) => plainFunc(valuesOf(json), (bit: Bit) => bit)),
    nested: [plainFunc(valuesOf(state.h).map(setOf), (set: Iterable<Bit> & object) => plainSet([...set]))],
  })
  const setJson = (set: SetValue) => ({ $set: [...set] })
  const mapJson = (at: (key: Bit) => unknown) => ({ $map: BITS.map((key) => [key, at(key)]) })
  const [fJson, gJson] = [f, g].map((func) => mapJson((key) => func.get(key)))
  return { s: setJson(s), t: setJson(t), f: fJson, g: gJson, h: mapJson((key) => setJson(h.get(key))) }
}

test('chains of updates and reads give the successors of plain arrays, in every state', async () => {
  const agree = (program: readonly Instruction[]): void => {
    const system = new MachineSystem(
      variables(domains).machine({
        name: 'chains',
        configs: { only: {} },
        init: () => [
          { s: ANY, t: ANY, f: ANY, g: 0, h: ANY },
          { s: ANY, t: [], f: ANY, g: (key) => key, h: [1] },
        ],
        actions: () => ({
          Run: ({ s, t, f, g, h }) => execute(program, { sets: [s, t], funcs: [f, g], nested: [h] }) as never,
        }),
      }),
    )
    const states: number[][] = []
    system.initial((words) => states.push([...words]))
    // Most states are answered from the read tree, so a read that was not recorded gives a wrong successor.
    for (const state of states) {
      const found: unknown[] = []
      system.successors(state, (words) => found.push(system.jsonOf([...words])))
      const expected = [referenceSuccessor(program, system.jsonOf(state))]
      if (!isDeepStrictEqual(found, expected)) expect(found).toEqual(expected)
    }
  }
  const instruction = fc.tuple(fc.constantFrom(...OPERATIONS), fc.nat(2), fc.nat(3), fc.nat(3))
  await fc.assert(fc.property(fc.array(instruction, { minLength: 4, maxLength: 14, size: 'max' }), agree), {
    numRuns: 20,
    seed: 5,
    // Setting a key twice from the same earlier value discards the first update.
    examples: [
      [
        [
          ['setList', 0, 1, 0],
          ['getSet', 1, 1, 0],
          ['setSet', 0, 1, 0],
        ],
      ],
    ],
  })
})

interface Variables {
  readonly votes: Subset<string>
  readonly term: Func<string, number>
  readonly seen: Func<string, Subset<number>, readonly number[]>
}

function systemOf(Act: (variables: Variables) => unknown): MachineSystem {
  const { machine } = variables(() => ({
    votes: subsetOf(['a', 'b']),
    term: each(['a', 'b'], oneOf(0, 1)),
    seen: each(['a', 'b'], subsetOf([1])),
    log: anyValue(),
    logs: each(['a'], anyValue()),
  }))
  const start = { votes: ['a'], term: 0, seen: [], log: null, logs: null } as const
  return new MachineSystem(
    machine({ name: 'example', configs: { only: {} }, init: () => start, actions: () => ({ Act }) as never }),
  )
}

function successorsOf(action: (variables: Variables) => unknown, name = 'votes'): Json[] {
  const system = systemOf(action)
  const found: Json[] = []
  system.initial((words) => system.successors([...words], (after) => found.push(system.jsonOf([...after])[name]!)))
  return found
}

test('a value that was written is not read from the state', () => {
  const system = systemOf(({ votes, term }) => votes.add('a').has('a') && term.set('a', 1).get('a') === 1 && {})
  system.initial((words) => expect(system.outcomeOf(0, [...words]).read).toEqual([]))
  expect(system.calls).toBe(1)
})

describe('an action may return what init accepts', () => {
  const set = (...$set: Json[]) => ({ $set })
  const func = (a: Json, b: Json) => ({ $map: Object.entries({ a, b }) })

  test.each<[string, string, unknown, Json[]]>([
    ['an empty list', 'votes', [], [set()]],
    ['an Immutable Set', 'votes', ImmutableSet(['b']), [set('b')]],
    ['any set', 'votes', ANY, [set(), set('b'), set('a'), set('a', 'b')]],
    ['one value for all keys', 'term', 1, [func(1, 1)]],
    ['a function of the key', 'term', (key: string) => (key === 'a' ? 1 : ANY), [func(1, 0), func(1, 1)]],
    ['one list for all keys', 'seen', [1], [func(set(1), set(1))]],
    ['a list for each key', 'seen', (key: string) => (key === 'b' ? [1] : []), [func(set(), set(1))]],
  ])('%s', (_, name, value, expected) => {
    expect(successorsOf(() => ({ [name]: value }), name)).toEqual(expected)
  })
})

describe('a mistake is reported with its fix and its line', () => {
  const member = (value: object, name: string): unknown => (value as { [name: string]: unknown })[name]
  const Entry = Record<{ items: unknown }>({ items: null })

  test.each<[(variables: Variables) => unknown, string]>([
    [({ votes }) => member(votes, 'length'), 'it reads .length of votes, which is undefined; use .size'],
    [({ votes }) => member(votes.add('b'), 'sise'), 'did you mean size?'],
    [({ votes }) => member(votes, 'some'), 'use [...votes].some'],
    [({ votes }) => member(votes, 'writes'), 'it reads .writes of votes'],
    [({ term }) => member(term, 'a'), "it reads .a of term, which is undefined; use .get('a')"],
    [({ term }) => member(term.set('a', 1), 'size'), 'use .keys.length'],
    [({ term }) => Array.from(term as never), 'use term.keys.map((key) => term.get(key))'],
    [({ seen }) => member(seen.set('a', [1]).get('a'), 'length'), 'it reads .length of seen["a"]'],
    [({ seen }) => seen.set('a', ANY as never), 'expected a set in seen.set(…), got ANY'],
    [({ term }) => term.set('a', ANY as never), 'expected a value in term.set(…), got ANY'],
    [
      ({ votes }) => (votes.filter(Boolean) as { size?: number }).size,
      'the array that filter returns, which is undefined; use .length',
    ],
    [() => ({ votes: 'a' }), 'expected a list of elements of votes, got "a"'],
    [() => ({ log: ANY }), 'expected a value of log, got ANY'],
    [
      () => ({ log: [] }),
      "variable log: expected an Immutable Record, List, Map or Set, got a plain array (it would compare by identity); use List([…]) from 'immutable'",
    ],
    [
      () => ({ logs: List([{}]) }),
      'variable logs["a"].0: expected an Immutable Record, List, Map or Set, got a plain object (it would compare by identity); use Map({ … }) or a Record',
    ],
    [() => ({ log: Entry({ items: OrderedSet() }) }), 'convert it with List(…) or Set(…)'],
    [() => ({ log: ImmutableMap({ n: Number.NaN }) }), 'variable log.n: expected a finite number, got NaN; use null'],
    [({ votes }) => ({ log: List([votes]) }), 'got the variable votes; copy it with Set(votes)'],
  ])('%#', (action, problem) => {
    const { message } = errorOf(() => successorsOf(action))
    expect(message).toContain(problem)
    expect(message).toMatch(/^example: Act: .* \(kernel\/machine\/values\.integration\.test\.ts:\d+\)$/)
  })

  test('Immutable may probe a set, so the advised copies work', () => {
    const copies = ({ votes, term }: Variables) => ({
      log: List([ImmutableSet(votes.add('b')), ImmutableMap(term.keys.map((key) => [key, term.get(key)]))]),
    })
    expect(successorsOf(copies, 'log')).toEqual([[{ $set: ['a', 'b'] }, { $map: Object.entries({ a: 0, b: 0 }) }]])
  })
})
