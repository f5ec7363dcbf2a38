/**
 * A Kafka consumer group: partitions move between consumers that crash or are evicted as slow, and each record must
 * take effect exactly once.
 *
 * Source: Apache Kafka documentation, "Message Delivery Semantics", "Consumers" and "Consumer Configs"; KIP-62 (session
 *   and rebalance timeouts), KIP-98 (transactions), KIP-447 (transactions of consumer groups).
 * Faithful: eager rebalances, which evict members that do not rejoin in time; generations fence offset commits; an
 *   evicted consumer continues until it learns of its eviction; offsets are committed before, after, or atomically with
 *   the effect; initialising a transactional id bumps its epoch and fences the previous holder; offset fetches wait for
 *   pending transactions (KIP-447); transaction timeouts; `auto.offset.reset` and `isolation.level`.
 * For omissions and differences from the source, see `faultline list consumer-group --verbose`.
 * Assumes: reliable FIFO connections, as with TCP; the broker and the sink do not crash. Any timeout can expire while
 *   its node is alive.
 */
import { commitsFirst, configs, fields, isWrittenMeanwhile, withOneLess } from './configs.js'
import { join, receive } from './consumer.js'
import { commit, commitError, joinGroup, rebalanceTimeout, sessionTimeout } from './group.js'
import { late, ledger, regressed } from './observers.js'
import { write } from './sink.js'
import { append, begin, fetchRecord } from './source.js'
import { next, Producer, protocol, role, Sink, send } from './state.js'
import {
  addOffset,
  endTransaction,
  initTransactions,
  objectionInTransaction,
  produce,
  transactionTimeout,
} from './transactions.js'

const broker = role({
  reliable: true,
  init: begin,
  receive: { append, joinGroup, fetch: fetchRecord, commit, initTransactions, produce, addOffset, endTransaction },
  timeout: { session: sessionTimeout, rebalance: rebalanceTimeout, transaction: transactionTimeout },
})

const consumer = role({
  init: join,
  receive,
  recover: (_, context) => join(context),
})

const producer = role({
  reliable: true,
  init: ({ nodes, config }) =>
    next(
      Producer(),
      ...config.partitions.flatMap((changes, partition) =>
        changes.map(() => send(nodes.broker[0]!, { type: 'append', partition })),
      ),
    ),
})

const sink = role({ reliable: true, init: () => Sink(), receive: { write } })

export const consumerGroup = protocol({
  name: 'consumer-group',
  source: 'Apache Kafka documentation, "Message Delivery Semantics"; KIP-62, KIP-98, KIP-447',
  roles: { broker, consumer, sink, producer },
  rules: {
    steps: (config) => {
      if (config.sink === 'transaction') return ['produce', 'addOffset', 'endTransaction']
      return commitsFirst(config) ? ['commit', 'write'] : ['write', 'commit']
    },
    objection: commitError,
    objectionInTransaction,
    mayWrite: (generation, newest) => generation >= newest,
    transactionalId: (partition, consumer, { transactions }) =>
      transactions === 'producer-epoch' ? `partition ${partition}` : consumer,
    waitsForPending: ({ transactions }) => transactions === 'generation',
  },
  cluster: (config) => ({
    broker: 1,
    consumer: config.consumers,
    sink: config.sink === 'transaction' ? 0 : 1,
    producer: isWrittenMeanwhile(config) ? 1 : 0,
  }),
  configs,
  fields,
  workload: () => [],
  // A consumer keeps nothing, and rejoins at the committed offset, so to lose its last requests is to crash a step
  // earlier. The fault would only make the long proofs larger.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ timeouts }) => ({ timeout: timeouts }),
  network: { order: 'fifo' },
  simpler: { configs: withOneLess, listedOnly: true },
  observers: { ledger, regressed, late },
})
