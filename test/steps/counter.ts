/** A replica that counts the increments that it receives, and a machine that specifies it. */
import { Record, Set } from 'immutable'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { oneOf, range, variables } from '../../kernel/machine/index.js'

const { role, next, send, protocol } = vocabulary<{
  role: 'source' | 'replica'
  message: { type: 'add'; id: number }
  config: { faults: { crash?: number; restart?: number; duplication?: number } }
}>()

const Replica = Record({ count: 0, seen: Set<number>(), phase: 'idle', spare: 0 })

export const counting = protocol({
  name: 'counting',
  roles: {
    source: role({
      init: () => next(Record({})(), ...[1, 2].map((id) => send('replica', { type: 'add', id }))),
      reliable: true,
    }),
    replica: role({
      init: () => Replica(),
      durable: ['seen'],
      receive: {
        add: (state, { id }) => next(state.merge({ count: state.count + 1, seen: state.seen.add(id), phase: 'busy' })),
      },
    }),
  },
  cluster: () => ({ source: 1, replica: 1 }),
  configs: { calm: { faults: {} }, crash: { faults: { crash: 1, restart: 1 } }, twice: { faults: { duplication: 1 } } },
  workload: () => [],
  faults: ({ faults }) => faults,
})

export type View = ViewOf<typeof counting>

export const counter = variables(() => ({ n: oneOf(...range(0, 2)) })).machine({
  name: 'counter',
  configs: { only: {} },
  init: () => ({ n: 0 }),
  constraint:
    () =>
    ({ n }) =>
      n < 1,
  actions: () => ({ Add: ({ n }) => n < 2 && { n: n + 1 }, Halve: ({ n }) => n === 2 && { n: 1 } }),
})
