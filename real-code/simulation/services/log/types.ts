/** The requests and replies of a partitioned log. `Topics` maps each topic to the type of its values. */
import type { Map as ImmutableMap, List, MapOf } from 'immutable'
import type { FrozenValue, PollMethod } from '../../types.js'

type AnyTopics = Record<string, unknown>

export interface LogPartition<Topics = AnyTopics> {
  topic: keyof Topics & string
  partition: number
}

export interface PartitionOffset<Topics = AnyTopics> extends LogPartition<Topics> {
  offset: number
}

/** Testing `topic` narrows `value`. */
export type ConsumedRecord<Topics = AnyTopics> = {
  [Topic in keyof Topics & string]: { topic: Topic; partition: number; offset: number; value: Topics[Topic] }
}[keyof Topics & string]

/** Without `partition`, the search tries each. */
export type ProducedRecord<Topics = AnyTopics> = {
  [Topic in keyof Topics & string]: { topic: Topic; partition?: number | undefined; value: Topics[Topic] }
}[keyof Topics & string]

export interface PollRequest<Topics = AnyTopics> {
  readonly group: string
  readonly topics: readonly (keyof Topics & string)[]
  /** Where to start without a committed offset, or with one past the end. Default: `latest`, as in Kafka. */
  readonly reset?: 'earliest' | 'latest' | undefined
  /** The most records in a batch. Default: no limit. */
  readonly max?: number | undefined
  /** With `false`, the poll may time out and return nothing, even if there are records. */
  readonly wait?: boolean | undefined
  /** When a batch may be committed: from the next poll on, as in Java, or at once, as in librdkafka. Default: off. */
  readonly autoCommit?: 'next-poll' | 'on-delivery' | false | undefined
}

/** Handle its fields in this order. Any of them may be empty. */
export interface PollResult<Topics = AnyTopics> {
  lost: LogPartition<Topics>[]
  /** These start at their committed offsets, even if they are also in `lost`. */
  assigned: LogPartition<Topics>[]
  records: ConsumedRecord<Topics>[]
}

export interface CommitRequest<Topics = AnyTopics> {
  readonly group: string
  /** Each is the offset of the next record to read. */
  readonly offsets: readonly PartitionOffset<Topics>[]
  /** Appended in one transaction with the offsets. */
  readonly produce?: readonly ProducedRecord<Topics>[] | undefined
}

export interface SeekRequest<Topics = AnyTopics> extends PartitionOffset<Topics> {
  readonly group: string
}

export interface LogMethods<Topics> {
  /** Joins the group, and waits for records or for a change of the assignment. */
  poll: PollMethod<Topics>
  /**
   * Returns false, and changes nothing, if the caller was evicted or its group is rebalancing. The caller may keep its
   * partitions and its positions, so `seek` back to the start of a refused transaction.
   */
  commit(request: CommitRequest<Topics>): boolean
  /** Appends a record, and returns its offset. */
  produce(record: ProducedRecord<Topics>): number
  /** Sets where the next poll reads. Rejects if the partition is not assigned to the caller. */
  seek(request: SeekRequest<Topics>): void
}

export interface LogFields<Topics> {
  /** For each topic, the values of each partition, without gaps. */
  disk: MapOf<{ [Topic in keyof Topics]: List<List<FrozenValue<Topics[Topic]>>> }>
  /** By group, and then by a name such as `orders/0`. An automatic commit appears only at the next assignment. */
  committed: ImmutableMap<string, ImmutableMap<string, number>>
}
