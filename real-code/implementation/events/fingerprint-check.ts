/**
 * Spot-checks fingerprints. Two histories with the same fingerprint must reply alike to every event, so the events that
 * follow the first are tried on the others too. The results are merged histories again, so the check also goes deeper.
 */
import { historyKeyOf } from '../../shared/index.js'
import { type EventStep, eventListText, eventText } from './event-tree.js'
import { AdapterError, type Replayer } from './replayer.js'
import { differenceOf } from './reply.js'

/** The number of comparisons that a scenario starts with, and that each new step adds. */
const BUDGET_FIRST = 1000
const BUDGET_PER_STEP = 1 / 16
/** The number of histories that are compared with one representative. */
const ALIASES_MAX = 8

interface MergedState {
  /** The other histories that led to the state. */
  readonly aliases: EventStep[]
  /** The steps that were taken from it. */
  readonly successors: EventStep[]
}

export class FingerprintCheck {
  private readonly states = new WeakMap<EventStep, MergedState>()
  private readonly budgets = new Map<string, number>()

  constructor(private readonly replayer: Replayer) {}

  /** Takes note of a new step, whose representative is set. Throws `AdapterError`. */
  add(step: EventStep): void {
    const { parent, life, representative } = step
    const pairs: [alias: EventStep, successor: EventStep][] = []
    const addAlias = (state: EventStep | undefined, alias: EventStep): void => {
      if (state === undefined || state.original === alias) return
      const { aliases, successors } = this.stateOf(state)
      if (aliases.length === ALIASES_MAX) return
      aliases.push(alias)
      for (const successor of successors) pairs.push([alias, successor])
    }
    if (parent?.original !== undefined) {
      const { aliases, successors } = this.stateOf(parent)
      successors.push(step)
      for (const alias of aliases) pairs.push([alias, step])
    }
    addAlias(representative, step)
    let budget = (this.budgets.get(life.scenario) ?? BUDGET_FIRST) + BUDGET_PER_STEP
    for (let i = 0; i < pairs.length && budget >= 1; i++, budget--) {
      const [alias, successor] = pairs[i]!
      addAlias(successor.representative, this.compare(alias, successor))
    }
    this.budgets.set(life.scenario, budget)
  }

  private stateOf(representative: EventStep): MergedState {
    if (!this.states.has(representative)) this.states.set(representative, { aliases: [], successors: [] })
    return this.states.get(representative)!
  }

  /** Applies the event of `successor` after `alias`, and returns that step. */
  private compare(alias: EventStep, successor: EventStep): EventStep {
    const { input, life, disk, outputText } = successor
    const { text } = this.replayer.apply({ parent: alias, input, life })
    const difference = differenceOf(
      ...([outputText, text].map((each) => withDisk(each, alias.disk)) as [string, string]),
    )
    if (difference === undefined) {
      const step = { key: historyKeyOf(alias, input), parent: alias, input, life, disk, outputText: text }
      this.replayer.arrive(step)
      return step
    }
    // Nondeterminism would look the same, and is reported as such.
    this.replayer.verify(successor)
    const { field, first, second } = difference
    throw new AdapterError(
      `${life.node} has the same fingerprint in two states that differ. At ${eventText(input, life)}, its ${field} is\n` +
        `  ${first} after ${eventListText(successor.parent!)}\n  ${second} after ${eventListText(alias)}\n` +
        'Include everything that can affect a later reply in the fingerprint, or leave the fingerprint out',
      true,
    )
  }
}

/** An unchanged disk may be repeated or left out. */
function withDisk(text: string, unchanged: string): string {
  const reply = JSON.parse(text) as { disk?: unknown }
  return JSON.stringify({ ...reply, disk: reply.disk ?? JSON.parse(unchanged) })
}
