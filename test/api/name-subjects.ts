/** The entry points of the package, and small valid arguments for their functions. */
import { Record } from 'immutable'
import * as api from '../../api/index.js'
import * as vitest from '../../api/vitest.js'
import * as history from '../../checkers/history/index.js'
import * as checkers from '../../checkers/index.js'
import * as root from '../../index.js'
import * as machine from '../../kernel/machine/index.js'
import * as properties from '../../properties/index.js'
import * as implementation from '../../real-code/implementation/index.js'
import * as simulation from '../../real-code/simulation/index.js'

export const entries = { root, history, checkers, properties, machine, api, simulation, implementation, vitest }

/** What a caller without a type checker sees. */
export interface Untyped {
  (...args: unknown[]): Untyped
  new (...args: unknown[]): object
  readonly [name: string]: Untyped
}

export const untyped = (value: unknown): Untyped => value as Untyped

export const WRITE_SKEW: history.History = [
  ['x', 'y'],
  ['y', 'x'],
].flatMap(([read, written], process) =>
  (['invoke', 'ok'] as const).map((type) => ({
    process,
    type,
    f: 'txn',
    value: [
      ['r', read!, null],
      ['w', written!, 1],
    ],
  })),
)

export const words = untyped(root.vocabulary())
const { role, next, send, setTimer, protocol } = words
const Bank = Record({ charges: 0 })

export const definition = {
  name: 'payments',
  roles: {
    shop: role!({
      init: () => next!(Record({})(), setTimer!('retry')),
      timeout: { retry: (state: unknown) => next!(state, send!('bank', { type: 'charge' })) },
    }),
    bank: role!({ init: () => Bank(), receive: { charge: () => next!(Bank({ charges: 1 })) } }),
  },
  cluster: () => ({ shop: 1, bank: 1 }),
  configs: { small: { retries: 1 } },
  workload: () => [],
}
export const payments = protocol!(definition)

export const machineDefinition = {
  name: 'toggle',
  configs: { small: {} },
  init: () => ({ on: false }),
  actions: () => ({ Flip: ({ on }: { on: boolean }) => ({ on: !on }) }),
}
export const machineWords = untyped(machine.variables(() => ({ on: machine.oneOf(false, true) })))
export const toggle = machineWords.machine!(machineDefinition)
