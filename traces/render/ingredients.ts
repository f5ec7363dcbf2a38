/** What a counterexample takes besides faults and timeouts: the choices of handlers, and messages that arrive again or out of order. */
import { eventDefinitionOf, isMessageFault } from '../../kernel/base/events/index.js'
import type { Trace } from '../trace.js'
import { actorOf, type Flight, type Scene, sceneOf } from './scene.js'
import { escapeInvisible } from './text.js'
import { isSegment } from './words/shape.js'
import { messageType } from './words/value.js'

export interface Ingredient {
  readonly what: string
  readonly step: number
}

export interface Overtake extends Ingredient {
  readonly overtaken: Flight
}

export const sentWords = ({ sentAt }: Flight): string => (sentAt === 0 ? 'sent at the start' : `sent in step ${sentAt}`)

/** A choice of real code is a fault or a detail of its schedule, which its own row explains. */
export function choicesOf({ trace }: Scene): Ingredient[] {
  return trace.steps.flatMap(({ event, details, traffic }, i) => {
    const isOwn =
      details === undefined && traffic === undefined && eventDefinitionOf(event)?.node?.effect.type !== 'runtime'
    if (!isOwn || isMessageFault(event) || !('choice' in event) || event.choice === undefined) return []
    return [{ what: escapeInvisible(`${actorOf(event)} choosing ${event.choice}`), step: i + 1 }]
  })
}

/**
 * Lists the messages that arrive before an earlier one from the same sender, in order of arrival. With `isPending`, the earlier
 * one is still in flight at the end; otherwise it arrives later. O(messages), apart from sorting.
 */
export function overtakesOf({ flights }: Scene, isPending = false): Overtake[] {
  const dueAt = ({ end }: Flight): number =>
    isPending ? (end === undefined ? Infinity : 0) : end?.how === 'delivered' ? end.step : 0
  const slower = (a: Flight | undefined, b: Flight): Flight => (a !== undefined && dueAt(a) > dueAt(b) ? a : b)
  // By link: the message that is due last, among all so far and among those of earlier steps.
  const links = new Map<string, { sentAt: number; all?: Flight; earlier?: Flight | undefined }>()
  const found: Overtake[] = []
  for (const flight of flights.values()) {
    const { message, sentAt, end } = flight
    if (message.copyOf !== undefined || isSegment(message.body)) continue
    const link = links.getOrInsertComputed(JSON.stringify([message.from, message.to]), () => ({ sentAt }))
    if (link.sentAt < sentAt) Object.assign(link, { sentAt, earlier: link.all })
    if (end?.how === 'delivered' && link.earlier !== undefined && dueAt(link.earlier) > end.step)
      found.push({
        what: `overtakes the ${messageType(link.earlier.message.body)} ${sentWords(link.earlier)}`,
        step: end.step,
        overtaken: link.earlier,
      })
    link.all = slower(link.all, flight)
  }
  return found.sort((a, b) => a.step - b.step)
}

/** The messages of a trace that overtake one which arrives later, or which never does. */
export function allOvertakes(trace: Trace): Overtake[] {
  const scene = sceneOf(trace)
  return [...overtakesOf(scene), ...overtakesOf(scene, true)]
}

const OVERTAKES_MAX = 3

/** The first few reorderings that no recheck has shown to be incidental. */
export function neededOvertakes(scene: Scene): Overtake[] {
  const { code, steps, verdict } = scene.trace
  const isNeeded = ({ step }: Ingredient): boolean => !code?.incidentalOvertakes?.includes(step)
  const reordered = overtakesOf(scene).filter(isNeeded)
  // A message that never arrives is worth naming only if nothing else explains the run.
  const hasFault = steps.some(({ event }) => (eventDefinitionOf(event)?.spends ?? []).length > 0)
  const isExplained = reordered.length > 0 || hasFault || verdict !== undefined || code?.edit !== undefined
  return (isExplained ? reordered : overtakesOf(scene, true).filter(isNeeded)).slice(0, OVERTAKES_MAX)
}

/** The second arrivals that a redelivering network allows without a fault. */
export function redeliveriesOf({ flights, trace }: Scene): Ingredient[] {
  return [...flights.values()].flatMap(({ original, message, sentAt, end }) =>
    original !== undefined && end?.how === 'delivered' && trace.steps[sentAt - 1]?.event.type === 'deliver'
      ? [{ what: `redelivery of ${messageType(message.body)}`, step: end.step }]
      : [],
  )
}
