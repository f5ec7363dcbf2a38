/** The first worlds run while the first search pauses, in its copy of the model. */
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import type { TargetOutput } from '../../../runner/check/result.js'
import { fileWith, quickly } from '../run.js'

/** The configurations have enough orders of their requests to keep the first search going until its pause. */
const MODEL = `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
const Store = Record({ order: '' })
const log = protocol({
  name: 'log',
  roles: {
    front: role({ init: () => Store(), invoke: { add: (state, { id, item }) => next(state, send('store', { type: 'add', item }), complete(id)) } }),
    store: role({ init: () => Store(), receive: { add: (state, { item }) => next(state.set('order', state.order + item)) } }),
  },
  cluster: () => ({ front: 1, store: 1 }),
  configs: { small: { requests: 1 }, medium: { requests: 8 }, large: { requests: 9 } },
  fields: { requests: { about: 'the number of requests', least: 1 } },
  workload: ({ requests }) => Array.from({ length: requests }, (_, i) => [{ f: 'add', at: 'front', item: String.fromCharCode(97 + i) }]),
})
export const checks = suite(log, [always('has room', ({ nodes }) => nodes.store[0].order.length < 10)])
`

test('a bug of size is shown before any configuration has had a run', async () => {
  const cwd = dirname(fileWith(MODEL, 'model.mts'))
  const { code, stdout } = await quickly('check model.mts --quick --states 0 --no-database --workers 1 --json', { cwd })
  const targets = (JSON.parse(stdout).targets as TargetOutput[]).map(({ runs, verdict }) => `${runs} ${verdict}`)
  expect([code, ...targets]).toEqual([1, '0 unknown', '0 unknown', '0 unknown', '1 invalid'])
})

test('a property that is impure only in an early world does not pass', async () => {
  const collecting = `
const countLengths = ((seen) => (length) => seen.add(length).size)(new Set())
export const checks = suite(log, [always('has room', ({ nodes }) => countLengths(nodes.store[0].order.length) < 11)])
`
  const cwd = dirname(fileWith(MODEL.replace(/export const checks.*/, collecting), 'model.mts'))
  const { code, stdout } = await quickly('check model.mts --quick --states 0 --no-database --workers 1 --json', { cwd })
  const targets = JSON.parse(stdout).targets as TargetOutput[]
  // The direct runs of the world use a copy, so the named configurations still see a property that holds.
  expect([code, ...targets.map(({ verdict }) => verdict)]).toEqual([2, 'valid', 'valid', 'valid', 'unknown'])
  expect(targets.at(-1)).toMatchObject({
    runs: 0,
    world: {},
    properties: [{ reason: expect.stringContaining('its answer') }],
  })
})
