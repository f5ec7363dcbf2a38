/** Properties and configurations that two or more of the CRDT suites have in common. */
import { linearizable, sequential, specifications } from '../../../checkers/index.js'
import { hasArrived } from '../../../models/crdts/accepted.js'
import { type Clients, type Seen, type StateBasedName, stateBased } from '../../../models/crdts/index.js'
import { isStateWithin } from '../../../models/crdts/marks.js'
import { always, history } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import { type CrdtConfig, hasReadRequests, isCounter, staleForAll, staleInAnyOrder } from './conditions.js'
import { NEEDS_COORDINATION } from './limitations.js'
import type { Replication } from './promises.js'

/** The hooks for state-based and delta-state replicas. */
export const byMerging: Replication<{ readonly content: unknown }, CrdtConfig & { readonly dataType: StateBasedName }> =
  {
    shown: ({ content }, { config }) => stateBased[config.dataType].value(content),
    hasReached: (update, { content }, { config }, id) => hasArrived(config.dataType, update, content, id),
    isCoveredBy: (update, cover, { config }) => isStateWithin(config.dataType, update.mark, cover.mark),
  }

export const monotonicState = <
  View extends { readonly observers: { readonly accepted: Pick<Seen, 'wentBack'> } },
>(): Property<View> =>
  always<View>('no replica forgets what it had', ({ observers }) => observers.accepted.wentBack.isEmpty(), {
    title: 'no replica loses an update that it has applied',
    explain: ({ observers }) =>
      `${[...observers.accepted.wentBack].sort().join(', ')} lost updates that it had already applied.`,
  })

const ofCounters = {
  only: (config: CrdtConfig) => isCounter(config) && hasReadRequests(config),
  limitation: NEEDS_COORDINATION,
}
export const counterLevels: readonly Property<{ readonly config: CrdtConfig }>[] = [
  history('linearizable (counter)', linearizable(specifications.counter()), { ...ofCounters, refuted: staleForAll }),
  history('sequential (counter)', sequential(specifications.counter()), { ...ofCounters, refuted: staleInAnyOrder }),
]

/** Two replicas with one client each, which is small enough for exhaustive search. */
export const twoReplicas = (clients: Clients) => ({ fields: { replicas: 2, clients } })
