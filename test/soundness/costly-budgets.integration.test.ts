/** The budgets beside those of random runs also pay for costly steps, and leave an ordinary model all of its work. */
import { Range } from 'immutable'
import { expect, test } from 'vitest'
import { recheckRuns } from '../../explore/analyses/causes/neighbourhood.js'
import { protocolChecker } from '../../explore/exhaustive/model/protocol-instance.js'
import { Sampler } from '../../explore/random/sample/sampler.js'
import { WorldRuns } from '../../explore/vary/world-runs.js'
import { type AnyProperty, always } from '../../properties/kinds/index.js'
import { ShrinkBudget } from '../../traces/shrink/budget.js'
import { type WriterView, writerOf } from '../protocols/costly.js'

const holds = always<WriterView>('holds', ({ nodes }) => nodes.writer[0]!.steps >= 0) as unknown as AnyProperty

/** Each step makes a text of this length, which is seldom the same as an earlier one. */
const textWriter = (length: number) =>
  writerOf((state) =>
    ['a', 'b'].map((letter) => ({ state: state.set('text', (letter + state.text).slice(0, 30).padEnd(length)) })),
  )
const [ordinary, costly] = [textWriter(30), textWriter(400_000)]

test('shrinking pays for the new steps of a candidate, and only once', () => {
  const spendingOn = (model: typeof costly) => {
    const [run, budget] = [new Sampler(model, []).runAt(1, 0, 10), new ShrinkBudget()]
    return [1, 2].map(() => {
      const before = budget.spent.removal
      budget.spendOn('removal', run)
      return budget.spent.removal - before
    })
  }
  expect(spendingOn(ordinary)).toEqual([10, 10])
  const [first, second] = spendingOn(costly)
  expect([first! > 100_000, second]).toEqual([true, 10])
})

test('a world with costly steps gets fewer runs for the same work', () => {
  const runsOf = (model: typeof costly) => {
    const world = new WorldRuns(model, [holds], 'only', { depth: 10 })
    world.sample(1, 2_000)
    return world.made.length
  }
  expect(runsOf(ordinary)).toBeGreaterThan(10)
  expect(runsOf(costly)).toBe(1)
})

test('a recheck whose runs are too costly to make does not pass', () => {
  const hasPassed = (model: typeof costly) => {
    const sampler = new Sampler(model, [holds])
    return recheckRuns(sampler.runAt(1, 0, 2), sampler.judge, [holds]).hasPassed
  }
  expect([ordinary, costly].map(hasPassed)).toEqual([true, false])
})

test('a search ends early if its property reads a large table, unless the user asked for its states', () => {
  const isProved = (rows: number, isExact = false, field: 'log' | 'steps' = 'log') => {
    const reads = always<WriterView>('reads', ({ nodes }) => nodes.writer[0]![field] !== undefined)
    const table = Range(0, rows).toList()
    const model = writerOf((state) => [{ state: state.set('log', table) }], 300)
    return (
      protocolChecker(model, [reads as unknown as AnyProperty], { limits: { states: 2_000, isExact } }).run().end ===
      'complete'
    )
  }
  expect([isProved(100), isProved(2_000), isProved(2_000, true)]).toEqual([true, false, true])
  expect(isProved(2_000, false, 'steps')).toBe(true)
})
