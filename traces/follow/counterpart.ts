/** Finds the enabled step that a label stands for. */
import { isMessageEvent } from '../../kernel/base/events/index.js'
import {
  type ChosenEvent,
  describe,
  EVENT,
  localJson,
  type NodeId,
  operandOf,
  type Run,
  type ScheduledEvent,
} from '../../kernel/index.js'
import { resolveAlternative } from '../../kernel/internal.js'
import { isDrawnLabel, listAlternatives } from '../../kernel/system/draws/index.js'
import { isEnabled } from '../../kernel/system/index.js'
import { mostAlike } from './contents.js'
import { eventSubjectOf, type LabelledEvent, participantsOf } from './labels.js'
import { similarMessageEvents } from './similar-messages.js'

/**
 * How a label chooses among the messages of its type on its link:
 *
 * - `content`: the equal one;
 * - `same`, `oldest`, `newest`: by position;
 * - `closest`: the one with the most in common, and then by position. This alone also lets a timer's arguments, a partition or
 *   the label of a choice differ.
 */
export type Matching = 'content' | 'same' | 'oldest' | 'newest' | 'closest'

/** Those to try in turn if nothing but the contents of messages may differ. */
export const STRICT_MATCHINGS: readonly Matching[] = ['content', 'same', 'oldest', 'newest']

export function resolveLabel(run: Run, label: LabelledEvent, matching: Matching): ChosenEvent | undefined {
  const { scheduled, position } = label
  if (matching === 'closest') return equalStep(run, label) ?? closestStep(run, label, similarEvents(run, scheduled))
  if (matching === 'content' || !isMessageEvent(scheduled)) return equalStep(run, label)
  const similar = similarEvents(run, scheduled)
  const event = matching === 'oldest' ? similar[0] : matching === 'newest' ? similar.at(-1) : similar[position]
  return event === undefined ? undefined : alternativeOf(run, event, scheduled)
}

/** An event of the same system is resolved by its id, without comparing content. */
function equalStep(run: Run, { scheduled, origin }: LabelledEvent): ChosenEvent | undefined {
  if (origin?.system !== run.system) return run.resolve(scheduled)
  // Following a drawn step shows that its action is enabled, which saves a call.
  if (
    'choice' in scheduled &&
    run.system.native &&
    isDrawnLabel(scheduled.choice) &&
    !alternativeOf(run, origin.event, scheduled)
  )
    return undefined
  return isEnabled(run.system, run.last, origin.event) ? alternativeOf(run, origin.event, scheduled) : undefined
}

/** Chooses one of these enabled events, and one of its outcomes. */
export function closestStep(run: Run, label: LabelledEvent, events: readonly number[]): ChosenEvent | undefined {
  const { system, last } = run
  const { scheduled, position, outcome } = label
  // The choice is compared afterwards, because it takes a call of the handler.
  const { choice: _, ...wanted } = { choice: undefined, ...scheduled }
  const closest = mostAlike(events, (each) => describeEnabled(run, each), wanted)
  const event = closest.find((each) => each === events[position]) ?? closest[0]
  if (event === undefined) return undefined
  const drawn = 'choice' in scheduled && isDrawnLabel(scheduled.choice) ? scheduled.choice : undefined
  const similar = drawn && system.native?.withLabel(last[0]!, operandOf(event), drawn, true)
  if (typeof similar === 'number') return { event, alternative: similar }
  const steps = listAlternatives(system, last, event).alternatives.map((alternative) => ({ event, alternative }))
  if (outcome === undefined) return mostAlike(steps, (step) => describe(system, last, step), scheduled)[0]
  const stateAfter = ({ alternative }: ChosenEvent) => localJson(system, system.successor(last, event, alternative)[0]!)
  return mostAlike(steps, stateAfter, outcome)[0]
}

const alternativeOf = ({ system, last }: Run, event: number, scheduled: ScheduledEvent): ChosenEvent | undefined =>
  resolveAlternative(system, last, event, scheduled)

/** Returns the enabled events with the same type, participants and subject. */
function similarEvents(run: Run, scheduled: ScheduledEvent): number[] {
  const { system, last } = run
  const subject = eventSubjectOf(scheduled)
  if (!isMessageEvent(scheduled))
    return enabledEventsWhere(run, (own) => hasSameParticipants(own, scheduled) && eventSubjectOf(own) === subject)
  const indexOf = (id: NodeId): number => system.cluster.nodes.findIndex((node) => node.id === id)
  const [from, to] = [indexOf(scheduled.from), indexOf(scheduled.to)]
  return similarMessageEvents(system, last, { kind: EVENT[scheduled.type], from, to, type: subject })
}

/** Whether two events are of one type, and happen at the same nodes and client. */
export const hasSameParticipants = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  a.type === b.type && participantsOf(a).join() === participantsOf(b).join()

export function enabledEventsWhere(run: Run, isWanted: (event: ScheduledEvent) => boolean): number[] {
  const events: number[] = []
  run.system.enabled(run.last, events, events)
  return events.filter((event) => isWanted(describeEnabled(run, event)))
}

const describeEnabled = ({ system, last }: Run, event: number): ScheduledEvent =>
  describe(system, last, { event, alternative: 0 }, false)
