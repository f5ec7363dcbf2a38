/** Configurations of an etcd cluster. */
import type { Fields } from '../../kernel/index.js'
import { type RegisterConfig, readAt, registerFields, writeAt } from '../shared/replicated-register.js'

export interface Config extends RegisterConfig {
  reads: 'linearizable' | 'serializable'
}

const linearizable: Config = {
  servers: 3,
  reads: 'linearizable',
  clients: [[writeAt('server1', 1)], [readAt('server2')]],
  faults: {},
  timeouts: 0,
}
const writeThenRead = [[writeAt('server1', 1), readAt('server2')]]

export const configs = {
  linearizable,
  serializable: { ...linearizable, reads: 'serializable' },
  'serializable-other-member': { ...linearizable, reads: 'serializable', clients: writeThenRead },
  failover: { ...linearizable, clients: writeThenRead, timeouts: 1 },
  loss: { ...linearizable, clients: writeThenRead, faults: { loss: 1 } },
  restart: { ...linearizable, faults: { crash: 1, restart: 1 } },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  ...registerFields({ loss: 1 }),
  reads: {
    about: "whether a read is confirmed by a quorum, or answered at once from the member's own store",
    values: ['linearizable', 'serializable'],
  },
}
