/** Checks a trace's referential integrity, which the JSON Schema cannot express. */

import { type EventsWith, isMessageEvent } from '../../kernel/base/events/index.js'
import { isLiveness, requiresProgress } from '../../kernel/base/property-kinds/index.js'
import type { ScheduledEvent } from '../../kernel/index.js'
import { ticksIn } from '../../kernel/system/time/index.js'
import type { ClientEvent, SentMessage, Trace, TraceStep } from '../trace.js'
import type { FileProblem, JsonPath } from './location.js'

type EventOf<T extends ScheduledEvent['type']> = ScheduledEvent & { readonly type: T }

/** Reports every reference to a message, node or client that does not exist at that point of the trace. */
export function referenceFindings(trace: Trace): FileProblem[] {
  return new References(trace).check()
}

/** Walks the steps once, tracking the names introduced so far. */
class References {
  private readonly findings: FileProblem[] = []
  private readonly nodes = new Set<string>()
  private readonly sent = new Map<string, SentMessage>()
  /** For each message no longer in flight, how and in which step it left. */
  private readonly gone = new Map<string, string>()
  private readonly open = new Map<number, ClientEvent>()
  /** The true time after the last step; `undefined` without a clock. */
  private time: number | undefined

  constructor(private readonly trace: Trace) {
    this.time = trace.steps[0]?.time === undefined ? undefined : 0
  }

  check(): FileProblem[] {
    this.unique(this.trace.clients, (i) => ['clients', i])
    this.unique(
      this.trace.nodes.map((node) => node.id),
      (i) => ['nodes', i, 'id'],
    )
    for (const { id } of this.trace.nodes) this.nodes.add(id)
    for (const [i, message] of (this.trace.initially?.sent ?? []).entries())
      this.send(message, ['initially', 'sent', i])
    for (const [i, timer] of (this.trace.initially?.timers ?? []).entries()) {
      this.node(timer.node, ['initially', 'timers', i, 'node'])
    }
    for (const [i, step] of this.trace.steps.entries()) this.step(step, i)
    this.needs(this.trace)
    this.lasso(this.trace)
    return this.findings
  }

  private step(step: TraceStep, index: number): void {
    const at = (...rest: JsonPath): JsonPath => ['steps', index, ...rest]
    this.event(step, index)
    this.clocks(step, index)
    for (const [i, { forged }] of step.sent.entries()) {
      if (forged && step.event.type !== 'forge')
        this.report(
          at('sent', i, 'forged'),
          `expected a forged message in a step of type forge, got one of type ${step.event.type}`,
        )
    }
    for (const [i, message] of step.sent.entries()) this.send(message, at('sent', i))
    for (const [i, id] of step.lost.entries()) this.leave(id, at('lost', i), `lost in step ${index + 1}`)
    for (const [i, change] of step.changes.entries()) this.node(change.node, at('changes', i, 'node'))
    for (const [i, timer] of step.timers.entries()) this.node(timer.node, at('timers', i, 'node'))
    for (const [i, event] of step.client.entries()) this.clientEvent(event, at('client', i))
  }

  private needs({ needs = [], steps }: Trace): void {
    for (const [i, number] of needs.entries())
      if (number > steps.length || needs.indexOf(number) < i)
        this.report(['needs', i], `expected the number of one of the ${steps.length} steps, once each, got ${number}`)
  }

  private lasso({ lasso, steps, verdict, property: { kind } }: Trace): void {
    const neverEnds = isLiveness({ kind })
    if (lasso === undefined ? neverEnds && verdict === undefined : !requiresProgress({ kind }))
      this.report(
        lasso === undefined ? ['property', 'kind'] : ['lasso'],
        neverEnds
          ? `expected a field "lasso", which says what repeats forever, in a trace of kind ${kind}, got none`
          : `expected no field "lasso" in a trace of kind ${kind}, got one`,
      )
    if (lasso !== undefined && lasso.start > steps.length)
      this.report(
        ['lasso', 'start'],
        `expected the number of one of the ${steps.length} steps, or 0, after which it repeats, got ${lasso.start}`,
      )
  }

  private event({ event, message }: TraceStep, index: number): void {
    const at = (...rest: JsonPath): JsonPath => ['steps', index, 'event', ...rest]
    if (isMessageEvent(event)) {
      this.moved(event, message, index)
      return
    }
    switch (event.type) {
      case 'invoke':
        this.node(event.node, at('node'))
        this.client(event.client, at('client'))
        break
      case 'giveUp':
        this.client(event.client, at('client'))
        break
      case 'forge':
        this.node(event.from, at('from'))
        this.node(event.to, at('to'))
        this.forgery(event, index)
        break
      case 'partition':
        this.partition(event, index)
        break
      default:
        if ('node' in event) this.node(event.node, at('node'))
    }
    if (message !== undefined) {
      this.report(['steps', index, 'message'], `expected no message in a step of type ${event.type}, got ${message}`)
    }
  }

  private partition({ groups, bridge, oneWay }: EventOf<'partition'>, index: number): void {
    const at = (...rest: JsonPath): JsonPath => ['steps', index, 'event', ...rest]
    for (const [g, group] of groups.entries()) {
      for (const [i, id] of group.entries()) this.node(id, at('groups', g, i))
    }
    if (bridge !== undefined) this.node(bridge, at('bridge'))
    if (groups.some((group) => group.some((id) => id === bridge))) {
      this.report(at('bridge'), `expected a bridge that is in none of the groups, got ${JSON.stringify(bridge)}`)
    }
    if (oneWay && groups.length !== 2) {
      this.report(at('groups'), `expected two groups in a one-way partition, got ${groups.length}`)
    }
  }

  private forgery({ from, to }: EventOf<'forge'>, index: number): void {
    const { sent } = this.trace.steps[index]!
    const [forgery] = sent
    if (sent.length === 1 && forgery?.forged && forgery.from === from && forgery.to === to) return
    this.report(
      ['steps', index, 'sent'],
      `expected one forged message ${from} → ${to} in a step of type forge, got others`,
    )
  }

  private clocks({ event, time, skews }: TraceStep, index: number): void {
    for (const [i, { node }] of (skews ?? []).entries()) this.node(node, ['steps', index, 'skews', i, 'node'])
    const expected = this.time === undefined ? undefined : this.time + ticksIn(event)
    if (time !== expected) {
      const [wanted, got] = [expected, time].map((each) => (each === undefined ? 'no time' : `time ${each}`))
      this.report(['steps', index, 'time'], `expected ${wanted} after step ${index + 1}, got ${got}`)
    }
    this.time = time
  }

  private moved(event: EventOf<EventsWith<{ of: 'message' }>>, id: string | undefined, index: number): void {
    if (id === undefined) {
      this.report(['steps', index], `expected a field "message" in a step of type ${event.type}, got none`)
      return
    }
    const path: JsonPath = ['steps', index, 'message']
    const message = this.sent.get(id)
    if (event.type === 'duplicate') this.inFlight(id, path)
    else this.leave(id, path, `${event.type === 'deliver' ? 'delivered' : 'lost'} in step ${index + 1}`)
    if (message !== undefined && (message.from !== event.from || message.to !== event.to)) {
      const link = `${message.from} → ${message.to}`
      this.report(
        ['steps', index, 'event'],
        `expected ${id} to go ${link}, as it was sent, got ${event.from} → ${event.to}`,
      )
    }
  }

  private send(message: SentMessage, path: JsonPath): void {
    this.node(message.from, [...path, 'from'])
    this.node(message.to, [...path, 'to'])
    if (this.sent.has(message.id)) {
      this.report([...path, 'id'], `expected an id that no earlier message has, got ${message.id} again`)
    }
    if (message.copyOf !== undefined && !this.sent.has(message.copyOf)) {
      this.report([...path, 'copyOf'], `expected a message sent before, got ${message.copyOf}, which was not sent`)
    }
    this.sent.set(message.id, message)
  }

  private inFlight(id: string, path: JsonPath): boolean {
    const gone = this.gone.get(id)
    if (!this.sent.has(id)) this.report(path, `expected a message in flight, got ${id}, which no earlier step sent`)
    else if (gone !== undefined) this.report(path, `expected a message in flight, got ${id}, which was ${gone}`)
    return this.sent.has(id) && gone === undefined
  }

  private leave(id: string, path: JsonPath, how: string): void {
    if (this.inFlight(id, path)) this.gone.set(id, how)
  }

  private clientEvent(event: ClientEvent, path: JsonPath): void {
    if (event.client >= this.trace.clients.length) {
      const count = this.trace.clients.length
      this.report(
        [...path, 'client'],
        `expected the number of one of the ${count} clients (from 0), got ${event.client}`,
      )
      return
    }
    const open = this.open.get(event.client)
    if (event.type === 'invoke') {
      if (open !== undefined) {
        this.report([...path, 'operation'], `expected ${open.operation} to end first, got ${event.operation} beginning`)
      }
      this.open.set(event.client, event)
      return
    }
    if (open?.operation !== event.operation) {
      this.report([...path, 'operation'], `expected an operation that is open, got ${event.operation}, which is not`)
    }
    this.open.delete(event.client)
  }

  private node(id: string, path: JsonPath): void {
    if (!this.nodes.has(id)) this.report(path, `expected the id of one of the nodes, got ${JSON.stringify(id)}`)
  }

  private client(name: string, path: JsonPath): void {
    if (!this.trace.clients.includes(name)) {
      this.report(path, `expected the name of one of the clients, got ${JSON.stringify(name)}`)
    }
  }

  private unique(names: readonly string[], path: (index: number) => JsonPath): void {
    for (const [i, name] of names.entries()) {
      if (names.indexOf(name) < i) this.report(path(i), `expected a unique name, got ${JSON.stringify(name)} again`)
    }
  }

  private report(path: JsonPath, text: string): void {
    this.findings.push({ path, text })
  }
}
