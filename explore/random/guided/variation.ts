/**
 * Rollouts that replay a variation of a saved state's path. A rare state is seldom reached by two paths, so without
 * variations it would keep the defects of the first: a wasted timeout or request, or an unsuitable node in a key role.
 */
import {
  EVENT,
  eventOf,
  kindOf,
  nodeOf,
  operandOf,
  type Run,
  type State,
  type System,
  timeoutEvent,
  timerOf,
} from '../../../kernel/index.js'
import { KINDS } from '../../../kernel/system/index.js'
import { optionOf } from '../../../kernel/system/workload/index.js'
import { findSimilarMessageEvent } from '../../../traces/follow/index.js'
import type { Policy, RandomSource } from '../../walks/schedulers/scheduler.js'

/** A prefix of a run, followed by events that are replayed where possible. */
export interface Variation {
  /** The number of steps that it shares with the run. */
  readonly from: number
  readonly events: readonly number[]
  /** Two nodes whose events are exchanged. */
  readonly swapped?: readonly [number, number]
}

/** Omits the trigger with this index, if the run has one. The replay skips its consequences, because they are never enabled. */
export function withoutTrigger({ choices }: Run, index: number): Variation | undefined {
  const events = choices.map(({ event }) => event)
  const from = [...events.keys()].filter((i) => isTrigger(events[i]!))[index]
  return from === undefined ? undefined : { from, events: events.slice(from + 1) }
}

const CONSEQUENCES: readonly number[] = [EVENT.deliver, EVENT.restart, EVENT.proceed]
const isTrigger = (event: number): boolean => !CONSEQUENCES.includes(kindOf(event))

/** Exchanges two nodes of one role. Relations do not tell them apart, but the protocol or the workload may. */
export function withSwappedNodes({ system, choices }: Run, random: RandomSource): Variation | undefined {
  const { nodes } = system.cluster
  const first = random.nextInt(0, nodes.length - 1)
  const peers = [...nodes.keys()].filter((node) => node !== first && nodes[node]!.role === nodes[first]!.role)
  if (peers.length === 0) return undefined
  const second = peers[random.nextInt(0, peers.length - 1)]!
  return { from: 0, events: choices.map(({ event }) => event), swapped: [first, second] }
}

/** For each event of a variation, takes the most similar enabled event. Afterwards it delegates to `rest`. */
export class VariationPolicy implements Policy {
  #next = 0

  constructor(
    readonly system: System,
    readonly variation: Variation,
    readonly rest: Policy,
  ) {}

  choose(state: State, steps: readonly number[], faults: readonly number[]): number | undefined {
    const { events } = this.variation
    while (this.#next < events.length) {
      const event = this.#match(events[this.#next++]!, steps, faults)
      if (event !== undefined) return event
    }
    return this.rest.choose(state, steps, faults)
  }

  #match(original: number, steps: readonly number[], faults: readonly number[]): number | undefined {
    const [kind, operand] = [kindOf(original), operandOf(original)]
    if (kind === EVENT.deliver)
      return findSimilarMessageEvent(this.system, original, steps, (node) => this.#counterpart(node))
    let event = original
    if (kind === EVENT.timeout) event = timeoutEvent(this.#counterpart(nodeOf(original)), timerOf(original))
    else if (KINDS[kind]!.of === 'node') event = eventOf(kind, this.#counterpart(operand))
    else if (kind === EVENT.invoke && this.#counterpart(nodeOf(original)) !== nodeOf(original))
      return steps.find(
        (step) =>
          kindOf(step) === kind &&
          optionOf(step) === optionOf(original) &&
          nodeOf(step) === this.#counterpart(nodeOf(original)),
      )
    return steps.includes(event) || faults.includes(event) ? event : undefined
  }

  #counterpart(node: number): number {
    const [first, second] = this.variation.swapped ?? [node, node]
    return node === first ? second : node === second ? first : node
  }
}
