/** Machines with set-valued functions, dependent initial values, and constraints. */
import { describe, expect, test } from 'vitest'
import { ANY, anyValue, each, MachineSystem, oneOf, range, subsetOf, variables } from '../../../kernel/machine/index.js'
import { always, eventually, machineSuite } from '../../../properties/kinds/index.js'
import { exhaustMachine } from '../../../test/searches/machines.js'
import { permutations } from '../../state-space/permutations.js'

const NAMES = ['a', 'b', 'c']
const { machine, forSome } = variables(() => ({ knows: each(NAMES, subsetOf(NAMES)) }))

/** Each member tells others the names that it knows. A member that knows all names may forget the others. */
const gossip = machine({
  name: 'gossip',
  configs: { three: {} },
  symmetric: () => [NAMES],
  init: () => ({ knows: (name) => [name] }),
  actions: () => ({
    Tell: forSome(NAMES, (from) =>
      forSome(
        NAMES,
        (to) =>
          ({ knows }) =>
            from !== to && { knows: knows.set(to, knows.get(to).add(...knows.get(from))) },
      ),
    ),
    Forget: forSome(NAMES, (name) => ({ knows }) => {
      const known = knows.get(name)
      return known.size === NAMES.length && { knows: knows.set(name, known.delete(...known.filter((n) => n !== name))) }
    }),
  }),
})

/** Reference implementation with one bit set per member. */
function referenceStates(): number[][] {
  const all = (1 << NAMES.length) - 1
  const found = new Map([['1,2,4', [1, 2, 4]]])
  for (const state of found.values()) {
    const informed = state.flatMap((known, from) =>
      state.map((own, to) => (from === to ? state : state.with(to, own | known))),
    )
    const forgot = state.map((known, name) => (known === all ? state.with(name, 1 << name) : state))
    for (const next of [...informed, ...forgot]) found.set(next.join(), next)
  }
  return [...found.values()]
}

test('a set-valued function has as many states and orbits as the reference', () => {
  const suite = machineSuite(gossip, [
    always('everybody knows itself', ({ knows }) => NAMES.every((name) => [...knows.get(name)].includes(name))),
  ])
  const states = referenceStates()
  const { report, properties } = exhaustMachine(suite)
  expect(report.distinct).toBe(states.length)
  expect(properties).toMatchObject([{ verdict: 'valid' }])

  const moved = (known: number, to: readonly number[]) => to.reduce((bits, n, i) => bits | (((known >> i) & 1) << n), 0)
  const forms = states.map((state) =>
    permutations(NAMES.length)
      .map((to) => state.map((_, n) => moved(state[to.indexOf(n)]!, to)).join())
      .reduce((a, b) => (a < b ? a : b)),
  )
  expect(exhaustMachine(suite, { reductions: { symmetry: true } }).report.distinct).toBe(new Set(forms).size)
  expect(new Set(forms).size).toBeLessThan(states.length)
})

test('the default explanation lists the variables that the property read', () => {
  const reasonOf = (property: object) => {
    return exhaustMachine(machineSuite(gossip, [property as never])).properties[0]!.reason
  }
  type View = { readonly knows: { get(name: string): Iterable<string> & { readonly size: number } } }
  const isIgnorant = always<View>('b knows at most one other', ({ knows }) => knows.get('b').size < 3)
  expect(reasonOf(isIgnorant)).toBe('knows.b = {a, b, c} (since @2).')
  expect(reasonOf(always('never', () => false))).toBe("'never' does not hold in the last state.")
})

const initialOf = (given: ConstructorParameters<typeof MachineSystem>[0]) => {
  const system = new MachineSystem(given)
  const states: unknown[] = []
  system.initial((words) => states.push(system.jsonOf([...words])))
  return states
}

test('a state lists the elements of each set; unknown keys and elements are rejected', () => {
  const start = { knows: { $map: NAMES.map((name) => [name, { $set: [name] }]) } }
  expect(initialOf(gossip)).toEqual([start])
  const acting = (act: unknown) => {
    const odd = { ...gossip, definition: { ...gossip.definition, actions: () => ({ act }) } }
    const system = new MachineSystem(odd as typeof gossip)
    return () => system.initial((words) => system.successors([...words], () => {}))
  }
  type Sets = {
    knows: { get(key: string): { add(...names: string[]): unknown }; set(key: string, to: unknown): unknown }
  }
  expect(acting(({ knows }: Sets) => ({ knows: knows.set('d', knows.get('a')) }))).toThrow(
    'expected a key of variable knows ("a", "b", "c"), got "d"',
  )
  expect(acting(({ knows }: Sets) => ({ knows: knows.set('a', knows.get('a').add('d')) }))).toThrow(
    'expected an element of variable knows ("a", "b", "c"), got "d"',
  )
  expect(acting(({ knows }: Sets) => ({ knows: knows.set('a', 'b') }))).toThrow(
    'expected a list of elements of knows["a"], got "b"',
  )
})

test('initial values may depend on each other', () => {
  const two = variables(() => ({ x: oneOf(...range(0, 3)), y: oneOf(...range(0, 3)) }))
  type Start = { x: number; y: number | typeof ANY }
  const starting = (init: readonly Start[]) =>
    initialOf(two.machine({ name: 'starting', configs: { only: {} }, init: () => init, actions: () => ({}) }))
  expect(starting(range(0, 3).map((x) => ({ x, y: 3 - x })))).toEqual([
    { x: 0, y: 3 },
    { x: 1, y: 2 },
    { x: 2, y: 1 },
    { x: 3, y: 0 },
  ])
  expect(
    starting([
      { x: 0, y: ANY },
      { x: 1, y: 0 },
    ]),
  ).toHaveLength(5)
  expect(() => starting([])).toThrow('starting: init: expected initial values, got an empty list')
})

describe('a constraint', () => {
  type View = { readonly n: number }
  const small = always<View>('it is small', ({ n }) => n !== 7 && n !== 10)
  const counting = (constraint: unknown, property: object = small) =>
    exhaustMachine(
      machineSuite(
        variables(() => ({ n: anyValue<number>() })).machine({
          name: 'counting',
          configs: { to: { last: 5 } },
          init: () => [{ n: 0 }, { n: 9 }],
          constraint: constraint as () => () => boolean,
          actions: () => ({ Count: ({ n }) => ({ n: n + 1 }) }),
        }),
        [property as never],
      ),
    )
  const upTo =
    ({ last }: { last: number }) =>
    ({ n }: { n: number }) =>
      n <= last

  test('neither counts nor expands the states that violate it, including initial ones', () => {
    const { report, properties } = counting(upTo)
    expect([report.distinct, report.end]).toEqual([6, 'complete'])
    expect(properties).toMatchObject([{ verdict: 'valid' }])
  })

  test('is rejected if it is not boolean, or excludes all initial states', () => {
    expect(() => counting(() => () => undefined)).toThrow('counting: constraint: expected true or false, got undefined')
    expect(() => counting(() => false)).toThrow(
      /expected a function of the configuration that returns a predicate.*returned false/,
    )
    expect(() => counting(() => () => false)).toThrow('expected an initial state that satisfies the constraint')
  })

  test('makes liveness unknown only if a run leaves it while it is waiting', () => {
    const exceeds = (limit: number) => eventually<View>('it grows', ({ n }) => n > limit)
    expect(counting(upTo, exceeds(4)).properties).toMatchObject([{ verdict: 'valid' }])
    expect(counting(upTo, exceeds(5)).properties).toMatchObject([
      {
        verdict: 'unknown',
        reason: "no violation within the constraint, but 'Count' leaves it while a run is still waiting",
      },
    ])
  })
})
