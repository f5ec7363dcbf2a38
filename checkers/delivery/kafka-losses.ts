/** Classifies the committed messages of a Kafka history that no consumer polled. */
import type { Operation, Value } from '../history/index.js'
import { type ObservedMessage, type Partitions, partitionKey, type TopicPartition } from './partitions.js'

export type Unpolled = { readonly send: ObservedMessage } & (
  | /** `poll` got a later message, or was a consumer's last one and found no further message. */
  { readonly status: 'lost' | 'unseen'; readonly poll: Operation }
  /** A poll with an unknown result may have received it, or the consumers stopped before they reached the end. */
  | { readonly status: 'maybe-polled' | 'not-drained' }
  /** No poll began after it was acknowledged. */
  | { readonly status: 'late' }
)

/** The last successful poll of a consumer, and the partitions that it read from. */
interface LastPoll {
  readonly poll: Operation
  readonly keys: ReadonlySet<string>
}

export class LossClassifier {
  readonly #lastPolls: readonly LastPoll[]
  /** Position of the latest invocation of a poll, whatever its outcome. */
  readonly #latestPoll: number
  /** The latest position at which a poll with an unknown result was still open. */
  readonly #unknownPollsUntil: number

  constructor(
    operations: readonly Operation[],
    private readonly partitions: Partitions,
  ) {
    this.#lastPolls = lastPollsOf(operations, partitions)
    this.#latestPoll = operations.findLast((operation) => hasPoll(operation, partitions))?.invoked ?? -1
    this.#unknownPollsUntil = [...partitions.indeterminate].reduce(
      (latest, { completed = Infinity }) => Math.max(latest, completed),
      -1,
    )
  }

  unpolledIn(partition: TopicPartition): Unpolled[] {
    const { sent, polled, maybePolled } = partition
    let highest: ObservedMessage | undefined
    for (const poll of polled.values()) if ((poll.offset ?? -1) > (highest?.offset ?? -1)) highest = poll
    const drain = this.#latestDrain(partition)
    return [...sent].flatMap(([message, send]): Unpolled[] => {
      if (polled.has(message)) return []
      const { operation, offset = Infinity } = send
      const mayBePolled = maybePolled.has(message) || this.#unknownPollsUntil > operation.invoked
      const committedAt = this.partitions.committedAt(operation)
      if (offset < (highest?.offset ?? -1))
        return [mayBePolled ? { send, status: 'maybe-polled' } : { send, status: 'lost', poll: highest!.operation }]
      if (drain !== undefined && committedAt < drain.invoked)
        return [mayBePolled ? { send, status: 'maybe-polled' } : { send, status: 'unseen', poll: drain }]
      const isLate = operation.status === 'ok' && committedAt > this.#latestPoll
      return [{ send, status: isLate ? 'late' : 'not-drained' }]
    })
  }

  /** The latest poll with which a consumer of the partition stopped, having received nothing from it. */
  #latestDrain(partition: TopicPartition): Operation | undefined {
    const isEmpty = ({ index }: Operation): boolean =>
      this.partitions.visits.get(index)!.every((visit) => visit.partition !== partition || visit.polled.length === 0)
    return this.#lastPolls
      .flatMap(({ poll, keys }) => (keys.has(partition.key) && isEmpty(poll) ? [poll] : []))
      .reduce<Operation | undefined>((a, b) => (a !== undefined && a.invoked > b.invoked ? a : b), undefined)
  }
}

const hasPoll = ({ index, input }: Operation, { visits }: Partitions): boolean =>
  visits.has(index) && (input as readonly (readonly Value[])[]).some(([name]) => name === 'poll')

/**
 * A consumer reads the partitions that it assigned itself, or without any assignment those that it has polled. A
 * subscriber's partitions are unknown, since a rebalance may have taken them away.
 */
function lastPollsOf(operations: readonly Operation[], partitions: Partitions): LastPoll[] {
  const assignments = new Map<number, { readonly keys: Set<string>; readonly isImplicit: boolean }>()
  const last = new Map<number, LastPoll>()
  for (const operation of operations) {
    const { process, f, input, status, index } = operation
    if (status !== 'ok') continue
    if (f === 'assign' || f === 'subscribe') {
      const keys = f === 'assign' && Array.isArray(input) ? (input as readonly Value[]).map(partitionKey) : []
      assignments.set(process, { keys: new Set(keys), isImplicit: false })
    }
    if (!hasPoll(operation, partitions)) continue
    const assignment = assignments.getOrInsertComputed(process, () => ({ keys: new Set<string>(), isImplicit: true }))
    if (assignment.isImplicit)
      for (const { partition, polled } of partitions.visits.get(index)!)
        if (polled.length > 0) assignment.keys.add(partition.key)
    last.set(process, { poll: operation, keys: assignment.keys })
  }
  return [...last.values()]
}
