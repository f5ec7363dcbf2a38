/**
 * Lets time leap in the long run of a generated world. The scale only multiplies the lengths of the leaps, so the same random numbers
 * give the same steps at every scale, until the time makes a difference to the model.
 */
import { EVENT, kindOf, type State, type System } from '../../../kernel/index.js'
import { tickEvent, ticksUntilDue } from '../../../kernel/system/time/index.js'
import { type Policy, pick, type RandomSource, type Scheduler } from './scheduler.js'

/**
 * Only a known deadline takes a search beyond this tick, which is three years in milliseconds. A timestamp that is packed into one
 * number with a 16-bit counter, as in a hybrid clock, is still exact here.
 */
export const LAST_LEAPING_TICK = 100_000_000_000

/** Each scale is this many doublings above the last. A run draws how many of them to take back, which fills the gap. */
const DOUBLINGS = 7
/** The longest leap at each scale: 512 ticks, 65,536, and so on up to 2³⁷, which is four years in milliseconds. */
export const LONGEST_LEAPS: readonly number[] = [0, 1, 2, 3, 4].map((scale) => 2 ** (9 + DOUBLINGS * scale))

/** The share of steps in which time passes although something else could happen. Each run draws one. */
const TICK_PERCENT = [3, 10, 25]
/** The share of those in which only one tick passes. */
const SINGLE_TICK_PERCENT = 25
/** A leap is a whole number of these parts of the run's longest. */
const PARTS = 1_024
/** A run ends after this many leaps in a row that have left nothing else to do. */
const IDLE_LEAPS_MAX = 3

/** In a system whose horizon was not raised, the runs are those of `inner`. */
export const withLeaps = (inner: Scheduler, longest: number): Scheduler => ({
  name: inner.name,
  begin(system, random, depthMax) {
    const policy = inner.begin(system, random, depthMax)
    return system.cluster.lastTick === undefined ? policy : new LeapingPolicy(policy, system, random, longest)
  },
})

/** The inner policy never sees a tick. One is nearly always enabled, so that policy would never find that nothing else can happen. */
class LeapingPolicy implements Policy {
  readonly #tickPercent: number
  readonly #longest: number
  #ticksLeft: number
  #idleLeaps = 0

  constructor(
    private readonly inner: Policy,
    private readonly system: System,
    private readonly random: RandomSource,
    longest: number,
  ) {
    this.#tickPercent = pick(TICK_PERCENT, random)
    this.#longest = longest / 2 ** random.nextInt(0, DOUBLINGS - 1)
    this.#ticksLeft = system.cluster.clock!.horizon
  }

  choose(state: State, steps: readonly number[], faults: readonly number[]): number | undefined {
    const others = steps.filter((event) => kindOf(event) !== EVENT.tick)
    const mayTick = others.length < steps.length
    if (mayTick && this.#chance(this.#tickPercent)) return this.#leap(state)
    const chosen = this.inner.choose(state, others, faults)
    this.#idleLeaps = chosen === undefined ? this.#idleLeaps + 1 : 0
    return chosen ?? (mayTick && this.#idleLeaps <= IDLE_LEAPS_MAX ? this.#leap(state) : undefined)
  }

  revise(state: State, event: number, drawn: number): number {
    return this.inner.revise?.(state, event, drawn) ?? drawn
  }

  #leap(state: State): number {
    const most = Math.min(this.#ticksLeft, ticksUntilDue(this.system, state))
    const share = this.random.nextInt(1, PARTS) / PARTS
    const ticks = this.#chance(SINGLE_TICK_PERCENT) ? 1 : Math.min(most, Math.ceil(share * this.#longest))
    this.#ticksLeft -= ticks
    return tickEvent(ticks)
  }

  #chance(percent: number): boolean {
    return this.random.nextInt(1, 100) <= percent
  }
}
