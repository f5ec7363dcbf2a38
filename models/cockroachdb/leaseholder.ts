/** A node as the leaseholder of its keys: multi-version reads, intents and the timestamp cache. */
import type { OpId, Transition } from '../../kernel/index.js'
import { listAt } from '../stores/transactions.js'
import { type Context, LastRead, type Node, next, type Request, send, Version } from './state.js'

const block = (state: Node, request: Request) => next(state.set('blocked', state.blocked.push(request)))

function read(state: Node, request: Request, { self, rules, config }: Context): Transition<Node> {
  const { op, gateway, step, timestamp, began } = request
  const { clock } = state
  // A version that the gateway itself wrote after the transaction began is concurrent, whatever its timestamp.
  const mayPrecede = (version: Version) =>
    version.timestamp <= rules.uncertaintyLimit(began, config) &&
    (gateway !== self || rules.writtenAt(version) <= began)
  const relevant = state.versions.filter(
    (version) => version.key === step.key && (version.timestamp <= timestamp || mayPrecede(version)),
  )
  if (relevant.some(({ intent }) => intent !== null)) return block(state, request)
  const newest = relevant.last()
  if (newest !== undefined && newest.timestamp > timestamp)
    return next(state, send(gateway, { type: 'uncertain', op, timestamp: newest.timestamp, clock }))
  const last = state.timestampCache.get(step.key, LastRead())
  const isShared = last.timestamp === timestamp && last.op !== op
  const cached = last.timestamp > timestamp ? last : LastRead({ timestamp, op: isShared ? null : op })
  return next(
    state.setIn(['timestampCache', step.key], cached),
    send(gateway, { type: 'executed', op, step: step.set('value', listAt(relevant, step.key)), timestamp, clock }),
  )
}

/** Writes an intent above every version of the key, and above every read by another transaction. */
function write(state: Node, request: Request): Transition<Node> {
  const { op, gateway, step } = request
  const { key } = step
  const { clock } = state
  const newest = state.versions.findLast((version) => version.key === key && version.intent !== op)
  if (newest !== undefined && newest.intent !== null) return block(state, request)
  const last = state.timestampCache.get(key, LastRead())
  const timestamp = Math.max(request.timestamp, (newest?.timestamp ?? -1) + 1, last.op === op ? 0 : last.timestamp + 1)
  const intent = Version({ key, value: step.value as number, timestamp, localTimestamp: clock, intent: op })
  return next(
    state.set('versions', state.versions.push(intent)),
    send(gateway, { type: 'executed', op, step, timestamp, clock }),
  )
}

export const execute = (state: Node, request: Request, context: Context): Transition<Node> =>
  request.step.f === 'r' ? read(state, request, context) : write(state, request)

/** Commits the intents of `op` at `timestamp`, or removes them if it is `null`, and retries the blocked requests. */
export function resolve(state: Node, op: OpId, timestamp: number | null, { self }: Context): Transition<Node> {
  const versions =
    timestamp === null
      ? state.versions.filter(({ intent }) => intent !== op)
      : state.versions.map((version) => (version.intent === op ? version.merge({ timestamp, intent: null }) : version))
  const retried = state.blocked.filter((request) => request.op !== op)
  return next(
    state.set('versions', versions).delete('blocked'),
    ...retried.map((request) => send(self, { type: 'execute', request, clock: state.clock })),
  )
}
