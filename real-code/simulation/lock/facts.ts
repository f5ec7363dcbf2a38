/** What the properties of a lock remember of a run. */
import { Map as ImmutableMap, Set as ImmutableSet, is, Record } from 'immutable'
import { showOf } from './look-ahead.js'

export const Facts = Record({
  /** The processes that have had a broken connection. */
  disconnected: ImmutableSet<string>(),
  /** Those of them whose call has failed since. */
  failed: ImmutableSet<string>(),
  /** Those of them whose call is still the one in which it broke. */
  interrupted: ImmutableSet<string>(),
  /** The broken connections, such as `app1/0.1`. */
  broken: ImmutableSet<string>(),
  /** Whether a server has run a request from one of them after its call had ended. No client can undo that. */
  hasStrayRequest: false,
  crashed: ImmutableSet<string>(),
  /** The highest token so far. */
  highest: null as string | null,
  /** For each process, the highest token when it last began to acquire. */
  floors: ImmutableMap<string, string>(),
})
export type Facts = ReturnType<typeof Facts>

interface Message {
  readonly type: string
  readonly from?: string
  readonly $connection?: string
}

interface Observation {
  readonly node: string
  readonly role: string
  readonly event: { readonly type: string; readonly timer?: unknown; readonly message?: Message }
  readonly sent: readonly { readonly message: Message }[]
  readonly before: unknown
  readonly after: unknown
}

export function observeLock(facts: Facts, { node, role, event, before, after, sent }: Observation): Facts {
  const { failed, interrupted, broken, crashed, highest, floors } = facts
  if (role !== 'app') {
    const { type, from = '', $connection } = event.message ?? {}
    const isStray = type === 'request' && broken.has(`${from}/${$connection}`) && !interrupted.has(from)
    return isStray ? facts.set('hasStrayRequest', true) : facts
  }
  const { status, token } = showOf(after)
  const [breaks, moves] = [event.timer === 'callFailure', status !== showOf(before).status]
  const resets = sent.flatMap(({ message }) => (message.type === 'reset' ? `${node}/${message.$connection}` : []))
  const disconnected = breaks ? facts.disconnected.add(node) : facts.disconnected
  const hasFailed = status === 'refused' || status === 'lost' || status === 'not released'
  const later = facts.merge({
    disconnected,
    failed: hasFailed && disconnected.has(node) ? failed.add(node) : failed,
    interrupted: moves ? interrupted.remove(node) : breaks ? interrupted.add(node) : interrupted,
    broken: broken.union(resets),
    crashed: event.type === 'crash' ? crashed.add(node) : crashed,
    highest: token !== undefined && (highest === null || BigInt(token) > BigInt(highest)) ? token : highest,
    floors: moves && status === 'acquiring' && highest !== null ? floors.set(node, highest) : floors,
  })
  return is(later, facts) ? facts : later
}
