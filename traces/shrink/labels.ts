/**
 * Labels identify the events of a run in other runs. A message is matched by content, or by link, type and position
 * among such messages. Removing an event changes the content of later messages (terms, counters, ids) far more often
 * than their position.
 */
import {
  type ChosenEvent,
  catchModelError,
  describe,
  EVENT,
  kindOf,
  type NodeId,
  operandOf,
  type Run,
  type ScheduledEvent,
  type State,
  type System,
} from '../../kernel/index.js'
import { isEnabled, messageEvents } from '../../kernel/system/index.js'

/**
 * How a label matches a message: by content or, among those of its type on its link, the oldest, the newest, or the one
 * at the same position.
 */
export type Encoding = 'content' | 'oldest' | 'newest' | 'same'

export const ENCODINGS: readonly Encoding[] = ['content', 'same', 'oldest', 'newest']

export interface LabelledEvent {
  readonly scheduled: ScheduledEvent
  /** Position among the messages of the same type and link, oldest first; 0 for events without a message. */
  readonly position: number
  /** The interned event, which allows a fast match within the system that it came from. */
  readonly origin?: { readonly system: System; readonly event: number }
}

type OnMessage = ScheduledEvent & { readonly type: 'deliver' | 'lose' | 'duplicate' }

const isOnMessage = (event: ScheduledEvent): event is OnMessage =>
  event.type === 'deliver' || event.type === 'lose' || event.type === 'duplicate'

export function labelsOf(run: Run): LabelledEvent[] {
  const { system } = run
  return run.choices.map((choice, i) => {
    const state = run.states[i]!
    const scheduled = describe(system, state, choice)
    const position = isOnMessage(scheduled) ? positionOf(system, state, choice) : 0
    return { scheduled, position, origin: { system, event: choice.event } }
  })
}

export const PARTICIPANT_FIELDS = ['from', 'to', 'client', 'node'] as const

/** Returns the nodes and clients that an event names, excluding the members of a partition. */
export const participantsOf = (event: ScheduledEvent): string[] =>
  PARTICIPANT_FIELDS.flatMap((field) => (event as { readonly [participant in typeof field]?: string })[field] ?? [])

/** Extends `run` in place with each label in turn, skipping disabled events and steps at which the model throws. */
export function continueWith(run: Run, labels: Iterable<LabelledEvent>, encoding: Encoding): Run {
  for (const label of labels) {
    catchModelError(() => {
      const choice = resolveLabel(run, label, encoding)
      if (choice) run.take(choice)
    })
  }
  return run
}

export function resolveLabel(
  run: Run,
  { scheduled, position, origin }: LabelledEvent,
  encoding: Encoding,
): ChosenEvent | undefined {
  const { system } = run
  if (encoding === 'content' || !isOnMessage(scheduled))
    return origin?.system === system ? choiceAt(run, origin.event, scheduled) : run.resolve(scheduled)
  const [from, to] = [indexOf(system, scheduled.from), indexOf(system, scheduled.to)]
  const type = (scheduled.message as { readonly type: string }).type
  const alike = similarEvents(system, run.last, EVENT[scheduled.type], from, to, type)
  const event = encoding === 'oldest' ? alike[0] : encoding === 'newest' ? alike[alike.length - 1] : alike[position]
  return event === undefined ? undefined : alternativeOf(run, event, scheduled)
}

/** Resolves an event of the same system by id, without comparing content. */
const choiceAt = (run: Run, event: number, scheduled: ScheduledEvent): ChosenEvent | undefined =>
  isEnabled(run.system, run.last, event) ? alternativeOf(run, event, scheduled) : undefined

/** Picks the alternative with the recorded label, or the only one if none was recorded. */
function alternativeOf({ system, last }: Run, event: number, scheduled: ScheduledEvent): ChosenEvent | undefined {
  const wanted = 'choice' in scheduled ? scheduled.choice : undefined
  const count = system.alternativeCount(last, event)
  if (wanted === undefined) return count === 1 ? { event, alternative: 0 } : undefined
  const first = system.alternatives(last, event)
  for (let alternative = 0; first >= 0 && alternative < count; alternative++)
    if (system.reactions.choiceAt(first, alternative) === wanted) return { event, alternative }
  return undefined
}

const indexOf = ({ cluster }: System, id: NodeId): number => cluster.nodes.findIndex((node) => node.id === id)

/** Returns the enabled events of one kind for messages of one type on one link, oldest first. */
function similarEvents(system: System, state: State, kind: number, from: number, to: number, type: string): number[] {
  const { messages } = system
  const isAlike = (envelope: number): boolean =>
    messages.senderOf(envelope) === from && messages.receiverOf(envelope) === to && messages.typeOf(envelope) === type
  const enabled: number[] = []
  // As in `isEnabled`, a listing that calls handlers must be complete.
  if (system.cluster.keepsIgnored) system.enabled(state, enabled, enabled)
  else
    for (let i = system.at.network; i < state.length; i++)
      if (isAlike(state[i]!)) messageEvents(system, state, i, enabled, enabled)
  return enabled.filter((event) => kindOf(event) === kind && isAlike(operandOf(event)))
}

function positionOf(system: System, state: State, { event }: ChosenEvent): number {
  const { messages } = system
  const envelope = operandOf(event)
  const [from, to] = [messages.senderOf(envelope), messages.receiverOf(envelope)]
  return similarEvents(system, state, kindOf(event), from, to, messages.typeOf(envelope)).indexOf(event)
}
