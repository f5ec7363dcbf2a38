/** Wide choices take bounded work wherever they are met, and a limit is never reported as a fault of the model. */
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { machineChecker } from '../../explore/exhaustive/model/machine-instance.js'
import { System } from '../../kernel/index.js'
import { between, choose, range } from '../../kernel/machine/index.js'
import { protocolOf } from '../../kernel/machine-adapter/internal.js'
import { always, eventually, refines, sometimes } from '../../properties/kinds/index.js'
import { firstUnfollowed, followSteps, labelsOfTrace } from '../../traces/follow/index.js'
import { traceOfMachine } from '../../traces/machine/index.js'
import { counterexampleOf, HUGE, type Pair, type PairActions, pairMachine, pairSuite } from './machines.js'

const BRIEF = { runs: 50, depth: 60, states: 2_000, guided: 200, database: false, seed: 1 } as const

describe('a violation of liveness with a wide choice', () => {
  test('shrinks to one step without listing the options', async () => {
    let calls = 0
    const Pay: PairActions[string] = ({ x }) => {
      calls++
      return { x: x + choose('amount', between(100, HUGE - x)) }
    }
    const { traces } = await check(pairSuite({ Pay }, [eventually('paid', ({ x }) => x === HUGE)]), BRIEF)
    expect(traces).toMatchObject([{ steps: [{}], lasso: { start: 1 } }])
    expect(calls).toBeLessThan(100_000)
  })

  test('is not claimed for a state from which a rare option leads on', async () => {
    const actions: PairActions = {
      Spin: ({ x, y }) => x === 0 && { y: 1 - y },
      Guess: ({ x }) => x === 0 && choose('guess', between(1, HUGE)) === 777 && { x: 1 },
    }
    const { targets } = await check(
      pairSuite(actions, [eventually('guessed', ({ x }) => x === 1, { fairness: { weak: ['Spin', 'Guess'] } })]),
      BRIEF,
    )
    expect(targets[0]!.properties).toMatchObject([{ verdict: 'unknown' }])
  })
})

describe('a loop that chooses whether to go on', () => {
  const counting = (options: readonly boolean[], max: number, onChoice = (): void => {}): PairActions => ({
    Count: () => {
      let count = 0
      for (; count < max && choose('more', options); count++) onChoice()
      return { x: Math.min(count, 3) }
    },
  })
  const isSmall = always('small', ({ x }: Pair) => x < 3)

  test.each([[[false, true]], [[true, false]]])('stops a search, and is tested by runs: %j', async (options) => {
    let choices = 0
    const actions = counting(options, Infinity, () => void choices++)
    const { properties } = await exhaust(pairSuite(actions, [isSmall]), { database: false })
    expect(properties).toMatchObject([{ verdict: 'unknown', reason: expect.stringContaining('1,000 choices') }])
    expect(choices).toBeLessThan(1_000_000)
    expect(counterexampleOf(pairSuite(actions, [isSmall]), 1_000).steps).toHaveLength(2)
  })

  test('is searched if it has a bound', async () => {
    const { properties } = await exhaust(pairSuite(counting([false, true], 200), [isSmall]), { database: false })
    expect(properties).toMatchObject([{ verdict: 'invalid' }])
  })
})

test('a stored run is followed after its choices were renamed, but not after its option is gone', () => {
  const setting = (first: string, second: string, least = 1): PairActions => ({
    Set: () => {
      const x = choose(first, between(least, HUGE))
      return x >= 70 && { x, y: choose(second, between(1, HUGE)) }
    },
  })
  const trace = traceOfMachine(counterexampleOf(pairSuite(setting('a', 'b'), [always('small', ({ y }) => y < 60)])))
  const follow = (actions: PairActions) => {
    const system = new System(protocolOf(pairMachine(actions)))
    const labels = labelsOfTrace(trace, system)
    const followed = followSteps(system, labels, 'closest')
    return [system.locals.jsonOf(followed.run.last[0]!), firstUnfollowed(followed, labels)]
  }
  expect(follow(setting('a', 'd'))).toEqual([{ x: 70, y: 60 }, undefined])
  expect(follow(setting('c', 'd'))).toEqual([{ x: 70, y: 60 }, undefined])
  expect(follow(setting('c', 'd', 80))).toEqual([{ x: 80, y: 60 }, 0])
})

test('runs that draw no change do not say that there is none', async () => {
  const actions: PairActions = { Guess: () => choose('guess', between(1, HUGE)) === 777 && { x: 1 } }
  const { targets } = await check(pairSuite(actions, [sometimes('guessed', ({ x }) => x === 1)]), BRIEF)
  expect(targets[0]!.properties).toMatchObject([
    { verdict: 'unknown', reason: expect.stringContaining('no run found') },
  ])
})

test.each([
  [HUGE, true],
  [10_000, undefined],
])('a search whose budget is below %i options knows whether any other is hopeless: %s', (last, isHopeless) => {
  const actions: PairActions = { Set: ({ x }) => x === 0 && { x: choose('amount', between(1, last)) } }
  const { machine, properties } = pairSuite(actions, [always('positive', ({ x }) => x >= 0)])
  const report = machineChecker(machine, properties as never, { wideWorkMax: 2_000 }).run()
  expect([report.isTooWide, report.isTooWideForAnySearch]).toEqual([true, isHopeless])
})

test.each([
  [2, HUGE, 'valid'],
  [123_456, HUGE, 'unknown'],
  [-1, HUGE, 'unknown'],
  [-1, 100, 'invalid'],
])('a step of %i that refines a choice among %i amounts is %s', async (amount, last, verdict) => {
  const specification = pairMachine({ Up: ({ x }) => ({ x: x + choose('amount', between(1, last)) }) })
  const suite = pairSuite({ Small: ({ x }) => x === 0 && { x: 1 }, Next: ({ x }) => x === 1 && { x: x + amount } }, [
    refines(specification, ({ x }: Pair) => ({ x, y: 0 })),
  ])
  for (const states of [0, BRIEF.states])
    expect((await check(suite, { ...BRIEF, states })).targets[0]!.properties).toMatchObject([{ verdict }])
  expect((await exhaust(suite, { database: false })).properties).toMatchObject([{ verdict }])
})

test('a violation is reported although finding it spent the budget for wide steps', async () => {
  const actions: PairActions = { Go: ({ x }) => x === 0 && range(1, 5_000).map((n) => ({ x: n === 3_456 ? 2 : 1 })) }
  const { targets } = await check(pairSuite(actions, [always('not two', ({ x }) => x !== 2)]), BRIEF)
  expect(targets[0]!.properties).toMatchObject([{ verdict: 'invalid' }])
})

test('steps whose amounts add up to a failure shrink to one', () => {
  const Add: PairActions[string] = ({ x }) => {
    const amount = choose('amount', between(1, HUGE))
    return amount <= 11 && { x: x + amount }
  }
  const { steps } = counterexampleOf(pairSuite({ Add }, [always('small', ({ x }) => x <= 10)]))
  expect(steps.slice(1)).toMatchObject([{ state: { x: 11 } }])
})
