/**
 * HBase: one server serves a region and logs its writes to HDFS. When the master takes that server for dead, it fences the
 * write-ahead log (WAL) and opens the region on another server.
 *
 * Source: Apache HBase Reference Guide, "WAL Splitting" and "Timeline-consistent High Available Reads"; a report on
 *   dev@hbase.apache.org that describes fencing by rename (mail-archive.com/dev@hbase.apache.org/msg75263.html).
 * Faithful: a write is acknowledged once it is in the WAL; the region is unavailable until the WAL is replayed; the master
 *   renames the WAL directory, so a server that is still running cannot roll its WAL, and aborts.
 * For omissions and differences from the source, see `faultline list hbase --verbose`.
 * Assumes: a server answers reads from memory until it learns that its session has expired; renaming, closing and reading
 *   a WAL are one step; the master and HDFS never crash; connections are FIFO and lossless.
 */
import { List, Record } from 'immutable'
import { type Context, type NodeId, vocabulary } from '../../kernel/index.js'
import { findUnknownNode } from '../shared/requests.js'
import type { RegisterRequest, Write } from '../stores/index.js'
import { latestValue, writeOf } from '../stores/registers.js'
import { type Config, configs, fields } from './configs.js'

export interface HBase {
  role: 'server' | 'master' | 'hdfs'
  message:
    | { type: 'append'; write: Write }
    /** Creates a new WAL file, and appends there. */
    | { type: 'roll'; write: Write }
    | { type: 'appended'; write: Write }
    | { type: 'file-closed'; write: Write }
    | { type: 'no-directory'; write: Write }
    | { type: 'restarted' }
    | { type: 'expired' }
    | { type: 'split' }
    | { type: 'edits'; edits: List<Write> }
    | { type: 'open'; edits: List<Write> }
  timer: 'session'
  operation: RegisterRequest
  config: Config
  rules: { renamesDirectory: boolean }
}
const { role, next, send, setTimer, cancelTimer, complete, fail, protocol } = vocabulary<HBase>()

export const NOT_SERVING = 'the region is not served here'
export const FENCED = 'the WAL directory was renamed'
const FIRST: NodeId = 'server1'
const SECOND: NodeId = 'server2'

const Server = Record({ isServing: false, memstore: List<Write>() })

const server = role({
  init: ({ self }) => Server({ isServing: self === FIRST }),
  invoke: {
    read: (state, { id, key }) =>
      next(state, state.isServing ? complete(id, latestValue(state.memstore, key)) : fail(id, NOT_SERVING)),
    write: (state, request) =>
      next(
        state,
        state.isServing ? send('hdfs', { type: 'append', write: writeOf(request) }) : fail(request.id, NOT_SERVING),
      ),
  },
  receive: {
    appended: (state, { write }) =>
      next(state.isServing ? state.set('memstore', state.memstore.push(write)) : state, complete(write.op)),
    'file-closed': (state, { write }) => next(state, send('hdfs', { type: 'roll', write })),
    'no-directory': (_, { write }) => next(Server(), fail(write.op, FENCED)),
    expired: () => next(Server()),
    open: (_, { edits }) => next(Server({ isServing: true, memstore: edits })),
  },
  recover: (_, { self }) => (self === FIRST ? next(Server(), send('master', { type: 'restarted' })) : next(Server())),
})

const Master = Record({ isReassigning: false })
type Master = ReturnType<typeof Master>

const reassign = (state: Master) =>
  state.isReassigning
    ? next(state)
    : next(state.set('isReassigning', true), cancelTimer('session'), send('hdfs', { type: 'split' }))

const master = role({
  init: ({ config }: Context<HBase>) => next(Master(), ...(config.sessionExpires ? [setTimer('session')] : [])),
  reliable: true,
  receive: {
    restarted: reassign,
    edits: (state, { edits }) => next(state, send(SECOND, { type: 'open', edits })),
  },
  timeout: {
    session: (state) => {
      const { state: reassigning, effects } = reassign(state)
      return next(reassigning, ...effects, send(FIRST, { type: 'expired' }))
    },
  },
})

const Hdfs = Record({
  /** The edits that a server would replay if it opened the region now. */
  edits: List<Write>(),
  /** The WAL of the first server. What it writes to a `rolled` file is never replayed. */
  firstWal: 'open' as 'open' | 'closed' | 'renamed' | 'rolled',
})

const hdfs = role({
  init: () => Hdfs(),
  reliable: true,
  receive: {
    append: (state, { from, write }) =>
      from === SECOND || state.firstWal === 'open'
        ? next(state.set('edits', state.edits.push(write)), send(from, { type: 'appended', write }))
        : next(state, send(from, { type: state.firstWal === 'rolled' ? 'appended' : 'file-closed', write })),
    roll: (state, { from, write }) =>
      state.firstWal === 'renamed'
        ? next(state, send(from, { type: 'no-directory', write }))
        : next(state.set('firstWal', 'rolled'), send(from, { type: 'appended', write })),
    split: (state, { from }, { rules }) =>
      next(
        state.set('firstWal', rules.renamesDirectory ? 'renamed' : 'closed'),
        send(from, { type: 'edits', edits: state.edits }),
      ),
  },
})

export const hbase = protocol({
  name: 'hbase',
  source: 'Apache HBase Reference Guide, "WAL Splitting"',
  roles: { server, master, hdfs },
  rules: { renamesDirectory: true },
  cluster: () => ({ server: 2, master: 1, hdfs: 1 }),
  configs,
  fields,
  conflict: ({ clients }) => findUnknownNode(clients, [FIRST, SECOND]),
  workload: ({ clients }) => clients,
  network: { order: 'fifo' },
  // A server acknowledges a write only once HDFS has it, and restarts empty, so to lose its last messages is to crash a
  // step earlier.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  simpler: { operations: 'optional', listedOnly: true },
})
