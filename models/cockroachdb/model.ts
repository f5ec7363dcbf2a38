/**
 * CockroachDB: serializable transactions ordered by hybrid logical clocks, with uncertainty intervals instead of commit wait.
 *
 * Source: github.com/cockroachdb/cockroach, pkg/kv/kvserver/uncertainty/doc.go, issue 36431 and pull request 80706. For
 *   intents and the timestamp cache, a secondary source: Brian Shih, "Dealing with Anomalies" (mini-key-value-db).
 * Faithful: a transaction takes its timestamp from its gateway's clock; messages advance clocks; writes leave intents and
 *   are pushed above earlier reads and writes; a read restarts its transaction when it finds a version in its uncertainty
 *   interval; the gateway's observed timestamp narrows that interval; intents are resolved after the client is answered.
 * For omissions and differences from the source, see `faultline list cockroachdb --verbose`.
 * Assumes: a range loses no state, so a crash is an outage of its node's ranges; connections are FIFO and lossless. A run
 *   lasts less than one tick, and clocks do not order events within a tick: even without a clock fault they are not exact.
 */
import type { OpId, Transition } from '../../kernel/index.js'
import { findUnknownNode } from '../shared/requests.js'
import { deliverLocally, stepsOf } from '../stores/index.js'
import { appendsOf, keysRead, ownerOf, ownersOf, responseOf } from '../stores/transactions.js'
import { configs, fields } from './configs.js'
import { execute, resolve } from './leaseholder.js'
import {
  type Context,
  complete,
  fail,
  type Message,
  Node,
  next,
  protocol,
  Request,
  role,
  send,
  TICK,
  Transaction,
} from './state.js'

const abortMessages = ({ clock }: Node, op: OpId, { steps }: Transaction, { nodes }: Context) =>
  ownersOf(appendsOf(steps), nodes.node).map((to) => send(to, { type: 'abort', op, clock }))

/** Sends the next statement, or ends the transaction. */
function advance(state: Node, op: OpId, transaction: Transaction, context: Context): Transition<Node> {
  const { steps, done, began, readTimestamp, writeTimestamp } = transaction
  const { self, nodes } = context
  const { clock } = state
  const step = steps.get(done)
  if (step !== undefined) {
    const timestamp = step.f === 'r' ? readTimestamp : writeTimestamp
    const request = Request({ op, gateway: self, step, timestamp, began })
    return next(
      state.setIn(['coordinating', op], transaction),
      send(ownerOf(step.key, nodes.node), { type: 'execute', request, clock }),
    )
  }
  const ended = state.deleteIn(['coordinating', op])
  if (writeTimestamp > readTimestamp && !keysRead(steps).isEmpty())
    return next(
      ended,
      fail(op, 'the timestamp was pushed past the reads'),
      ...abortMessages(state, op, transaction, context),
    )
  return next(
    ended,
    complete(op, responseOf(steps)),
    ...ownersOf(appendsOf(steps), nodes.node).map((to) =>
      send(to, { type: 'commit', op, timestamp: writeTimestamp, clock }),
    ),
  )
}

function handle(before: Node, message: Message, context: Context): Transition<Node> {
  const state = before.set('clock', Math.max(before.clock, message.clock))
  if (message.type === 'execute') return execute(state, message.request, context)
  if (message.type === 'abort') return resolve(state, message.op, null, context)
  const { op, timestamp } = message
  if (message.type === 'commit') return resolve(state, op, timestamp, context)
  const transaction = state.coordinating.get(op)
  if (transaction === undefined) return next(state)
  const writeTimestamp = Math.max(transaction.writeTimestamp, timestamp)
  if (message.type === 'executed') {
    const { steps, done } = transaction
    const continued = transaction.merge({ steps: steps.set(done, message.step), done: done + 1, writeTimestamp })
    return advance(state, op, continued, context)
  }
  // An uncertainty restart. `began` stays, so the interval shrinks with each one.
  const restarted = advance(
    state,
    op,
    transaction.merge({ done: 0, readTimestamp: writeTimestamp, writeTimestamp }),
    context,
  )
  return next(restarted.state, ...abortMessages(state, op, transaction, context), ...restarted.effects)
}

const handleLocally = (step: Transition<Node>, context: Context): Transition<Node> =>
  deliverLocally(step, context.self, (state, message: Message) => handle(state, message, context))
const receive = (state: Node, message: Message, context: Context) =>
  handleLocally(handle(state, message, context), context)

const node = role({
  init: () => Node(),
  durable: ['clock', 'versions', 'timestampCache', 'blocked', 'coordinating'],
  invoke: {
    txn: (state, { id, value }, context) => {
      const steps = stepsOf(value)
      // Readers need no timestamp of their own, which keeps the state space small.
      const began = Math.max(state.clock, context.now * TICK) + (appendsOf(steps).isEmpty() ? 0 : 1)
      const transaction = Transaction({ steps, began, readTimestamp: began, writeTimestamp: began })
      return handleLocally(advance(state.set('clock', began), id, transaction, context), context)
    },
  },
  receive: { execute: receive, executed: receive, uncertain: receive, commit: receive, abort: receive },
  // Stands in for the expiry of abandoned transactions.
  recover: (state, context) => {
    const effects = [...state.coordinating].flatMap(([op, transaction]) => [
      ...abortMessages(state, op, transaction, context),
    ])
    return handleLocally(next(state.delete('coordinating'), ...effects), context)
  },
})

export const cockroachDb = protocol({
  name: 'cockroachdb',
  source:
    'CockroachDB source, pkg/kv/kvserver/uncertainty/doc.go; cockroachdb/cockroach issue 36431 (without replication: the model assumes that a range loses nothing)',
  roles: { node },
  rules: {
    uncertaintyLimit: (began, { maxOffset }) => (Math.floor(began / TICK) + maxOffset + 1) * TICK - 1,
    writtenAt: ({ localTimestamp }) => localTimestamp,
  },
  cluster: () => ({ node: 2 }),
  configs,
  fields,
  conflict: ({ clients }) => findUnknownNode(clients, ['node1', 'node2']),
  workload: ({ clients }) => clients,
  network: { order: 'fifo' },
  clock: ({ clockOffset }) => ({ horizon: 0, jumps: [1], skew: clockOffset }),
  // A crash is an outage of ranges that lose no state. Real intents outlive a lost commit or abort, since whoever meets
  // one resolves it from the transaction record, which is left out.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  simpler: { operations: 'optional', listedOnly: true },
})
