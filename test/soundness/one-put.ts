/** A tiny protocol for tests of variants: a client sends a number to a store, which acknowledges it. */
import { Record } from 'immutable'
import { type ViewOf, vocabulary, vocabularyOf } from '../../kernel/index.js'

interface Words {
  role: 'writer' | 'store'
  message: { type: 'put'; value: number } | { type: 'stored' }
  config: { value: number; crashes: number }
}

const { role, next, send, protocol } = vocabulary<Words>()

export const base = protocol({
  name: 'one-put',
  roles: {
    writer: role({
      reliable: true,
      init: ({ config }) =>
        next(Record({ isAcknowledged: false })(), send('store', { type: 'put', value: config.value })),
      receive: { stored: (state) => next(state.set('isAcknowledged', true)) },
    }),
    store: role({
      init: () => Record({ value: 0 })(),
      durable: ['value'],
      receive: { put: (state, { from, value }) => next(state.set('value', value), send(from, { type: 'stored' })) },
    }),
  },
  cluster: () => ({ writer: 1, store: 1 }),
  configs: {
    calm: { value: 1, crashes: 0 },
    large: { value: 500, crashes: 0 },
    crashing: { value: 1, crashes: 1 },
  },
  workload: () => [],
  faults: ({ crashes }) => ({ crash: crashes, restart: crashes }),
})

export const words = vocabularyOf(base)
export type View = ViewOf<typeof base>

export const storedValueOf = ({ nodes }: View): number => nodes.store[0]!.value

export const keepsAcknowledged = (view: View): boolean =>
  !view.nodes.writer[0]!.isAcknowledged || storedValueOf(view) > 0
