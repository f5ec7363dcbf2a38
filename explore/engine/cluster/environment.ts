/** The word of a row that says what the environment has done and may still do: the partition, the budgets, and the time. */
import type { System } from '../../../kernel/index.js'
import { type BudgetName, EVENT, eventOf } from '../../../kernel/system/events.js'
import { NO_NUMBER, WHOLE } from '../engine.js'
import type { WordChanges } from './changes.js'
import { Lists } from './lists.js'
import type { TimedLocals } from './timed.js'

/** Set in an effect on a node that is a change, and no message. */
const CHANGE = 2 ** 31

/** What the environment does: what becomes of the word, and how nodes change; `tick` where time waits for messages. */
interface Deed {
  readonly after: number
  readonly effects: readonly number[]
  readonly tick?: number
}

export class Environment {
  readonly #values = new Lists()

  constructor(
    readonly system: System,
    readonly changes: WordChanges,
    readonly locals: TimedLocals,
    readonly mayHappen: (event: number) => boolean,
  ) {}

  /** The value of the words of a state of the kernel. */
  valueIn(state: readonly number[]): number {
    const { at } = this.system
    return this.#values.idOf(state.slice(at.partition, at.network))
  }

  idOf(words: readonly number[]): number {
    return this.#values.idOf(words)
  }

  wordsOf(value: number): readonly number[] {
    return this.#values.listOf(value)
  }

  /** The gate of a link: open where no partition is in its way. */
  reach(link: number): number {
    const { splits } = this.system
    if (splits.length === 0) return NO_NUMBER
    return this.changes.idOf(`reach ${link}`, (value) => {
      const partition = this.#values.listOf(value)[0]!
      return partition > 0 && splits[partition - 1]!.blocked[link] ? NO_NUMBER : value
    })
  }

  /** The gate of what costs these budgets: open as long as they last. */
  spend(names: readonly BudgetName[]): number {
    const counted = names.filter((name) => this.system.budget[name].slot >= 0)
    if (counted.length === 0) return NO_NUMBER
    return this.changes.idOf(`spend ${counted.join()}`, (value) => this.#spent(value, counted))
  }

  #spent(value: number, names: readonly BudgetName[]): number {
    const words = [...this.#values.listOf(value)]
    for (const name of names) {
      const { slot } = this.system.budget[name]
      if (slot >= 0 && words[slot - this.system.at.partition]!-- === 0) return NO_NUMBER
    }
    return this.#values.idOf(words)
  }

  /** All that it may do, in the order of the kernel. */
  deeds(value: number, learn: (envelope: number) => void): Deed[] {
    return [...this.#ofPartitions(value), ...this.#ofTime(value), ...this.#ofLiars(value, learn)]
  }

  #deed(
    value: number,
    event: number,
    name: BudgetName | undefined,
    place: number,
    word: number,
    effects: number[] = [],
  ) {
    if ((name !== undefined && this.system.budget[name].limit === 0) || !this.mayHappen(event)) return []
    const spent = this.#spent(value, name === undefined ? [] : [name])
    if (spent === NO_NUMBER) return []
    return [{ after: this.#values.idOf(this.#values.listOf(spent).with(place, word)), effects }]
  }

  #ofPartitions(value: number): Deed[] {
    if (this.#values.listOf(value)[0] !== 0) return this.#deed(value, eventOf(EVENT.heal, 0), 'heal', 0, 0)
    return this.system.splits.flatMap((_, i) => this.#deed(value, eventOf(EVENT.partition, i), 'partition', 0, i + 1))
  }

  #ofTime(value: number): Deed[] {
    const { cluster, at } = this.system
    const { clock, nodes } = cluster
    if (clock === null) return []
    const words = this.#values.listOf(value)
    const time = at.time - at.partition
    const shift = (node: number, by: number) => {
      const later = (local: number) => this.locals.idOf(this.locals.localOf(local), this.locals.nowOf(local) + by)
      return [node, CHANGE + this.changes.idOf(`shift ${node} ${by}`, later)]
    }
    const tick = eventOf(EVENT.tick, 0)
    const all = nodes.flatMap((_, node) => shift(node, 1))
    const ticks = words[time]! < clock.horizon ? this.#deed(value, tick, undefined, time, words[time]! + 1, all) : []
    const jumps = nodes.flatMap((_, node) =>
      clock.jumps.flatMap((jump, i) => {
        const skew = words[time + 1 + node]! + jump
        if (Math.abs(skew) > clock.skew) return []
        return this.#deed(value, eventOf(EVENT.clock, node * 64 + i), 'clock', time + 1 + node, skew, shift(node, jump))
      }),
    )
    return [...(clock.synchronous ? ticks.map((deed) => ({ ...deed, tick })) : ticks), ...jumps]
  }

  #ofLiars(value: number, learn: (envelope: number) => void): Deed[] {
    const { cluster, budget, locals, messages } = this.system
    if (budget.byzantine.limit === 0) return []
    return cluster.lies.flatMap(({ from, to, message }, i) => {
      const event = eventOf(EVENT.forge, i)
      if (!this.mayHappen(event)) return []
      const envelope = messages.envelopeOf(from, to, message, 'byzantine')
      learn(envelope)
      const speak = (local: number) => (locals.canStep(this.locals.localOf(local)) ? local : NO_NUMBER)
      const effects = [from, CHANGE + this.changes.idOf(`speak ${from}`, speak), to, envelope]
      return this.#deed(value, event, 'byzantine', 0, this.#values.listOf(value)[0]!, effects)
    })
  }

  /** Per budget that is counted, in how many states nothing is left of it; `statesWith` gives how many have a value. */
  spentIn(statesWith: (value: number) => number): Record<string, number> {
    const { at } = this.system
    const counted = Object.entries(at.budgets).filter(([, slot]) => slot >= 0)
    return Object.fromEntries(
      counted.map(([name, slot]) => {
        const spent = this.#values.all.flatMap((words, value) => (words[slot - at.partition] === 0 ? [value] : []))
        return [name, spent.reduce((sum, value) => sum + statesWith(value), 0)]
      }),
    )
  }
}

/** In place of a node, where an event depends on the whole state. */
export const nodeOfDeed = ({ tick }: Deed): number => (tick === undefined ? NO_NUMBER : WHOLE)
