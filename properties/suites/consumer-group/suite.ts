/** The consumer group's suite: guarantees, reachability checks and planted bugs. */

import { commitsFirst, isWrittenMeanwhile } from '../../../models/consumer-group/configs.js'
import { consumerGroup } from '../../../models/consumer-group/index.js'
import { isFilling } from '../../../models/consumer-group/state.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import {
  beginsAtEnd,
  hasTable,
  mayEvictConsumer,
  receivesRecords,
  rereadsRecords,
  writesInTransactions,
} from './conditions.js'
import { consumerGroupBugs, consumerGroupExhaustive } from './exhaustive.js'
import {
  allRecordsApplied,
  type ConsumerGroupView,
  committedOffset,
  committedOnly,
  noRecordLost,
  noRecordTwice,
  offsetsAdvance,
  sameRecordsAsFailureFree,
  zombiesFenced,
} from './promises.js'

/** In-flight writes from former members or earlier generations. */
const zombieWrites = ({ nodes, inFlight }: ConsumerGroupView) => {
  const { generation, members } = nodes.broker[0]!
  return inFlight.filter(
    ({ from, message }) =>
      (message.type === 'write' || message.type === 'produce') &&
      (message.generation < generation || !members.has(from)),
  )
}

export const consumerGroupSuite = catalogueSuite(
  consumerGroup,
  [
    noRecordTwice,
    noRecordLost,
    offsetsAdvance,
    zombiesFenced,
    committedOnly,
    allRecordsApplied,
    sameRecordsAsFailureFree,
    sometimes(
      'every offset is committed',
      (view) =>
        view.config.partitions.every((changes, partition) => committedOffset(view, partition) === changes.length),
      { only: receivesRecords },
    ),
    sometimes(
      'a record is handed to the sink twice',
      ({ observers }) => observers.ledger.some(({ attempts }) => attempts > 1),
      {
        title: 'a record is delivered to the sink twice',
        only: (config) => hasTable(config) && rereadsRecords(config) && !beginsAtEnd(config) && !commitsFirst(config),
      },
    ),
    sometimes('a consumer that was thrown out has a write under way', (view) => zombieWrites(view).length > 0, {
      title: 'an evicted consumer has a write in flight',
      only: (config) => mayEvictConsumer(config) && receivesRecords(config),
    }),
    sometimes(
      'the consumer crashes with a transaction open',
      ({ nodes, isUp }) => !isUp('consumer') && nodes.broker[0]!.transactions.some(({ rows }) => !rows.isEmpty()),
      {
        only: (config) =>
          config.consumers === 1 &&
          receivesRecords(config) &&
          writesInTransactions(config) &&
          (config.faults.crash ?? 0) > 0,
      },
    ),
    sometimes(
      'a commit of an earlier generation is refused',
      ({ inFlight }) => inFlight.some(({ message }) => message.type === 'refused' && message.because !== 'fenced'),
      {
        title: 'an offset commit from an earlier generation is rejected',
        only: (config) =>
          mayEvictConsumer(config) &&
          receivesRecords(config) &&
          (hasTable(config) || config.transactions === 'generation'),
      },
    ),
    sometimes(
      'a zombie is fenced',
      ({ inFlight }) => inFlight.some(({ message }) => message.type === 'refused' && message.because === 'fenced'),
      {
        title: 'a zombie consumer is fenced',
        only: (config) =>
          mayEvictConsumer(config) &&
          !beginsAtEnd(config) &&
          (config.sink === 'fenced-upsert' || writesInTransactions(config)),
      },
    ),
    sometimes(
      'both consumers have partitions',
      ({ nodes }) => nodes.consumer.every(({ partitions }) => !partitions.isEmpty()),
      {
        title: 'every consumer is assigned a partition',
        only: ({ partitions, consumers }) => consumers > 1 && partitions.length >= consumers,
      },
    ),
    sometimes(
      'a consumer waits for a record that is not written yet',
      ({ nodes }) => {
        const broker = nodes.broker[0]!
        return isFilling(broker) && !broker.polls.isEmpty()
      },
      { only: isWrittenMeanwhile },
    ),
    sometimes('a consumer waits for a pending transaction', ({ nodes }) => !nodes.broker[0]!.waiting.isEmpty(), {
      only: (config) =>
        mayEvictConsumer(config) &&
        receivesRecords(config) &&
        writesInTransactions(config) &&
        config.transactions === 'generation' &&
        config.timeouts > 1,
    }),
  ],
  {
    summary:
      'a Kafka consumer group: rebalances, zombie fencing, and offsets committed before, after or atomically with the effect; the risks of `auto.offset.reset` and `isolation.level`',
    exhaustive: consumerGroupExhaustive,
    variants: consumerGroupBugs,
  },
)
