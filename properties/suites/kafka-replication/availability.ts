/** The availability of a partition: followers catch up, and writes go on while one broker is down, which trades off against durability. */
import type { NodeId } from '../../../kernel/index.js'
import { always } from '../../kinds/property.js'
import { catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import type { KafkaReplicationView } from './safety.js'
import { hasLibrary, hasProducers, type KafkaReplicationConfig, leadersChange, maySuspectBroker } from './settings.js'

/** With more faults or timeouts, more than one broker may be out of the ISR. */
const losesOneBroker = ({ sessions, timeouts, faults: { crash, restart = 0 } }: KafkaReplicationConfig): boolean =>
  sessions && timeouts === 1 && crash === 1 && restart === 0

const fencedAndDown = ({ nodes, isUp }: KafkaReplicationView): NodeId | undefined =>
  nodes.controller[0]!.fenced.find((id) => !isUp(id))

function unwritableBecause({ nodes, history, config }: KafkaReplicationView): string | undefined {
  const { leader, isr } = nodes.controller[0]!
  if (leader === null) return 'No other replica can lead, so the partition is offline.'
  return history.some(({ error }) => error?.includes('not enough replicas'))
    ? `${leader} rejects writes with acks=all: they need ${config.minInsyncReplicas} in-sync replicas, and it has ${isr.size}.`
    : undefined
}

export const staysWritable = always<KafkaReplicationView>(
  'writes are accepted while one broker is down',
  (view) => fencedAndDown(view) === undefined || unwritableBecause(view) === undefined,
  {
    only: (config) => losesOneBroker(config) && hasProducers(config) && !hasLibrary(config),
    remedies: ({ brokers, minInsyncReplicas }) => [
      brokers > 2 ? { minInsyncReplicas: brokers - 1 } : { brokers: minInsyncReplicas + 1 },
    ],
    refuted: ({ brokers, acks, minInsyncReplicas }) => {
      if (brokers === 1) return 'the partition has a single replica'
      return acks === 'all' && minInsyncReplicas >= brokers
        ? "every replica must be in sync for a write with acks=all (Kafka's documentation of min.insync.replicas)"
        : undefined
    },
    explain: (view) => [`${fencedAndDown(view)} is down.`, unwritableBecause(view)!],
  },
)

/** One timeout fences a broker, and another one or a restart brings an election. */
const mayMissElection = (config: KafkaReplicationConfig): boolean =>
  maySuspectBroker(config) && (config.timeouts > 1 || (config.faults.restart ?? 0) > 0)

export const brokersCatchUp = catchesUp<KafkaReplicationView, 'broker'>({
  role: 'broker',
  describe: ({ leaderEpoch, leader, log, highWatermark }, id) => ({
    epoch: leaderEpoch,
    leads: leader === id,
    log,
    committed: log.take(highWatermark),
  }),
  // A broker that was fenced during an election hears of it only with the next change of the partition.
  isDetached: (broker, leader, config) => broker.leaderEpoch < leader.leaderEpoch && mayMissElection(config),
  // Only a timeout takes a broker that is down out of the ISR. If the controller refuses a fenced or restarted one, the leader asks
  // again only after a new fetch, so the ISR can stay too small.
  canCommit: (running, config) =>
    running === config.brokers && running >= config.minInsyncReplicas && !leadersChange(config),
  only: ({ faults }) => deliversEverything(faults),
  searchedIn: ({ brokers }) => brokers < 3,
  ignoredTimers: ['session', 'lag', 'retry'],
})
