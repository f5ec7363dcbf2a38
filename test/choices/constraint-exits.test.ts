/** The first state beyond a machine's constraint, and the step into it, are judged by every search, and never counted. */
import { describe, expect, test } from 'vitest'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { Monitor } from '../../explore/random/guided/monitor.js'
import { anyValue, between, choose, variables } from '../../kernel/machine/index.js'
import { always, everyStep, type MachineSuite, machineSuite, sometimes } from '../../properties/kinds/index.js'
import { traceOfMachine } from '../../traces/machine/index.js'
import { replayAsRun } from '../../traces/machine/replay.js'
import { exhaustMachine } from '../searches/machines.js'
import { counterexampleOf, HUGE, type Pair, type PairActions, pairMachine, samplerOf } from './machines.js'

const COUNT: PairActions = { Flip: ({ y }) => ({ y: 1 - y }), Count: ({ x }) => ({ x: x + 1 }) }
const upToThree = (actions: PairActions, property: unknown): MachineSuite =>
  machineSuite(
    pairMachine(actions, ({ x }) => x <= 3),
    [property as never],
  )
const below = (limit: number) => always<Pair>('small', ({ x }) => x < limit)
const staysBelow = (limit: number) => everyStep<Pair>('small', (_, after) => after.x < limit)

function isFoundByRuns(suite: MachineSuite): boolean {
  const request = { seed: 1, start: 0, count: 30, depth: 30, open: ['small'] }
  return samplerOf(suite).batch(request).findings[0]!.run !== undefined
}

describe.each([
  ['an invariant', below],
  ['a step property', staysBelow],
])('%s', (_, limitedTo) => {
  const violated = upToThree(COUNT, limitedTo(4))

  test('is violated one step beyond the constraint, in a search that counts no further state', () => {
    const { report, properties } = exhaustMachine(violated)
    expect(properties[0]!.counterexample!.map(({ state }) => state.x)).toEqual([0, 1, 2, 3, 4])
    expect(report.distinct).toBe(8)
  })

  test('holds if only the second state beyond would violate it', () => {
    const suite = upToThree(COUNT, limitedTo(5))
    const { report, properties } = exhaustMachine(suite)
    expect([report.distinct, properties[0]!.verdict, isFoundByRuns(suite)]).toEqual([8, 'valid', false])
  })

  test.each([0, 1_000])('gets a shrunk run that ends beyond it, and replays, with a search of %i states', (states) => {
    const file = counterexampleOf(violated, states)
    expect(file.steps.map(({ action }) => action)).toEqual([null, 'Count', 'Count', 'Count', 'Count'])
    expect(file.why.join(' ')).toContain('4')
    const [{ protocol, properties, judge }, trace] = [samplerOf(violated), traceOfMachine(file)]
    expect(toModel(protocol).replay(trace, properties[0]!)).toEqual({ failsAt: 4 })
    const run = replayAsRun(file, judge.system)
    const enabled: number[] = []
    judge.system.enabled(run.last, enabled, enabled)
    expect([judge.failsAt(run, properties[0]!), enabled]).toEqual([4, []])
  })

  test('is violated by any exit of a state, also after one that is harmless', () => {
    const [Near, Far] = [() => ({ x: 4 }), () => ({ x: 9 })]
    for (const actions of [
      { Near, Far },
      { Far, Near },
    ]) {
      expect(isFoundByRuns(upToThree(actions, limitedTo(5)))).toBe(true)
      expect(isFoundByRuns(upToThree(actions, limitedTo(10)))).toBe(false)
    }
  })

  test('is violated in the state before the exit, for guided search', () => {
    const { properties, judge } = samplerOf(upToThree({ Jump: () => ({ x: 4 }) }, limitedTo(4)))
    const monitor = new Monitor(properties)
    monitor.checkState(judge, judge.system.initial, undefined as never, 0)
    expect(monitor.findings).toMatchObject([{ property: 'small', path: [] }])
  })

  test('is violated by the exit of an action that is too wide to list', () => {
    const actions: PairActions = { ...COUNT, Jump: ({ x }) => x === 2 && { x: choose('x', between(0, HUGE)) } }
    const suite = upToThree(actions, limitedTo(100))
    const file = counterexampleOf(suite)
    expect(file.steps.at(-1)).toMatchObject({ action: 'Jump', choices: [{ label: 'x' }] })
    const { protocol, properties } = samplerOf(suite)
    expect(toModel(protocol).replay(traceOfMachine(file), properties[0]!)).toEqual({ failsAt: 3 })
  })
})

test('no action is called in a state beyond the constraint', () => {
  const Count = ({ x }: Pair) => {
    if (x > 3) throw new Error('expanded')
    return { x: x + 1 }
  }
  expect(counterexampleOf(upToThree({ Count }, staysBelow(4))).steps).toHaveLength(5)
  expect(isFoundByRuns(upToThree({ Count }, staysBelow(5)))).toBe(false)
})

test('a state beyond the constraint does not count as reached', () => {
  const four = sometimes<Pair>('four', ({ x }) => x === 4)
  expect(exhaustMachine(upToThree(COUNT, four)).properties).toMatchObject([{ verdict: 'invalid' }])
})

test('an initial state beyond the constraint is judged', () => {
  const counter = variables(() => ({ x: anyValue<number>() })).machine({
    name: 'counter',
    configs: { only: {} },
    init: () => [{ x: 0 }, { x: 9 }],
    actions: () => ({ Count: ({ x }) => ({ x: x + 1 }) }),
    constraint: () => (state) => state.x <= 3,
  })
  const suiteWith = (limit: number) => machineSuite(counter, [always('small', ({ x }) => x < limit)])
  const steps = [{ action: null, state: { x: 9 } }]
  expect(exhaustMachine(suiteWith(9)).properties[0]!.counterexample).toEqual(steps)
  expect(counterexampleOf(suiteWith(9)).steps).toEqual(steps)
  expect([exhaustMachine(suiteWith(10)).properties[0]!.verdict, isFoundByRuns(suiteWith(10))]).toEqual(['valid', false])
})
