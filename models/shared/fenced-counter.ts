/** The resource that lock models protect: a counter that workers increment by a read and a write, with fencing tokens. */
import { Record } from 'immutable'
import { type Fields, vocabulary } from '../../kernel/index.js'
import { idsOf } from './requests.js'

export interface LockConfig {
  workers: number
  expiries: number
  fencing: boolean
}

export const lockFields: Fields<LockConfig> = {
  workers: { about: 'number of workers, each of which increments the counter once', least: 2, tried: 3 },
  expiries: { about: 'how many workers may lose their session or lease while they still run', least: 0, tried: 2 },
  fencing: { about: 'the storage rejects a token below the highest that it has seen', values: [false, true] },
}

/** The parts of a protocol definition that follow from a `LockConfig`. */
export const lockScenario = {
  cluster: ({ workers }: LockConfig) => ({ worker: workers, service: 1, storage: 1 }),
  workload: ({ workers }: LockConfig) => idsOf('worker', workers).map((at) => [{ f: 'increment' as const, at }]),
  bounds: ({ expiries }: LockConfig) => ({ timeout: expiries }),
}

export type CounterMessage =
  | { type: 'load'; token: number }
  | { type: 'loaded'; value: number }
  | { type: 'store'; token: number; value: number }
  | { type: 'stored' }
  | { type: 'fenced' }

const { role, next, send } = vocabulary<{ role: 'storage'; message: CounterMessage; config: LockConfig }>()

/** `stores` counts accepted writes, so it exceeds `value` once an update is lost. */
const Counter = Record({ value: 0, stores: 0, token: 0 })

/** Reads raise the token too. Otherwise an old holder could still write between the new holder's read and write. */
export const counterStorage = role({
  init: () => Counter(),
  reliable: true,
  receive: {
    load: (state, { from, token }, { config }) =>
      config.fencing && token < state.token
        ? next(state, send(from, { type: 'fenced' }))
        : next(config.fencing ? state.set('token', token) : state, send(from, { type: 'loaded', value: state.value })),
    store: (state, { from, token, value }, { config }) =>
      config.fencing && token < state.token
        ? next(state, send(from, { type: 'fenced' }))
        : next(state.merge({ value, stores: state.stores + 1 }), send(from, { type: 'stored' })),
  },
})
