/** A wait that is one tick too short fails only if a message takes its longest delay. Random leaps miss so narrow a window. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check } from '../../api/index.js'
import { type Faults, type ViewOf, vocabulary } from '../../kernel/index.js'
import { always, suite } from '../../properties/kinds/index.js'

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'owner' | 'reader'
  message: { type: 'ask' } | { type: 'grant' }
  timer: 'ask' | 'close' | 'write'
}>()
const Owner = Record({ closedAt: -1, hasWritten: false })
const Reader = Record({ until: 0 })
const MAX_DELAY = 250
const LEASE = 6_000

interface Setting {
  readonly horizon: number
  readonly readers: number
  readonly faults: Faults
}

/** A reader's lease starts when it arrives. The owner stops granting leases, and writes `wait` ticks later. */
function leases({ horizon, readers, faults }: Setting, wait: number) {
  const owner = role({
    reliable: true,
    init: () => next(Owner(), setTimer('close')),
    receive: {
      ask: (state, { from }) => (state.closedAt < 0 ? next(state, send(from, { type: 'grant' })) : next(state)),
    },
    timeout: {
      close: (state, { now }) => next(state.set('closedAt', now), setTimer('write')),
      write: (state, { now }) =>
        now < state.closedAt + wait ? next(state, setTimer('write')) : next(state.set('hasWritten', true)),
    },
  })
  const reader = role({
    init: () => next(Reader(), setTimer('ask')),
    receive: { grant: (_, _message, { now }) => next(Reader({ until: now + LEASE })) },
    timeout: { ask: (state) => next(state, send('owner', { type: 'ask' }), setTimer('ask')) },
  })
  const model = protocol({
    name: 'leases',
    roles: { owner, reader },
    cluster: () => ({ owner: 1, reader: readers }),
    configs: { only: {} },
    workload: () => [],
    clock: { horizon, maxDelay: MAX_DELAY },
    faults,
    bounds: { timeout: 4 },
  })
  const isSafe = ({ nodes, time }: ViewOf<typeof model>): boolean =>
    !nodes.owner[0]!.hasWritten || nodes.reader.every(({ until }) => until <= time)
  return suite(model, [always('no lease outlasts the write', isSafe)], { worlds: false })
}

const MANY_FAULTS = { crash: 1, restart: 1, loss: 1, duplication: 1, partition: 1 }

test.each([
  ['every deadline lies inside a horizon that is too far to prove', { horizon: 1_000_000, readers: 1, faults: {} }],
  ['faults use up the search that follows the deadlines', { horizon: 2, readers: 2, faults: MANY_FAULTS }],
])('only the short wait fails if %s', async (_, setting) => {
  const verdictWith = async (wait: number) =>
    (await check(leases(setting, wait), { runs: 20, guided: 0, states: 2_000, workers: 1 })).verdict
  expect(await verdictWith(LEASE + MAX_DELAY - 1)).toBe('invalid')
  expect(await verdictWith(LEASE + MAX_DELAY)).toBe('valid')
})
