/** The event histories of an implementation's nodes, with their replies. */
import { HistoryTree, historyKeyOf, type RecordedInput, stepsUpTo } from '../../shared/index.js'
import type { AdapterActionEvent, AdapterEvent } from '../wire.js'

/** The facts that hold from one `init` of a node to its crash. */
export interface NodeLife {
  readonly node: string
  readonly restarts: number
  /** Differs between the streams of random values. */
  readonly seed: number
  readonly cluster: ReadonlySet<string>
  /** The configuration and the cluster, as JSON text. */
  readonly scenario: string
}

export interface EventStep extends RecordedInput<EventStep> {
  readonly life: NodeLife
  /** The last disk that the node reported, as JSON text. */
  readonly disk: string
  /** The labels of the actions that the reply offers. */
  readonly actions?: readonly string[]
  /** The step that stands for this one in a node's state, if it has a fingerprint. */
  representative?: EventStep
  /** For a representative: the first step that led to its state, and whose history it shares. */
  readonly original?: EventStep
}

export class EventTree extends HistoryTree<EventStep> {
  /** Returns the step for `input` after `parent`. If there is none yet, `create` makes it with the given key. */
  extend(parent: EventStep | undefined, input: string, create: (key: string) => EventStep): EventStep {
    const key = historyKeyOf(parent, input)
    const known = this.known(key, parent, input)
    if (known !== undefined) return known
    const step = create(key)
    this.add(step)
    return step
  }

  /** `memory` describes the node after the step. Returns the representative of all steps of this life with that memory. */
  merge(step: EventStep, memory: string): EventStep {
    const { node, restarts, seed, scenario } = step.life
    const snapshot = `${node} ${restarts} ${seed} ${scenario} ${step.disk} ${memory}`
    return this.representing(snapshot, (key) => ({ ...step, key, original: step }))
  }
}

/** Names an event for a message: `receive prepare from coordinator`. */
export function eventText(input: string, { restarts }: NodeLife): string {
  const event = JSON.parse(input) as AdapterEvent | AdapterActionEvent
  switch (event.type) {
    case 'init':
      return restarts === 0 ? 'init' : 'init after a crash'
    case 'invoke':
      return `invoke ${event.operation.f}`
    case 'receive':
      return `receive ${event.message.type} from ${event.from}`
    case 'timeout':
      return `timeout ${event.timer}`
    case 'action':
      return `action ${event.label}`
  }
}

export const eventListText = (last: EventStep): string =>
  stepsUpTo(last)
    .map(({ input, life }) => eventText(input, life))
    .join(', ')
