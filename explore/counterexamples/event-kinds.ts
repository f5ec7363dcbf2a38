/**
 * Event kinds: events without message payloads. A kind is a message type on a link, a timer, a client operation or a
 * fault.
 */
import {
  clientOf,
  clockEvent,
  eventOf,
  invokeEvent,
  jumpOf,
  kindOf,
  nodeOf,
  operandOf,
  type Run,
  type System,
  timeoutEvent,
  timerOf,
} from '../../kernel/index.js'
import { KINDS } from '../../kernel/system/index.js'
import { optionOf } from '../../kernel/system/workload/index.js'
import type { EventFilterOf } from '../exhaustive/model/protocol-instance.js'

/** `type from to message` for an event on a message; otherwise the event's id. */
export type EventKind = string

export const kindsOf = ({ system, choices }: Run): ReadonlySet<EventKind> =>
  new Set(choices.map(({ event }) => kindOfEvent(system, event)))

export function filterOf(kinds: ReadonlySet<EventKind>): EventFilterOf {
  return (system) => {
    const known = new Map<number, boolean>()
    return (event) => {
      let isAllowed = known.get(event)
      if (isAllowed === undefined) {
        isAllowed = kinds.has(kindOfEvent(system, event))
        known.set(event, isAllowed)
      }
      return isAllowed
    }
  }
}

/** Returns the sorted node indices of a message kind's link, or `undefined` for other kinds. */
export function linkOf(kind: EventKind): readonly [number, number] | undefined {
  const [, from, to] = kind.split(' ').map(Number)
  if (from === undefined || to === undefined) return undefined
  return from < to ? [from, to] : [to, from]
}

export function linksOf(kinds: Iterable<EventKind>): (readonly [number, number])[] {
  const links = new Map<string, readonly [number, number]>()
  for (const kind of kinds) {
    const link = linkOf(kind)
    if (link !== undefined) links.set(link.join(), link)
  }
  return [...links.values()].sort(([a, b], [c, d]) => a - c || b - d)
}

/** Substitutes `other` for `node` in a kind. Returns `undefined` if a node would then send to itself. */
export function withNode(kind: EventKind, node: number, other: number): EventKind | undefined {
  const to = (n: number) => (n === node ? other : n)
  if (kind.includes(' ')) {
    const [type, sender, receiver, message] = kind.split(' ')
    const [from, at] = [to(Number(sender)), to(Number(receiver))]
    return from === at ? undefined : [type, from, at, message].join(' ')
  }
  const event = Number(kind)
  const { of } = KINDS[kindOf(event)]!
  const target = to(nodeOf(event))
  if (of === 'timer') return String(timeoutEvent(target, timerOf(event)))
  if (of === 'request') return String(invokeEvent(clientOf(event), target, optionOf(event)))
  if (of === 'jump') return String(clockEvent(target, jumpOf(event)))
  return of === 'node' ? String(eventOf(kindOf(event), target)) : kind
}

/** Events without a message have the same id in all systems of one configuration. */
function kindOfEvent({ messages, cluster }: System, event: number): EventKind {
  const type = kindOf(event)
  const { of } = KINDS[type]!
  // A timer with data is classified by its name, whose id is the same in all systems.
  const { timers } = cluster
  if (of === 'timer') return String(timeoutEvent(nodeOf(event), timers.names.indexOf(timers.nameOf(timerOf(event)))))
  if (of !== 'message') return String(event)
  const envelope = operandOf(event)
  return [type, messages.senderOf(envelope), messages.receiverOf(envelope), messages.typeOf(envelope)].join(' ')
}
