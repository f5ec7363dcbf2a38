/**
 * Partition logs reconstructed from Jepsen's Kafka workload. An operation is a list of steps, `["send", key, value]`
 * and `["poll"]`, which complete as `["send", key, [offset, value]]` and `["poll", {key: [[offset, value], …]}]`. Each
 * key is a partition.
 */

import { Numbering } from '../../kernel/base/integers/index.js'
import { expectInvokedSteps, findStepMismatch } from '../history/completion-steps.js'
import { type History, HistoryError, type Operation, showValue, type Value, valueKey } from '../history/index.js'
import { hasPollWithoutResult } from '../history/missing-results.js'
import { isLogStepList } from '../history/steps.js'

/** A message as observed by one operation, with its offset if reported. */
export interface ObservedMessage {
  readonly operation: Operation
  readonly value: Value
  readonly offset?: number
}

export interface TopicPartition {
  readonly key: string
  readonly messages: Numbering
  /** Committed sends, by message id: the acknowledged ones, and all of an operation of which one was polled. */
  readonly sent: Map<number, ObservedMessage>
  /** Sends that did not fail, by message id. */
  readonly attempts: Map<number, Operation>
  readonly failed: Map<number, Operation>
  readonly polled: Map<number, ObservedMessage>
  /** The messages that any operation polled. A poll returns committed messages, however its transaction ends. */
  readonly observed: Map<number, ObservedMessage>
  /** The messages that an operation with an unknown outcome polled. It may have committed its offsets. */
  readonly maybePolled: Set<number>
}

interface PartitionAccess {
  readonly partition: TopicPartition
  readonly sent: readonly ObservedMessage[]
  readonly polled: readonly ObservedMessage[]
}

const MESSAGES = ['send', 'poll', 'txn']

export class Partitions {
  readonly all = new Map<string, TopicPartition>()
  /** The polls and committed sends of each operation, by its index. */
  readonly visits = new Map<number, readonly PartitionAccess[]>()
  /** Operations that did not fail, and contain a poll whose result was not recorded. */
  readonly indeterminate = new Set<Operation>()
  /** For operations with an unknown outcome, the position at which a poll showed that they had committed. */
  readonly #revealedAt = new Map<Operation, number>()

  constructor(operations: readonly Operation[], history: History) {
    const relevant = operations.filter(({ f }) => MESSAGES.includes(f))
    const steps = relevant.map((operation) => this.#addOperation(operation, history))
    // Whether an operation with an unknown outcome committed depends on all polls.
    for (const [i, operation] of relevant.entries()) this.#addCommitted(operation, steps[i]!)
  }

  /** The position from which the sends of a committed operation are known to be in the log. */
  committedAt(operation: Operation): number {
    return this.#revealedAt.get(operation) ?? operation.completed!
  }

  /** Registers the attempts and polls. Returns the visits, with sends that may not have committed. */
  #addOperation(operation: Operation, history: History): readonly PartitionAccess[] {
    const { input, status } = operation
    const requested = stepsOf(operation, input)
    for (const [, key, value] of requested.filter(isSend)) {
      const partition = this.#partition(partitionKey(key!))
      const attempts = status === 'fail' ? partition.failed : partition.attempts
      attempts.set(partition.messages.of(value!), operation)
    }
    const visits = new Map<string, { partition: TopicPartition; sent: ObservedMessage[]; polled: ObservedMessage[] }>()
    const visit = (key: string) => {
      return visits.getOrInsertComputed(key, () => ({ partition: this.#partition(key), sent: [], polled: [] }))
    }
    const steps = stepsOf(operation, resultOf(operation, history))
    for (const [i, step] of steps.entries()) {
      if (isSend(step)) visit(partitionKey(step[1]!)).sent.push(sentOf(operation, step[2]!, requested[i]?.[2]))
      else for (const [key, found] of polledOf(operation, step)) visit(key).polled.push(...found)
    }
    expectInvokedSteps(operation)
    const isUncertain = status === 'info' || status === 'pending'
    if (status !== 'fail' && hasPollWithoutResult(steps)) this.indeterminate.add(operation)
    for (const { partition, polled } of visits.values())
      for (const observation of polled) {
        recordFirstObservation(partition.observed, partition, observation)
        if (status === 'ok') recordFirstObservation(partition.polled, partition, observation)
        if (isUncertain) partition.maybePolled.add(partition.messages.of(observation.value))
      }
    return [...visits.values()]
  }

  #addCommitted(operation: Operation, visits: readonly PartitionAccess[]): void {
    const { status, index } = operation
    const observe = ({ observed, messages }: TopicPartition, { value }: ObservedMessage) =>
      observed.get(messages.of(value))
    const reveals = visits.flatMap(({ partition, sent }) =>
      sent.flatMap((send) => observe(partition, send)?.operation.completed ?? []),
    )
    const isCommitted = status === 'ok' || (status !== 'fail' && reveals.length > 0)
    if (isCommitted && status !== 'ok') this.#revealedAt.set(operation, Math.min(...reveals))
    const committed = visits.map(({ partition, sent, polled }) => ({
      partition,
      polled,
      sent: (isCommitted ? sent : []).map((send) => {
        const offset = send.offset ?? observe(partition, send)?.offset
        return offset === undefined ? send : { ...send, offset }
      }),
    }))
    for (const { partition, sent } of committed)
      for (const send of sent) recordFirstObservation(partition.sent, partition, send)
    this.visits.set(index, committed)
  }

  #partition(key: string): TopicPartition {
    const known = this.all.get(key)
    if (known) return known
    const [sent, polled] = [new Map<number, ObservedMessage>(), new Map<number, ObservedMessage>()]
    const partition: TopicPartition = {
      key,
      messages: new Numbering(),
      sent,
      polled,
      attempts: new Map(),
      failed: new Map(),
      observed: new Map(),
      maybePolled: new Set(),
    }
    this.all.set(key, partition)
    return partition
  }
}

function recordFirstObservation(
  seen: Map<number, ObservedMessage>,
  { messages }: TopicPartition,
  observation: ObservedMessage,
): void {
  const message = messages.of(observation.value)
  if (!seen.has(message)) seen.set(message, observation)
}

/** Jepsen also records the results of the steps that ran before an operation failed or timed out. */
function resultOf({ input, output, status, completed = -1 }: Operation, history: History): Value {
  if (status === 'ok') return output ?? input
  const recorded = history[completed]?.value ?? null
  return isLogStepList(recorded) && findStepMismatch(input, recorded) === undefined ? recorded : input
}

type Step = readonly Value[]

const isSend = (step: Step) => step[0] === 'send'
/** Converts a key to a string, since poll results use keys as object properties. */
export const partitionKey = (key: Value): string => (typeof key === 'string' ? key : valueKey(key))
const isList = (value: Value | undefined): value is readonly Value[] => Array.isArray(value)

function stepsOf(operation: Operation, value: Value): readonly Step[] {
  const isStep = (step: Value) =>
    isList(step) && ((step[0] === 'send' && step.length === 3) || (step[0] === 'poll' && step.length <= 2))
  if (isList(value) && value.every(isStep)) return value as readonly Step[]
  throw formatError(operation, 'a list of steps ["send", key, value] or ["poll"]', value)
}

function sentOf(operation: Operation, returned: Value, requested: Value | undefined): ObservedMessage {
  const isPlaced =
    isList(returned) &&
    returned.length === 2 &&
    requested !== undefined &&
    valueKey(returned[1]!) === valueKey(requested)
  return isPlaced ? observation(operation, returned) : { operation, value: returned }
}

function polledOf(
  operation: Operation,
  [, found = null]: Step,
): readonly (readonly [string, readonly ObservedMessage[]])[] {
  if (found === null) return []
  if (typeof found !== 'object' || isList(found))
    throw formatError(operation, 'a map from key to polled messages', found)
  return Object.entries(found).map(([key, pairs]) => {
    if (!isList(pairs)) throw formatError(operation, 'a list of [offset, value]', pairs)
    return [key, pairs.map((pair) => observation(operation, pair))]
  })
}

function observation(operation: Operation, pair: Value): ObservedMessage {
  if (!isList(pair) || pair.length !== 2) throw formatError(operation, 'a pair [offset, value]', pair)
  const [offset, value] = pair as readonly [Value, Value]
  return { operation, value, ...(typeof offset === 'number' ? { offset } : {}) }
}

function formatError({ invoked, completed = invoked }: Operation, expected: string, got: Value): HistoryError {
  return new HistoryError({ position: completed, expected, got: showValue(got) })
}
