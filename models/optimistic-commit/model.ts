/**
 * Optimistic commits in a table format: a log on an object store defines the table, and a transaction commits by
 * creating the next log object with put-if-absent.
 *
 * Source: Armbrust et al., "Delta Lake: High-Performance ACID Table Storage over Cloud Object Stores" (2020), sections
 *   3.1 to 3.3. For `write-serializable`: Databricks documentation, "Isolation levels and write conflicts". For `puts`:
 *   Delta Lake documentation, "Storage configuration". For `recognisesOwn`: github.com/delta-io/delta/pull/7345. For
 *   `commitRetries`: Apache Iceberg documentation, "Reliability" and "Configuration".
 * Faithful: readers list the log and see one version; a writer reads version r and tries to create log object r + 1;
 *   the loser of a race reads the newer commits, fails if they changed its read set, and otherwise retries at the next
 *   version. A commit carries its transaction id, so a job can recognise its own commit after a timeout. Unconditional
 *   puts model several clusters writing to Amazon S3: each checks that the object is absent, but the check and the put
 *   are not atomic.
 * For omissions and differences from the source, see `faultline list optimistic-commit --verbose`.
 * Assumes: the object store does not crash, handles one request at a time, and is strongly consistent except for
 *   `eventual` listings. Jobs have no durable state. Faults are those of the configuration.
 */
import { List, Record, Set } from 'immutable'
import { type Context as ContextOf, type OpId, vocabulary } from '../../kernel/index.js'
import { type Access, type TransactionRequest, transactionsAt } from '../shared/list-append.js'
import { withOneLess } from '../shared/simpler.js'
import { type Config, configs, fields } from './configs.js'

/** A transaction step; `value` is `null` for a read that has not executed yet. */
export const Step = Record({ f: 'r' as Access[0], key: '', value: null as number | List<number> | null })
export type Step = ReturnType<typeof Step>

/** A log object. Version n of the table is the result of the first n log objects. */
export const Commit = Record({
  op: '' as OpId,
  /** The version that the transaction read. `reads` is its read set. */
  read: 0,
  reads: Set<string>(),
  changes: List<Step>(),
})
export type Commit = ReturnType<typeof Commit>

type Message =
  /** Lists the log objects after a version. */
  | { type: 'list'; op: OpId; after: number }
  | { type: 'listed'; op: OpId; after: number; log: List<Commit> }
  /** Creates the log object for `version`. */
  | { type: 'put'; op: OpId; version: number; changes: List<Step>; reads: Set<string>; read: number }
  | { type: 'stored' | 'exists'; op: OpId; version: number }

interface Rules {
  /** A partition on which `winner` conflicts with `ownCommit`, or `undefined` if there is none. */
  clash: (ownCommit: Commit, winner: Commit, isolation: Config['isolation']) => string | undefined
  /** Whether a commit found in the log is the job's own. */
  isOwn: (found: Commit, ownCommit: Commit, config: Config) => boolean
  /** Whether a put overwrites an existing log object. */
  replaces: (config: Config) => boolean
}

export interface OptimisticCommit {
  role: 'job' | 'store'
  message: Message
  timer: 'retry'
  /** Completes with the same steps, with read values filled in. */
  operation: TransactionRequest
  config: Config
  rules: Rules
}

const { role, next, choose, send, setTimer, complete, fail, protocol } = vocabulary<OptimisticCommit>()
type Context = ContextOf<OptimisticCommit>

/** A job's current transaction. */
const Running = Record({
  op: '' as OpId,
  steps: List<Step>(),
  /** `reading` the table, `committing`, or `checking` concurrent commits for conflicts. */
  phase: 'reading' as 'reading' | 'committing' | 'checking',
  /** The version that was read. `base` is the latest version known not to conflict. */
  read: 0,
  base: 0,
})
export type Running = ReturnType<typeof Running>

export interface JobFields {
  role: 'job'
  running: Running | null
  /** Number of commit races lost; present only if `commitRetries` is set. */
  lost?: number
}
const Job = Record<JobFields>({ role: 'job', running: null })
const CountingJob = Record<JobFields>({ role: 'job', running: null, lost: 0 })
type Job = ReturnType<typeof Job>

/** The log object for a transaction. */
const commitOf = ({ op, steps, read }: Running): Commit =>
  Commit({
    op,
    read,
    reads: Set(steps.filter(({ f }) => f === 'r').map(({ key }) => key)),
    changes: steps.filter(({ f }) => f === 'append'),
  })

/** Sends the request for the current phase and sets the retry timer. */
function request(state: Job, running: Running, { nodes }: Context) {
  const { op, phase, base } = running
  const message: Message =
    phase === 'committing'
      ? { type: 'put', version: base + 1, ...commitOf(running).toObject() }
      : { type: 'list', op, after: base }
  return next(state.set('running', running), send(nodes.store[0]!, message), setTimer('retry'))
}

/** A partition's value after applying `log`. */
export const contents = (log: List<Commit>, partition: string): List<number> =>
  log.flatMap(({ changes }) => changes.filter(({ key }) => key === partition).map(({ value }) => value as number))

const succeed = (state: Job, { op, steps }: Running) =>
  next(
    state.clear(),
    complete(
      op,
      steps.toArray().map(({ f, key, value }) => [f, key, List.isList(value) ? value.toArray() : value]),
    ),
  )

/** Executes the reads on the listed version. A read-only transaction then completes. */
function readTable(state: Job, running: Running, log: List<Commit>, context: Context) {
  const steps = running.steps.map((step) => (step.f === 'r' ? step.set('value', contents(log, step.key)) : step))
  const updated = running.merge({ steps, read: log.size, base: log.size, phase: 'committing' })
  return steps.every(({ f }) => f === 'r') ? succeed(state, updated) : request(state, updated, context)
}

/** Checks the commits that won the race, then succeeds, fails or retries at the next version. */
function check(state: Job, running: Running, winners: List<Commit>, context: Context) {
  const { rules, config } = context
  const ownCommit = commitOf(running)
  if (winners.some((winner) => rules.isOwn(winner, ownCommit, config))) return succeed(state, running)
  const clash = winners
    .map((winner) => rules.clash(ownCommit, winner, config.isolation))
    .find((key) => key !== undefined)
  if (clash !== undefined) return next(state.clear(), fail(running.op, `${clash} was changed`))
  // An empty consistent listing means that a response was stale, not that a race was lost, so it costs no retry.
  const lost = winners.isEmpty() && config.listing === 'consistent' ? undefined : state.lost
  if (lost !== undefined && lost === config.commitRetries)
    return next(state.clear(), fail(running.op, 'others were faster'))
  return request(
    lost === undefined ? state : state.set('lost', lost + 1),
    running.merge({ base: running.base + winners.size, phase: 'committing' }),
    context,
  )
}

const job = role({
  init: ({ config }) => (config.commitRetries === undefined ? Job() : CountingJob()),
  // Messages for an earlier operation are obsolete, because operations never resume.
  obsolete: ({ running }, message) => message.op !== running?.op,
  invoke: {
    txn: (state, { id, value }, context) => {
      const steps = List(value.map(([f, key, given]) => Step({ f, key, value: given })))
      return request(state, Running({ op: id, steps }), context)
    },
  },
  receive: {
    listed: (state, { op, after, log }, context) => {
      const { running } = state
      if (running?.op !== op || running.phase === 'committing' || running.base !== after) return next(state)
      return running.phase === 'reading' ? readTable(state, running, log, context) : check(state, running, log, context)
    },
    stored: (state, { op }) => (state.running?.op === op ? succeed(state, state.running) : next(state)),
    // The response may be stale, but listing the log again is harmless.
    exists: (state, { op }, context) => {
      const { running } = state
      const isCommitting = running?.op === op && running.phase === 'committing'
      return isCommitting ? request(state, running.set('phase', 'checking'), context) : next(state)
    },
  },
  timeout: {
    retry: (state, context) => (state.running === null ? next(state) : request(state, state.running, context)),
  },
})

const Store = Record({ role: 'store' as const, log: List<Commit>() })

const store = role({
  init: () => Store(),
  reliable: true,
  receive: {
    list: (state, { from, op, after }, { config }) => {
      const answer = (log: List<Commit>) => next(state, send(from, { type: 'listed', op, after, log: log.skip(after) }))
      return config.listing === 'consistent' || state.log.size <= after
        ? answer(state.log)
        : choose({ complete: answer(state.log), 'without the latest': answer(state.log.butLast()) })
    },
    put: (state, message, { rules, config }) => {
      const { from, op, version } = message
      if (version <= state.log.size && !rules.replaces(config))
        return next(state, send(from, { type: 'exists', op, version }))
      const log = state.log.set(version - 1, Commit(message))
      return next(state.set('log', log), send(from, { type: 'stored', op, version }))
    },
  },
})

export const optimisticCommit = protocol({
  name: 'optimistic-commit',
  source:
    'Armbrust et al., "Delta Lake: High-Performance ACID Table Storage over Cloud Object Stores" (2020), section 3; ' +
    'Databricks documentation, "Isolation levels and write conflicts"',
  roles: { job, store },
  rules: {
    clash: ({ reads }, winner, isolation) =>
      isolation === 'write-serializable' && winner.reads.isEmpty()
        ? undefined
        : winner.changes.find(({ key }) => reads.has(key))?.key,
    isOwn: (found, ownCommit, { recognisesOwn = true }) => recognisesOwn && found.op === ownCommit.op,
    replaces: ({ puts }) => puts === 'always',
  },
  cluster: ({ jobs }) => ({ job: jobs, store: 1 }),
  configs,
  fields,
  workload: ({ jobs, clients }) => transactionsAt('job', jobs, clients),
  // Only jobs crash. They keep nothing, so a request that a crash loses is like any lost message, which `loss` checks.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ retries }) => ({ timeout: retries }),
  simpler: { configs: withOneLess({ jobs: 1 }), listedOnly: true },
  observers: {
    /** Versions whose log object was overwritten. */
    replaced: {
      init: () => Set<number>(),
      observe: (replaced, { role, before, after }) =>
        role === 'store'
          ? replaced.union(
              before.log
                .keySeq()
                .filter((i) => !before.log.get(i)!.equals(after.log.get(i)))
                .map((i) => i + 1),
            )
          : replaced,
    },
  },
})
