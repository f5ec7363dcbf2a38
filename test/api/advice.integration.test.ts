/** Advice on a user's suite, through the library: a till that charges again when a request is duplicated. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { always, finallyHolds, type RemedyOptions, sometimes, suite, type ViewOf, vocabulary } from '../../index.js'
import { eventually, type Property } from '../../properties/kinds/index.js'
import { adviseAll, restoreSetting } from '../../runner/check/counterexamples/advice-worker.js'

interface Config {
  /** How many repeated requests the till recognises. */
  remembers: number
  mode: 'open' | 'refuses' | 'free' | 'broken'
  duplicates: number
  payments: number
}

const { role, next, send, complete, fail, protocol } = vocabulary<{
  role: 'shop' | 'till'
  message: { type: 'charge' }
  operation: { f: 'pay' }
  config: Config
}>()

const Shop = Record({ role: 'shop' as const })
const Till = Record({ requests: 0, charges: 0 })
const payments = protocol({
  name: 'payments',
  roles: {
    shop: role({
      init: () => Shop(),
      invoke: {
        pay: (state, { id }, { config }) =>
          next(state, send('till', { type: 'charge' }), config.mode === 'refuses' ? fail(id, 'closed') : complete(id)),
      },
    }),
    till: role({
      init: () => Till(),
      receive: {
        charge: (state, _, { config: { mode, remembers } }) => {
          if (mode === 'broken') throw new Error('out of paper')
          const isCharged = mode !== 'free' && (state.requests === 0 || state.requests > remembers)
          return next(state.merge({ requests: state.requests + 1, charges: state.charges + Number(isCharged) }))
        },
      },
    }),
  },
  cluster: () => ({ shop: 1, till: 1 }),
  configs: { forgetful: { remembers: 0, mode: 'open', duplicates: 1, payments: 1 } },
  workload: ({ payments }) => [Array.from({ length: payments }, () => ({ f: 'pay' as const }))],
  faults: ({ duplicates }) => ({ duplication: duplicates }),
})

type View = ViewOf<typeof payments>
const tillOf = ({ nodes }: View) => nodes.till[0]!

const suiteWith = (options: RemedyOptions<Config>, ...others: Property<View>[]) =>
  suite(payments, [
    always<View>('charged once', (view) => tillOf(view).charges <= 1, options),
    sometimes<View>('charged', (view) => tillOf(view).charges > 0),
    ...others,
  ])

const adviceOf = async (...given: Parameters<typeof exhaust>) => (await exhaust(...given)).properties[0]!.advice

test('check, exhaust and a saved trace report the same verified fix', async () => {
  const made = suiteWith({ remedies: [{ remembers: 0 }, { remembers: 1 }] })
  const advice = await adviceOf(made)
  expect(advice).toMatchObject({
    status: 'fix',
    remedy: { patch: { remembers: 1 }, bound: { complete: true } },
    rejected: [],
  })
  expect(advice!.text).toMatch(/^Set remembers=1 \(now 0\)\. Rechecked .* in any reachable state/)
  const { targets, traces } = await check(made, { runs: 100 })
  expect(targets[0]!.properties[0]!.advice).toEqual(advice)
  expect(adviseAll(made, restoreSetting(made, traces[0]!)!, traces).get('charged once')).toEqual(advice)
})

test('the recheck keeps overridden fault budgets', async () => {
  const made = suiteWith({ remedies: [{ remembers: 1 }, { remembers: 2 }] })
  expect(await adviceOf(made, { faults: { duplication: 2 } })).toMatchObject({
    remedy: { patch: { remembers: 2 } },
    rejected: [{ patch: { remembers: 1 }, outcome: 'violated' }],
  })
})

test.each<[string, object, string, RegExp]>([
  ['removes the fault', { duplicates: 0 }, 'changes-scenario', /duplication budget/],
  ['removes the workload', { payments: 0 }, 'changes-scenario', /operations/],
  ['fails every operation', { mode: 'refuses', remembers: 1 }, 'vacuous', /pay client1#1 succeeds/],
  ['disables the behaviour', { mode: 'free' }, 'vacuous', /charge/],
  ['makes a handler throw', { mode: 'broken' }, 'invalid', /out of paper/],
  ['misspells a field', { remember: 1 }, 'invalid', /remembers/],
])('a remedy that %s is not a fix', async (_, patch, outcome, reason) => {
  const advice = await adviceOf(suiteWith({ remedies: [patch] }))
  expect(advice!.remedy).toBeUndefined()
  expect(advice!.rejected).toEqual([{ patch, outcome, reason: expect.stringMatching(reason) }])
})

test('a fix names the properties that it breaks', async () => {
  const all = finallyHolds<View>('every request counts', (view) => tillOf(view).charges === tillOf(view).requests)
  const advice = await adviceOf(suiteWith({ remedies: [{ remembers: 1 }] }, all))
  expect(advice!.text).toContain("This gives up 'every request counts'.")
})

test('a limitation is printed where no remedy passes, and nothing where none is declared', async () => {
  expect((await adviceOf(suiteWith({ limitation: 'requests have no id' })))!.text).toBe(
    'No known setting fixes this: requests have no id.',
  )
  expect(await adviceOf(suiteWith({}))).toBeUndefined()
})

test('a remedies function that throws does not cost the counterexample', async () => {
  const remedies = (): never => {
    throw new Error('no idea')
  }
  const { properties } = await exhaust(suiteWith({ remedies }))
  expect(properties[0]).toMatchObject({ verdict: 'invalid', counterexample: {}, advice: { status: 'unknown' } })
})

test('a stopped recheck reports no fix', async () => {
  const made = suiteWith({ remedies: [{ remembers: 1 }] })
  const { traces } = await exhaust(made)
  expect(adviseAll(made, { config: 'forgetful' }, traces, () => true).get('charged once')!.status).toBe('unknown')
})

test('liveness properties take remedies', async () => {
  const remedies = [{ remembers: 1 }, { mode: 'open' }] as const
  const made = suite(payments, [eventually<View>('paid', (view) => tillOf(view).charges > 0, { remedies })])
  expect(await adviceOf(made, { config: { mode: 'free' } })).toMatchObject({
    remedy: { patch: { mode: 'open' } },
    rejected: [{ outcome: 'violated' }],
  })
})

describe('a violation that random runs cannot find', () => {
  const { role, next, choose, setTimer, protocol } = vocabulary<{
    role: 'lock'
    timer: 'turn'
    config: { opensAt: number }
  }>()
  const Lock = Record({ turns: 0 })
  /** Each turn has a chance of one half to end the run, and the state space is infinite. */
  const dial = protocol({
    name: 'dial',
    roles: {
      lock: role({
        init: () => next(Lock(), setTimer('turn')),
        timeout: {
          turn: (state) =>
            choose({ right: next(state.set('turns', state.turns + 1), setTimer('turn')), wrong: next(Lock()) }),
        },
      }),
    },
    cluster: () => ({ lock: 1 }),
    configs: { short: { opensAt: 40 }, long: { opensAt: 60 }, never: { opensAt: -1 } },
    workload: () => [],
  })
  const shut = always<ViewOf<typeof dial>>('shut', ({ nodes, config }) => nodes.lock[0]!.turns !== config.opensAt, {
    refuted: { short: 'the code can be guessed' },
    remedies: [{ opensAt: 60 }, { opensAt: -1 }],
  })

  test('is rechecked by a search that goes beyond it', async () => {
    const { remedy, rejected } = (await adviceOf(suite(dial, [shut])))!
    expect(rejected).toMatchObject([{ patch: { opensAt: 60 }, outcome: 'violated' }])
    expect(remedy).toMatchObject({ config: 'never', bound: { complete: false } })
    expect(remedy!.bound.steps).toBeGreaterThan(40)
  })
})
