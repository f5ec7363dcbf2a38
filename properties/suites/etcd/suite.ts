/** Guarantees of etcd in each read mode. */
import type { ViewOf } from '../../../kernel/index.js'
import { earlyReadIndex, etcd, readsBeforeApply } from '../../../models/etcd/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import { hasReads, localReadLevels, raftReplica, replicatedLogProperties } from '../../oracles/replicated-log.js'

type View = ViewOf<typeof etcd>

const levels = consistencyLattice<View>(
  (config) => {
    if (!hasReads(config)) return undefined
    return config.reads === 'linearizable' ? { strongest: ['linearizable'] } : localReadLevels(config)
  },
  { remedies: [{ reads: 'linearizable' }] },
)

const progress = catchesUp<View>({
  role: 'server',
  describe: raftReplica,
  followersNeed: () => 'commits',
  only: ({ faults }) => deliversEverything(faults),
})

export const etcdSuite = catalogueSuite(etcd, [...replicatedLogProperties<View>(raftReplica), ...levels, progress], {
  summary: 'reads at any member of a Raft cluster: linearizable by ReadIndex, or serializable and possibly stale',
  exhaustive: { linearizable: {}, serializable: {}, failover: {} },
  variants: [
    {
      variant: earlyReadIndex,
      caughtBy: 'linearizable',
      config: 'failover',
      about: 'a new leader uses its commit index as the read index before it knows what is committed (etcd issue 7331)',
      fix: 'postpone ReadIndex requests until an entry of the current term is committed',
      exhaustive: { failover: {} },
    },
    {
      variant: readsBeforeApply,
      caughtBy: 'linearizable',
      config: 'loss',
      about: 'a follower answers as soon as it has the read index, although it has not applied that far',
      fix: 'wait until the applied index has reached the read index',
      exhaustive: { loss: {} },
    },
  ],
})
