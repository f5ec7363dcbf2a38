/** Configurations of a KRaft controller quorum. */
import { type RegisterConfig, readAt, writeAt } from '../shared/replicated-register.js'

const steady: RegisterConfig = {
  servers: 3,
  clients: [[writeAt('server1', 1)], [readAt('server2'), readAt('server2')]],
  faults: {},
  timeouts: 0,
}

export const configs = {
  steady,
  failover: { ...steady, clients: [[writeAt('server1', 1)]], timeouts: 1 },
  restart: { ...steady, clients: [[writeAt('server1', 1), writeAt('server1', 2)]], faults: { crash: 1, restart: 1 } },
} satisfies Record<string, RegisterConfig>
