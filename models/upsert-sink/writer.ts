/** The writer: fetches changes, reduces them to batches, and writes one batch at a time while it reads ahead. */
import { Batch, type Context, next, type Received, role, send, setTimer, Writer } from './state.js'

const fetchNext = ({ position }: Writer, { nodes }: Context) =>
  send(nodes.source[0]!, { type: 'fetch', offset: position })

/** Writes the oldest pending batch, if there is one. The new request number makes earlier replies stale. */
function writeNext(state: Writer, { nodes }: Context) {
  const batch = state.pending.first()
  if (batch === undefined) return next(state)
  const request = state.request + 1
  return next(
    state.set('request', request),
    send(nodes.table[0]!, { type: 'write', epoch: state.epoch, request, batch }),
  )
}

function events(state: Writer, { offset, changes }: Received<'events'>, context: Context) {
  if (offset !== state.position) return next(state)
  const { rules, config } = context
  const end = offset + changes.size
  const reduced = rules.reduce(changes, (change, earlier) => rules.supersedes(change, earlier, config))
  const queued = state.merge({
    position: end,
    pending: state.pending.push(Batch({ start: offset, end, changes: reduced })),
  })
  const writing = state.pending.isEmpty() ? writeNext(queued, context) : next(queued)
  return next(writing.state, ...writing.effects, fetchNext(queued, context))
}

const isAwaited = (state: Writer, { epoch, request }: Received<'written' | 'failed'>): boolean =>
  epoch === state.epoch && request === state.request && !state.pending.isEmpty()

function written(state: Writer, reply: Received<'written'>, context: Context) {
  if (!isAwaited(state, reply)) return next(state)
  const writing = writeNext(state.set('pending', state.pending.shift()), context)
  return next(writing.state, ...writing.effects, setTimer('commit'))
}

const commit = (state: Writer, { rules }: Context) => next(state.set('committed', rules.offsetToCommit(state)))

const failed = (state: Writer, reply: Received<'failed'>, context: Context) =>
  isAwaited(state, reply) ? writeNext(state.update('pending', context.rules.afterError), context) : next(state)

function recover(state: Writer, context: Context) {
  const resumed = state.merge({ epoch: state.epoch + 1, position: state.committed })
  return next(resumed, fetchNext(resumed, context))
}

export const writer = role({
  init: () => Writer(),
  durable: ['epoch', 'committed'],
  obsolete: ({ epoch, committed }, message) =>
    message.type === 'events' ? message.offset < committed : 'epoch' in message && message.epoch < epoch,
  receive: { events, written, failed },
  timeout: { commit },
  recover,
})
