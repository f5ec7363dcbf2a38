/** What the configurations of a suite share in a quick check, and what each of them keeps. */
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, fileWith } from '../../test/cli/run.js'
import { withDefaults } from '../options/library-call.js'
import { CHECK_OPTIONS } from './options.js'
import { checkPlan } from './plan.js'
import { plannedTargets } from './planned-targets.js'

/** Only the last of many configurations has a bug, and it shows only at a deadline far beyond the horizon. */
const LEASE = `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'

const { role, next, send, setTimer, protocol } = vocabulary<any>()
const Lease = Record({ until: 0 })
const holder = role({
  init: () => next(Lease(), setTimer('ask')),
  timeout: { ask: (state) => next(state, send('granter', { type: 'ask' })) },
  receive: { grant: (state, { until }, { now, config }) => next(state.set('until', config.extends && now === until - 1 ? until + 1 : until)) },
})
const granter = role({
  init: () => Lease(),
  receive: {
    ask: (state, { from }, { now, config: { ttl } }) =>
      now >= state.until ? next(state.set('until', now + ttl), send(from, { type: 'grant', until: now + ttl })) : next(state),
  },
})
const correct = Array.from({ length: 12 }, (_, i) => ['correct-' + i, { holders: 2, ttl: 5, extends: false }])
const lease = protocol({
  name: 'lease',
  roles: { holder, granter },
  cluster: ({ holders }) => ({ holder: holders, granter: 1 }),
  configs: { ...Object.fromEntries(correct), late: { holders: 3, ttl: 20, extends: true } },
  workload: () => [],
  clock: { horizon: 3 },
  faults: () => ({ loss: 1 }),
})
export const checks = suite(lease, [always('one holder', ({ nodes, time }) => nodes.holder.filter(({ until }) => until > time).length <= 1)])
`

test('without a general configuration, each keeps its whole search past deadlines', async () => {
  const cwd = dirname(fileWith(LEASE, 'lease.ts'))
  const { code, stdout } = await faultline('check lease.ts --quick --workers 1 --no-database', { cwd })
  expect([code, stdout]).toEqual([1, expect.stringContaining("lease (late) violates 'one holder'")])
})

test('the work on liveness and on the comparison with the base does not grow with the number of configurations', async () => {
  const file = fileWith(LEASE, 'lease.ts')
  const sharesOf = async (flags: object): Promise<number[]> => {
    const plan = await checkPlan([file], withDefaults(CHECK_OPTIONS, { database: false, ...flags }))
    return plannedTargets(plan).map((each) => each.plan.quickShare ?? 1)
  }
  expect((await sharesOf({ quick: true })).reduce((sum, share) => sum + share)).toBeCloseTo(4)
  expect(await sharesOf({ quick: true, config: 'late' })).toEqual([1])
  expect(new Set([...(await sharesOf({})), ...(await sharesOf({ quick: true, states: 500 }))])).toEqual(new Set([1]))
})
