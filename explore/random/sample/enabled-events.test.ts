/** Compares the test of a single event with the full list of enabled events, on the states of random runs. */
import { expect, test } from 'vitest'
import type { AnyProtocol, SystemOptions } from '../../../kernel/index.js'
import { isEnabled } from '../../../kernel/system/enabled.js'
import { dispatcher, greeting, hasty, lease } from '../../../test/protocols/faults.js'
import { counters, stream } from '../../../test/protocols/minimal.js'
import { Sampler } from './sampler.js'

const NETWORK_FAULTS = { loss: 1, duplication: 1, crash: 1, restart: 1 }

test.each<[string, AnyProtocol, SystemOptions]>([
  ['network and node faults', counters({ ...NETWORK_FAULTS, partition: 1, pause: 1 }, { giveUp: 1 }), {}],
  ['a FIFO network', stream(4, { order: 'fifo' }, NETWORK_FAULTS), {}],
  ['gray nodes', dispatcher(), { faults: { gray: 1, loss: 1, crash: 1 } }],
  ['clocks', lease(), { faults: { clock: 2, pause: 1 } }],
  ['disks', hasty(false), { faults: { crash: 1, restart: 1, unsynced: 1 } }],
  ['partitions', greeting(['split', 'bridge', 'one-way']), { faults: { partition: 2, heal: 1 } }],
])('isEnabled agrees with the list for %s', (_, protocol, options) => {
  const sampler = new Sampler(protocol, [], options)
  const { system } = sampler
  const states = Array.from({ length: 20 }, (_, run) => sampler.runAt(1, run, 25).states).flat()
  const lists = states.map((state) => {
    const events: number[] = []
    system.enabled(state, events, events)
    return [...new Set(events)].sort()
  })
  const everEnabled = [...new Set(lists.flat())].sort()
  expect(everEnabled.length).toBeGreaterThan(2)
  expect(states.map((state) => everEnabled.filter((event) => isEnabled(system, state, event)))).toEqual(lists)
})
