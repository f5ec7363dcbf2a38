/** A till that must charge once for an order, although the request may be repeated and the till may crash. */
import { Record } from 'immutable'
import { always, type Faults, type ViewOf, vocabulary } from '../../index.js'

export interface TillConfig {
  readonly checksSeen: boolean
  readonly faults: Faults
  readonly timeouts: number
}

export const tillVocabulary = vocabulary<{
  role: 'shop' | 'till'
  message: { type: 'charge' }
  operation: { f: 'pay' }
  timer: 'retry'
  config: TillConfig
}>()
const { role, next, send, setTimer, complete, protocol } = tillVocabulary

const Shop = Record({})
const Till = Record({ seen: false, charges: 0, hasRestarted: false })

export const tillWith = (durable: readonly ('seen' | 'charges')[], config: Partial<TillConfig> = {}) =>
  protocol({
    name: 'till',
    roles: {
      shop: role({
        init: () => Shop(),
        reliable: true,
        invoke: {
          pay: (state, { id }) => next(state, send('till', { type: 'charge' }), setTimer('retry'), complete(id)),
        },
        timeout: { retry: (state) => next(state, send('till', { type: 'charge' })) },
      }),
      till: role({
        init: () => Till(),
        durable,
        recover: (state) => next(state.set('hasRestarted', true)),
        receive: {
          charge: (state, _, { config: { checksSeen } }) =>
            next(checksSeen && state.seen ? state : state.merge({ seen: true, charges: state.charges + 1 })),
        },
      }),
    },
    cluster: () => ({ shop: 1, till: 1 }),
    configs: { usual: { checksSeen: true, faults: { crash: 1, restart: 1, duplication: 1 }, timeouts: 1, ...config } },
    workload: () => [[{ f: 'pay' }]],
    faults: ({ faults }) => faults,
    bounds: ({ timeouts }) => ({ timeout: timeouts }),
  })

export const till = tillWith(['seen', 'charges'])

export type TillView = ViewOf<typeof till>

export const chargesOf = ({ nodes }: TillView): number => nodes.till[0]!.charges

export const chargesOnce = always<TillView>('charges once', (view) => chargesOf(view) <= 1)
