/** Designs whose clients follow rules that only their lists show, each correct or with a bug that a longer workload reveals. */

import { always, history, suite, type ViewOf, vocabulary } from 'faultline'
import { linearizable, register } from 'faultline/checkers'
import { List, Map, Record } from 'immutable'

interface Operation {
  f: 'open' | 'close' | 'book' | 'write' | 'read'
  key?: string
  ticket?: string | number
  amount?: number
  side?: 'in' | 'out'
  value?: number
}
const { role, next, complete, setTimer, protocol, extend } = vocabulary<{
  role: 'server'
  timer: 'sweep'
  operation: Operation
  config: { clients: Operation[][] }
}>()
const Server = Record({ open: Map<string, number>(), seen: List<unknown>(), total: 0, value: null as number | null })
type Role = ReturnType<typeof role<ReturnType<typeof Server>>>

const design = (name: string, server: Role, clients: Operation[][], whole: boolean) =>
  protocol({
    name,
    roles: { server },
    cluster: () => ({ server: 1 }),
    configs: { default: { clients } },
    fields: { clients: { about: 'the operations of each client', whole } },
    workload: (config) => config.clients,
  })
type View = ViewOf<ReturnType<typeof design>>
const stateOf = ({ nodes }: View) => nodes.server[0]!

interface Options {
  readonly whole?: boolean
  readonly hasBug?: boolean
}

/** Each client opens a session and closes it. The bug counts no third session. */
function sessions({ whole = false, hasBug = false, throws = false }: Options & { readonly throws?: boolean }) {
  const server = role({
    init: () => Server(),
    invoke: {
      open: (state, { id, client }) =>
        next(
          state.merge({
            open: state.open.set(client, 1),
            total: hasBug ? Math.min(2, state.total + 1) : state.total + 1,
          }),
          complete(id),
        ),
      close(state, { id, client }) {
        if (throws && !state.open.has(client)) throw new Error('no session')
        return next(state.merge({ open: state.open.delete(client), total: state.total - 1 }), complete(id))
      },
    },
  })
  const counted = always<View>('sessions are counted', (view) =>
    throws ? stateOf(view).total >= stateOf(view).open.size : stateOf(view).total === stateOf(view).open.size,
  )
  const session: Operation[] = [{ f: 'open' }, { f: 'close' }]
  return suite(design('sessions', server, [session, session], whole), [counted])
}
export const ordered = sessions({})
export const orderedThrows = sessions({ throws: true })
export const orderedWhole = sessions({ whole: true })
export const orderedBug = sessions({ hasBug: true })

/** The fourth sweep forgets the count, which only raised bounds reach. */
const sweeping = extend(ordered.protocol.definition.roles.server as Role, {
  init: () => next(Server({ value: 0 }), setTimer('sweep')),
  timeout: {
    sweep: (state) =>
      next(state.merge({ value: state.value! + 1, total: state.value === 3 ? 0 : state.total }), setTimer('sweep')),
  },
})
export const orderedLateBug = suite(
  protocol({
    ...design('sweeping', sweeping, [[{ f: 'open' }, { f: 'close' }]], false).definition,
    bounds: { timeout: 1 },
  }),
  [always<View>('sessions are counted', (view) => stateOf(view).total === stateOf(view).open.size)],
)

/** A ledger books each ticket once. The bug refuses the sixth booking that brings money in. */
function ledger([first, second]: (string | number)[], { whole = false, hasBug = false }: Options) {
  const server = role({
    init: () => Server(),
    invoke: {
      book(state, { id, ticket, amount, side }) {
        const isRefused = state.seen.includes(ticket) || (hasBug && side === 'in' && state.seen.size >= 10)
        const total = state.total + (side === 'in' ? amount! : -amount!)
        return next(isRefused ? state : state.merge({ seen: state.seen.push(ticket), total }), complete(id))
      },
    },
  })
  const balanced = always<View>('every booking counts', (view) => {
    const bookings = view.history.filter(({ type }) => type === 'ok').length
    return stateOf(view).seen.size === bookings && stateOf(view).total >= 0
  })
  const bookings: Operation[] = [
    { f: 'book', ticket: first!, amount: 3, side: 'in' },
    { f: 'book', ticket: second!, amount: 2, side: 'out' },
  ]
  return suite(design('ledger', server, [bookings], whole), [balanced])
}
export const tickets = ledger(['red', 'blue'], {})
export const ticketsWhole = ledger(['red', 'blue'], { whole: true })
export const ticketsBug = ledger(['red', 'blue'], { hasBug: true })
export const numberedWhole = ledger([1, 2], { whole: true })
export const numberedWholeBug = ledger([1, 2], { whole: true, hasBug: true })

/** A register that ignores a write whose ticket it has seen. The bug answers a read before the first write with 0. */
function deduplicated(ticket: { readonly ticket?: string }, { hasBug = false }: Options) {
  const server = role({
    init: () => Server(),
    invoke: {
      write: (state, { id, ticket, value }) =>
        next(
          ticket && state.seen.includes(ticket)
            ? state
            : state.merge({ seen: state.seen.push(ticket ?? null), value: value! }),
          complete(id),
        ),
      read: (state, { id }) => next(state, complete(id, hasBug ? (state.value ?? 0) : state.value)),
    },
  })
  const clients: Operation[][] = [[{ f: 'write', ...ticket, value: 1 }, { f: 'read' }]]
  return suite(design('register', server, clients, false), [history('linearizable', linearizable(register()))])
}
export const registerWithTickets = deduplicated({ ticket: 't1' }, {})
export const registerReadsZero = deduplicated({}, { hasBug: true })
