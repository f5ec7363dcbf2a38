/** The built-in invariant of processes, against a reference on generated machines, and in each search. */
import * as fc from 'fast-check'
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { testSuite } from '../../api/vitest.js'
import { type ActionMutant, applyActionMutant } from '../../explore/analyses/mutation/machine/action-mutant.js'
import { always, sometimes } from '../../index.js'
import { drawValues } from '../../kernel/draws/index.js'
import {
  ANY,
  type AnyMachine,
  anyValue,
  between,
  choose,
  each,
  MachineSystem,
  oneOf,
  subsetOf,
  variables,
} from '../../kernel/machine/index.js'
import { type MachineSuite, machineSuite, noDeadlock } from '../../properties/kinds/index.js'
import { exhaustMachine } from '../searches/machines.js'

const Cell = Record({ value: 0 })
const { machine, sequence } = variables((_: { isOrdered?: boolean }) => ({
  n: oneOf(0, 1, 2),
  held: subsetOf(['a', 'b']),
  inbox: each(['a', 'b'], subsetOf([0, 1])),
  cell: anyValue<ReturnType<typeof Cell>>(),
}))
const base = { name: 'tiny', configs: { only: {} }, init: () => ({ n: 0 as const, held: [], inbox: [], cell: Cell() }) }

type Step = Extract<
  Parameters<typeof sequence<'A' | 'B' | 'C', object, 'a' | 'b'>>[0]['steps']['A'],
  (state: never) => unknown
>

describe('on generated machines', () => {
  const STEPS: readonly Step[] = [
    ({ n }) => n < 2 && { n: (n + 1) as 1 },
    ({ n }) => n === 1 && { n: 0, goto: 'start' },
    ({ held }) => !held.has('a') && { held: held.add('a') },
    ({ held }) => ({ held: held.delete('a') }),
    ({ inbox, self }) => ({ inbox: inbox.set(self === 'a' ? 'b' : 'a', [1]) }),
    ({ inbox, self }) => ({ inbox: inbox.set(self, inbox.get(self).delete(choose('message', inbox.get(self)))) }),
    ({ cell }) => cell.value === 0 && { cell: Cell({ value: 1 }) },
    ({ n }) => choose('guess', [0, 1, 2]) === n + 1 && {},
    // These busy waits assign values, which are mostly the present ones.
    ({ n, cell }) => (n === 2 ? {} : { cell: Cell({ value: cell.value }), goto: 'B' }),
    ({ held }) => ({ held: held.add('a').delete('a'), goto: 'B' }),
    () => ({ n: ANY, goto: 'C' }),
  ]
  const step = fc.nat(STEPS.length - 1)
  const design = fc.record({
    steps: fc.tuple(step, step, step),
    waits: fc.constantFrom('first', 'never', 'at B', 'at C if n is 2'),
    hasFault: fc.boolean(),
    nMax: fc.constantFrom(1, 2),
  })

  test('the verdict of each state is that of the definition', () => {
    const answers = { deadlocked: 0, allowed: 0, moving: 0 }
    for (const { steps, waits, hasFault, nMax } of drawValues(design, { seed: 1, count: 60 })) {
      const [A, B, C] = steps.map((index) => STEPS[index]!) as [Step, Step, Step]
      const mayWait = { never: {}, 'at B': { B: true }, 'at C if n is 2': { C: ({ n }: { n: number }) => n === 2 } }
      const worker = sequence({
        for: ['a', 'b'],
        steps: { A, B, C },
        faults: { Crash: ({ n }) => hasFault && n === 1 && { n: 2 } },
        ...(waits !== 'first' && { mayWait: mayWait[waits] }),
      })
      const generated = machine({
        ...base,
        processes: () => ({ worker }),
        constraint:
          () =>
          ({ n }) =>
            n <= nMax,
      })
      const system = new MachineSystem(generated)
      const holds = system.memoised('property', machineSuite(generated, []).properties[0]!.holds)
      const conditions = system.deadlocks!.listConditions().map((each) => system.memoised('condition', each))
      const states = new Map<string, number[]>()
      const add = (words: Int32Array): void => void states.getOrInsert(words.join(), [...words])
      system.initial(add)
      for (const [key, state] of states) {
        let canMove = false
        const note = (words: Int32Array): void => {
          canMove ||= system.actions[system.lastAction]!.action !== 'Crash' && words.join() !== key
        }
        system.successorsExcept(() => false, state, note, note)
        system.successors(state, add)
        const { at, n } = system.variablesOf(state) as { at: Map<string, string>; n: number }
        const allowed = { first: 'A', never: '', 'at B': 'B', 'at C if n is 2': n === 2 ? 'C' : '' }[waits]
        const isStuck = ['a', 'b'].some((id) => ![allowed, 'done'].includes(at.get(id)!))
        answers[canMove ? 'moving' : isStuck ? 'deadlocked' : 'allowed']++
        expect(holds(state), JSON.stringify([steps, waits, system.jsonOf(state)])).toBe(canMove || !isStuck)
        // A search asks the invariant only where all of these hold.
        if (!canMove) expect(conditions.map((condition) => condition(state))).toEqual([true, true])
      }
    }
    expect(Math.min(...Object.values(answers))).toBeGreaterThan(20)
  })
})

const transfers = machine({
  ...base,
  configs: { ordered: { isOrdered: true }, opposite: { isOrdered: false } },
  symmetric: ({ isOrdered }) => (isOrdered ? [] : [['a', 'b']]),
  processes: ({ isOrdered }) => ({
    transfer: sequence({
      for: ['a', 'b'],
      steps: {
        First: ({ held, self }) => !held.has(isOrdered ? 'a' : self) && { held: held.add(isOrdered ? 'a' : self) },
        Second: ({ held, self }) => !held.has(isOrdered || self === 'a' ? 'b' : 'a') && { held: ['a', 'b'] },
        Unlock: () => ({ held: [] }),
      },
    }),
  }),
})
const locks = sometimes<{ held: { size: number } }>('both are locked', ({ held }) => held.size === 2)

const deadlockIn = (suite: MachineSuite, options = {}) => exhaustMachine(suite, options).properties.at(-1)!

test.each([false, true])('with symmetry %s, the counterexample says who waits where', (symmetry) => {
  const found = deadlockIn(machineSuite(transfers, [locks]), { config: 'opposite', reductions: { symmetry } })
  expect(found).toMatchObject({ name: 'no deadlock', verdict: 'invalid', counterexample: { length: 3 } })
  expect(found.reason).toContain('transfer(a) and transfer(b) wait at Second')
})

test('a mutant is judged by its own steps', () => {
  const { properties } = machineSuite(transfers, [locks])
  const verdictOf = (mutant: ActionMutant) => {
    const mutated = applyActionMutant(transfers, mutant).definition.machine as AnyMachine
    return deadlockIn({ machine: mutated, properties, file: null }).verdict
  }
  expect(verdictOf({ site: 'transfer.Unlock', operator: 'skip', variable: 'n' })).toBe('valid')
  expect(verdictOf({ site: 'transfer.First', operator: 'unchecked', variable: 'n' })).toBe('valid')
  expect(verdictOf({ site: 'transfer.First', operator: 'swap', label: 'Second', gotos: [null] })).toBe('invalid')
})

test('a pass names the steps at which waiting is allowed', async () => {
  const client = sequence({
    mayWait: { Learn: ({ n }) => n === 1 },
    steps: { Ask: () => ({ n: 1 }), Learn: () => false },
  })
  const server = sequence({ steps: { Take: ({ n }) => n === 2 && {} } })
  const suite = machineSuite(machine({ ...base, processes: () => ({ client, server }) }), [noDeadlock()])
  expect(await exhaust(suite, { database: false })).toMatchObject({
    verdict: 'valid',
    assumptions: [
      { kind: 'waiting', of: ['server.Take'] },
      { kind: 'conditional-waiting', of: ['client.Learn'] },
    ],
  })
})

test('a suite without properties fails on a deadlock, and does not pass without one', async () => {
  const verdictIn = async (config: string) =>
    (await exhaust(machineSuite(transfers, []), { config, database: false })).verdict
  expect([await verdictIn('opposite'), await verdictIn('ordered')]).toEqual(['invalid', 'unknown'])
})

test('listing it does not turn the steps around it into the code of a property', async () => {
  const counter = sequence({
    locals: { seen: 0 },
    steps: { Read: ({ n, held }) => held.size === 0 && { seen: n }, Write: ({ n, seen }) => seen === n && { n: 1 } },
  })
  const suite = machineSuite(machine({ ...base, processes: () => ({ counter }) }), [noDeadlock()])
  const result = await check(suite, { runs: 5, database: false })
  expect(result.targets[0]!.properties).toMatchObject([{ name: 'no deadlock', verdict: 'valid' }])
  expect(JSON.stringify(result)).not.toContain('lost update')
})

test('a property of the same name does not replace it', () => {
  const suite = machineSuite(transfers, [always('no deadlock', ({ n }) => n === 0)])
  expect(deadlockIn(suite, { config: 'opposite' })).toMatchObject({
    name: 'no deadlock of the processes',
    verdict: 'invalid',
  })
})

test('only the first step of a first block may wait by default, and mayWait covers the whole block', () => {
  const resultWith = (options: object) => {
    const job = sequence({ ...options, steps: { Copy: [{ Read: () => ({}), Write: () => false as const }] } })
    return deadlockIn(machineSuite(machine({ ...base, processes: () => ({ job }) }), [noDeadlock()]))
  }
  expect(resultWith({}).reason).toContain('job waits at Copy.Write')
  expect(resultWith({ mayWait: { Copy: true } }).verdict).toBe('valid')
})

test('a rare option is a way out, and a choice that is too wide to list is not blamed', async () => {
  const suiteWith = (last: number, lucky: number) => {
    const Guess = () => choose('guess', between(1, last)) === lucky && {}
    const guesser = sequence({ steps: { Begin: () => ({ n: 1 }), Guess } })
    return machineSuite(machine({ ...base, processes: () => ({ guesser }) }), [noDeadlock()])
  }
  expect([777, 0].map((lucky) => deadlockIn(suiteWith(2_000, lucky)).verdict)).toEqual(['valid', 'invalid'])
  const { targets } = await check(suiteWith(10 ** 9, 777), { runs: 5, database: false })
  expect(targets[0]!.properties[0]!.verdict).not.toBe('invalid')
})

test.each([
  [{ Wiat: true }, /expected mayWait to name a label outside blocks.*got Wiat/],
  [['Wait'], /expected labels in mayWait, as in \{ Poll: true \}/],
  [{ Wait: 'yes' }, /expected true, false or a function as Wait in mayWait/],
  [{ Wait: () => 1 }, /mayWait of waiter\.Wait: expected true or false, got 1/],
])('refuses %j as mayWait', (mayWait, message) => {
  const waiter = sequence({ mayWait: mayWait as never, steps: { Wait: () => false } })
  expect(() => deadlockIn(machineSuite(machine({ ...base, processes: () => ({ waiter }) }), []))).toThrow(message)
})

test('refuses noDeadlock for a machine without processes', () => {
  const plain = machine({ ...base, actions: () => ({ Set: () => ({ n: 1 }) }) })
  expect(() => machineSuite(plain, [noDeadlock() as never])).toThrow('expected a machine with processes')
})

testSuite(
  machineSuite(transfers, [noDeadlock({ refuted: { opposite: 'each holds the lock that the other needs' } })]),
  {
    runs: 20,
  },
)
