/**
 * A random walk on a machine. Listing the enabled actions would call all of them, so a step tries actions in a random order, and
 * takes the first that changes the state. Each listed action is then as likely as if all had been listed.
 */
import { type ChosenEvent, EVENT, eventOf, operandOf, type Run } from '../../kernel/index.js'
import { isWatchedStep, type TriedCall } from '../../kernel/run/extra-work/index.js'
import { drawSeed, LISTED, listAlternatives } from '../../kernel/system/draws/index.js'
import type { RandomSource } from './schedulers/index.js'
import { pick } from './schedulers/scheduler.js'

/** The events of one weight. The first `untried` of them have not been tried in this step. */
interface Group {
  readonly weight: number
  readonly events: number[]
  untried: number
}

export class LazyStepper {
  readonly #groups: readonly Group[]
  #seed: number

  constructor(
    private readonly run: Run,
    private readonly random: RandomSource,
    weightOf: (event: number) => number,
  ) {
    const { system } = run
    const groups = new Map<number, Group>()
    for (const envelope of system.inFlight(system.initial)) {
      const event = eventOf(EVENT.deliver, envelope)
      const weight = weightOf(event)
      groups.getOrInsertComputed(weight, () => ({ weight, events: [], untried: 0 })).events.push(event)
    }
    this.#groups = [...groups.values()]
    this.#seed = drawSeed(random)
  }

  /** Returns the next step of the run, or `undefined` if none was found. */
  next(): ChosenEvent | undefined {
    let total = 0
    for (const group of this.#groups) {
      group.untried = group.events.length
      total += group.untried * group.weight
    }
    const calls = isWatchedStep(this.run.length) ? this.#watchStep() : undefined
    while (total > 0) {
      let drawn = this.random.nextInt(0, total - 1)
      let group = this.#groups[0]!
      for (let i = 1; drawn >= group.untried * group.weight; i++) {
        drawn -= group.untried * group.weight
        group = this.#groups[i]!
      }
      const { events, weight } = group
      const at = Math.floor(drawn / weight)
      const event = events[at]!
      const alternative = this.#try(event)
      calls?.push(this.run.system.native!.triedCall(this.run.last[0]!, operandOf(event)))
      if (alternative !== undefined) return { event, alternative }
      events[at] = events[--group.untried]!
      events[group.untried] = event
      total -= weight
    }
    return this.#findRareStep()
  }

  #try(event: number): number | undefined {
    const { system, last } = this.run
    const drawn = system.native!.draw(last[0]!, operandOf(event), this.#seed++)
    if (drawn !== LISTED) return drawn
    const count = system.alternativeCount(last, event)
    return count > 1 ? this.random.nextInt(0, count - 1) : 0
  }

  /** Returns the list for the calls of the next step. */
  #watchStep(): TriedCall[] {
    const { run } = this
    const calls: TriedCall[] = []
    run.watchedSteps ??= []
    run.watchedSteps.push({ local: run.last[0]!, calls })
    return calls
  }

  /** Draws can miss the few options that a guard accepts. So before a run ends, all outcomes are examined, where they can be listed. */
  #findRareStep(): ChosenEvent | undefined {
    const { system, last } = this.run
    const events: number[] = []
    system.enabled(last, events, events)
    const steps = events.flatMap((event) =>
      listAlternatives(system, last, event)
        .alternatives.filter((alternative) => system.successor(last, event, alternative)[0] !== last[0])
        .map((alternative) => ({ event, alternative })),
    )
    return steps.length === 0 ? undefined : pick(steps, this.random)
  }
}
