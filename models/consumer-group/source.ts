/**
 * The source topic: start offsets and fetches.
 * Source: the documentation of `auto.offset.reset`; KIP-447 (offsets with a pending transaction).
 */
import type { NodeId } from '../../kernel/index.js'
import { sequence } from '../shared/sequence.js'
import { isWrittenMeanwhile } from './configs.js'
import { Broker, type Context, FillingBroker, isFilling, next, Poll, type Received, send, Waiting } from './state.js'

interface Fetch {
  readonly from: NodeId
  readonly generation: number
  readonly partition: number
  readonly offset: number | null
}
type Step = ReturnType<typeof next<Broker>>

export const begin = ({ config }: Context): Broker =>
  isWrittenMeanwhile(config) ? (FillingBroker() as Broker) : Broker()

/** Serves the record at `offset`, or at the group's committed offset if that is `null`. */
export function fetchRecord(state: Broker, { from, generation, partition, offset }: Fetch, context: Context): Step {
  if (offset === null && context.rules.waitsForPending(context.config) && isPending(state, partition))
    return next(state.update('waiting', (list) => list.push(Waiting({ consumer: from, generation, partition }))))
  return read(state, { from, generation, partition, offset }, context)
}

/** Whether an open transaction may still move the offset of a partition. */
const isPending = (state: Broker, partition: number) => state.transactions.some(({ offsets }) => offsets.has(partition))

/** Serves the fetches that were blocked by a transaction that has now ended. */
export function answerWaiting(state: Broker, context: Context): Step {
  const ready = state.waiting.filterNot(({ partition }) => isPending(state, partition))
  const rest = state.update('waiting', (list) => list.filter(({ partition }) => isPending(state, partition)))
  return ready.reduce(
    (step: Step, { consumer: from, generation, partition }) =>
      sequence(step, (after) => read(after, { from, generation, partition, offset: null }, context)),
    next(rest),
  )
}

const endOf = (state: Broker, partition: number, { config }: Context): number =>
  isFilling(state) ? state.ends.get(partition, 0) : config.partitions[partition]!.length

/** The offset at which a partition's new owner starts. */
export const startOf = (state: Broker, partition: number, context: Context): number =>
  state.committed.get(partition, context.config.autoOffsetReset === 'latest' ? endOf(state, partition, context) : 0)

/** Serves a fetch. At the log end the fetch is parked, unless no more records will be produced. */
function read(state: Broker, { from, generation, partition, offset }: Fetch, context: Context): Step {
  const end = endOf(state, partition, context)
  const at = offset ?? startOf(state, partition, context)
  const changes = context.config.partitions[partition]!
  if (at < end)
    return next(state, send(from, { type: 'record', generation, partition, offset: at, change: changes[at]! }))
  if (!isFilling(state) || end === changes.length)
    return next(state, send(from, { type: 'end', generation, partition }))
  return next(state.setIn(['polls', from], Poll({ generation, partition, offset: at })))
}

/** Appends a partition's next record and serves the parked fetches. */
export function append(state: Broker, { partition }: Received<'append'>, context: Context): Step {
  const filling = state as FillingBroker
  const longer = filling.setIn(['ends', partition], filling.ends.get(partition, 0) + 1)
  const ready = context.nodes.consumer.filter((id) => filling.polls.get(id)?.partition === partition)
  return ready.reduce(
    (step: Step, from) =>
      sequence(step, (after) => read(after, { from, ...filling.polls.get(from)!.toObject() }, context)),
    next(longer.set('polls', filling.polls.deleteAll(ready)) as Broker),
  )
}
