/** Configurations of Multi-Paxos. */
import { everyFault } from '../shared/faults.js'
import { type RegisterConfig, readAt, writeAt } from '../shared/replicated-register.js'

const failover: RegisterConfig = {
  servers: 3,
  clients: [[writeAt('server1', 1)], [readAt('server2')]],
  faults: {},
  timeouts: 1,
}

const general: RegisterConfig = {
  servers: 3,
  clients: ['server1', 'server2', 'server3'].map((at, i) => [
    writeAt(at, i + 1),
    readAt(at),
    writeAt(at, i + 4),
    readAt(at),
  ]),
  faults: everyFault,
  timeouts: 4,
}

/** With four servers, half of them are no majority, and a candidate combines two promises. */
export const generalConfigs = { general, 'general-four': { ...general, servers: 4 } }

export const configs = {
  failover,
  'stable-leader': {
    ...failover,
    clients: [[writeAt('server1', 1), readAt('server1')], [writeAt('server1', 2)]],
    faults: { loss: 1 },
    timeouts: 0,
  },
  restart: { ...failover, clients: [[writeAt('server1', 1)]], faults: { crash: 1, restart: 1 } },
  ...generalConfigs,
} satisfies Record<string, RegisterConfig>
