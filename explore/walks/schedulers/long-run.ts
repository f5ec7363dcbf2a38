/**
 * Adapts a scheduler to a large world. The others spend the budgets of faults and timeouts in the first steps, spread them over
 * all nodes, and seldom let a message fall far behind. So what a design has accumulated by the tenth operation would meet neither
 * a fault nor an old message, and no node would run out of attempts.
 */
import { BUDGETS, EVENT, isBound, isPartOfCrash, KINDS } from '../../../kernel/base/events/index.js'
import { kindOf, type State, type System } from '../../../kernel/index.js'
import { type Policy, pick, processOf, type RandomSource, type Scheduler } from './scheduler.js'

/** Each run draws one value from each of these lists. The first two are shares of the steps at which such events are offered. */
const FAULT_PERCENT = [10, 30, 100]
const TIMER_PERCENT = [3, 20, 100]
/** The share of messages that are held back. */
const HELD_PERCENT = [0, 3, 10]
/** The same for a copy that stays in flight after its message has arrived. */
const HELD_COPY_PERCENT = 50
/** A message is held for up to this many steps, or until nothing else can happen. */
const DELAY_MAX = 200
/** The share of runs in which one node, the victim, receives nothing for the longest delay, so that retries run out. */
const OUTAGE_PERCENT = 40
/** The outage begins within one of these numbers of steps, since the length of a run is not known beforehand. */
const OUTAGE_WITHIN = [10, 30, 100]
/** If some fault has at least this budget, then in a share of the runs only the victim has faults, and has them in bursts. */
const BURSTS = { budget: 3, percent: 50 }
/** The chance that a burst goes on after a fault. */
const BURST_PERCENT = 80
/** The chance that a `choose` repeats its last outcome, drawn once per run. Independent draws would almost never exhaust a retry limit. */
const REPEAT_PERCENT = [0, 90, 90]

export const forLongRuns = (inner: Scheduler): Scheduler => ({
  name: inner.name,
  begin: (system, random, depthMax) => new LongRunPolicy(inner.begin(system, random, depthMax), system, random),
})

/** Returns the index of a node. The role is drawn first, so that a sole coordinator is not lost among its participants. */
export function drawVictim({ cluster: { nodes } }: System, random: RandomSource): number {
  const role = pick([...new Set(nodes.map((node) => node.role))], random)
  return pick(
    nodes.flatMap((node, i) => (node.role === role ? i : [])),
    random,
  )
}

const isRecovery = (event: number): boolean => KINDS[kindOf(event)]!.isRecovery

class LongRunPolicy implements Policy {
  readonly #faultPercent: number
  readonly #timerPercent: number
  readonly #heldPercent: number
  readonly #victim: number
  readonly #outageStart: number
  readonly #hasBursts: boolean
  /** For each delivery that has been enabled, the step from which it is offered. */
  readonly #releases = new Map<number, number>()
  readonly #delivered = new Set<number>()
  /** The kind of fault whose burst is under way. */
  #burst: number | undefined
  /** The latest outcome of each choice, by the label of its first outcome. */
  readonly #outcomes = new Map<string, string>()
  #repeatPercent: number | undefined
  #step = 0

  constructor(
    private readonly inner: Policy,
    private readonly system: System,
    private readonly random: RandomSource,
  ) {
    this.#faultPercent = pick(FAULT_PERCENT, random)
    this.#timerPercent = pick(TIMER_PERCENT, random)
    this.#heldPercent = pick(HELD_PERCENT, random)
    const { budgets } = system.cluster
    this.#victim = drawVictim(system, random)
    const start = random.nextInt(1, pick(OUTAGE_WITHIN, random))
    this.#outageStart = this.#chance(OUTAGE_PERCENT) ? start : Infinity
    const hasPlenty = BUDGETS.some((name) => !isBound(name) && !isPartOfCrash(name) && budgets[name] >= BURSTS.budget)
    this.#hasBursts = this.#chance(BURSTS.percent) && hasPlenty
  }

  choose(state: State, steps: readonly number[], allFaults: readonly number[]): number | undefined {
    this.#step++
    const isOfVictim = (event: number): boolean => processOf(this.system, event) === this.#victim
    const faults = this.#hasBursts ? allFaults.filter((event) => isRecovery(event) || isOfVictim(event)) : allFaults
    const chosen = this.#nextOfBurst([...steps, ...faults].filter(isOfVictim)) ?? this.#ask(state, steps, faults)
    if (chosen === undefined) return undefined
    if (this.#releases.delete(chosen)) this.#delivered.add(chosen)
    if (this.#hasBursts && faults.includes(chosen) && !isRecovery(chosen))
      this.#burst = this.#chance(BURST_PERCENT) ? kindOf(chosen) : undefined
    return chosen
  }

  revise(state: State, event: number, drawn: number): number {
    const { system } = this
    if (system.native !== undefined || system.alternativeCount(state, event) < 2) return drawn
    const first = system.alternatives(state, event)
    const choice = first < 0 ? null : system.reactions.choiceAt(first, 0)
    if (choice === null) return drawn
    this.#repeatPercent ??= pick(REPEAT_PERCENT, this.random)
    const latest = this.#outcomes.get(choice)
    const repeated = latest === undefined ? -1 : system.reactions.alternativeLabelled(first, latest)
    const alternative = repeated >= 0 && this.#chance(this.#repeatPercent) ? repeated : drawn
    this.#outcomes.set(choice, system.reactions.choiceAt(first, alternative)!)
    return alternative
  }

  /** The same fault again, or the recovery that allows it. Without either, the burst waits until the fault is possible. */
  #nextOfBurst(events: readonly number[]): number | undefined {
    if (this.#burst === undefined) return undefined
    return events.find((event) => kindOf(event) === this.#burst) ?? events.find(isRecovery)
  }

  #ask(state: State, steps: readonly number[], faults: readonly number[]): number | undefined {
    if (steps.length + faults.length === 0) return undefined
    const released = steps.filter((event) => kindOf(event) !== EVENT.deliver || !this.#isHeld(event))
    const prompt = this.#chance(this.#timerPercent) ? [] : released.filter((event) => kindOf(event) !== EVENT.timeout)
    const offered = [prompt, released].find(({ length }) => length > 0) ?? steps
    const offersFaults = steps.length === 0 || this.#chance(this.#faultPercent)
    return this.inner.choose(state, offered, offersFaults ? faults : faults.filter(isRecovery))
  }

  #isHeld(delivery: number): boolean {
    const isOut = this.#step >= this.#outageStart && this.#step < this.#outageStart + DELAY_MAX
    return this.#releaseOf(delivery) > this.#step || (isOut && processOf(this.system, delivery) === this.#victim)
  }

  #releaseOf(delivery: number): number {
    let release = this.#releases.get(delivery)
    if (release === undefined) {
      const isHeld = this.#chance(this.#delivered.has(delivery) ? HELD_COPY_PERCENT : this.#heldPercent)
      release = isHeld ? this.#step + this.random.nextInt(1, DELAY_MAX) : 0
      this.#releases.set(delivery, release)
    }
    return release
  }

  #chance(percent: number): boolean {
    return this.random.nextInt(1, 100) <= percent
  }
}
