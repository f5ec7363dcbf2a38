/**
 * A batch job of two stages loses the shuffle files of a finished map task, and runs that task again.
 *
 * Source: Apache Spark, DAGScheduler, as described in the fixes of SPARK-23243 and SPARK-25341.
 * Faithful: shuffle files stay where they were written and belong to one attempt; a failed fetch resubmits the lost map
 * task and the unfinished result tasks; a stage known to be indeterminate runs again as a whole, and the job is aborted
 * if a result task has already finished; after checkpoint() lost files are rewritten from the checkpoint, not computed
 * again.
 * For omissions and differences from the source, see `faultline list shuffle-recovery --verbose`.
 * Assumes: one executor of the map stage fails; its restart stands for its replacement. The driver learns of that from
 * a failed fetch. The checkpoint is eager, and one step with its map task.
 */
import { List, Map, Record } from 'immutable'
import { type Context as ContextOf, type NodeId, vocabulary } from '../../kernel/index.js'
import { withOneLess } from '../shared/simpler.js'
import { type Config, configs, fields } from './configs.js'

type Rows = List<string>

type Message =
  | { type: 'map'; attempt: number }
  | { type: 'mapped'; attempt: number }
  | { type: 'reduce'; attempt: number }
  | { type: 'fetch'; attempt: number }
  | { type: 'block'; attempt: number; row: string }
  | { type: 'no-file'; attempt: number }
  | { type: 'fetch-failed'; attempt: number; mapper: NodeId }
  | { type: 'result'; attempt: number; rows: Rows }

export interface ShuffleRecovery {
  role: 'driver' | 'mapper' | 'reducer'
  message: Message
  config: Config
  /** Both rules apply only to a stage that is known to be indeterminate. */
  rules: { abortsAfterResult: boolean; ignoresLateResults: boolean }
}

const { role, next, choose, send, protocol } = vocabulary<ShuffleRecovery>()
type Context = ContextOf<ShuffleRecovery>

/** The input of the map task with this index. */
export const inputOf = (index: number): Rows => List([`row${2 * index + 1}`, `row${2 * index + 2}`])

const isIndeterminate = ({ partitioning, checkpoint }: Config): boolean => partitioning === 'round-robin' && !checkpoint

const Driver = Record({
  attempt: 0,
  mapping: List<NodeId>(),
  results: Map<NodeId, Rows>(),
  job: 'running' as 'running' | 'succeeded' | 'aborted',
})
type Driver = ReturnType<typeof Driver>

function submit(state: Driver, mappers: readonly NodeId[]) {
  const attempt = state.attempt + 1
  return next(
    state.merge({ attempt, mapping: List(mappers) }),
    ...mappers.map((id) => send(id, { type: 'map', attempt })),
  )
}

const driver = role({
  reliable: true,
  init: ({ nodes }) => submit(Driver(), nodes.mapper),
  receive: {
    mapped: (state, { from, attempt }, { nodes }) => {
      const mapping = state.mapping.filter((id) => id !== from)
      const reducers = mapping.isEmpty() ? nodes.reducer.filter((id) => !state.results.has(id)) : []
      return next(state.set('mapping', mapping), ...reducers.map((id) => send(id, { type: 'reduce', attempt })))
    },
    'fetch-failed': (state, { attempt, mapper }, { nodes, config, rules }) => {
      if (state.job !== 'running' || attempt < state.attempt) return next(state)
      if (!isIndeterminate(config)) return submit(state, [mapper])
      return state.results.size > 0 && rules.abortsAfterResult
        ? next(state.set('job', 'aborted'))
        : submit(state, nodes.mapper)
    },
    result: (state, { from, attempt, rows }, { nodes, config, rules }) => {
      const isOutdated = attempt < state.attempt && isIndeterminate(config) && rules.ignoresLateResults
      if (state.job !== 'running' || state.results.has(from) || isOutdated) return next(state)
      const results = state.results.set(from, rows)
      return next(state.merge({ results, job: results.size === nodes.reducer.length ? 'succeeded' : 'running' }))
    },
  },
})

/** `files` has the row for each reducer, as written in `attempt`. `checkpoint` lies in reliable storage. */
const Mapper = Record({ files: null as Rows | null, attempt: 0, checkpoint: null as Rows | null, timesComputed: 0 })

export const filesSurvive = ({ shuffleService, lost }: Config): boolean => shuffleService && lost === 'executor'

const mapper = role({
  durable: ['files', 'attempt', 'checkpoint', 'timesComputed'],
  init: () => Mapper(),
  recover: (state, { config }) => next(filesSurvive(config) ? state : state.set('files', null)),
  receive: {
    map: (state, { from, attempt }, { self, nodes, config }) => {
      const mapped = send(from, { type: 'mapped', attempt })
      if (state.checkpoint !== null) return next(state.merge({ files: state.checkpoint, attempt }), mapped)
      const compute = (files: Rows) =>
        next(
          state.merge({
            files,
            attempt,
            checkpoint: config.checkpoint ? files : null,
            timesComputed: state.timesComputed + 1,
          }),
          mapped,
        )
      const rows = inputOf(nodes.mapper.indexOf(self))
      if (config.partitioning === 'hash') return compute(rows)
      return choose(
        Object.fromEntries([rows, rows.reverse()].map((files) => [`${files.first()} to reducer1`, compute(files)])),
      )
    },
    fetch: (state, { from, attempt }, { nodes }) => {
      const row = state.attempt <= attempt ? state.files?.get(nodes.reducer.indexOf(from)) : undefined
      return next(state, send(from, row === undefined ? { type: 'no-file', attempt } : { type: 'block', attempt, row }))
    },
  },
})

const Reducer = Record({ attempt: 0, rows: List<string>() })

/** Fetches from one mapper after the other, then reports. */
function proceed(state: ReturnType<typeof Reducer>, { nodes }: Context) {
  const { attempt, rows } = state
  const source = nodes.mapper[rows.size]
  return next(
    state,
    source === undefined ? send('driver', { type: 'result', attempt, rows }) : send(source, { type: 'fetch', attempt }),
  )
}

const reducer = role({
  reliable: true,
  init: () => Reducer(),
  receive: {
    reduce: (_, { attempt }, context) => proceed(Reducer({ attempt }), context),
    block: (state, { attempt, row }, context) =>
      attempt === state.attempt ? proceed(state.set('rows', state.rows.push(row)), context) : next(state),
    'no-file': (state, { from, attempt }) =>
      next(state, send('driver', { type: 'fetch-failed', attempt, mapper: from })),
  },
})

export const shuffleRecovery = protocol({
  name: 'shuffle-recovery',
  source: 'Apache Spark, DAGScheduler (SPARK-23243, SPARK-25341)',
  roles: { driver, mapper, reducer },
  rules: { abortsAfterResult: true, ignoresLateResults: true },
  cluster: ({ mappers }) => ({ driver: 1, mapper: mappers, reducer: 2 }),
  configs,
  fields,
  workload: () => [],
  network: { order: 'fifo' },
  // The driver learns of a crash only from a failed fetch. The model has no heartbeats that would reveal a task whose
  // result was lost.
  faults: { crash: 1, restart: 1, unsent: 0 },
  simpler: { configs: withOneLess({ mappers: 1 }), listedOnly: true },
})
