/**
 * A breadth-first search in which time moves only to the deadlines of the steps that are waiting in a state. A clock with fixed stops
 * must stop at the deadlines of all states, and each stop multiplies the stored times. This one stays small, and so gets past several
 * deadlines in turn, each of which depends on when the one before was met. It proves nothing.
 */
import { BUDGETS, eventOfBudget, isPartOfCrash } from '../../kernel/base/events/index.js'
import {
  type ChosenEvent,
  EVENT,
  kindOf,
  operandOf,
  Run,
  type State,
  type System,
  timeoutEvent,
} from '../../kernel/index.js'
import { keptDeliveries, NextDeadlines } from '../../kernel/internal.js'
import { allowanceOfSteps, WorkMeter } from '../../kernel/run/extra-work/index.js'
import { tickEvent, ticksAllowed, ticksUntilDue } from '../../kernel/system/time/index.js'

/** Where the clock stops, in ticks from a deadline. */
export type Stops = readonly number[]
export const AT_DEADLINE: Stops = [0]
/** The last tick before a deadline gives the latest timestamp that the earlier behaviour can store. */
export const BEFORE_AND_AT_DEADLINE: Stops = [-1, 0]

/** Every waiting state keeps its whole run, which limits their number. */
const STATES_MAX = 60_000
/** Working out the deadline of one step costs about as much as this many states. */
const STATES_PER_PROBE = 10

const INDEPENDENT_FAULTS = BUDGETS.filter(
  (name) => eventOfBudget(name).isFault && !isPartOfCrash(name) && !eventOfBudget(name).isRecovery,
)

export class FollowingSearch {
  readonly #deadlines: NextDeadlines
  /** For each state, the most timeouts that were left in it. With fewer, it can do nothing new. */
  readonly #seen = new Map<string, number>()
  /** By local state, the true times of the deadlines that its deliveries have had. */
  readonly #deadlinesOfReceivers = new Map<number, Set<number>>()
  states = 0
  lastTick = 0
  /** Whether the search ended at its limit. */
  isCut = false

  constructor(
    private readonly system: System,
    private readonly stops: Stops,
    private readonly statesMax: number,
    /** The kinds of event that the search leaves out. */
    private readonly omitted: readonly number[] = [],
  ) {
    this.#deadlines = new NextDeadlines(system, system.cluster.clock!.reader.limit!)
  }

  /** Yields a shortest run to each state. */
  *runs(): Generator<Run> {
    const limit = Math.min(STATES_MAX, this.statesMax)
    const meter = new WorkMeter(this.system)
    for (let level = [new Run(this.system)]; level.length > 0;) {
      const next: Run[] = []
      for (const run of level)
        for (const longer of this.#extensionsOf(run)) {
          yield longer
          meter.addStep(run.last, longer.reactions.at(-1)!)
          this.isCut =
            this.states + STATES_PER_PROBE * this.#deadlines.probes >= limit || meter.total > allowanceOfSteps(limit)
          if (this.isCut) return
          next.push(longer)
        }
      level = next
    }
  }

  *#extensionsOf(run: Run): Generator<Run> {
    for (const choice of this.#choicesAfter(run)) {
      const longer = run.prefix(run.length)
      longer.take(choice)
      if (this.#isNew(longer.last)) yield longer
    }
  }

  #choicesAfter(run: Run): ChosenEvent[] {
    const { system } = this
    const state = run.last
    const enabled: number[] = []
    try {
      system.enabled(state, enabled, enabled)
      const events = enabled.filter((event) => kindOf(event) !== EVENT.tick && !this.omitted.includes(kindOf(event)))
      const leaps = enabled.some((event) => kindOf(event) === EVENT.tick) ? this.#leapsFrom(state, events) : []
      return [...events, ...leaps].flatMap((event) =>
        Array.from({ length: system.alternativeCount(state, event) }, (_, alternative) => ({ event, alternative })),
      )
    } catch (error) {
      throw run.blame(error)
    }
  }

  #leapsFrom(state: State, events: readonly number[]): number[] {
    const { system } = this
    const deadlines = [...events, ...withheldSteps(system, state)].map((event) =>
      this.#deadlines.ticksUntil(state, event),
    )
    if (system.ages !== undefined) deadlines.push(...this.#receiverDeadlines(state, events, deadlines))
    const lengths = new Set(deadlines.flatMap((ticks) => this.stops.map((offset) => ticks + offset)))
    const allowed = ticksAllowed(system, state)
    lengths.add(ticksUntilDue(system, state))
    return [...lengths].filter((ticks) => ticks >= 1 && ticks <= allowed).map((ticks) => tickEvent(ticks))
  }

  /**
   * With `maxDelay`, a message cannot wait for a distant deadline of its receiver, so time must get there before the message is
   * sent. Returns the ticks until the deadlines that deliveries have had in the present local states.
   */
  #receiverDeadlines(state: State, events: readonly number[], deadlines: readonly number[]): number[] {
    const { cluster, messages } = this.system
    const time = this.system.timeAt(state)
    for (const [i, event] of events.entries()) {
      if (kindOf(event) !== EVENT.deliver || deadlines[i] === Infinity) continue
      const receiver = state[messages.receiverOf(operandOf(event))]!
      this.#deadlinesOfReceivers.getOrInsertComputed(receiver, () => new Set()).add(time + deadlines[i]!)
    }
    const known = cluster.nodes.flatMap((_, node) => [...(this.#deadlinesOfReceivers.get(state[node]!) ?? [])])
    return known.map((deadline) => deadline - time)
  }

  #isNew(state: State): boolean {
    const { at, cluster } = this.system
    const slot = at.budgets.timeout
    const inFlight = cluster.fifo ? state.slice(at.network) : state.slice(at.network).sort((a, b) => a - b)
    const key = `${state.slice(0, at.network).filter((_, i) => i !== slot)} ${inFlight}`
    const timeouts = slot < 0 ? 0 : state[slot]!
    if ((this.#seen.get(key) ?? -1) >= timeouts) return false
    this.#seen.set(key, timeouts)
    this.states++
    this.lastTick = Math.max(this.lastTick, this.system.timeAt(state))
    return true
  }
}

/**
 * The kinds of event to leave out in each of several smaller searches: first every fault, and then all but one. Recoveries stay, as does
 * the loss of what a crashed node has sent.
 */
export function omissionsOfFaults({ cluster: { budgets } }: System): number[][] {
  const faults = INDEPENDENT_FAULTS.filter((name) => budgets[name] > 0).map((name) => eventOfBudget(name).kind)
  const allButOne = faults.length < 2 ? [] : faults.map((kept) => faults.filter((each) => each !== kept))
  return faults.length === 0 ? [] : [faults, ...allButOne]
}

/** A network that keeps ignored messages enables no delivery or timeout while it has no effect, as before its deadline. */
function withheldSteps(system: System, state: State): number[] {
  const { cluster, locals } = system
  if (!cluster.keepsIgnored) return []
  const timeouts = cluster.nodes.flatMap((_, node) =>
    locals.canStep(state[node]!)
      ? cluster.timers.in(locals.timersOf(state[node]!)).map((timer) => timeoutEvent(node, timer))
      : [],
  )
  return [...keptDeliveries(system, state), ...timeouts]
}
