/** The rows of the table in one shape, and questions about single events. */
import type { ScheduledEvent } from '../scheduled-event.js'
import type { BudgetRow, EventRow, FaultRequirement, MessageEffect, NodeRow } from './row.js'
import { type BudgetName, EVENTS, type EventName, type EventsWith, type RecoveryName } from './table.js'

/** A row of the table, and what follows from it. `row.ts` explains the fields. */
export interface EventDefinition extends Pick<EventRow, 'kind' | 'of'> {
  readonly name: EventName
  /** Its type in a schedule. */
  readonly type: ScheduledEvent['type']
  readonly isFault: boolean
  readonly isRecovery: boolean
  readonly isImplied: boolean
  readonly awaited: string | null
  readonly budget: (BudgetRow & { readonly name: BudgetName }) | null
  /** Its own budget, after that of the fault of which it is a variation. */
  readonly spends: readonly BudgetName[]
  readonly requires: FaultRequirement | null
  readonly recovery: RecoveryName | null
  readonly messages: MessageEffect | null
  /** Whether it takes one message out of the network, undelivered. */
  readonly losesMessage: boolean
  readonly node: NodeRow | null
  readonly stopsNode: boolean
  /** Whether the node loses state. Such an event runs no handler, and leaves the node down. */
  readonly erasesState: boolean
  readonly erasesDisk: boolean
}

function defineEvent(name: EventName): EventDefinition {
  const row = EVENTS[name] as EventRow
  const fault = row.category === 'fault' ? row : undefined
  const node = row.of === 'node' ? row.node : null
  const effect = node?.effect
  const type = fault?.variationOf ?? (name as ScheduledEvent['type'])
  return {
    name,
    type,
    kind: row.kind,
    of: row.of,
    isFault: fault !== undefined,
    isRecovery: row.category === 'recovery',
    isImplied: row.category === 'recovery' && row.isImplied,
    awaited: row.category === 'step' ? null : (row.awaited ?? null),
    budget: EVENTS[name].budget,
    spends: [...new Set([type, name])].flatMap((each) => EVENTS[each].budget?.name ?? []),
    requires: fault?.requires ?? null,
    recovery: (fault?.recovery ?? null) as RecoveryName | null,
    messages: fault?.messages ?? null,
    losesMessage: row.of === 'message' && (fault?.messages === 'loses' || fault?.messages === 'drops'),
    node,
    stopsNode: effect?.type === 'stop',
    erasesState: effect?.type === 'stop' || effect?.type === 'erase',
    erasesDisk: effect?.type === 'erase' || (effect?.type === 'stop' && effect.keeps === 'nothing'),
  }
}

/** In the order of the table. */
export const EVENT_DEFINITIONS: readonly EventDefinition[] = (Object.keys(EVENTS) as EventName[]).map(defineEvent)

/** Indexed by kind. */
export const KINDS: readonly EventDefinition[] = EVENT_DEFINITIONS.toSorted((a, b) => a.kind - b.kind)

export const EVENT = Object.fromEntries(KINDS.map(({ name, kind }) => [name, kind])) as Readonly<
  Record<EventName, number>
>

const BY_TYPE: ReadonlyMap<string, EventDefinition> = new Map(
  EVENT_DEFINITIONS.filter(({ name, type }) => name === type).map((event) => [event.type, event]),
)

/** The event types of schedules, in which a power loss is a `crash` with `unsynced` set. */
export const EVENT_TYPES: readonly string[] = [...BY_TYPE.keys()]

/** An event of a schedule, of a step property or of a report. */
interface TypedEvent {
  readonly type: string
  readonly unsynced?: true
}

/** Returns `undefined` if the type is unknown. */
export const eventDefinitionOf = (event: TypedEvent): EventDefinition | undefined =>
  event.type === 'crash' && event.unsynced ? KINDS[EVENT.powerLoss] : BY_TYPE.get(event.type)

type ScheduledWith<Pattern> = ScheduledEvent & { readonly type: EventsWith<Pattern> }

/** Whether the event acts on a message in flight. */
export const isMessageEvent = (event: ScheduledEvent): event is ScheduledWith<{ of: 'message' }> =>
  BY_TYPE.get(event.type)?.of === 'message'

export function isMessageFault({ type }: TypedEvent): boolean {
  const event = BY_TYPE.get(type)
  return event?.of === 'message' && event.isFault
}

export const isMessageLoss = ({ type }: TypedEvent): boolean => BY_TYPE.get(type)?.losesMessage === true

export const isNodeStop = (event: ScheduledEvent): event is ScheduledWith<{ node: { effect: { type: 'stop' } } }> =>
  BY_TYPE.get(event.type)?.stopsNode === true
