/**
 * Redis Sentinel failover: replication is asynchronous, and sentinels elect a leader that promotes a replica.
 *
 * Source: Redis documentation, "High availability with Redis Sentinel" (SDOWN and ODOWN, epochs, elections, replica
 * selection, configuration propagation) and "Redis replication".
 * Faithful: one vote per sentinel and epoch, durable before it is sent; a quorum declares the master down, and a
 * majority elects the leader; the replica with the greatest offset is promoted; the configuration with the later epoch
 * wins; an old master continues until it is reconfigured; a replica that cannot resume copies its master's whole data
 * set, even if the master restarted with less: empty, from a snapshot, or from an unsynced append-only file.
 * For omissions and differences from the source, see `faultline list sentinel-failover --verbose`.
 * Assumes: reliable FIFO links; a crash is a power loss, and a second one may lose recent writes that survived the
 * first; faults and the number of timeouts are those of the configuration.
 */

import { nodeAt } from '../shared/requests.js'
import { library, storage } from './clients.js'
import { configs, conflict, fields, type Request, simplerConfigs } from './configs.js'
import { acknowledged, illegalTransitions, leaders, wroteAlone } from './observers.js'
import { mayContinue, redis } from './redis.js'
import { pick, sentinel } from './sentinel.js'
import { protocol } from './state.js'

const asksSentinels = (requests: readonly Request[]) => requests.every(({ at }) => at === undefined)

export const sentinelFailover = protocol({
  name: 'sentinel-failover',
  source: 'Redis documentation, "High availability with Redis Sentinel" and "Redis replication"',
  roles: { redis, sentinel, library, storage },
  rules: {
    majority: (sentinels) => Math.floor(sentinels / 2) + 1,
    hasVote: ({ votedIn }, epoch) => votedIn < epoch,
    isNewer: (offered, own) => offered.epoch > own.epoch,
    pick,
    mayContinue,
  },
  cluster: ({ instances, sentinels, sentinelsDown = 0, clients, storage }) => ({
    redis: instances,
    sentinel: sentinels - sentinelsDown,
    library: clients.filter(asksSentinels).length,
    storage: storage === 'none' ? 0 : 1,
  }),
  configs,
  fields,
  conflict,
  workload: ({ clients }) => {
    const sentinelClients = clients.filter(asksSentinels)
    const nameOf = (requests: readonly Request[]) =>
      nodeAt('library', sentinelClients.indexOf(requests), sentinelClients.length)
    return clients.map((requests) =>
      asksSentinels(requests) ? requests.map((request) => ({ ...request, at: nameOf(requests) })) : requests,
    )
  },
  // Replication is asynchronous, so a failover already loses the writes that a replica has not received. Sentinels
  // announce a new configuration once, where real ones repeat it, so those messages must arrive.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ timeouts, giveUp }) => ({ timeout: timeouts, giveUp }),
  network: { order: 'fifo' },
  simpler: { configs: simplerConfigs, listedOnly: true },
  observers: { leaders, acknowledged, misdeeds: illegalTransitions, wroteAlone },
})
