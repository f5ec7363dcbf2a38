/** The states of the reference implementation, and their canonical form. */
import { isSet } from 'immutable'

export interface ReferenceEvent {
  readonly process: number
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly f: string
  readonly value?: unknown
  readonly error?: string
}

export interface ReferenceNode {
  readonly state: unknown
  /** The durable fields at the last `sync()`; `undefined` unless the role is buffered. */
  readonly disk: unknown
  readonly timers: readonly string[]
  readonly up: boolean
  /** Its lasting faults, such as `paused`. */
  readonly marks: readonly string[]
}

export interface ReferenceEnvelope {
  readonly from: string
  readonly to: string
  readonly message: object
  /** The ticks that count against `maxDelay`. */
  readonly age: number
}

export interface ReferenceState {
  readonly nodes: Readonly<Record<string, ReferenceNode>>
  /** Oldest first. */
  readonly flight: readonly ReferenceEnvelope[]
  /** `option` is the index of the pending operation in its `anyOf`, and otherwise 0. */
  readonly clients: readonly { ended: number; openAt: string | null; option: number; deaths: number }[]
  readonly history: readonly ReferenceEvent[]
  readonly groups: readonly (readonly string[])[] | null
  readonly time: number
  /** How far each node's clock is ahead. */
  readonly skews: Readonly<Record<string, number>>
  readonly budgets: Readonly<Record<string, number>>
}

/** Serialises a value canonically: equal values give equal text, whatever order they were built in. */
export function written(value: unknown): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, key: string, part: unknown) {
    // Use the raw value, because Immutable's `toJSON` has already turned a Set into an array in insertion order.
    const raw = this[key]
    if (isSet(raw)) return [...raw].map(written).sort()
    if (part === null || typeof part !== 'object' || Array.isArray(part)) return part
    return Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
  })
}

/** Successive states share most of their parts, which never change, so each part is serialised once. */
function once<Part extends object>(serialise: (part: Part) => string): (part: Part) => string {
  const texts = new WeakMap<Part, string>()
  return (part) => texts.getOrInsertComputed(part, serialise)
}

/** Like `written`, for the values that many states share. */
export const writtenOnce = once<object>(written)

/** Converts a Record field by field, because Immutable's `toJSON` would leave sets in insertion order. */
const recordText = once((record: object) => written((record as { toObject(): object }).toObject()))

const historyText = once((history: readonly ReferenceEvent[]) => written(precedence(history)))

/** Returns a canonical key for a state. The order of messages in flight counts only on FIFO links. */
export function canonical(s: ReferenceState, fifo: boolean): string {
  const nodes = Object.entries(s.nodes).map(([id, { state, disk, timers, up, marks }]) => [
    id,
    recordText(state as object),
    disk && recordText(disk),
    [...timers].sort(),
    up,
    marks.toSorted().join(),
    s.skews[id],
  ])
  const links = new Map<string, string[]>()
  for (const { from, to, message, age } of s.flight)
    links.set(`${from} ${to}`, [...(links.get(`${from} ${to}`) ?? []), `${writtenOnce(message)} ${age}`])
  const flight = [...links].map(([link, queue]) => [link, fifo ? queue : queue.sort()]).sort()
  // Unlimited budgets never change.
  const budgets = Object.entries(s.budgets)
    .filter(([, left]) => left > 0 && left !== Infinity)
    .sort()
  return JSON.stringify([nodes, flight, writtenOnce(s.clients), historyText(s.history), s.groups, s.time, budgets])
}

/**
 * Returns a history's operations and their real-time precedence. An operation that ended with `info` precedes nothing,
 * because it may take effect at any later time.
 */
export function precedence(history: readonly ReferenceEvent[]): unknown {
  const operations = history.flatMap((event, begin) => {
    if (event.type !== 'invoke') return []
    const end = history.findIndex((other, i) => i > begin && other.process === event.process)
    return [
      {
        begin,
        event,
        end: end < 0 ? undefined : history[end],
        endsAt: end < 0 || history[end]!.type === 'info' ? Infinity : end,
      },
    ]
  })
  const name = ({ event, begin }: { event: ReferenceEvent; begin: number }) =>
    `${event.process}.${history.slice(0, begin).filter((other) => other.process === event.process).length}`
  return operations
    .map((operation) => [
      name(operation),
      operation.event,
      operation.end ?? null,
      operations
        .filter(({ endsAt }) => endsAt < operation.begin)
        .map(name)
        .sort(),
    ])
    .sort(([a], [b]) => ((a as string) < (b as string) ? -1 : 1))
}
