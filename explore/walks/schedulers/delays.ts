/**
 * Gives each event a delay when it is first enabled, and takes the event that is due first. Most messages are prompt, while clients
 * wait for a random time. The other schedulers draw again at every step, so their clients finish and their faults are spent before
 * background work gets far, and no message of theirs is late by several ticks while the rest are prompt.
 *
 * Time is counted in units. With a clock, a unit is a tick. Without one, time jumps ahead whenever nothing is due.
 */
import { KINDS } from '../../../kernel/base/events/index.js'
import { clientOf, EVENT, kindOf, operandOf, type State, type System } from '../../../kernel/index.js'
import { isClockHeld } from '../../../kernel/internal.js'
import { type Policy, pick, type RandomSource, type Scheduler } from './scheduler.js'

/** Delays are shares of the span, which is the horizon of the clock. Without a clock, it is this many units. */
const SPAN_WITHOUT_CLOCK = 5
/** A tick is a step, so a longer span than this share of the depth would use up the run before its clients begin. */
const SPAN_SHARE_OF_DEPTH = 0.25
/** The longest delay of an event, and the latest times at which the faults and the outage begin, as shares of the span. */
const SHARE = { delay: 0.75, faultStart: 0.5, outageStart: 0.35 }

/** Each run draws one value from each of these lists. The rates of faults are low, so that a budget lasts into the run. */
const FAULT_PERCENT = [2, 5, 15]
const SLOW_PERCENT = [15, 30, 50]
/**
 * The share of runs with an outage. In those, one link stalls for at least the span, and all other messages are prompt. Independent
 * delays would seldom leave the rest of the system working for so long.
 */
const OUTAGE_PERCENT = 50
/** The share of the other runs in which a slow message also holds back the later ones of its link. */
const QUEUE_PERCENT = 75

/** After this many steps in one unit, new events wait for the next. An endless exchange of prompt messages would otherwise stop time. */
const STEPS_PER_UNIT_MAX = 30
/** Within a unit, messages and clients come first, then timers, and then the tick. */
const OFFSET = { timeout: 0.25, tick: 0.5 }

export const delays: Scheduler = {
  name: 'delays',
  begin: (system, random, depthMax) => new DelayPolicy(system, random, depthMax),
}

const isRecovery = (event: number): boolean => KINDS[kindOf(event)]!.isRecovery
const isInvocation = (event: number): boolean => kindOf(event) === EVENT.invoke

/** The invocations of one client share a delay, since the earliest of one for each node would seldom wait. */
const keyOf = (event: number): number => (isInvocation(event) ? -1 - clientOf(event) : event)

class DelayPolicy implements Policy {
  /** By the key of each event that has been offered, and not taken since. */
  readonly #dueTimes = new Map<number, number>()
  /** When the latest message of each link is due, if messages queue in this run. */
  readonly #linkTimes: Map<number, number> | undefined
  readonly #span: number
  readonly #faultPercent: number
  readonly #faultStart: number
  readonly #slowPercent: number
  /** `undefined` in a run without an outage, and `Infinity` once a link has stalled. */
  #outageStart: number | undefined
  /** The client that begins at once, so that a run does not spend its horizon idle. In some runs, no client has this index. */
  #promptClient: number | undefined
  #now = 0
  #stepsInUnit = 0
  #previous: number | undefined

  constructor(
    private readonly system: System,
    private readonly random: RandomSource,
    depthMax: number,
  ) {
    const { clock, clients } = system.cluster
    const span = clock === null ? SPAN_WITHOUT_CLOCK : Math.min(clock.horizon, depthMax * SPAN_SHARE_OF_DEPTH)
    this.#span = Math.max(1, Math.floor(span))
    this.#faultPercent = pick(FAULT_PERCENT, random)
    this.#faultStart = this.#drawUnits(0, SHARE.faultStart)
    this.#slowPercent = pick(SLOW_PERCENT, random)
    const hasOutage = this.#chance(OUTAGE_PERCENT)
    this.#outageStart = hasOutage ? this.#drawUnits(0, SHARE.outageStart) : undefined
    this.#linkTimes = hasOutage || this.#chance(QUEUE_PERCENT) ? new Map() : undefined
    this.#promptClient = random.nextInt(0, clients.length)
  }

  choose(state: State, steps: readonly number[], faults: readonly number[]): number | undefined {
    this.#followClock(state)
    const events = [...steps, ...faults.filter(isRecovery)]
    const harmful = faults.filter((event) => !isRecovery(event))
    if (harmful.length > 0 && this.#wantsFault(events)) return pick(harmful, this.random)
    if (events.length === 0) return undefined
    for (const event of events) if (!this.#dueTimes.has(keyOf(event))) this.#schedule(event)
    const chosen = this.#takeEarliest(state, events)
    this.#dueTimes.delete(keyOf(chosen))
    this.#previous = chosen
    return chosen
  }

  /** A clock that leaps is ahead of the ticks that were counted. The span then stands for its whole horizon. */
  #followClock(state: State): void {
    const { clock } = this.system.cluster
    if (clock !== null) this.#advanceTo((this.system.timeAt(state) * this.#span) / Math.max(1, clock.horizon))
  }

  #wantsFault(events: readonly number[]): boolean {
    if (events.length === 0) return this.#tossCoin()
    return this.#now >= this.#faultStart && this.#chance(this.#faultPercent)
  }

  #takeEarliest(state: State, events: readonly number[]): number {
    const dueTimeOf = (event: number): number => Math.max(this.#now, this.#dueTimes.get(keyOf(event))!)
    // A clock that waits for a message or a timer makes it arrive early. No time passes then, so the clients keep waiting.
    const isHeld = this.system.cluster.clock !== null && isClockHeld(this.system, state)
    const urgent = isHeld ? events.filter((event) => !isInvocation(event) || dueTimeOf(event) === this.#now) : []
    const candidates = urgent.length > 0 ? urgent : events
    const time = candidates.reduce((earliest, event) => Math.min(earliest, dueTimeOf(event)), Infinity)
    const due = candidates.filter((event) => dueTimeOf(event) === time)
    const chosen = pick(due, this.random)
    this.#stepsInUnit++
    if (!isHeld) this.#advanceTo(kindOf(chosen) === EVENT.tick ? time + 1 : time)
    return chosen
  }

  #advanceTo(time: number): void {
    if (Math.floor(time) <= this.#now) return
    this.#now = Math.floor(time)
    this.#stepsInUnit = 0
  }

  #schedule(event: number): void {
    const least = this.#stepsInUnit >= STEPS_PER_UNIT_MAX && kindOf(event) !== EVENT.tick ? 1 : 0
    let time = this.#now + Math.max(least, this.#drawDelay(event))
    if (this.#linkTimes !== undefined && kindOf(event) === EVENT.deliver && !this.#isCopy(event)) {
      const link = this.system.messages.linkOf(operandOf(event))
      time = Math.max(time, this.#linkTimes.get(link) ?? 0)
      this.#linkTimes.set(link, time)
    }
    this.#dueTimes.set(keyOf(event), time)
  }

  #drawDelay(event: number): number {
    if (isRecovery(event)) return this.#tossCoin() ? this.#drawUnits(1, SHARE.delay) : 0
    switch (kindOf(event)) {
      case EVENT.tick:
        return OFFSET.tick
      case EVENT.timeout:
        // With a clock, a timer is enabled only once it is due.
        return OFFSET.timeout + (this.system.cluster.clock === null ? this.#drawUnits(0, SHARE.delay) : 0)
      case EVENT.invoke:
        return this.#drawClientDelay(clientOf(event))
      case EVENT.act:
        return this.#drawUnits(0, SHARE.delay)
      case EVENT.deliver:
        return this.#isCopy(event) ? this.#drawUnits(1, SHARE.delay) : this.#drawMessageDelay()
      default:
        return this.#drawJitter()
    }
  }

  /** Whether a message is still in flight right after it arrived. Prompt copies would fill a run on a repeating network. */
  #isCopy(delivery: number): boolean {
    return delivery === this.#previous
  }

  #drawClientDelay(client: number): number {
    if (client === this.#promptClient) {
      this.#promptClient = undefined
      return 0
    }
    const { clock, clients } = this.system.cluster
    // A clock ends, so the operations of a client share its span.
    return this.#drawUnits(0, clock === null ? SHARE.delay : (2 * SHARE.delay) / (clients[client]!.length + 1))
  }

  #drawMessageDelay(): number {
    if (this.#outageStart === undefined) return this.#drawJitter()
    if (this.#now < this.#outageStart || this.#tossCoin()) return 0
    this.#outageStart = Infinity
    return this.#span + this.#drawUnits(0, 1)
  }

  #drawJitter(): number {
    return this.#outageStart === undefined && this.#chance(this.#slowPercent) ? this.#drawUnits(1, SHARE.delay) : 0
  }

  /** A whole number of units, from `least` up to this share of the span. */
  #drawUnits(least: number, share: number): number {
    return this.random.nextInt(least, Math.ceil(this.#span * share))
  }

  #chance(percent: number): boolean {
    return this.random.nextInt(1, 100) <= percent
  }

  #tossCoin(): boolean {
    return this.#chance(50)
  }
}
