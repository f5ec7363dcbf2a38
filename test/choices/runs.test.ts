/** What a machine's `choose` means, and how much of it each kind of run computes. */
import { describe, expect, test } from 'vitest'
import { searchBounded } from '../../explore/bounded/index.js'
import { compareDirectRuns } from '../../explore/direct/index.js'
import { protocolChecker } from '../../explore/exhaustive/model/protocol-instance.js'
import { Sampler } from '../../explore/index.js'
import { guidedSearch, replayPath } from '../../explore/random/guided/index.js'
import type { AnyView } from '../../kernel/index.js'
import { between, choose, each, MachineSystem, oneOf, range, variables } from '../../kernel/machine/index.js'
import { machineOf } from '../../kernel/machine-adapter/internal.js'
import { type AnyProperty, always, machineSuite } from '../../properties/kinds/index.js'
import { suiteOf } from '../../properties/kinds/machine-protocol.js'
import { erased, ToyState, toy, toyWords } from '../protocols/minimal.js'
import { exhaustMachine } from '../searches/machines.js'
import { HUGE, type PairActions, pairMachine, pairSuite, samplerOf } from './machines.js'

const HOLDS = always<{ x: number }>('holds', ({ x }) => x >= 0)

function successorsOf(actions: PairActions): unknown[] {
  const system = new MachineSystem(pairMachine(actions))
  const [initial, found]: [number[][], number[][]] = [[], []]
  system.initial((words) => void initial.push([...words]))
  system.successors(initial[0]!, (words) => void found.push([...words]))
  return found.map((state) => Object.values(system.jsonOf(state)))
}

describe('choose', () => {
  test('disables only the combinations in which a later choice has no option, even if the action catches that', () => {
    const Both = () => {
      const x = choose('x', [0, 1, 2])
      try {
        return { x, y: choose('y', between(1, x)) }
      } catch {
        return { x: 9 }
      }
    }
    expect(successorsOf({ Both }).join(' ')).toBe('1,1 2,1 2,2')
  })

  test('works in the function that gives each key its value', () => {
    const { machine } = variables(() => ({ votes: each(['a', 'b'], oneOf(0, 1, 2)) }))
    const voting = machine({
      name: 'voting',
      configs: { only: {} },
      init: () => ({ votes: 0 }),
      actions: () => ({ Vote: () => ({ votes: (key) => choose(key, [1, 2]) }) }),
    })
    const suite = machineSuite(voting, [])
    expect(exhaustMachine(suite).report.distinct).toBe(5)
    const sampler = samplerOf(suite)
    expect(new Set(sampler.runAt(1, 0, 40).states.map(([local]) => local)).size).toBe(5)
  })

  test.each<[PairActions[string], string]>([
    [() => ({ x: choose([1] as never, undefined as never) }), 'expected a label first'],
    [() => ({ x: choose('x', 5 as never) }), "as the options of 'x', got 5"],
    [() => ({ x: choose('x', between(0, 1.5)) }), 'expected two whole numbers'],
    [() => ({ x: choose('x', [1, 2]) === 2 ? JSON.parse('') : 1 }), 'after choosing x = 2'],
    [() => ({ x: choose('x', between(1, 5_000)), y: choose('y', between(1, 5_000)) }), 'about 25,000,000 combinations'],
  ])('explains mistake %#', (Act, message) => {
    expect(() => successorsOf({ Act })).toThrow(message)
  })

  test('is refused outside an action', () => {
    expect(() => choose('x', [1])).toThrow('while an action of a machine runs')
  })
})

/** Counts the outcomes that its actions compute. */
function counting(width: number, isList: boolean) {
  const work = { outcomes: 0 }
  const outcomeOf = (x: number) => {
    work.outcomes++
    return { x }
  }
  const Add: PairActions[string] = ({ x }) =>
    isList ? range(x + 1, x + width).map(outcomeOf) : outcomeOf(x + choose('amount', between(1, width)))
  return { work, actions: Object.fromEntries(range(1, 10).map((i) => [`Add${i}`, Add])) }
}

describe('a random run', () => {
  test('calls only the action that it takes, once and for the purity check', () => {
    const { work, actions } = counting(HUGE / 100, false)
    expect(samplerOf(pairSuite(actions, [HOLDS])).runAt(1, 0, 50)).toHaveLength(50)
    expect(work.outcomes).toBe(2 * 50)
  })

  test('ends at the first violation that it is asked to end at', () => {
    const sampler = samplerOf(pairSuite({ Add: ({ x }) => ({ x: x + 1 }) }, [always('small', ({ x }) => x < 3)]))
    const request = { seed: 1, start: 0, count: 5, depth: 50, open: ['small'] }
    expect(sampler.batch({ ...request, until: ['small'] })).toMatchObject({ runs: 1, steps: 3 })
    expect(sampler.batch(request)).toMatchObject({ runs: 5, steps: 250 })
  })

  test('shows which variables its drawn steps have changed', () => {
    const sampler = samplerOf(pairSuite({ Set: () => ({ x: choose('x', between(1, HUGE)), y: 0 }) }, [HOLDS]))
    sampler.runAt(1, 0, 3)
    expect(machineOf(sampler.system).system.changedVariables()).toEqual(['x'])
  })

  test('does not end while one option of thousands passes a guard', () => {
    const sampler = samplerOf(
      pairSuite({ Guess: ({ x }) => x === 0 && choose('guess', between(1, 3_000)) === 777 && { x: 1 } }, [HOLDS]),
    )
    expect(range(0, 4).map((run) => sampler.runAt(1, run, 5).length)).toEqual([1, 1, 1, 1, 1])
  })

  test('does not depend on what is memoised', () => {
    const actions: PairActions = {
      Rare: ({ x }) => choose('guess', between(0, 9)) === x && { y: x },
      Never: () => choose('guess', [1, 2, 3]) > 3 && { y: 0 },
      Turn: ({ x }) => ({ x: (x + choose('by', [0, 1, 2])) % 5 }),
    }
    const [cold, warm] = [0, 1].map(() => samplerOf(pairSuite(actions, [HOLDS])))
    for (const state of warm!.runAt(2, 0, 100).states) {
      const events: number[] = []
      warm!.system.enabled(state, events, events)
      for (const event of events) warm!.system.alternativeCount(state, event)
    }
    expect(warm!.runAt(1, 0, 60).schedule()).toEqual(cold!.runAt(1, 0, 60).schedule())
  })
})

describe('wide steps count as work', () => {
  test('in direct runs', () => {
    const { work, actions } = counting(1_000, true)
    const { protocol, properties } = suiteOf(pairSuite(actions, [HOLDS]))
    compareDirectRuns(protocol, properties, {}, 300)
    expect(work.outcomes).toBeLessThan(15_000)
  })

  test('in guided search', () => {
    const { work, actions } = counting(200, true)
    const request = { strategy: 'bursts', seed: 1, steps: 1_000, depth: 10, open: ['holds'], until: [] } as const
    expect(guidedSearch(samplerOf(pairSuite(actions, [HOLDS])), request).end).toBe('budget')
    expect(work.outcomes).toBeLessThan(60_000)
  })

  test.each([
    [100, false],
    [63, true],
  ])('in bounded search: with %i outcomes, complete is %s', (width, isComplete) => {
    const suite = suiteOf(
      pairSuite({ Set: ({ x }) => ({ x: (x + choose('by', between(1, width))) % width }) }, [HOLDS]),
    )
    const search = searchBounded(
      suite,
      suite.protocol,
      suite.properties,
      { config: 'only' },
      { states: 1_000, modelFile: null },
    )
    expect(search!.requested.isComplete).toBe(isComplete)
  })
})

test('the path of a guided search leads to its violation in another system', () => {
  const suite = pairSuite(counting(HUGE / 100, false).actions, [always('small', ({ x }) => x < HUGE / 50)])
  const request = { strategy: 'bursts', seed: 1, steps: 500, depth: 10, open: ['small'], until: [] } as const
  const [finding] = guidedSearch(samplerOf(suite), request).findings
  const { system, judge, properties } = samplerOf(suite)
  expect(judge.failsAt(replayPath(system, finding!.path), properties[0]!)).toBe(finding!.path.length)
})

test.each([
  [0, []],
  [1, ['Add']],
])('direct runs compare the drawn outcome of an action that counts its calls by %i', (step, divergent) => {
  let calls = 0
  const Add: PairActions[string] = () => {
    // The purity check sees two equal calls in a row.
    const offset = Math.floor((step * calls++) / 2) % 2
    return { x: choose('amount', between(1, HUGE)) + offset }
  }
  const { protocol, properties } = suiteOf(pairSuite({ Add }, [HOLDS]))
  const reportOf = () => compareDirectRuns(protocol, properties, {}, 1)
  expect(reportOf().divergent).toEqual(divergent)
})

describe('a handler with many outcomes counts as work', () => {
  function adding(width: number) {
    const work = { calls: 0 }
    const ping = { type: 'ping', n: 0 } as const
    const { next, send } = toyWords
    const receive = {
      ping: (state: ToyState) => {
        work.calls++
        const sums = range(1, width).map((amount) => (state.count + amount) % width)
        return toyWords.choose(
          Object.fromEntries(sums.map((sum) => [`to ${sum}`, next(state.set('count', sum), send('node', ping))])),
        )
      },
    }
    const protocol = erased(toy({ init: () => next(ToyState(), send('node', ping)), receive }))
    const properties = [
      always<AnyView>('holds', ({ nodes }) => (nodes.node![0] as ToyState).count >= 0),
    ] as AnyProperty[]
    return { work, protocol, properties }
  }

  test('in direct runs and guided search', () => {
    const { work, protocol, properties } = adding(320)
    compareDirectRuns(protocol, properties, {}, 100)
    expect(work.calls).toBeLessThan(40)
    const request = { strategy: 'bursts', seed: 1, steps: 100, depth: 5, open: ['holds'], until: [] } as const
    expect(guidedSearch(new Sampler(protocol, properties), request).rollouts).toBe(1)
  })

  test.each([
    [64, 'stop'],
    [63, 'complete'],
  ])('in a search with a budget: with %i outcomes, it ends with %s', (width, end) => {
    const { protocol, properties } = adding(width)
    expect(protocolChecker(protocol, properties, { wideWorkMax: 500 }).run().end).toBe(end)
  })
})
