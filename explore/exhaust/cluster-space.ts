/** Steps between states of a cluster, in which what is in flight is in an order that makes no difference. */
import type { ChosenEvent, System } from '../../kernel/index.js'
import { normalise } from './normal.js'

/** Whether an event, where it can happen, is one that is followed. */
export type EventFilter = (event: number) => boolean

export class ClusterSpace {
  /** With a filter, only some of the steps. */
  constructor(
    readonly system: System,
    readonly mayHappen?: EventFilter,
  ) {}

  /** The state after a step, in normal form and in words that the next step overwrites. */
  after(state: readonly number[], event: number, alternative: number) {
    const { system } = this
    if (!system.cluster.fifo) return system.stepSorted(state, event, alternative)
    const after = system.step(state, event, alternative)
    normalise(system, after.words, after.length)
    return after
  }

  /** The first choice that leads from one state to the other. */
  choiceBetween(from: readonly number[], to: readonly number[]): ChosenEvent | undefined {
    const { system } = this
    const events: number[] = []
    system.enabled(from, events, events)
    for (const event of events)
      for (let alternative = 0; alternative < system.alternativeCount(from, event); alternative++) {
        const { words, length } = this.after(from, event, alternative)
        if (length === to.length && to.every((word, i) => word === words[i])) return { event, alternative }
      }
    return undefined
  }
}
