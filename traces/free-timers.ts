/** Finds the steps of a trace that did not count against its bound on timeouts. */
import type { ScheduledEvent } from '../kernel/index.js'
import type { Trace } from './trace.js'

/** Returns the entry of `freeTimers` that the event fires, if any. An entry names its role if another role has such a timer too. */
export function freeTimerFiredBy(
  { freeTimers = [], nodes }: Pick<Trace, 'freeTimers' | 'nodes'>,
  event: ScheduledEvent,
): string | undefined {
  if (event.type !== 'timeout') return undefined
  const [name, role] = [event.timer.split('(')[0], nodes.find(({ id }) => id === event.node)?.role]
  return freeTimers.find((label) => label === name || label === `${role}.${name}`)
}
