/** The layout of a state vector. */
import { BUDGETS, type BudgetName } from '../base/events/index.js'
import type { Cluster } from './cluster.js'

/**
 * An immutable global state. It holds, in order: the nodes' local states, the observers, the clients' progress, the
 * history, the current partition, the remaining budgets, the time and clock skews, the ages of the messages, and the
 * in-flight envelopes in the order sent.
 */
export type State = readonly number[]

/** The first position of each component. The nodes start at 0. */
export interface StateLayout {
  /** Holds the combined state of all observers; -1 if there are none. */
  readonly observers: number
  readonly clients: number
  readonly history: number
  /** Holds the index of the current split plus 1, or 0 without a partition. */
  readonly partition: number
  /** Position of each remaining budget; -1 for a budget that is 0 or unlimited. */
  readonly budgets: Readonly<Record<BudgetName, number>>
  /** Holds the true time as a word of `TimeWords`, so read it with `System.timeAt`. Each node's skew follows. -1 without a clock. */
  readonly time: number
  /** Holds a word of `Ages`; -1 unless the clock has `maxDelay`. A raised horizon does not change the layout. */
  readonly ages: number
  readonly network: number
}

/** The bit of a slot mask that stands for the in-flight messages, which have no fixed position. */
export const NETWORK_BIT = 1 << 31

/** Returns the bit of a slot mask that stands for a fixed position. Positions from 30 on share one bit. */
export const slotBit = (slot: number): number => 1 << Math.min(slot, 30)

/** A budget's position in a state (-1 if it is not counted), and its configured limit. */
export interface BudgetSlot {
  readonly slot: number
  readonly limit: number
}

export const left = (state: State, { slot, limit }: BudgetSlot): number => (slot < 0 ? limit : state[slot]!)

export function stateLayoutOf({ nodes, clients, budgets, clock }: Cluster, hasObservers: boolean): StateLayout {
  const firstClient = nodes.length + (hasObservers ? 1 : 0)
  const history = firstClient + clients.length
  let next = history + 2
  const slots = BUDGETS.map((name) => {
    const isCounted = budgets[name] !== Infinity && budgets[name] !== 0
    return [name, isCounted ? next++ : -1] as const
  })
  const time = clock === null ? -1 : next
  const afterClocks = clock === null ? next : next + 1 + nodes.length
  const hasAges = clock !== null && clock.maxDelay < Infinity
  return {
    observers: hasObservers ? nodes.length : -1,
    clients: firstClient,
    history,
    partition: history + 1,
    budgets: Object.fromEntries(slots) as Record<BudgetName, number>,
    time,
    ages: hasAges ? afterClocks : -1,
    network: hasAges ? afterClocks + 1 : afterClocks,
  }
}
