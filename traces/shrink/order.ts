/**
 * Picks a canonical order among runs that differ only in the order of independent events, so that one bug always gives
 * the same counterexample and consecutive steps tend to stay at one node.
 * Two events are dependent if they involve the same node or client, if one sends the message that the other consumes,
 * if either affects the whole network or time, or if one completes a client operation and the other invokes one (a
 * history records that real-time order).
 */
import { EVENT, KINDS } from '../../kernel/base/events/index.js'
import {
  canonicalText,
  type Json,
  kindOf,
  nodeOf,
  operandOf,
  type Run,
  replayExactly,
  stepEffects,
} from '../../kernel/index.js'

interface Event {
  readonly index: number
  /** Keys of the nodes, clients, observers and envelopes that the event touches. */
  readonly touches: ReadonlySet<string>
  readonly sends: ReadonlySet<number>
  readonly consumes: number | undefined
  readonly isGlobal: boolean
  readonly begins: boolean
  readonly ends: boolean
  readonly lane: string
  readonly text: string
}

/** Returns the run in canonical order, or unchanged if that order cannot be replayed. */
export function inCanonicalOrder(run: Run): Run {
  const schedule = run.schedule()
  const events = eventsOf(run)
  const order = canonicalOrder(events)
  const reordered = replayExactly(
    run.system,
    order.map((index) => schedule[index]!),
  )
  return reordered.stuckAt === undefined ? reordered.run : run
}

/**
 * Reorders the run so that every operation completes as early as possible. Less overlap constrains a history more: any
 * violation remains, and fewer events may be needed for it.
 */
export function withEarliestCompletions(run: Run): Run {
  const schedule = run.schedule()
  const events = eventsOf(run)
  const order: Event[] = []
  for (const end of events.filter(({ ends }) => ends)) order.push(...causesOf(end, events, new Set(order)))
  const rest = events.filter((event) => !order.includes(event))
  const tight = [...order, ...rest].map(({ index }) => schedule[index]!)
  const { run: reordered, stuckAt } = replayExactly(run.system, tight)
  return stuckAt === undefined ? reordered : run
}

/**
 * Returns an event and its causal past in order, excluding the events already placed. Completions keep their order and
 * their causes precede them, so an operation invoked after a completion still is.
 */
function causesOf(event: Event, events: readonly Event[], placed: ReadonlySet<Event>): Event[] {
  const causes = [event]
  for (let i = event.index - 1; i >= 0; i--) {
    const earlier = events[i]!
    if (!placed.has(earlier) && causes.some((later) => areInConflict(earlier, later))) causes.unshift(earlier)
  }
  return causes
}

/**
 * Builds the order backwards. Each event is preceded, if possible, by the sender of its message, or else by an event at
 * the same node. Events thus occur as late as possible, and messages arrive soon after they are sent. Ties are broken
 * by node and content.
 */
function canonicalOrder(events: readonly Event[]): number[] {
  const placed: Event[] = []
  const left = new Set(events)
  while (left.size > 0) {
    const ready = [...left].filter(
      (event) => ![...left].some((other) => other.index > event.index && areDependent(event, other)),
    )
    const ranked = ready.map((event) => ({ event, cause: lastCausedBy(event, placed) }))
    const lane = placed[placed.length - 1]?.lane
    ranked.sort(
      (a, b) =>
        b.cause - a.cause ||
        Number(b.event.lane === lane) - Number(a.event.lane === lane) ||
        compare(b.event.lane, a.event.lane) ||
        compare(b.event.text, a.event.text),
    )
    const next = ranked[0]!.event
    placed.push(next)
    left.delete(next)
  }
  return placed.map(({ index }) => index).reverse()
}

/** Returns the index of the last placed event that consumes a message sent by this one, or -1. */
const lastCausedBy = (event: Event, placed: readonly Event[]): number =>
  placed.findLastIndex(
    ({ consumes, index }) => consumes !== undefined && index > event.index && event.sends.has(consumes),
  )

const areDependent = (a: Event, b: Event): boolean =>
  areInConflict(a, b) || (a.begins && b.ends) || (a.ends && b.begins)

function areInConflict(a: Event, b: Event): boolean {
  if (a.isGlobal || b.isGlobal) return true
  for (const resource of a.touches) if (b.touches.has(resource)) return true
  return false
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

const GLOBAL = new Set(KINDS.flatMap(({ kind, of }) => (of === 'split' || of === 'nothing' ? kind : [])))

function eventsOf(run: Run): Event[] {
  const { system } = run
  const schedule = run.schedule()
  return run.choices.map((choice, index) => {
    const before = run.states[index]!
    const { after, added, events, reaction } = stepEffects(system, before, choice)
    const kind = kindOf(choice.event)
    // A clock jump touches its node without changing the node's local state.
    const jumped = kind === EVENT.clock ? nodeOf(choice.event) : undefined
    // So does a drop, which must stay between the crash of the sender and its restart.
    const sender = kind === EVENT.drop ? system.messages.senderOf(operandOf(choice.event)) : undefined
    const nodes = system.cluster.nodes.flatMap((_, node) =>
      before[node] === after[node] && node !== jumped && node !== sender ? [] : [`node ${node}`],
    )
    const acting = reaction === undefined ? [] : [`node ${system.locals.nodeOf(reaction.before)}`]
    const { observers } = system
    const seenBy = observers.names.filter((_, i) => {
      const [left, right] = [before, after].map((state) => observers.partOf(state[system.at.observers]!, i))
      return left !== right
    })
    const consumes = KINDS[kind]!.of === 'message' ? operandOf(choice.event) : undefined
    const envelopes = [...added, ...(consumes === undefined ? [] : [consumes])].map((e) => `envelope ${e}`)
    const clients = events.map(({ process }) => `client ${process % system.cluster.clients.length}`)
    return {
      index,
      touches: new Set([...nodes, ...acting, ...seenBy.map((name) => `observer ${name}`), ...envelopes, ...clients]),
      sends: new Set(added),
      consumes,
      isGlobal: GLOBAL.has(kind),
      begins: events.some(({ type }) => type === 'invoke'),
      ends: events.some(({ type }) => type !== 'invoke'),
      lane: acting[0] ?? nodes[0] ?? '',
      text: canonicalText(schedule[index] as unknown as Json),
    }
  })
}
