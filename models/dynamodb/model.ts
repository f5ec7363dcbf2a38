/**
 * DynamoDB, the service: a leader with a lease for each partition, and last-writer-wins between the regions of a global
 * table. `dynamo-store` is the leaderless Dynamo of 2007, a different system.
 *
 * Source: Elhemali et al., "Amazon DynamoDB: A Scalable, Predictably Performant, and Fully Managed NoSQL Database Service"
 *   (2022), on replication groups; DynamoDB Developer Guide, "Global tables: How it works".
 * Faithful: only the leader serves writes and strongly consistent reads; a write is acknowledged once a quorum has logged
 *   it; any replica serves eventually consistent reads; a new leader waits for the old lease to expire; every region of a
 *   global table accepts writes, and replicates them asynchronously.
 * For omissions and differences from the source, see `faultline list dynamodb --verbose`.
 * Assumes: textbook Multi-Paxos on whole logs, as the paper gives no details; exact clocks; the replicas campaign in turn,
 *   and the lease of ballot n is tick n, the last one without end; last-writer-wins compares version numbers, where the
 *   service makes a best effort to find the last writer; connections are FIFO and lossless.
 */
import { findUnknownNode, idsOf } from '../shared/requests.js'
import { writeOf } from '../stores/registers.js'
import { type Config, configs, fields } from './configs.js'
import { putInRegion, replicate } from './global-table.js'
import { accept, accepted, campaign, get, prepare, promise, put, readLocally } from './replication-group.js'
import { type Context, next, protocol, Replica, role, send, setTimer } from './state.js'

export { NO_LEASE } from './replication-group.js'

const REPLICAS = 3
const electionsIn = ({ table, elections }: Config): number => (table === 'regional' ? elections : 0)

function electionTimer({ nodes, self, config }: Context) {
  const ballot = nodes.replica.indexOf(self)
  return ballot > 0 && ballot <= electionsIn(config) ? [setTimer('election')] : []
}

const replica = role({
  init: (context: Context) =>
    next(
      Replica({ phase: context.self === context.nodes.replica[0] ? 'leading' : 'following' }),
      ...electionTimer(context),
    ),
  durable: ['ballot', 'phase', 'log', 'logBallot', 'applied', 'stamps'],
  invoke: {
    read: (state, { id: op, key = '' }, context) => {
      const { table, consistentRead } = context.config
      if (table === 'global' || !consistentRead) return readLocally(state, op, key)
      const leader = context.nodes.replica[state.ballot]!
      return leader === context.self
        ? get(state, { op, key }, context)
        : next(state, send(leader, { type: 'get', op, key }))
    },
    write: (state, request, context) => {
      const write = writeOf(request)
      if (context.config.table === 'global') return putInRegion(state, write, context)
      const leader = context.nodes.replica[state.ballot]!
      return leader === context.self
        ? put(state, { write }, context)
        : next(state, send(leader, { type: 'put', write }))
    },
  },
  receive: { get, put, prepare, promise, accept, accepted, replicate },
  timeout: { election: campaign },
  recover: (state, context) => next(state, ...electionTimer(context)),
})

export const dynamoDb = protocol({
  name: 'dynamodb',
  source:
    'Elhemali et al., "Amazon DynamoDB: A Scalable, Predictably Performant, and Fully Managed NoSQL Database Service" (2022); ' +
    'DynamoDB Developer Guide, "Global tables: How it works"',
  roles: { replica },
  rules: { holdsLease: (ballot, now) => now === ballot, wins: (incoming, local) => incoming > local },
  cluster: () => ({ replica: REPLICAS }),
  configs,
  fields,
  conflict: ({ clients }) => findUnknownNode(clients, idsOf('replica', REPLICAS)),
  workload: ({ clients }) => clients,
  network: { order: 'fifo' },
  clock: (config) => ({ horizon: electionsIn(config) }),
  // A region of a global table replicates from a durable stream, which the model leaves out: it sends each write once.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  simpler: { operations: 'optional', listedOnly: true },
})
