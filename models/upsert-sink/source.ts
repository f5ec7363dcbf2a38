/** The source database and its log. It chooses each change, so a search covers every history of the given length. */
import { Range } from 'immutable'
import { Change, type Context, choose, next, type Received, role, Source, send, setTimer } from './state.js'

/** The changes that may come next in the log. Each upsert has a value of its own, which hides no stale row. */
function possibleChanges({ log }: Source, { config }: Context): Change[] {
  const unused = Range(1, config.changes + 1).filter((version) => !log.some((change) => change.version === version))
  const versions = (config.outOfOrder ? unused : unused.take(1)).toArray()
  const keys = [...'abcdefghijklmnopqrstuvwxyz'.slice(0, config.keys)]
  return keys.flatMap((key) =>
    versions.flatMap((version) => [Change({ key, version, value: `v${version}` }), Change({ key, version })]),
  )
}

/** Sends the changes from `offset` up to, but not including, `end`. */
const sendEvents = ({ log }: Source, offset: number, end: number, { nodes }: Context) =>
  send(nodes.writer[0]!, { type: 'events', offset, changes: log.slice(offset, end) })

function append(state: Source, change: Change, context: Context) {
  const log = state.log.push(change)
  const appended = state.set('log', log)
  const timers = log.size < context.config.changes ? [setTimer('change')] : []
  return state.awaited === state.log.size
    ? next(appended.set('awaited', null), sendEvents(appended, state.awaited, log.size, context), ...timers)
    : next(appended, ...timers)
}

function makeChange(state: Source, context: Context) {
  const labelOf = ({ key, version, value }: Change): string =>
    `${value === null ? 'delete' : 'upsert'} ${key}, version ${version}`
  const outcomes = possibleChanges(state, context).map((each) => [labelOf(each), append(state, each, context)] as const)
  return choose(Object.fromEntries(outcomes))
}

/** A fetch returns any number of the available changes, so a replay may cut the log into other batches. */
function serveFetch(state: Source, { offset }: Received<'fetch'>, context: Context) {
  if (offset >= state.log.size) return next(state.set('awaited', offset))
  const outcomes = Range(offset + 1, state.log.size + 1).map(
    (end) => [`batch of ${end - offset}`, next(state, sendEvents(state, offset, end, context))] as const,
  )
  return choose(Object.fromEntries(outcomes))
}

export const source = role({
  reliable: true,
  // The writer starts with a fetch of offset 0.
  init: () => next(Source({ awaited: 0 }), setTimer('change')),
  timeout: { change: makeChange },
  receive: { fetch: serveFetch },
})
