/** Tracks the cluster state outside the nodes: messages in flight, faults, pending calls and clocks. */
import { isMessageLoss } from '../../kernel/base/events/index.js'
import { compareJson, type Json } from '../../kernel/index.js'
import { conditionBegunBy, NODE_CONDITIONS, NodeConditions } from '../conditions.js'
import { type Itf, toItf } from '../itf/index.js'
import type { ClientEvent, SentMessage, Trace, TraceStep } from '../trace.js'
import { hasTime, hasTimers } from './losses.js'

type Values = Readonly<Record<string, Itf>>

/**
 * Follows a trace from its start. A variable is reported in every state if the trace uses it, and otherwise in none.
 */
export class ClusterStates {
  /** Messages in flight by id, each converted to ITF once. */
  private readonly messages = new Map<string, Itf>()
  private readonly timers = new Set<string>()
  private readonly calls = new Map<string, Itf>()
  private readonly conditions = new NodeConditions()
  private sides: Json = { sides: [], bridge: '', oneWay: false }
  private time = 0
  private clocks: Readonly<Record<string, number>> = {}

  private readonly present: ReadonlySet<string>

  constructor(private readonly trace: Trace) {
    this.present = new Set([
      ...trace.steps.map(({ event }) => event.type),
      ...(hasTimers(trace) ? ['timers'] : []),
      ...(hasTime(trace) ? ['time'] : []),
    ])
    for (const message of trace.initially?.sent ?? []) this.messages.set(message.id, toItf(messageValue(message)))
    for (const { node, timer } of trace.initially?.timers ?? []) this.timers.add(JSON.stringify([node, timer]))
  }

  take(step: TraceStep): void {
    const { event } = step
    if (event.type === 'deliver' || isMessageLoss(event)) this.messages.delete(step.message ?? '')
    for (const message of step.sent) this.messages.set(message.id, toItf(messageValue(message)))
    for (const id of step.lost) this.messages.delete(id)
    for (const { node, timer, change } of step.timers) {
      if (change === 'set') this.timers.add(JSON.stringify([node, timer]))
      else this.timers.delete(JSON.stringify([node, timer]))
    }
    for (const call of step.client) {
      if (call.type === 'invoke') this.calls.set(call.operation, toItf(callValue(this.trace, call)))
      else this.calls.delete(call.operation)
    }
    this.time = step.time ?? this.time
    this.clocks = Object.fromEntries((step.skews ?? []).map(({ node, by }) => [node, by]))
    this.applyFault(event)
  }

  private applyFault(event: TraceStep['event']): void {
    this.conditions.take(event)
    if (event.type === 'partition')
      this.sides = {
        sides: event.groups.map((group) => ({ $set: [...group].sort(compareJson) })),
        bridge: event.bridge ?? '',
        oneWay: event.oneWay === true,
      }
    if (event.type === 'heal') this.sides = { sides: [], bridge: '', oneWay: false }
  }

  /** Returns the current value of each variable; the set of variables is fixed. Messages are in sending order. */
  values(): Values {
    const { trace, conditions, present } = this
    const set = (members: Iterable<Json>): Itf => toItf({ $set: [...members].sort(compareJson) })
    const occurring = NODE_CONDITIONS.filter((each) =>
      trace.steps.some(({ event }) => conditionBegunBy(event) === each),
    )
    return {
      messages: { '#set': [...this.messages.values()] },
      ...(trace.clients.length > 0 ? { calls: { '#set': [...this.calls.values()] } } : {}),
      ...(present.has('timers') ? { timers: set([...this.timers].map((timer) => JSON.parse(timer) as Json)) } : {}),
      ...Object.fromEntries(occurring.map((condition) => [condition, set(conditions.in(condition))])),
      ...(present.has('partition') ? { partition: toItf(this.sides) } : {}),
      ...(present.has('time') ? { time: toItf(this.time) } : {}),
      ...(present.has('clock') ? { clocks: toItf({ $map: Object.entries(this.clocks).sort(compareJson) }) } : {}),
    }
  }
}

const messageValue = ({ id, from, to, body, copyOf, forged }: SentMessage): Json => ({
  id,
  // Avoid `from`: ITF readers turn field names into identifiers, and it is a Python keyword.
  sender: from,
  receiver: to,
  body,
  ...(copyOf === undefined ? {} : { copyOf }),
  ...(forged ? { forged } : {}),
})

const callValue = ({ clients }: Trace, { client, operation, f, key, value }: ClientEvent): Json => ({
  client: clients[client] ?? `client${client + 1}`,
  operation,
  f,
  ...(key === undefined ? {} : { key }),
  ...(value === undefined ? {} : { value }),
})
