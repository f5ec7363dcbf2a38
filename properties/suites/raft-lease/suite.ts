/** Guarantees of Raft with leases under bounded clock skew, and the planted bug that violates them. */
import type { ViewOf } from '../../../kernel/index.js'
import { at, type Lease, leaseIgnoresSkew, raftWithLeases, read, write } from '../../../models/raft/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import { raftReplica } from '../../oracles/replicated-log.js'
import { safety } from '../raft/invariants.js'

type View = ViewOf<typeof raftWithLeases>
type Config = View['config']

/** An early election timer is only reset, so electing a second leader takes many timeouts. */
const mayElectSuccessor = ({ servers, timeouts }: Config): boolean => servers > 1 && timeouts > 20
const readsFromLease = (config: Config): boolean =>
  mayElectSuccessor(config) && config.reads === 'read-index' && config.noOp && config.access === 'direct'

/** The clock horizon is just long enough for a lease to expire. */
const threeTicks: Lease = { electionTimeout: 3, assumedSkew: 1, skew: 1, prompt: true, horizon: 3 }
const oneTick: Lease = { electionTimeout: 1, assumedSkew: 1, skew: 1, prompt: true, horizon: 1 }
const slow = { ...threeTicks, assumedSkew: 2, skew: 2 }
const oneRead = [at('server1', read), []]
const readAndWrite = [at('server1', read), at('server2', write(1))]
const LEASE_READ_IN_OLD_TERM = 'a leader answers a read from its lease, while another server is in a later term'

const levels = consistencyLattice<View>(({ clients, lease, faults: { clock = 0 } }) => {
  if (!clients.some((requests) => requests.some(({ f }) => f === 'read'))) return undefined
  // The actual skew may exceed the bound that leases assume.
  const isKept = lease === undefined || clock === 0 || lease.skew <= lease.assumedSkew
  return isKept ? { strongest: ['linearizable'] } : null
})

const progress = catchesUp<View>({
  role: 'server',
  describe: raftReplica,
  // Without a no-op, a new leader neither commits nor overwrites the entries of earlier terms.
  only: ({ faults, noOp }) => noOp && deliversEverything(faults),
  ignoredTimers: ['election', 'heartbeat', 'retry'],
})

export const raftLeaseSuite = catalogueSuite(
  raftWithLeases,
  [
    ...safety,
    ...levels,
    progress,
    sometimes('a leader is replaced', ({ observers }) => observers.elected.size > 1, { only: mayElectSuccessor }),
    sometimes('a leader answers a read from its lease', ({ observers }) => observers.leaseRead !== null, {
      only: readsFromLease,
    }),
    sometimes(
      LEASE_READ_IN_OLD_TERM,
      ({ observers: { leaseRead }, nodes }) =>
        leaseRead !== null && nodes.server.some(({ currentTerm }) => currentTerm > leaseRead.term),
      { only: readsFromLease },
    ),
    sometimes(
      'a server that heard a leader has waited, and begins an election',
      ({ nodes }) => nodes.server.some(({ role, heardAt }) => role === 'candidate' && heardAt !== null),
      { title: 'a server that has heard from a leader starts an election', only: mayElectSuccessor },
    ),
  ],
  {
    summary:
      'leader leases: reads are linearizable while clock skew stays within the assumed bound, and stale without a margin for it',
    exhaustive: {
      'one-read': {
        fields: { refusals: false, lease: threeTicks, clients: oneRead },
        faults: { timeout: 2, clock: 1 },
        symmetry: true,
        without: [LEASE_READ_IN_OLD_TERM],
      },
      'one-restart': {
        config: 'restarts',
        fields: { refusals: false, lease: threeTicks, clients: oneRead },
        faults: { timeout: 2, clock: 0, crash: 1, restart: 1 },
        symmetry: true,
        without: [LEASE_READ_IN_OLD_TERM],
      },
    },
    variants: [
      {
        variant: leaseIgnoresSkew,
        caughtBy: 'linearizable',
        config: 'partition',
        about: 'the lease lasts a full election timeout, so a deposed leader with a slow clock still serves reads',
        fix: 'make the lease shorter than the election timeout by the largest clock skew',
        exhaustive: {
          'one-tick': {
            fields: { refusals: false, lease: oneTick, clients: readAndWrite },
            faults: { timeout: 2, clock: 1 },
          },
          'three-ticks': {
            fields: { refusals: false, lease: slow, clients: readAndWrite },
            faults: { timeout: 2, clock: 1 },
          },
        },
      },
    ],
  },
)
