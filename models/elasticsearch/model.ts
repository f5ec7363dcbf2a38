/**
 * Elasticsearch: primary-backup replication of one shard, with a master that keeps the set of in-sync copies.
 *
 * Source: Elasticsearch Reference, "Reading and Writing documents", and the Index API on `wait_for_active_shards`;
 *   github.com/elastic/elasticsearch, issues 7572 and 14252.
 * Faithful: the primary indexes first, then replicates to all in-sync copies; it acknowledges once each has answered or the
 *   master has removed it; only in-sync copies are promoted, in a new primary term; copies and the master reject older
 *   terms; any active copy serves reads; `wait_for_active_shards` is checked only before a write starts.
 * For omissions and differences from the source, see `faultline list elasticsearch --verbose`.
 * Assumes: the master never crashes; every operation is on disk before it is answered; a copy serves reads until it learns
 *   that it was removed; a replaced primary leaves the in-sync set at once; connections are FIFO.
 */
import { Map, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, vocabulary } from '../../kernel/index.js'
import { type RegisterRequest, Write } from '../stores/index.js'
import { writeOf } from '../stores/registers.js'
import { type Config, configs, conflict, fields } from './configs.js'

const Indexed = Record({ write: Write(), term: 0, seqNo: 0 })
type Indexed = ReturnType<typeof Indexed>

const ClusterState = Record({ term: 1, primary: 'node1' as NodeId, inSync: Set<NodeId>() })
type ClusterState = ReturnType<typeof ClusterState>

export interface Elasticsearch {
  role: 'node' | 'master'
  message:
    | { type: 'index'; write: Write }
    | { type: 'replicate'; indexed: Indexed }
    | { type: 'replicated'; op: OpId }
    | { type: 'shard-failed'; term: number; copies: Set<NodeId> }
    | { type: 'publish'; cluster: ClusterState }
  timer: 'replication' | 'ping'
  operation: RegisterRequest
  config: Config
  rules: {
    /** Whether the primary holds back its acknowledgement until the master has removed a failed copy. */
    waitsForMaster: boolean
  }
}
const { role, next, send, setTimer, cancelTimer, complete, fail, protocol } = vocabulary<Elasticsearch>()
type Context = ContextOf<Elasticsearch>

const Node = Record({
  cluster: ClusterState(),
  translog: Set<Indexed>(),
  /** The copies that each unacknowledged write still waits for. */
  pending: Map<OpId, Set<NodeId>>(),
})
type Node = ReturnType<typeof Node>

const initialCluster = ({ nodes }: Context): ClusterState => ClusterState({ inSync: Set(nodes.node) })

/** Stores `pending`, and acknowledges the writes that wait for no copy. */
function acknowledge(state: Node, pending: Node['pending']) {
  const waiting = pending.filter((copies) => !copies.isEmpty())
  return next(
    state.set('pending', waiting),
    ...[...pending.keys()].filter((op) => !waiting.has(op)).map((op) => complete(op)),
    waiting.isEmpty() ? cancelTimer('replication') : setTimer('replication'),
  )
}

function index(state: Node, write: Write, { self, config }: Context) {
  const { term, primary, inSync } = state.cluster
  if (primary !== self) return next(state, fail(write.op, 'not the primary'))
  if (inSync.size < config.waitForActiveShards) return next(state, fail(write.op, 'not enough active copies'))
  const indexed = Indexed({ write, term, seqNo: (state.translog.map(({ seqNo }) => seqNo).max() ?? 0) + 1 })
  const replicas = inSync.delete(self)
  const step = acknowledge(state.set('translog', state.translog.add(indexed)), state.pending.set(write.op, replicas))
  return next(step.state, ...[...replicas].map((to) => send(to, { type: 'replicate', indexed })), ...step.effects)
}

const node = role({
  init: (context) => Node({ cluster: initialCluster(context) }),
  durable: ['cluster', 'translog'],
  invoke: {
    read: (state, { id, key = '' }, { self }) => {
      if (!state.cluster.inSync.has(self)) return next(state, fail(id, 'no active copy here'))
      const newest = state.translog
        .filter(({ write }) => write.key === key)
        .max((a, b) => a.term - b.term || a.seqNo - b.seqNo)
      return next(state, complete(id, newest?.write.value ?? null))
    },
    write: (state, request, context) =>
      state.cluster.primary === context.self
        ? index(state, writeOf(request), context)
        : next(state, send(state.cluster.primary, { type: 'index', write: writeOf(request) })),
  },
  receive: {
    index: (state, { write }, context) => index(state, write, context),
    replicate: (state, { from, indexed }) => {
      const { cluster, translog } = state
      if (indexed.term < cluster.term) return next(state)
      const known = indexed.term > cluster.term ? cluster.merge({ term: indexed.term, primary: from }) : cluster
      return next(
        state.merge({ cluster: known, translog: translog.add(indexed) }),
        send(from, { type: 'replicated', op: indexed.write.op }),
      )
    },
    replicated: (state, { from, op }) =>
      acknowledge(
        state,
        state.pending.map((copies, each) => (each === op ? copies.delete(from) : copies)),
      ),
    publish: (state, { cluster }, { self }) => {
      if (cluster.term < state.cluster.term) return next(state)
      const pending = cluster.primary === self ? state.pending : state.pending.clear()
      return acknowledge(
        state.set('cluster', cluster),
        pending.map((copies) => copies.intersect(cluster.inSync)),
      )
    },
  },
  timeout: {
    replication: (state, { rules }) => {
      const report = send('master', {
        type: 'shard-failed',
        term: state.cluster.term,
        copies: Set.union<NodeId>(state.pending.values()),
      })
      const step = acknowledge(state, rules.waitsForMaster ? state.pending : state.pending.map(() => Set<NodeId>()))
      return next(step.state, report, ...step.effects)
    },
  },
})

const publish = (cluster: ClusterState, { nodes }: Context) =>
  next(
    cluster,
    ...nodes.node.map((to) => send(to, { type: 'publish', cluster })),
    cluster.inSync.size > 1 ? setTimer('ping') : cancelTimer('ping'),
  )

const master = role({
  init: (context) => next(initialCluster(context), setTimer('ping')),
  reliable: true,
  receive: {
    'shard-failed': (state, { from, term, copies }, context) =>
      term === state.term
        ? publish(state.set('inSync', state.inSync.subtract(copies)), context)
        : next(state, send(from, { type: 'publish', cluster: state })),
  },
  timeout: {
    ping: (state, context) => {
      const inSync = state.inSync.delete(state.primary)
      return publish(ClusterState({ term: state.term + 1, primary: inSync.min()!, inSync }), context)
    },
  },
})

export const elasticsearch = protocol({
  name: 'elasticsearch',
  source: 'Elasticsearch Reference, "Reading and Writing documents"',
  roles: { node, master },
  rules: { waitsForMaster: true },
  cluster: ({ copies }) => ({ node: copies, master: 1 }),
  configs,
  fields,
  conflict,
  workload: ({ clients }) => clients,
  network: { order: 'fifo' },
  // A primary acknowledges only what every in-sync copy has answered, so a request that a crash loses is like any lost
  // message, which `loss` checks.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ timeouts }) => ({ timeout: timeouts }),
  simpler: { operations: 'optional', listedOnly: true },
})
