/** Configurations of a ZooKeeper ensemble. */
import type { Fields } from '../../kernel/index.js'
import {
  homeServer,
  type RegisterConfig,
  readAt,
  registerFields,
  registerScenario,
  writeAt,
} from '../shared/replicated-register.js'

export interface Config extends RegisterConfig {
  /** The operation before each read: none, a `sync`, or a write that changes no value. */
  reads: 'local' | 'sync' | 'after-write'
}

const followerReads: Config = {
  servers: 3,
  reads: 'local',
  clients: [[writeAt('server1', 1)], [readAt('server2'), readAt('server2')]],
  faults: {},
  timeouts: 0,
}
const failover: Config = { ...followerReads, clients: [[writeAt('server2', 1)], [readAt('server1')]], timeouts: 1 }

export const configs = {
  'follower-reads': followerReads,
  sync: { ...followerReads, reads: 'sync' },
  'sync-failover': { ...failover, reads: 'sync' },
  'read-after-write': { ...failover, reads: 'after-write', clients: [[writeAt('server1', 1)], [readAt('server2')]] },
  crash: { ...failover, clients: [[writeAt('server1', 1)]], faults: { crash: 1, restart: 1 } },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  ...registerFields(),
  reads: {
    about: 'whether a read is answered at once, after a sync, or after a write of the same session',
    values: ['local', 'sync', 'after-write'],
  },
}

/** A real session that changes servers carries its last zxid along. Without that, the model would report false anomalies. */
export function conflict(config: Config): string | undefined {
  const roaming = config.clients.find((requests) => requests.length > 1 && homeServer(requests) === undefined)
  return roaming === undefined
    ? registerScenario.conflict(config)
    : `expected all operations of a client at the same server, as in one session, got ${JSON.stringify(roaming)}`
}
