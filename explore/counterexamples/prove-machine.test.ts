/** The reference is the breadth-first search of the machine's adapter. */
import { describe, expect, test } from 'vitest'
import { System } from '../../kernel/index.js'
import { anyValue, choose, each, range, variables } from '../../kernel/machine/index.js'
import { suiteOf } from '../../properties/internal.js'
import { always, machineSuite } from '../../properties/kinds/index.js'
import { SHRINK_SHARES, ShrinkBudget } from '../../traces/shrink/index.js'
import { protocolChecker } from '../exhaustive/model/protocol-instance.js'
import { Judge } from '../judging/judge.js'
import { searchAll } from './prove.js'

const KEYS = range(0, 3)
const { machine, forSome } = variables(() => ({ cells: each(KEYS, anyValue<number>()) }))

type Cells = { readonly cells: { get(key: number): number } }
const sumOf = ({ cells }: Cells): number => KEYS.reduce((sum, key) => sum + cells.get(key), 0)

function counters(starts: readonly number[], stepMax: number, limit: number) {
  const model = machine({
    name: 'counters',
    configs: { only: {} },
    init: () => starts.map((cells) => ({ cells })),
    actions: () => ({
      Add: forSome(KEYS, (key) => (state) => {
        const amount = stepMax === 1 ? 1 : choose('amount', range(1, stepMax))
        return sumOf(state) < limit && { cells: state.cells.set(key, state.cells.get(key) + amount) }
      }),
    }),
  })
  const { protocol, properties } = suiteOf(machineSuite(model, [always('small', (state) => sumOf(state) < limit)]))
  return { protocol, property: properties.find(({ name }) => name === 'small')!, system: new System(protocol) }
}

describe.each([
  ['one initial state', counters([0], 1, 5)],
  ['several initial states', counters([0, 1], 1, 7)],
  ['choices', counters([0], 3, 8)],
  ['a violation in an initial state', counters([0, 2], 1, 7)],
])('a machine with %s', (_, { protocol, property, system }) => {
  const reference = protocolChecker(protocol, [property])
  const shortest = reference.run().findings[0]!.length!
  reference.release()

  test('has the shortest run of its adapter, and only that one is proved', () => {
    for (const length of [shortest, shortest + 1, shortest + 3]) {
      const { run, isShortest } = searchAll({ system, length }, property, { states: 10_000 })
      expect(new Judge(system).failsAt(run!, property)).toBe(shortest)
      expect([run!.length, isShortest]).toEqual([shortest, length === shortest])
    }
  })

  test('never takes a longer run for the shortest, wherever the state limit ends the search', () => {
    for (const states of [1, 2, 5, 20, 70])
      expect(searchAll({ system, length: shortest + 1 }, property, { states }).isShortest).toBe(false)
  })
})

test('the calls of a machine are paid for, and end its search', () => {
  const { property, system } = counters([0], 1, 30)
  const budget = new ShrinkBudget({ ...SHRINK_SHARES, search: 10_000 })
  const proof = searchAll({ system, length: 30 }, property, { states: 200_000, budget })
  expect(proof.isShortest).toBe(false)
  expect(proof.states).toBeLessThan(1_000)
  expect(budget.isSpent('search')).toBe(true)
})

test('an action with more outcomes than the budget pays for is not listed, and spends that budget', () => {
  const searchWith = (outcomes: number) => {
    const { property, system } = counters([0], outcomes, 1)
    const budget = new ShrinkBudget({ ...SHRINK_SHARES, search: 10_000 })
    const { run, states } = searchAll({ system, length: 1 }, property, { states: 200_000, budget })
    return [run?.length, states > 1, budget.isSpent('search')]
  }
  expect(searchWith(2_000)).toEqual([undefined, false, true])
  expect(searchWith(70)).toEqual([1, true, false])
})
