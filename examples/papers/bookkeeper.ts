/**
 * A BookKeeper ledger: one writer appends entries to an ensemble of bookies. A reader that takes over fences the
 * bookies, recovers the last entries, and closes the ledger.
 *
 *     npx faultline check examples/papers/bookkeeper.ts/published --bail
 *
 * The error: a bookie that missed the fence can tell the reader that it lacks an entry, and store that entry later.
 * The fix: the reads of a recovery fence too.
 *
 * Source: Vanlightly's TLA+ specifications (github.com/Vanlightly/bookkeeper-tlaplus), his report of the error
 * (github.com/apache/bookkeeper/issues/2614, 2021), and its fix (pull request 2616). BookKeeper's paper and code were
 * not compared.
 * Faithful: pipelined adds, the writer's ensemble changes, versioned metadata, fencing, and concurrent recoveries.
 * Left out: the contents of entries; striping, so every entry goes to the whole ensemble; ensemble changes during a
 * recovery; a writer that closes its own ledger; the second defect that the source describes, invalid fragments.
 * Assumes: the metadata store never fails; a bookie keeps its entries and its fence through a crash.
 */
import { always, type Context, type NodeId, sometimes, suite, type ViewOf, vocabulary } from 'faultline'
import { List, Map, Record, Set } from 'immutable'

const Ledger = Record({
  version: 0,
  status: 'open' as 'open' | 'recovering' | 'closed',
  /** The first entry that `ensemble` stores. Earlier ones are confirmed, so a recovery does not need their bookies. */
  first: 1,
  ensemble: List<NodeId>(),
  /** The last entry of a closed ledger. Entries are numbered from 1. */
  last: 0,
})
type Ledger = ReturnType<typeof Ledger>

interface BookKeeper {
  role: 'writer' | 'reader' | 'bookie' | 'metadata'
  message:
    | { type: 'get' }
    | { type: 'got'; ledger: Ledger }
    | { type: 'swap'; ledger: Ledger }
    | { type: 'swapped'; ledger: Ledger | null }
    | { type: 'add'; entry: number; confirmed: number; recovery: boolean }
    | { type: 'added'; entry: number }
    | { type: 'refused' }
    | { type: 'fence' }
    | { type: 'fenced'; confirmed: number }
    | { type: 'read'; entry: number }
    | { type: 'result'; entry: number; found: boolean }
  timer: 'slowBookie' | 'takeOver'
  operation: { f: 'append' }
  config: { bookies: number; writeQuorum: number; ackQuorum: number; readers: number; entries: number }
  rules: { readsFence: boolean }
}

const { role, next, choose, send, setTimer, cancelTimer, complete, fail, protocol, variant } = vocabulary<BookKeeper>()

const newLedger = ({ nodes, config }: Context<BookKeeper>): Ledger =>
  Ledger({ ensemble: List(nodes.bookie.slice(0, config.writeQuorum)) })

const toEnsemble = ({ ensemble }: Ledger, message: BookKeeper['message']) =>
  [...ensemble].map((to) => send(to, message))

/** Any set of this many bookies of the ensemble intersects every ack quorum. */
const coveringQuorum = ({ config }: Context<BookKeeper>): number => config.writeQuorum - config.ackQuorum + 1

const metadata = role({
  reliable: true,
  init: (context) => newLedger(context),
  receive: {
    get: (state, { from }) => next(state, send(from, { type: 'got', ledger: state })),
    swap: (state, { from, ledger }) => {
      if (ledger.version !== state.version) return next(state, send(from, { type: 'swapped', ledger: null }))
      const stored = ledger.set('version', state.version + 1)
      return next(stored, send(from, { type: 'swapped', ledger: stored }))
    },
  },
})

const Bookie = Record({ stored: Set<number>(), confirmed: 0, fenced: false })

const bookie = role({
  init: () => Bookie(),
  durable: ['stored', 'confirmed', 'fenced'],
  receive: {
    add: (state, { from, entry, confirmed, recovery }) => {
      if (state.fenced && !recovery) return next(state, send(from, { type: 'refused' }))
      const stored = state.merge({ stored: state.stored.add(entry), confirmed: Math.max(state.confirmed, confirmed) })
      return next(stored, send(from, { type: 'added', entry }))
    },
    fence: (state, { from }) =>
      next(state.set('fenced', true), send(from, { type: 'fenced', confirmed: state.confirmed })),
    read: (state, { from, entry }, { rules }) =>
      next(
        state.set('fenced', state.fenced || rules.readsFence),
        send(from, { type: 'result', entry, found: state.stored.has(entry) }),
      ),
  },
})

const Writer = Record({
  ledger: Ledger(),
  status: 'writing' as 'writing' | 'changing' | 'stopped',
  /** The last entry that the writer has confirmed to its application (BookKeeper's LAC). */
  confirmed: 0,
  /** The bookies that have acknowledged each later entry. */
  pending: Map<number, Set<NodeId>>(),
})
type Writer = ReturnType<typeof Writer>

/** Entries are confirmed in order. The acknowledgement of a bookie that has been replaced does not count. */
function confirm(state: Writer, context: Context<BookKeeper>): Writer {
  const entry = state.confirmed + 1
  const acks = state.pending.get(entry)?.intersect(state.ledger.ensemble).size ?? 0
  if (state.status !== 'writing' || acks < context.config.ackQuorum) return state
  return confirm(state.merge({ confirmed: entry, pending: state.pending.delete(entry) }), context)
}

const stop = (state: Writer) => next(state.merge({ status: 'stopped', pending: Map() }), cancelTimer('slowBookie'))

const writer = role({
  init: (context: Context<BookKeeper>) => Writer({ ledger: newLedger(context) }),
  durable: ['confirmed'],
  recover: stop,
  invoke: {
    append: (state, { id }) => {
      if (state.status === 'stopped') return next(state, fail(id))
      const entry = state.confirmed + state.pending.size + 1
      const adds = toEnsemble(state.ledger, { type: 'add', entry, confirmed: state.confirmed, recovery: false })
      // The operation only submits the entry, so that one client can have several in flight.
      return next(state.setIn(['pending', entry], Set()), ...adds, setTimer('slowBookie'), complete(id))
    },
  },
  receive: {
    added: (state, { from, entry }, context) => {
      const acks = state.pending.get(entry)
      return next(acks ? confirm(state.setIn(['pending', entry], acks.add(from)), context) : state)
    },
    refused: stop,
    swapped: (state, { ledger }, context) => {
      if (ledger === null || state.status === 'stopped') return stop(state)
      const spare = ledger.ensemble.find((id) => !state.ledger.ensemble.includes(id))!
      const adds = [...state.pending.keys()]
        .sort((a, b) => a - b)
        .map((entry) => send(spare, { type: 'add', entry, confirmed: state.confirmed, recovery: false }))
      return next(confirm(state.merge({ ledger, status: 'writing' }), context), ...adds, setTimer('slowBookie'))
    },
  },
  timeout: {
    slowBookie: (state, { nodes }) => {
      const { ensemble } = state.ledger
      const acks = state.pending.get(state.confirmed + 1)
      const spare = nodes.bookie.find((id) => !ensemble.includes(id))
      if (state.status !== 'writing' || !acks || !spare) return next(state)
      const replace = (slow: NodeId) => {
        const ledger = state.ledger.merge({
          first: state.confirmed + 1,
          ensemble: ensemble.set(ensemble.indexOf(slow), spare),
        })
        return next(state.set('status', 'changing'), send('metadata', { type: 'swap', ledger }))
      }
      const silent = [...ensemble].filter((id) => !acks.has(id))
      return choose(Object.fromEntries(silent.map((id) => [`replace ${id}`, replace(id)])))
    },
  },
})

const Reader = Record({
  phase: 'idle' as 'idle' | 'opening' | 'fencing' | 'reading' | 'copying' | 'done',
  ledger: Ledger(),
  /** The last entry that is known to be on an ack quorum. */
  last: 0,
  replied: Set<NodeId>(),
})
type Reader = ReturnType<typeof Reader>

const startPhase = (state: Reader, phase: Reader['phase'], message: BookKeeper['message']) =>
  next(state.merge({ phase, replied: Set() }), ...toEnsemble(state.ledger, message))

const readAfter = (state: Reader, last: number) =>
  startPhase(state.set('last', last), 'reading', { type: 'read', entry: last + 1 })

const reader = role({
  init: () => next(Reader(), setTimer('takeOver')),
  timeout: { takeOver: (state) => next(state.set('phase', 'opening'), send('metadata', { type: 'get' })) },
  receive: {
    got: (state, { ledger }) => {
      if (state.phase !== 'opening' || ledger.status === 'closed') return next(Reader({ phase: 'done' }))
      return next(state, send('metadata', { type: 'swap', ledger: ledger.set('status', 'recovering') }))
    },
    swapped: (state, { ledger }) => {
      if (state.phase !== 'opening') return next(state)
      if (ledger === null) return next(Reader(), setTimer('takeOver'))
      return startPhase(state.merge({ ledger, last: ledger.first - 1 }), 'fencing', { type: 'fence' })
    },
    fenced: (state, { from, confirmed }, context) => {
      if (state.phase !== 'fencing') return next(state)
      const after = state.merge({ replied: state.replied.add(from), last: Math.max(state.last, confirmed) })
      return after.replied.size >= coveringQuorum(context) ? readAfter(after, after.last) : next(after)
    },
    result: (state, { from, entry, found }, context) => {
      if (state.phase !== 'reading' || entry !== state.last + 1) return next(state)
      if (found) return startPhase(state, 'copying', { type: 'add', entry, confirmed: state.last, recovery: true })
      const replied = state.replied.add(from)
      if (replied.size < coveringQuorum(context)) return next(state.set('replied', replied))
      // The entry can never reach an ack quorum, provided that none of these bookies stores it later.
      const ledger = state.ledger.merge({ status: 'closed', last: state.last })
      return next(Reader({ phase: 'done' }), send('metadata', { type: 'swap', ledger }))
    },
    added: (state, { from, entry }, { config }) => {
      if (state.phase !== 'copying' || entry !== state.last + 1) return next(state)
      const replied = state.replied.add(from)
      return replied.size >= config.ackQuorum ? readAfter(state, entry) : next(state.set('replied', replied))
    },
  },
})

const bookkeeper = protocol({
  name: 'bookkeeper',
  roles: { writer, reader, bookie, metadata },
  rules: { readsFence: false },
  cluster: ({ bookies, readers }) => ({ writer: 1, reader: readers, bookie: bookies, metadata: 1 }),
  configs: { general: { bookies: 4, writeQuorum: 3, ackQuorum: 2, readers: 2, entries: 2 } },
  workload: ({ entries }) => [Array.from({ length: entries }, () => ({ f: 'append' }))],
  faults: { crash: 1, restart: 1, loss: 2, unsent: 0 }, // `loss` covers the messages that a crash loses
  bounds: { timeout: 4 },
})

const readsFence = variant(bookkeeper, 'reads-fence', { rules: { readsFence: true } })

type View = ViewOf<typeof bookkeeper>

const properties = [
  always<View>(
    'a closed ledger has every confirmed entry',
    ({ nodes }) => {
      const { status, last } = nodes.metadata[0]!
      return status !== 'closed' || nodes.writer[0]!.confirmed <= last
    },
    {
      explain: ({ nodes }) =>
        `The writer confirmed entry ${nodes.writer[0]!.confirmed}, but the ledger was closed without it.`,
    },
  ),
  sometimes<View>('a ledger is closed with entries', ({ nodes }) => nodes.metadata[0]!.last > 0),
]

export const published = suite(bookkeeper, properties)
export const fixed = suite(readsFence, properties)
