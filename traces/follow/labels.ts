/** Labels identify the steps of a run in other runs. */
import { isMessageEvent } from '../../kernel/base/events/index.js'
import { describe, type Json, type Run, type ScheduledEvent, type System, systemKind } from '../../kernel/index.js'
import { START, scheduleOfSteps } from '../../kernel/machine-adapter/internal.js'
import { machineTraceOf } from '../machine/index.js'
import type { Trace } from '../trace.js'
import { traceKind } from '../trace-kind.js'
import { scheduleOfTrace } from './schedule.js'
import { messageOutlineOf, similarMessageEvents } from './similar-messages.js'

export interface LabelledEvent {
  readonly scheduled: ScheduledEvent
  /** Position among the messages of the same type and link, oldest first; 0 for events without a message. */
  readonly position: number
  /** The state of a machine after the step. Its trace has nothing else to tell the outcomes of an action apart. */
  readonly outcome?: Json
  /** The interned event, which allows a fast match within the system that it came from. */
  readonly origin?: { readonly system: System; readonly event: number }
}

export const PARTICIPANT_FIELDS = ['from', 'to', 'client', 'node'] as const

/** Returns the nodes and clients that an event names, excluding the members of a partition. */
export const participantsOf = (event: ScheduledEvent): string[] =>
  PARTICIPANT_FIELDS.flatMap((field) => (event as { readonly [participant in typeof field]?: string })[field] ?? [])

const typeOf = (message: Json): string => (message as { readonly type: string }).type

/** The type of an event's message, or the name of its timer. Empty for other events. */
export function eventSubjectOf(event: ScheduledEvent): string {
  if ('message' in event) return typeOf(event.message)
  return 'timer' in event ? event.timer.split('(')[0]! : ''
}

export function labelsOf(run: Run): LabelledEvent[] {
  const { system } = run
  return run.choices.map((choice, i) => {
    const [state, { event }] = [run.states[i]!, choice]
    const scheduled = describe(system, state, choice)
    const position = isMessageEvent(scheduled)
      ? similarMessageEvents(system, state, messageOutlineOf(system, event)).indexOf(event)
      : 0
    return { scheduled, position, origin: { system, event } }
  })
}

/** Needs no model on which the trace replays. If `follower` has to choose an initial state, the first label does that. */
export const labelsOfTrace = (trace: Trace, follower: System): LabelledEvent[] =>
  traceKind(trace).storesSchedule ? labelsOfSchedule(trace) : labelsOfStates(trace, follower)

function labelsOfSchedule(trace: Trace): LabelledEvent[] {
  const events = scheduleOfTrace(trace)
  let inFlight = trace.initially?.sent ?? []
  return trace.steps.map(({ message, sent, lost }, i) => {
    const event = events[i]!
    const own = inFlight.find(({ id }) => id === message)
    const similar = inFlight.filter(
      ({ from, to, body }) => from === own?.from && to === own.to && typeOf(body) === typeOf(own.body),
    )
    const consumed = event.type === 'duplicate' ? undefined : message
    const isAdjacent = event.type === 'duplicate' && event.choice !== undefined
    const insertedAt = isAdjacent ? inFlight.indexOf(own!) + 1 : inFlight.length
    inFlight = inFlight.toSpliced(insertedAt, 0, ...sent).filter(({ id }) => id !== consumed && !lost.includes(id))
    return { scheduled: event, position: own === undefined ? 0 : similar.indexOf(own) }
  })
}

function labelsOfStates(trace: Trace, follower: System): LabelledEvent[] {
  const steps = machineTraceOf(trace)
    .steps.slice(1 - systemKind(follower).setupSteps(follower))
    .map(({ action, choices, state }) => ({ action: action ?? START, choices, state }))
  return scheduleOfSteps(steps).map((scheduled, i) => ({ scheduled, position: 0, outcome: steps[i]!.state }))
}
