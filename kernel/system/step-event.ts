/** The event of a step, as a step property receives it. Unlike a scheduled event, it holds values rather than their JSON. */
import { EVENT, type EventsWith, KINDS } from '../base/events/index.js'
import type { NodeId, ScheduledEvent } from '../base/scheduled-event.js'
import { eventOf, kindOf, nodeOf, operandOf, timeoutEvent, timerOf } from './events.js'
import { describe } from './labels.js'
import type { State } from './layout.js'
import { STIMULUS, stimulusKind, stimulusOperand } from './stimuli.js'
import type { System } from './system.js'

/** The cause of a step of a protocol. `node` is the node at which it happens; for a message, that is the receiver. */
export type StepEvent<Message = { readonly type: string }> =
  | {
      readonly type: EventsWith<{ of: 'message' | 'lie' }>
      readonly node: NodeId
      readonly from: NodeId
      readonly to: NodeId
      readonly message: Message
    }
  | { readonly type: 'timeout'; readonly node: NodeId; readonly timer: string | { readonly type: string } }
  | {
      readonly type: 'invoke'
      readonly node: NodeId
      readonly client: string
      readonly operation: { readonly f: string; readonly key?: unknown; readonly value?: unknown }
    }
  | { readonly type: 'crash'; readonly node: NodeId; readonly unsynced?: true }
  | {
      readonly type: Exclude<EventsWith<{ of: 'node' }> & ScheduledEvent['type'], 'crash'>
      readonly node: NodeId
    }
  | { readonly type: 'clock'; readonly node: NodeId; readonly by: number }
  | { readonly type: 'giveUp'; readonly client: string }
  | { readonly type: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  // Only the lines of a script see `by`. A rule sees a leap as single ticks.
  | { readonly type: 'tick'; readonly by?: number }
  | { readonly type: Exclude<EventsWith<{ of: 'nothing' }>, 'tick'> }

/** The cause of a step of a machine: `Prepare(rm1)` has the action `Prepare` and the parameters `['rm1']`. */
export interface ActionEvent {
  readonly type: 'action'
  readonly action: string
  readonly parameters: readonly unknown[]
}

/**
 * Returns a number that determines the `StepEvent` without a state. It is the event itself, except that an invocation
 * names its operation in place of its client.
 */
export function stepEventKey(system: System, before: State, event: number): number {
  if (kindOf(event) !== EVENT.invoke) return event
  return invocationKey(system.operationInvokedBy(before, event), nodeOf(event))
}

const invocationKey = (operation: number, node: number): number => eventOf(EVENT.invoke, (operation << 6) | node)

/** Returns the key of the event that gives a node this stimulus. */
export function stimulusEventKey({ nodeEvents }: System, node: number, stimulus: number): number {
  const [kind, operand] = [stimulusKind(stimulus), stimulusOperand(stimulus)]
  if (kind === STIMULUS.receive) return eventOf(EVENT.deliver, operand)
  if (kind === STIMULUS.timeout) return timeoutEvent(node, operand)
  if (kind === STIMULUS.invoke) return invocationKey(operand, node)
  return eventOf(nodeEvents.find((event) => event.stimulus === kind)!.kind, node)
}

export function stepEventOf(system: System, key: number): StepEvent {
  const { cluster, messages, reactions } = system
  const { of } = KINDS[kindOf(key)]!
  if (of === 'request') {
    const { client, invocation } = reactions.operations[operandOf(key) >> 6]!
    const node = cluster.nodes[nodeOf(key)]!.id
    return { type: 'invoke', node, client: `client${client + 1}`, operation: invocation as never }
  }
  const event = describe(system, system.initial, { event: key, alternative: 0 }, false)
  if (event.type === 'timeout') return { ...event, timer: cluster.timers.of(timerOf(key)) }
  if (!('message' in event)) return event as StepEvent
  const message = of === 'lie' ? cluster.forgeries[operandOf(key)]!.message : messages.bodyOf(operandOf(key))
  return { ...event, node: event.to, message: message as never }
}
