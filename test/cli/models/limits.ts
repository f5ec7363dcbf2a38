/** Designs with a limit that a long workload alone does not reach: restarts, distinct keys, concurrent requests and stored pages. */
import { always, finallyHolds, suite, type ViewOf, vocabulary } from 'faultline'
import { Record, Set } from 'immutable'

interface Put {
  readonly f: 'put'
  readonly key: string
}

const { role, next, send, complete, setTimer, protocol } = vocabulary<{
  role: 'server' | 'peer'
  operation: Put
  message: { type: 'ask' | 'tell'; n: number; id?: string }
  timer: 'work'
  config: { clients: Put[][]; faults: { crash?: number; restart?: number } }
}>()
const State = Record({ n: 0, isDone: false, cache: Set<string>(), disk: Set<string>() })
type Role = ReturnType<typeof role<ReturnType<typeof State>>>

const idle = role({ reliable: true, init: () => State() })
const puts: Put[][] = [[{ f: 'put', key: 'a' }], [{ f: 'put', key: 'b' }]]
const ONE_RESTART = { crash: 1, restart: 1 }

const design = (name: string, server: Role, peer: Role, clients: Put[][], faults = {}) =>
  protocol({
    name,
    roles: { server, peer },
    cluster: () => ({ server: 1, peer: 1 }),
    configs: { default: { clients, faults } },
    fields: {
      clients: { about: 'the operations of each client' },
      faults: { about: 'fault budgets', budgets: { crash: 2, restart: 2 } },
    },
    workload: (config) => config.clients,
    faults: (config) => config.faults,
  })
type View = ViewOf<ReturnType<typeof design>>

/** A job is given up after five attempts. Either form fails if its node never restarts. */
function job(name: string, endsWhenGivenUp: boolean) {
  const server = role({
    durable: ['n', 'isDone'],
    init: () => next(State({ n: 1 }), setTimer('work')),
    timeout: { work: (state) => next(state.set('isDone', true)) },
    recover: (state) =>
      state.n >= 5
        ? next(state.set('isDone', state.isDone || endsWhenGivenUp))
        : next(state.set('n', state.n + 1), setTimer('work')),
  })
  const ends = finallyHolds<View>('the job ends', ({ nodes }) => nodes.server[0]!.isDone)
  return suite(design(name, server, idle, [], ONE_RESTART), [ends])
}
export const droppedJob = job('dropped-job', false)
export const endedJob = job('ended-job', true)

/** A cache of twelve keys is emptied when it is full. */
function cache(name: string, writesBack: boolean) {
  const server = role({
    init: () => State(),
    invoke: {
      put(state, { id, key }) {
        const isFull = state.cache.size >= 12 && !state.cache.has(key)
        const rest = isFull ? State({ disk: writesBack ? state.disk.union(state.cache) : state.disk }) : state
        return next(rest.set('cache', rest.cache.add(key)), complete(id))
      },
    },
  })
  const isKept = always<View>('no key is lost', ({ nodes: { server }, history }) =>
    history.every(({ type, key }) => type !== 'ok' || server[0]!.cache.union(server[0]!.disk).has(String(key))),
  )
  return suite(design(name, server, idle, puts), [isKept])
}
export const lossyCache = cache('lossy-cache', false)
export const writeBackCache = cache('write-back-cache', true)

/** `n` counts the requests in progress, and no world has as many clients as the pool has places. */
export const pool = suite(
  design(
    'pool',
    role({
      init: () => State(),
      invoke: {
        put: (state, { id }) =>
          state.n < 10 ? next(state.set('n', state.n + 1), send('peer', { type: 'ask', n: 0, id })) : next(state),
      },
      receive: { tell: (state, { id }) => next(state.set('n', state.n - 1), complete(id!)) },
    }),
    role({
      init: () => State(),
      receive: { ask: (state, { id }) => next(state, send('server', { type: 'tell', n: 0, id: id! })) },
    }),
    puts,
  ),
  [finallyHolds<View>('the pool is free', ({ nodes }) => nodes.server[0]!.n === 0)],
)

/** The server stores rows. Its peer mirrors their number, and after a restart reads it again in pages of forty. */
function mirror(name: string, readsAllPages: boolean) {
  const server = role({
    reliable: true,
    init: () => State(),
    invoke: {
      put: (state, { id }) =>
        next(state.set('n', state.n + 1), send('peer', { type: 'tell', n: state.n + 1 }), complete(id)),
    },
    receive: {
      // A full page is answered with `ask`, and the last one with `tell`.
      ask: (state, { n }) =>
        next(state, send('peer', state.n - n > 40 ? { type: 'ask', n: n + 40 } : { type: 'tell', n: state.n })),
    },
  })
  const peer = role({
    init: () => State(),
    recover: (state) => next(state, send('server', { type: 'ask', n: 0 })),
    receive: {
      tell: (state, { n }) => next(state.set('n', Math.max(state.n, n))),
      ask: (state, { n }) =>
        next(state.set('n', Math.max(state.n, n)), ...(readsAllPages ? [send('server', { type: 'ask', n })] : [])),
    },
  })
  const isWhole = finallyHolds<View>('the mirror is whole', ({ nodes }) => nodes.peer[0]!.n === nodes.server[0]!.n)
  return suite(design(name, server, peer, puts, ONE_RESTART), [isWhole])
}
export const firstPage = mirror('first-page', false)
export const allPages = mirror('all-pages', true)
