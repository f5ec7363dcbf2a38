/** A search that is complete only up to the clock's horizon does not show that nothing requires an inherited property. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check } from '../../api/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { always, leadsTo, suite } from '../../properties/kinds/index.js'

const { role, next, setTimer, protocol, variant } = vocabulary<{
  role: 'worker'
  timer: 'start' | 'finish'
  config: { isUrgent: boolean }
}>()
const Worker = Record({ status: 'idle' })
const start = (state: ReturnType<typeof Worker>) => next(state.set('status', 'busy'), setTimer('finish'))

const base = protocol({
  name: 'job',
  roles: {
    worker: role({
      init: () => next(Worker(), setTimer('start')),
      timeout: { start, finish: (state) => next(state.set('status', 'done')) },
    }),
  },
  cluster: () => ({ worker: 1 }),
  configs: { urgent: { isUrgent: true }, routine: { isUrgent: false } },
  workload: () => [],
  clock: { horizon: 2 },
})
const has =
  (...statuses: string[]) =>
  ({ nodes }: ViewOf<typeof base>): boolean =>
    statuses.includes(nodes.worker[0]!.status)
const { properties } = suite(base, [
  always('the status is known', has('idle', 'busy', 'done', 'dropped')),
  leadsTo('a started job ends', has('busy'), has('done')),
])

/** The variant drops a routine job, unless it `isLate`. It then starts the job, and never finishes it. */
function checkDropping(isLate: (now: number) => boolean) {
  const dropping = variant(base, 'dropping', {
    worker: {
      timeout: {
        start: (state, { config, now }) =>
          config.isUrgent ? start(state) : next(state.set('status', isLate(now) ? 'busy' : 'dropped')),
      },
    },
  })
  return check(suite(dropping, properties as never, { worlds: false }), { runs: 20, guided: 0, workers: 1 })
}

test('a property that no time requires is forgiven', async () => {
  expect((await checkDropping(() => false)).verdict).toBe('valid')
})

test('a property that only a time beyond the horizon requires is unknown', async () => {
  const { verdict, targets } = await checkDropping((now) => now >= 100)
  expect(verdict).toBe('unknown')
  expect(targets[1]!.properties[1]).toMatchObject({ name: 'a started job ends', verdict: 'unknown', cause: 'vacuous' })
})
