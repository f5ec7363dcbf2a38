/** Guarantees of Multi-Paxos: one command per slot, and a linearizable register. */
import { FIRST_LEADER, type RegisterConfig, readAt, writeAt } from '../../../models/index.js'
import { ignoresReportedVotes, multiPaxos, promiseInMemory } from '../../../models/multi-paxos/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { CATCHES_UP, catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import { hasReads, type LogReplica, NO_LOST_WRITE, replicatedLogProperties } from '../../oracles/replicated-log.js'
import { type PaxosView, paxosInvariants } from './invariants.js'
import { paxosImplementsAgreedLog } from './refinement.js'

/** Without a failover, only the first leader answers reads. */
const readsAtLeader = ({ clients }: RegisterConfig): boolean =>
  clients.flat().some(({ f, at }) => f === 'read' && at === FIRST_LEADER)

const describe = ({ promised, role, votes, chosen }: PaxosView['nodes']['server'][number]): LogReplica => ({
  epoch: promised,
  leads: role === 'leader',
  log: votes.toList().map(({ command }) => command),
  committed: chosen,
})

/** Each lost message can cost a slot the vote of one server. */
const canCommit = (running: number, { servers, faults: { loss = 0 } }: RegisterConfig): boolean =>
  2 * (running - loss) > servers

const progress = catchesUp<PaxosView>({
  role: 'server',
  title: 'the leader leaves no slot open',
  describe,
  // A follower learns the log only when it leads, so any quorum of votes is enough.
  followersNeed: () => 'nothing',
  canCommit,
  only: (config) => canCommit(config.servers, config) && deliversEverything({ ...config.faults, loss: 0 }),
})

export const multiPaxosSuite = catalogueSuite(
  multiPaxos,
  [
    ...replicatedLogProperties<PaxosView>(describe, readsAtLeader),
    ...consistencyLattice<PaxosView>((config) => (hasReads(config) ? { strongest: ['linearizable'] } : undefined)),
    ...paxosInvariants,
    paxosImplementsAgreedLog,
    progress,
  ],
  {
    summary:
      'a log of Paxos instances with a stable leader: ballots, recovery of open slots, and reads through the log',
    exhaustive: {
      restart: {},
      failover: {},
      'proof-two-writers': {
        config: 'restart',
        fields: {
          clients: [[writeAt('server1', 1)], [writeAt('server2', 2), readAt('server2')]],
          faults: { crash: 1, restart: 1, duplication: 1 },
        },
        without: [CATCHES_UP],
        large: true,
      },
      'proof-two-elections': {
        config: 'restart',
        fields: { clients: [[writeAt('server1', 1), readAt('server2')]], timeouts: 2 },
        without: [CATCHES_UP],
        large: true,
      },
    },
    variants: [
      {
        variant: ignoresReportedVotes,
        caughtBy: NO_LOST_WRITE,
        config: 'failover',
        about: 'a new leader recovers only its own votes, and ignores those in the promises',
        fix: 'in each slot, propose the command of the highest vote that a quorum reports',
        exhaustive: { failover: {} },
      },
      {
        variant: promiseInMemory,
        caughtBy: NO_LOST_WRITE,
        config: 'restart',
        about: 'an acceptor forgets its promise in a crash, and then accepts a proposal of the old leader',
        fix: 'write the promised ballot to disk before replying',
        exhaustive: { restart: {} },
      },
    ],
  },
)
