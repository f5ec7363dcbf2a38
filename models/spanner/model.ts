/**
 * Spanner: two-phase commit across Paxos groups, with commit timestamps from TrueTime.
 *
 * Source: Corbett et al., "Spanner: Google's Globally-Distributed Database" (2012), sections 4.1.2 to 4.2.2.
 * Faithful: read-write transactions hold locks until they commit; prepare timestamps increase within a group; the commit
 *   timestamp is at least every prepare timestamp and above TT.now().latest; commit wait; read-only transactions read at
 *   TT.now().latest without locks, and wait for prepared transactions at or below that timestamp (safe time).
 * For omissions and differences from the source, see `faultline list spanner --verbose`.
 * Assumes: a group loses no state, so a crash is an outage of the whole group; no message is lost; a
 *   `prepare` is not duplicated after its commit, when it would take its locks again and keep them. Time ends at `horizon`,
 *   and a transaction whose commit wait would end later stays pending.
 */
import { List, Map, Record } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, type Transition, vocabulary } from '../../kernel/index.js'
import { deliverLocally, type Step, stepsOf, type TransactionRequest, withResults } from '../stores/index.js'
import { appendsOf, keysRead, listAt, ownerOf, ownersOf, responseOf } from '../stores/transactions.js'
import { type Config, configs, conflict, fields } from './configs.js'

/** Timestamps per tick. The finer unit keeps timestamps increasing within one tick. */
const TICK = 100

/** The steps of a transaction at one group. `timestamp` is the read timestamp, or the prepare timestamp once it has one. */
const Request = Record({ op: '' as OpId, origin: '' as NodeId, steps: List<Step>(), timestamp: 0 })
type Request = ReturnType<typeof Request>

type Message =
  | { type: 'read' | 'prepare'; request: Request }
  | { type: 'result'; op: OpId; lists: Map<string, List<number>>; timestamp: number }
  | { type: 'commit'; op: OpId; timestamp: number }

export interface Spanner {
  role: 'group'
  message: Message
  timer: 'commit-wait'
  operation: TransactionRequest
  config: Config
  rules: {
    /** Whether commit wait is over, given TT.now().earliest. */
    hasPassed: (timestamp: number, earliest: number) => boolean
    /** Whether a prepared transaction holds back a read of its keys. */
    blocksRead: (prepareTimestamp: number, readTimestamp: number) => boolean
  }
}
const { role, next, send, setTimer, complete, protocol } = vocabulary<Spanner>()
type Context = ContextOf<Spanner>

const Version = Record({ key: '', value: 0, timestamp: 0 })
/** A transaction at its coordinator. It is in commit wait when it has no group left to visit. */
const Transaction = Record({ steps: List<Step>(), unvisited: List<NodeId>(), timestamp: 0 })
type Transaction = ReturnType<typeof Transaction>
const Blocked = Record({ type: 'read' as 'read' | 'prepare', request: Request() })

const Group = Record({
  versions: List<ReturnType<typeof Version>>(),
  /** The highest timestamp that this group has assigned, applied or served a read at. */
  maxTimestamp: 0,
  /** Prepared transactions, which hold the locks on their keys. */
  prepared: Map<OpId, Request>(),
  blocked: List<ReturnType<typeof Blocked>>(),
  coordinating: Map<OpId, Transaction>(),
})
type Group = ReturnType<typeof Group>

const isReadOnly = ({ steps }: Transaction): boolean => appendsOf(steps).isEmpty()
const overlaps = (a: Request, b: Request): boolean =>
  a.steps.some(({ key }) => b.steps.some((step) => step.key === key))

function advance(state: Group, op: OpId, transaction: Transaction, { self, nodes }: Context): Transition<Group> {
  const group = transaction.unvisited.first()
  if (group !== undefined) {
    const steps = transaction.steps.filter(({ key }) => ownerOf(key, nodes.group) === group)
    const request = Request({ op, origin: self, steps, timestamp: transaction.timestamp })
    const type = isReadOnly(transaction) ? 'read' : 'prepare'
    return next(state.setIn(['coordinating', op], transaction), send(group, { type, request }))
  }
  if (isReadOnly(transaction))
    return next(state.deleteIn(['coordinating', op]), complete(op, responseOf(transaction.steps)))
  const timestamp = Math.max(transaction.timestamp, state.maxTimestamp) + 1
  return next(
    state.set('maxTimestamp', timestamp).setIn(['coordinating', op], transaction.set('timestamp', timestamp)),
    setTimer('commit-wait'),
  )
}

function respond(state: Group, { op, origin, steps, timestamp }: Request): Transition<Group> {
  const visible = state.versions.filter((version) => version.timestamp <= timestamp)
  const lists = Map(
    keysRead(steps)
      .toArray()
      .map((key) => [key, listAt(visible, key)] as const),
  )
  return next(
    state.set('maxTimestamp', Math.max(state.maxTimestamp, timestamp)),
    send(origin, { type: 'result', op, lists, timestamp }),
  )
}

function handle(state: Group, message: Message, context: Context): Transition<Group> {
  switch (message.type) {
    case 'read':
    case 'prepare': {
      const { type, request } = message
      const isBlockedBy = (other: Request) =>
        overlaps(other, request) && (type === 'prepare' || context.rules.blocksRead(other.timestamp, request.timestamp))
      if (state.prepared.some(isBlockedBy))
        return next(state.set('blocked', state.blocked.push(Blocked({ type, request }))))
      if (type === 'read') return respond(state, request)
      const prepared = request.set('timestamp', state.maxTimestamp + 1)
      return respond(state.setIn(['prepared', request.op], prepared), prepared)
    }
    case 'result': {
      const { steps, unvisited, timestamp } = state.coordinating.get(message.op)!
      const transaction = Transaction({
        steps: withResults(steps, message.lists),
        unvisited: unvisited.shift(),
        timestamp: Math.max(timestamp, message.timestamp),
      })
      return advance(state, message.op, transaction, context)
    }
    case 'commit': {
      const { op, timestamp } = message
      const written = appendsOf(state.prepared.get(op)!.steps).map(({ key, value }) =>
        Version({ key, value, timestamp }),
      )
      return next(
        state.merge({
          versions: state.versions.concat(written),
          maxTimestamp: Math.max(state.maxTimestamp, timestamp),
          prepared: state.prepared.delete(op),
          blocked: List(),
        }),
        ...state.blocked.map(({ type, request }) => send(context.self, { type, request })),
      )
    }
  }
}

const handleLocally = (step: Transition<Group>, context: Context): Transition<Group> =>
  deliverLocally(step, context.self, (state, message: Message) => handle(state, message, context))

/** Whether a message repeats one that has been handled. Only the network duplicates, so local messages need no test. */
function isDuplicate({ coordinating, prepared }: Group, message: Message, from: NodeId): boolean {
  if (message.type === 'result') return coordinating.get(message.op)?.unvisited.first() !== from
  if (message.type === 'commit') return !prepared.has(message.op)
  return message.type === 'prepare' && prepared.has(message.request.op)
}

const receive = (state: Group, message: Message & { from: NodeId }, context: Context) =>
  isDuplicate(state, message, message.from) ? next(state) : handleLocally(handle(state, message, context), context)

const inCommitWait = ({ coordinating }: Group) => coordinating.filter(({ unvisited }) => unvisited.isEmpty())

function endCommitWait(state: Group, context: Context): Transition<Group> {
  const { now, config, rules, nodes } = context
  const waiting = inCommitWait(state)
  const due = waiting.filter(({ timestamp }) => rules.hasPassed(timestamp, (now - config.epsilon) * TICK))
  const effects = [...due].flatMap(([op, { steps, timestamp }]) => [
    complete(op, responseOf(steps)),
    ...ownersOf(steps, nodes.group).map((to) => send(to, { type: 'commit', op, timestamp })),
  ])
  const rearm = due.size < waiting.size ? [setTimer('commit-wait')] : []
  return handleLocally(
    next(state.set('coordinating', state.coordinating.deleteAll(due.keys())), ...effects, ...rearm),
    context,
  )
}

const group = role({
  init: () => Group(),
  durable: ['versions', 'maxTimestamp', 'prepared', 'blocked', 'coordinating'],
  invoke: {
    txn: (state, { id, value }, context) => {
      const steps = stepsOf(value)
      const latest = (context.now + context.config.epsilon) * TICK
      const transaction = Transaction({ steps, unvisited: ownersOf(steps, context.nodes.group), timestamp: latest })
      return handleLocally(advance(state, id, transaction, context), context)
    },
  },
  receive: { read: receive, prepare: receive, result: receive, commit: receive },
  timeout: { 'commit-wait': endCommitWait },
  recover: (state) => (inCommitWait(state).isEmpty() ? next(state) : next(state, setTimer('commit-wait'))),
})

export const spanner = protocol({
  name: 'spanner',
  source:
    'Corbett et al., "Spanner: Google\'s Globally-Distributed Database" (2012), sections 4.1 and 4.2 (without replication: the model assumes that a group loses nothing)',
  roles: { group },
  rules: {
    hasPassed: (timestamp, earliest) => timestamp < earliest,
    blocksRead: (prepareTimestamp, readTimestamp) => prepareTimestamp <= readTimestamp,
  },
  cluster: () => ({ group: 2 }),
  configs,
  fields,
  conflict,
  workload: ({ clients }) => clients,
  clock: ({ horizon, clockError }) => ({ horizon, skew: clockError }),
  // A crash is an outage of a whole group that loses no state. A real group repeats the messages of two-phase commit
  // from its replicated log, and the model sends each once.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  simpler: { operations: 'optional', listedOnly: true },
})
