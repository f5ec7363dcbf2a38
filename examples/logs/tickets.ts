/** The design of `tickets.py`: a server numbers the requests of workers, and keeps the last number on disk. */
import { always, type OpId, suite, type ViewOf, vocabulary } from 'faultline'
import { Record } from 'immutable'

const { role, next, send, complete, protocol } = vocabulary<{
  role: 'server' | 'worker'
  operation: { f: 'take' }
  message: { type: 'ask'; request: OpId } | { type: 'grant'; request: OpId; ticket: number }
}>()

const Server = Record({ last: 0 })
const server = role({
  init: () => Server(),
  durable: ['last'],
  receive: {
    ask: ({ last }, { from, request }) =>
      next(Server({ last: last + 1 }), send(from, { type: 'grant', request, ticket: last + 1 })),
  },
})

const Worker = Record({})
const worker = role({
  init: () => Worker(),
  reliable: true,
  invoke: { take: (state, { id }) => next(state, send('server', { type: 'ask', request: id })) },
  receive: { grant: (state, { request, ticket }) => next(state, complete(request, ticket)) },
})

const tickets = protocol({
  name: 'tickets',
  roles: { server, worker },
  cluster: () => ({ server: 1, worker: 2 }),
  configs: { crashes: {} },
  workload: () => [[{ f: 'take' }], [{ f: 'take' }]],
  faults: { crash: 1, restart: 1 },
})

export const ticketsSuite = suite(tickets, [
  always<ViewOf<typeof tickets>>('no ticket is given twice', ({ history }) => {
    const given = history.flatMap(({ type, value }) => (type === 'ok' ? [value] : []))
    return new Set(given).size === given.length
  }),
])
