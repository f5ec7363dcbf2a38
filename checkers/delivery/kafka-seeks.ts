/**
 * Compares what a consumer polled after seeking to the beginning with the messages that were polled earlier. Retention
 * deletes a prefix of the log, so only a missing message behind one that is still there is certainly lost.
 */
import type { History, Operation, Value } from '../history/index.js'
import { type ObservedMessage, type Partitions, partitionKey, type TopicPartition } from './partitions.js'

export interface MissedMessage {
  /** `skipped`: it was polled again later. `vanished`: it was not. `maybe-expired`: retention may have deleted it. */
  readonly status: 'skipped' | 'vanished' | 'maybe-expired'
  readonly partition: TopicPartition
  /** The message as it was first polled. */
  readonly message: ObservedMessage
  /** The poll that should have returned it. */
  readonly poll: Operation
}

/** The operations of one consumer from a seek to its next assignment. */
interface Replay {
  readonly seek: Operation
  readonly polls: Operation[]
}

/** Reports each message once, with its gravest status. O(replays × messages). */
export function findMissedMessages(
  operations: readonly Operation[],
  history: History,
  partitions: Partitions,
): MissedMessage[] {
  // A poll without a result may have returned any of the messages that its consumer seems to miss.
  const isRecorded = (poll: Operation): boolean => poll.status !== 'ok' || !partitions.indeterminate.has(poll)
  const replays = replaysOf(operations, history).filter(({ polls }) => polls.every(isRecorded))
  if (replays.length === 0) return []
  const lastPolledAt = indexLastPolls(partitions)
  const missed = new Map<ObservedMessage, MissedMessage>()
  for (const replay of replays)
    for (const key of replay.seek.input as readonly Value[]) {
      const partition = partitions.all.get(partitionKey(key))
      for (const each of partition ? missedIn(replay, partition, partitions, lastPolledAt) : [])
        if ((missed.get(each.message)?.status ?? 'maybe-expired') === 'maybe-expired') missed.set(each.message, each)
    }
  return [...missed.values()]
}

/** Whether a reread was the last thing that a consumer attempted, and no consumer that reread the log got an answer. */
export function hasOnlyUnansweredReplays(operations: readonly Operation[], history: History): boolean {
  const isAnswered = ({ status }: Operation): boolean => status === 'ok'
  if (replaysOf(operations, history).some(({ polls }) => polls.some(isAnswered))) return false
  const pending = new Set<number>()
  for (const operation of operations) {
    if (isSeek(operation, history)) pending.add(operation.process)
    else if (isPoll(operation) && isAnswered(operation)) pending.delete(operation.process)
  }
  return pending.size > 0
}

const isSeek = ({ f, invoked, completed = invoked }: Operation, history: History): boolean =>
  f === 'assign' && Boolean(history[invoked]!.seekToBeginning || history[completed]!.seekToBeginning)

const isPoll = ({ f, input }: Operation): boolean =>
  (f === 'poll' || f === 'txn') &&
  Array.isArray(input) &&
  (input as readonly (readonly Value[])[]).some(([name]) => name === 'poll')

/** Maps each poll of a consumer that is rereading the log to its seek. */
export const pollsAfterSeeks = (
  operations: readonly Operation[],
  history: History,
): ReadonlyMap<Operation, Operation> =>
  new Map(replaysOf(operations, history).flatMap(({ seek, polls }) => polls.map((poll) => [poll, seek] as const)))

function replaysOf(operations: readonly Operation[], history: History): Replay[] {
  const replays: Replay[] = []
  const current = new Map<number, Replay>()
  for (const operation of operations) {
    const { process, f, input, status } = operation
    if (status === 'fail' || !Array.isArray(input)) continue
    if (isPoll(operation)) current.get(process)?.polls.push(operation)
    else if (f === 'assign' || f === 'subscribe') current.delete(process)
    if (!isSeek(operation, history)) continue
    replays.push({ seek: operation, polls: [] })
    current.set(process, replays.at(-1)!)
  }
  return replays
}

/** By first observation of a message: the position at which its latest poll began. */
function indexLastPolls({ visits }: Partitions): ReadonlyMap<ObservedMessage, number> {
  const lastPolledAt = new Map<ObservedMessage, number>()
  for (const { partition, polled } of [...visits.values()].flat())
    for (const { value, operation } of polled) {
      const first = partition.observed.get(partition.messages.of(value))!
      lastPolledAt.set(first, Math.max(operation.invoked, lastPolledAt.get(first) ?? -1))
    }
  return lastPolledAt
}

function missedIn(
  { seek, polls }: Replay,
  partition: TopicPartition,
  { visits }: Partitions,
  lastPolledAt: ReadonlyMap<ObservedMessage, number>,
): MissedMessage[] {
  const polledBy = ({ index }: Operation, from?: TopicPartition) =>
    visits.get(index)!.flatMap((visit) => (from === undefined || visit.partition === from ? visit.polled : []))
  const polled = polls.flatMap((poll) => polledBy(poll, partition))
  const [first, last, end] = [polled[0], polled.at(-1), polls.at(-1)]
  const hasDrained = end?.status === 'ok' && polledBy(end, partition).length === 0
  const found = new Set(polled.map(({ value }) => partition.messages.of(value)))
  return [...partition.observed].flatMap(([id, message]): MissedMessage[] => {
    const { offset, operation } = message
    if (found.has(id) || offset === undefined) return []
    const polledAt = lastPolledAt.get(message)!
    if (first !== undefined && offset < (first.offset ?? -1)) {
      const status = polledAt > first.operation.completed! ? 'skipped' : 'maybe-expired'
      return [{ status, partition, message, poll: first.operation }]
    }
    // Gaps between two polled messages are found with the order of polls. A consumer may also just be slow to start.
    const isBeyondEnd = last === undefined || offset > (last.offset ?? Infinity)
    if (!hasDrained || !isBeyondEnd || operation.completed! > end.invoked || polledAt > seek.invoked) return []
    const isCertain = last !== undefined && polledBy(end).length === 0
    return [{ status: isCertain ? 'vanished' : 'maybe-expired', partition, message, poll: end }]
  })
}
