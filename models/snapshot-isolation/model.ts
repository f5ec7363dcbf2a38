/**
 * Snapshot isolation: a transaction reads the data committed when it began, and commits unless a concurrent transaction
 * has committed a write to one of the keys that it writes.
 *
 * Source: Berenson et al., "A Critique of ANSI SQL Isolation Levels" (1995), section 4.2. For `serializable`: Cahill,
 *   Röhm & Fekete, "Serializable Isolation for Snapshot Databases" (2008), section 3.
 * Faithful: start and commit timestamps, multiple versions per key, non-blocking reads, reading own writes, first
 *   committer wins. An append extends the value in the transaction's snapshot, like UPDATE … SET x = x || 1.
 *   `serializable` keeps read sets after the commit, and aborts a transaction that has both incoming and outgoing
 *   rw-conflicts (a pivot), or that would turn a committed transaction into one.
 *   A range read puts the keys without a row in the read set too, so it conflicts with an insert (a phantom).
 * For omissions and differences from the source, see `faultline list snapshot-isolation --verbose`.
 * Assumes: the database is durable, handles each request atomically, and deduplicates commits. Sessions buffer writes,
 *   have no durable state, and do not retry when a response is lost.
 */
import { List, Map, Record, type Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, vocabulary } from '../../kernel/index.js'
import { transactionsAt } from '../shared/list-append.js'
import { withOneLess } from '../shared/simpler.js'
import { type Config, configs, fields } from './configs.js'
import { keysOfRange, type Rows, type Steps } from './rows.js'
import { type AnyStep, appendsTo, isPendingRead, readsOf, stepOf, stepToJson, withOwnRows, writesOf } from './steps.js'
import { bothWrite, isConcurrent, isPivot, Transaction, type Writes, withConflicts } from './transactions.js'

type Message =
  /** A request without `start` is the transaction's first, and takes its snapshot. */
  | { type: 'read'; op: OpId; key: string; start?: number | undefined }
  | { type: 'value'; op: OpId; key: string; start: number; value: List<number> }
  | { type: 'readRange'; op: OpId; key: string; lastKey: string; start?: number | undefined }
  | { type: 'rows'; op: OpId; key: string; lastKey: string; start: number; rows: Rows }
  | { type: 'commit'; op: OpId; start?: number | undefined; reads: Set<string>; writes: Writes }
  | { type: 'committed'; op: OpId }
  | { type: 'aborted'; op: OpId; because: string }

interface Rules {
  /** The timestamp at which a read executes, given the transaction's start and the current time. */
  readTime: (start: number, now: number) => number
  /** Splits a transaction's writes into successive commits. */
  commits: (writes: Writes) => readonly Writes[]
  /** The keys on which a transaction conflicts with a concurrent one that committed first. */
  clashes: (transaction: Transaction, faster: Transaction) => readonly string[]
  /** The keys that a range read adds to the read set, given all keys of the range and the rows that it returned. */
  trackedKeys: (range: Set<string>, rows: Rows) => Set<string>
  /** The read set retained for a committed transaction. */
  remembered: (transaction: Transaction) => Set<string>
  /** Selects the transactions to check for pivots, from the committed ones in order followed by the committing one. */
  watched: (transactions: List<Transaction>) => List<Transaction>
}

export interface SnapshotIsolation {
  role: 'session' | 'database'
  message: Message
  /** Completes with the same steps, with read values filled in. */
  operation: { f: 'txn'; value: Steps; at?: NodeId }
  config: Config
  rules: Rules
}

const { role, next, send, complete, fail, protocol } = vocabulary<SnapshotIsolation>()
type Context = ContextOf<SnapshotIsolation>

/** A session's current transaction. */
const Running = Record({
  op: '' as OpId,
  steps: List<AnyStep>(),
  /** The time of its snapshot, once it has one. */
  start: null as number | null,
  /** Number of its commits that the database has acknowledged. */
  commits: 0,
})
export type Running = ReturnType<typeof Running>

const Session = Record({ role: 'session' as const, running: null as Running | null })

/** Sends the transaction's next request: the reads one at a time, then the commit. */
function proceed(state: ReturnType<typeof Session>, running: Running, { nodes, rules }: Context) {
  const { op, steps, start, commits } = running
  const ask = (message: Message) => next(state.set('running', running), send(nodes.database[0]!, message))
  const read = steps.find(isPendingRead)
  if (read?.f === 'rp')
    return ask({ type: 'readRange', op, key: read.key, lastKey: read.lastKey, start: start ?? undefined })
  if (read !== undefined) return ask({ type: 'read', op, key: read.key, start: start ?? undefined })
  const writes = rules.commits(writesOf(steps))[commits]
  if (writes !== undefined)
    return ask({ type: 'commit', op, start: start ?? undefined, reads: readsOf(steps, rules.trackedKeys), writes })
  return next(state.set('running', null), complete(op, steps.toArray().map(stepToJson)))
}

const session = role({
  init: () => Session(),
  // Messages for an earlier operation are obsolete, because operations never resume.
  obsolete: ({ running }, message) => message.op !== running?.op,
  invoke: {
    // A new transaction replaces one that the client has abandoned.
    txn: (state, { id, value }, context) => {
      return proceed(state, Running({ op: id, steps: List(value.map(stepOf)) }), context)
    },
  },
  receive: {
    value: (state, { op, key, start, value }, context) => {
      const { running } = state
      if (running?.op !== op) return next(state)
      const index = running.steps.findIndex(isPendingRead)
      // Ignore duplicates: the read already has its value, possibly from a different snapshot.
      const isAwaited = index >= 0 && running.steps.get(index)!.key === key && (running.start ?? start) === start
      if (!isAwaited) return next(state)
      const seen = value.concat(appendsTo(running.steps.take(index), key))
      return proceed(state, running.merge({ start }).setIn(['steps', index, 'value'], seen), context)
    },
    rows: (state, { op, key, lastKey, start, rows }, context) => {
      const { running } = state
      if (running?.op !== op) return next(state)
      const index = running.steps.findIndex(isPendingRead)
      const read = running.steps.find(isPendingRead)
      const isAwaited =
        read?.f === 'rp' && read.key === key && read.lastKey === lastKey && (running.start ?? start) === start
      if (!isAwaited) return next(state)
      const seen = withOwnRows(rows, read, running.steps.take(index))
      return proceed(state, running.merge({ start }).setIn(['steps', index, 'value'], seen), context)
    },
    committed: (state, { op }, context) => {
      const { running } = state
      return running?.op === op
        ? proceed(
            state,
            running.update('commits', (count) => count + 1),
            context,
          )
        : next(state)
    },
    aborted: (state, { op, because }) =>
      state.running?.op === op ? next(state.set('running', null), fail(op, because)) : next(state),
  },
})

/** A key's value from timestamp `since` on. */
export const Version = Record({ since: 0, value: List<number>() })
export type Version = ReturnType<typeof Version>

const Database = Record({
  role: 'database' as const,
  /** Commit timestamp of the last transaction. */
  now: 0,
  /** Oldest first. */
  versions: Map<string, List<Version>>(),
  committed: List<Transaction>(),
})
export type Database = ReturnType<typeof Database>

/** A key's value as of `time`. */
export const valueAt = ({ versions }: Database, key: string, time: number): List<number> =>
  versions.get(key)?.findLast(({ since }) => since <= time)?.value ?? List()

/** The reason for aborting a transaction, or `null` if it may commit. */
function abortReason(state: Database, transaction: Transaction, { config, rules }: Context): string | null {
  const faster = state.committed.filter((other) => isConcurrent(other, transaction))
  const key = faster.toArray().flatMap((other) => rules.clashes(transaction, other))[0]
  if (key !== undefined) return `${key} was written since it began`
  if (config.isolation === 'snapshot') return null
  // A committed transaction that becomes a pivot cannot be aborted, so abort this one instead.
  const after = withConflicts(state.committed, transaction, rules.remembered)
  return rules.watched(after).some(isPivot) ? 'dangerous structure' : null
}

/** Commits a transaction, adding a version of each written key. */
function install(state: Database, transaction: Transaction, { config, rules }: Context): Database {
  const { start, commit, writes } = transaction
  const versions = writes.map((values, key) => {
    const version = Version({ since: commit, value: valueAt(state, key, start).concat(values) })
    return state.versions.get(key, List<Version>()).push(version)
  })
  return state.merge({
    now: commit,
    versions: state.versions.merge(versions),
    committed:
      config.isolation === 'snapshot'
        ? state.committed.push(transaction)
        : withConflicts(state.committed, transaction, rules.remembered),
  })
}

const database = role({
  init: () => Database(),
  reliable: true,
  receive: {
    read: (state, { from, op, key, start }, { rules }) => {
      const since = start ?? state.now
      const value = valueAt(state, key, rules.readTime(since, state.now))
      return next(state, send(from, { type: 'value', op, key, start: since, value }))
    },
    readRange: (state, { from, op, key, lastKey, start }, { rules }) => {
      const since = start ?? state.now
      const time = rules.readTime(since, state.now)
      const rows = Map(
        keysOfRange({ key, lastKey })
          .toArray()
          .map((each) => [each, valueAt(state, each, time)]),
      ).filter((row) => !row.isEmpty())
      return next(state, send(from, { type: 'rows', op, key, lastKey, start: since, rows }))
    },
    commit: (state, { from, op, start, reads, writes }, context) => {
      const isRepeated = state.committed.some((known) => known.op === op && known.writes.equals(writes))
      if (isRepeated) return next(state, send(from, { type: 'committed', op }))
      const transaction = Transaction({ op, start: start ?? state.now, commit: state.now + 1, reads, writes })
      const because = abortReason(state, transaction, context)
      if (because !== null) return next(state, send(from, { type: 'aborted', op, because }))
      return next(install(state, transaction, context), send(from, { type: 'committed', op }))
    },
  },
})

export const snapshotIsolation = protocol({
  name: 'snapshot-isolation',
  source:
    'Berenson et al., "A Critique of ANSI SQL Isolation Levels" (1995), section 4.2; ' +
    'Cahill, Röhm & Fekete, "Serializable Isolation for Snapshot Databases" (2008)',
  roles: { session, database },
  rules: {
    readTime: (start) => start,
    commits: (writes) => [writes],
    clashes: bothWrite,
    trackedKeys: (range) => range,
    remembered: ({ reads }) => reads,
    watched: (transactions) => transactions,
  },
  cluster: ({ sessions }) => ({ session: sessions, database: 1 }),
  configs,
  fields,
  workload: ({ sessions, clients }) => transactionsAt('session', sessions, clients),
  // Only sessions crash. They keep nothing, so a request that a crash loses is like any lost message, which `loss`
  // checks.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ giveUp }) => ({ giveUp }),
  simpler: { configs: withOneLess({ sessions: 1 }), listedOnly: true },
})
