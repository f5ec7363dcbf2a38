/** Guarantees of ZooKeeper: writes are ordered and durable, and reads are sequentially consistent but may be stale. */
import type { ViewOf } from '../../../kernel/index.js'
import { FIRST_LEADER } from '../../../models/index.js'
import { epochBeforeHistory, keepsOwnHistory, type Server, zookeeper } from '../../../models/zookeeper/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, forEachPair } from '../../kinds/property.js'
import { catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import {
  hasReads,
  type LogReplica,
  localReadLevels,
  NO_LOST_WRITE,
  readsAfterWrite,
  replicatedLogProperties,
} from '../../oracles/replicated-log.js'

type View = ViewOf<typeof zookeeper>

const lacksCommitsOf = (later: Server, earlier: Server): boolean =>
  later.currentEpoch > earlier.currentEpoch &&
  !later.history.take(earlier.committed).equals(earlier.history.take(earlier.committed))

/** Discovery relies on this when it prefers the history with the highest currentEpoch. */
const epochImpliesHistory = always<View>(
  "a server's history has the commits of all earlier epochs",
  forEachPair<View, 'server'>('server', (a, b) => !lacksCommitsOf(a, b) && !lacksCommitsOf(b, a)),
  {
    title: "a server's history includes all commits of earlier epochs",
    explain: ({ nodes: { server }, ids }) => {
      const at = server.findIndex((later) => server.some((earlier) => lacksCommitsOf(later, earlier)))
      return [
        `${ids.server[at]} has currentEpoch ${server[at]!.currentEpoch}, and lacks a transaction that was committed before.`,
        'The next discovery can prefer its history, and discard that transaction.',
      ]
    },
  },
)

const levels = consistencyLattice<View>(
  (config) => {
    const { reads, servers, timeouts } = config
    if (!hasReads(config)) return undefined
    if (reads === 'local') return localReadLevels(config)
    if (reads === 'after-write' || timeouts === 0) return { strongest: ['linearizable'] }
    const readsAtDeposedLeader = servers > 2 && readsAfterWrite(config, (reader) => reader === FIRST_LEADER)
    return {
      strongest: ['sequential'],
      broken: readsAtDeposedLeader ? ['linearizable'] : [],
      because: 'sync is not a quorum operation, so a deposed leader answers it from its stale copy',
    }
  },
  { remedies: ({ timeouts }) => [{ reads: timeouts === 0 ? 'sync' : 'after-write' }] },
)

const describe = ({ phase, role, acceptedEpoch, history, committed }: Server): LogReplica => ({
  epoch: acceptedEpoch,
  leads: role === 'leader' && phase === 'broadcast',
  log: history,
  committed: history.take(committed),
})

const progress = catchesUp<View>({
  role: 'server',
  describe,
  // A server accepts each epoch once. If it has restarted since, or has accepted it from a rival, it waits for the next one.
  isDetached: (member, leader) => member.acceptedEpoch === leader.acceptedEpoch && member.leader !== leader.leader,
  followersNeed: () => 'commits',
  only: ({ faults }) => deliversEverything(faults),
})

export const zookeeperSuite = catalogueSuite(
  zookeeper,
  [...replicatedLogProperties<View>(describe), epochImpliesHistory, ...levels, progress],
  {
    summary: 'Zab with recovery: follower reads are stale, and so is a read after sync at a deposed leader',
    exhaustive: { sync: {}, 'follower-reads': {}, 'sync-failover': {}, 'read-after-write': {}, crash: {} },
    variants: [
      {
        variant: epochBeforeHistory,
        caughtBy: epochImpliesHistory.name,
        config: 'crash',
        about:
          'a follower stores the new epoch before the history, so its old history can win the next recovery (ZOOKEEPER-4643)',
        fix: "persist the leader's history first, then currentEpoch, and only then acknowledge NEWLEADER",
        exhaustive: { crash: {} },
      },
      {
        variant: keepsOwnHistory,
        caughtBy: NO_LOST_WRITE,
        config: 'crash',
        about: 'a new leader keeps its own history, although a follower reports a more recent one',
        fix: 'start the epoch from the history with the highest currentEpoch and zxid in the quorum',
        exhaustive: { crash: {} },
      },
    ],
  },
)
