/** What the properties of a lock remember of a run. */
import { Map as ImmutableMap, Set as ImmutableSet, is, Record } from 'immutable'
import { showOf } from './look-ahead.js'

export const Facts = Record({
  /** The processes that have had a broken connection. */
  disconnected: ImmutableSet<string>(),
  /** Those of them whose call has failed since. */
  failed: ImmutableSet<string>(),
  crashed: ImmutableSet<string>(),
  /** The highest token so far. */
  highest: null as string | null,
  /** For each process, the highest token when it last began to acquire. */
  floors: ImmutableMap<string, string>(),
})
export type Facts = ReturnType<typeof Facts>

interface Observation {
  readonly node: string
  readonly role: string
  readonly event: { readonly type: string; readonly timer?: unknown }
  readonly before: unknown
  readonly after: unknown
}

export function observeLock(facts: Facts, { node, role, event, before, after }: Observation): Facts {
  if (role !== 'app') return facts
  const { failed, crashed, highest, floors } = facts
  const { status, token } = showOf(after)
  const disconnected = event.timer === 'callFailure' ? facts.disconnected.add(node) : facts.disconnected
  const hasFailed = status === 'refused' || status === 'lost' || status === 'not released'
  const begins = status === 'acquiring' && showOf(before).status !== 'acquiring'
  const later = facts.merge({
    disconnected,
    failed: hasFailed && disconnected.has(node) ? failed.add(node) : failed,
    crashed: event.type === 'crash' ? crashed.add(node) : crashed,
    highest: token !== undefined && (highest === null || BigInt(token) > BigInt(highest)) ? token : highest,
    floors: begins && highest !== null ? floors.set(node, highest) : floors,
  })
  return is(later, facts) ? facts : later
}
