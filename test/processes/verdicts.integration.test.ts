/** The verdicts of machines with processes: fairness, the guards, symmetry, constraints, refinement and scripts. */
import { describe, expect, test } from 'vitest'
import { drawTrace, exhaust } from '../../api/index.js'
import { testSuite } from '../../api/vitest.js'
import { always, assert, eventually, leadsTo, script } from '../../index.js'
import { choose, oneOf, range, subsetOf, variables } from '../../kernel/machine/index.js'
import type { Fairness } from '../../properties/internal.js'
import { type MachineSuite, machineSuite, refines } from '../../properties/kinds/index.js'
import { exhaustMachine } from '../searches/machines.js'

const { machine, sequence } = variables(() => ({ n: oneOf(...range(0, 3)), votes: subsetOf(['a']) }))
const base = { name: 'tiny', configs: { only: {} }, init: () => ({ n: 0, votes: [] }) }

const resultOf = (suite: MachineSuite) => exhaust(suite, { database: false })
const reportOf = async (suite: MachineSuite): Promise<string> => {
  const { verdict, properties } = await resultOf(suite)
  return `${verdict}: ${properties.map(({ reason }) => reason).join(' ')}`
}

const THREADS = ['t1', 't2']
const thread = sequence({
  for: THREADS,
  steps: {
    Idle: () => ({}),
    Lock: ({ n }) => n === 0 && { n: 1 },
    Critical: [{ Work: () => ({}), Unlock: () => ({ n: 0, goto: 'start' }) }],
  },
})
const lock = machine({ ...base, symmetric: () => [THREADS], processes: () => ({ thread }) })

describe('fairness', () => {
  test.each<[Fairness | undefined, string]>([
    [undefined, 'invalid'],
    [{ strong: ['thread'] }, 'valid'],
    [{ weak: ['thread'], strong: ['thread.Lock(t1)'] }, 'valid'],
    [{ weak: ['thread'], strong: ['thread.Lock(t2)'] }, 'invalid'],
    [{ weak: ['thread.Critical'], strong: ['thread.Lock'] }, 'valid'],
    [{ strong: ['thread(t1)'] }, 'invalid'],
  ])('under %j, that a thread gets the lock is %s', (fairness, verdict) => {
    const suite = machineSuite(lock, [
      leadsTo(
        'enters',
        ({ at }) => at.get('t1') === 'Lock',
        ({ at }) => at.get('t1') === 'Critical',
        fairness && { fairness },
      ),
    ])
    expect(exhaustMachine(suite).properties[0]!.verdict).toBe(verdict)
  })

  const waiter = sequence({
    faults: { Crash: ({ n }) => n === 0 && { n: 1 } },
    steps: { Wait: ({ n }) => n > 0 && {} },
  })
  const setter = sequence({ steps: { Set: () => ({ n: 2 }) } })

  test('needs no statement for processes, and a fault rescues none', async () => {
    const ends = (processes: { waiter: typeof waiter }) =>
      machineSuite(machine({ ...base, processes: () => processes }), [
        eventually('ends', ({ at }) => at.get('waiter') === 'done'),
      ])
    expect(await reportOf(ends({ waiter, ...{ setter } }))).toMatch(/^valid/)
    expect(await reportOf(ends({ waiter }))).toMatch(/^invalid/)
  })

  test('is not suggested for a fault, and a stuck run says where each process is', async () => {
    const finisher = sequence({ steps: { Finish: () => ({}) } })
    const stuck = machine({ ...base, processes: () => ({ waiter, finisher }) })
    const drawnUnder = async (options: object) => {
      const suite = machineSuite(stuck, [eventually('ends', ({ at }) => at.get('waiter') === 'done', options)])
      return drawTrace((await resultOf(suite)).traces[0]!)
    }
    const drawn = await drawnUnder({})
    expect(drawn).toMatch(/in this state forever\n +(?=.*waiter is at Wait)(?=.*finisher is done)/)
    expect(drawn).not.toContain('Crash')
    expect(await drawnUnder({ fairness: { weak: ['waiter'] } })).toContain("fairness: 'finisher.Finish'.")
  })

  test('must be stated for plain actions beside them, as the advice says', async () => {
    const mixed = machine({ ...base, actions: () => ({ Set: () => ({ n: 2 }) }), processes: () => ({ waiter }) })
    const ends = (options = {}) =>
      machineSuite(mixed, [eventually('ends', ({ at }) => at.get('waiter') === 'done', options)])
    expect(await reportOf(ends())).toMatch(/^unknown.*\{ fairness: \{ weak: \['Set', 'waiter'\] \} \}/)
    expect(await reportOf(ends({ fairness: { weak: ['Set', 'waiter'] } }))).toMatch(/^valid/)
  })
})

describe('the guards', () => {
  const isSmall = always<{ n: number }>('small', ({ n }) => n < 3)

  test('withhold a pass if a step counts in an outer variable', async () => {
    const counting = machine({
      ...base,
      processes: () => {
        let attempts = 0
        const Save = () =>
          choose('ok', [true, false]) ? { n: 1 } : ++attempts === 3 ? { n: 3 } : { goto: 'start' as const }
        return { p: sequence({ steps: { Save } }) }
      },
    })
    expect(await reportOf(machineSuite(counting, [isSmall])).catch(String)).toMatch(/outside the state|impure/)
  })

  test('withhold a pass if a step compares a set by identity, but not if it compares a local', async () => {
    const bySet = machine({
      ...base,
      processes: () => ({ p: sequence({ steps: { A: ({ votes }) => ({ n: votes === votes.delete('a') ? 3 : 1 }) } }) }),
    })
    const byLocal = machine({
      ...base,
      processes: () => ({
        p: sequence({ locals: { seen: 0 }, steps: { A: ({ n, seen }) => seen === n && { n: 1 } } }),
      }),
    })
    expect(await reportOf(machineSuite(bySet, [isSmall]))).toMatch(/^unknown.*compares a set by identity/)
    expect(await reportOf(machineSuite(byLocal, [isSmall]))).toMatch(/^valid/)
  })

  test('withhold a pass if a property reads a local as a step does', async () => {
    const forgetful = machine({
      ...base,
      processes: () => ({
        p: sequence({
          locals: { seen: 0 as number | null },
          steps: { A: ({ seen }) => seen !== null && { seen: null, n: 1 } },
        }),
      }),
    })
    const whole = machineSuite(forgetful, [always('remembers', ({ seen }) => seen !== null)])
    const byId = machineSuite(forgetful, [always('forgets late', ({ seen, n }) => seen.get('p') !== null || n === 1)])
    expect(await reportOf(whole)).toMatch(/^unknown: seen has a value for each key/)
    expect(await reportOf(byId)).toMatch(/^valid/)
  })

  test('refuse a comparison with a label that `at` never has', async () => {
    const inProperty = machineSuite(lock, [always('typo', ({ at }) => (at.get('t1') as string) !== 'Work')])
    await expect(resultOf(inProperty)).rejects.toThrow(/got Work \(.*verdicts\.integration\.test\.ts:\d+\)/)
    const watcher = sequence({ steps: { Watch: ({ at }) => ['Idle', 'Lokc'].includes(at.of(thread, 't1')) && {} } })
    const inStep = machine({ ...base, processes: () => ({ thread, watcher }) })
    await expect(resultOf(machineSuite(inStep, [isSmall]))).rejects.toThrow('got Lokc')
  })

  test('report a failed assertion of a step as a violation', async () => {
    const Check = ({ n }: { n: number }) => {
      assert(n === 0, 'nothing is set')
      return {}
    }
    const asserting = machine({
      ...base,
      processes: () => ({ p: sequence({ steps: { Set: () => ({ n: 1 }), Check } }) }),
    })
    expect(await reportOf(machineSuite(asserting, [isSmall]))).toMatch(/^invalid.*nothing is set/)
  })
})

test('a trace shows data, and a move only if nothing else changes', async () => {
  const { traces } = await resultOf(machineSuite(lock, [always('never works', ({ n }) => n === 0)]))
  expect(drawTrace(traces[0]!)).toMatch(
    /0 start +n 0; votes \{\}\n.* thread\.Idle\(t1\) +t1 goes to Lock\b.*\n.* thread\.Lock\(t1\) +n 0→1(; \S+:\d+)?\n/,
  )
})

test('symmetry over the ids merges states, also inside a block', () => {
  const suite = machineSuite(lock, [always('exclusive', ({ at }) => THREADS.some((id) => at.get(id) !== 'Critical'))])
  expect([false, true].map((symmetry) => exhaustMachine(suite, { reductions: { symmetry } }).report.distinct)).toEqual([
    12, 7,
  ])
})

test('a constraint can bound a local', () => {
  const counter = machine({
    ...base,
    processes: () => ({ p: sequence({ locals: { i: 0 }, steps: { Add: ({ i }) => ({ i: i + 1, goto: 'Add' }) } }) }),
    constraint:
      () =>
      ({ i }) =>
        i.get('p') < 5,
  })
  expect(exhaustMachine(machineSuite(counter, [])).report.distinct).toBe(5)
})

test('processes can refine processes', () => {
  const once = machine({
    ...base,
    name: 'once',
    processes: () => ({ p: sequence({ steps: { Set: () => ({ n: 2 }) } }) }),
  })
  const twice = machine({
    ...base,
    processes: () => ({ p: sequence({ steps: { A: () => ({ n: 1 }), B: () => ({ n: 2 }) } }) }),
  })
  const verdictIf = (hides: boolean) => {
    const suite = machineSuite(twice, [
      refines(once, ({ n }) => ({
        n: hides && n === 1 ? 0 : n,
        votes: [],
        at: n === 2 ? ('done' as const) : ('Set' as const),
      })),
    ])
    return exhaustMachine(suite).properties[0]!.verdict
  }
  expect([true, false].map(verdictIf)).toEqual(['valid', 'invalid'])
})

testSuite(
  machineSuite(lock, [
    always('exclusive', ({ at }) => THREADS.some((id) => at.get(id) !== 'Critical')),
    script('the second overtakes', [
      { action: 'thread.Idle', parameters: ['t1'] },
      { among: ['thread'], until: ({ at }) => at.get('t2') === 'Critical' },
    ]),
  ]),
  { runs: 20 },
)
