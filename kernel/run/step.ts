/** The detailed effects of one step, for recording and rendering traces. Searches do not use it. */
import type { HistoryEvent } from '../base/history-event.js'
import type { ChosenEvent } from '../system/labels.js'
import type { State } from '../system/layout.js'
import type { Reaction } from '../system/reactions.js'
import type { StepLog } from '../system/successor.js'
import type { System } from '../system/system.js'

export interface StepEffects {
  readonly after: State
  /** The node's reaction; absent for an event that runs no handler. */
  readonly reaction: Reaction | undefined
  /** Positions of the envelopes that left the network, among those in flight before the step. */
  readonly removed: readonly number[]
  /** Envelopes that the step added to the network. */
  readonly added: readonly number[]
  /** @internal The position of an adjacent copy. Every other envelope is added at the end. */
  readonly insertedAt?: number
  /** Envelopes sent to permanently crashed nodes. */
  readonly vanished: readonly number[]
  /** Events that the step added to the history, invocations first. */
  readonly events: readonly HistoryEvent[]
}

export function stepEffects(system: System, before: State, choice: ChosenEvent): StepEffects {
  const log: StepLog = { reaction: undefined, removed: [], added: [], vanished: [] }
  const after = system.successor(before, choice.event, choice.alternative, log)
  return { after, ...log, events: newEvents(system, before, after) }
}

/** Histories are kept in normal form, so a new event need not be the last. */
function newEvents({ histories, at }: System, before: State, after: State): HistoryEvent[] {
  if (before[at.history] === after[at.history]) return []
  const [earlier, later] = [histories.eventsOf(before[at.history]!), histories.eventsOf(after[at.history]!)]
  const shared = later.findIndex((event, i) => event !== earlier[i])
  const old = earlier.slice(shared)
  const added = later.slice(shared).filter((event) => {
    const index = old.indexOf(event)
    if (index >= 0) old.splice(index, 1)
    return index < 0
  })
  return [...added.filter(({ type }) => type === 'invoke'), ...added.filter(({ type }) => type !== 'invoke')]
}
