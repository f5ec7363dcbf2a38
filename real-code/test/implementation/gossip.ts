/** A replicated maximum, as a model for small implementations in tests. */
import { Record } from 'immutable'
import { vocabulary } from '../../../kernel/index.js'

const { role, next, send, setTimer, complete, protocol } = vocabulary<{
  role: 'replica'
  message: { type: 'gossip'; value: number }
  timer: 'gossip'
  operation: { f: 'write'; value: number }
}>()

const Replica = Record({ value: 0, writes: 0 })

const replica = role({
  init: () => next(Replica(), setTimer('gossip')),
  durable: ['value'],
  invoke: { write: (state, { id, value }) => next(state.set('value', Math.max(state.value, value)), complete(id)) },
  receive: { gossip: (state, { value }) => next(state.set('value', Math.max(state.value, value))) },
  timeout: {
    gossip: (state, { self, nodes }) =>
      next(
        state,
        ...nodes.replica.filter((to) => to !== self).map((to) => send(to, { type: 'gossip', value: state.value })),
        setTimer('gossip'),
      ),
  },
  recover: (state) => next(state, setTimer('gossip')),
})

export const gossip = protocol({
  name: 'gossip',
  roles: { replica },
  cluster: () => ({ replica: 2 }),
  configs: { pair: {} },
  workload: () => [[{ f: 'write', value: 2, at: 'replica1' }], [{ f: 'write', value: 1, at: 'replica2' }]],
  faults: { crash: 1, restart: 1 },
  bounds: { timeout: 2 },
  observers: {
    hasDecreased: {
      init: () => false,
      observe: (seen: boolean, { before, after }) => seen || after.value < before.value,
    },
    writes: { init: () => 0, observe: (_: number, { after }) => after.writes },
  },
})
