/** Configuration type and named configurations for the wallet. */
import type { Fields } from '../../kernel/index.js'
import { clientsValidator } from '../shared/clients.js'

export type Request = { f: 'add'; value: number } | { f: 'read' }

export interface Config {
  /** The initial balance in rupees, which the user has already seen. */
  balance: number
  /**
   * The replica that an app uses. `any`: any replica, as with eventual consistency. `sticky`: always the same one, the
   * tutorial's workaround. `leader`: all apps use one replica, so reads are linearizable.
   */
  routing: 'any' | 'sticky' | 'leader'
  /** Scope of the idempotency key: the whole top-up with its retries, or a single attempt. */
  key: 'of the wish' | 'of the try'
  /** Number of times the user retries after seeing a stale balance. */
  retries: number
  /** Whether the user may check the balance before the top-up is acknowledged. */
  impatient: boolean
  /** The operations of each user, on a separate app. All apps share one wallet. */
  apps: readonly (readonly Request[])[]
}

const anyReplica: Config = {
  balance: 350,
  routing: 'any',
  key: 'of the try',
  retries: 1,
  impatient: false,
  apps: [[{ f: 'add', value: 150 }, { f: 'read' }], [{ f: 'read' }]],
}
const linearizable: Config = { ...anyReplica, routing: 'leader' }

export const configs = {
  'any-replica': anyReplica,
  linearizable,
  'linearizable-slow-answer': { ...linearizable, impatient: true },
  sticky: { ...anyReplica, routing: 'sticky' },
  'idempotency-key': { ...anyReplica, key: 'of the wish', impatient: true },
  'linearizable-with-key': { ...linearizable, key: 'of the wish', impatient: true },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  balance: { about: 'the initial balance', least: 0, tried: 500 },
  routing: { about: 'the replica that an app uses: any, its own, or the leader', values: ['any', 'sticky', 'leader'] },
  key: {
    about: 'scope of the idempotency key: the whole top-up (of the wish) or one attempt (of the try)',
    values: ['of the wish', 'of the try'],
  },
  retries: { about: 'number of times a user retries after seeing a stale balance', least: 0, tried: 2 },
  impatient: { about: 'let users check the balance before the top-up is acknowledged', values: [true, false] },
  apps: {
    about: 'the operations of each user, each on a separate app',
    tried: [[[{ f: 'add', value: 50 }], [{ f: 'read' }]], [[{ f: 'add', value: 50 }, { f: 'read' }]]],
    flaw: clientsValidator({ add: { value: 'number' }, read: {} }),
  },
}
