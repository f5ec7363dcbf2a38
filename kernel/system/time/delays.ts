/**
 * What `maxDelay` means for the passing of time. `test/reference/delays.ts` states the same rules plainly.
 *
 * Time waits for a message that has used up its delay. Forbidding a late delivery instead would act as a loss without a budget.
 * Only a crash or a partition lets a message expire. It then stays in flight for ever, as any message may without the option, so
 * the option removes runs and adds none.
 */
import { EVENT } from '../../base/events/index.js'
import { FLAG, kindOf, operandOf, ticksOf } from '../events.js'
import type { State } from '../layout.js'
import type { SystemTables } from '../tables.js'
import { restOfLeap } from './leaps.js'

/** A paused node may have the message in its socket already, so its pause is no delay of the network. */
export function isAging({ locals, messages }: SystemTables, state: State, envelope: number): boolean {
  const [sender, receiver] = [state[messages.senderOf(envelope)]!, state[messages.receiverOf(envelope)]!]
  return !locals.has(sender, FLAG.slow) && !locals.has(receiver, FLAG.slow) && !locals.has(receiver, FLAG.paused)
}

export function isCutOff({ at, messages, splits }: SystemTables, state: State, envelope: number): boolean {
  const partition = state[at.partition]!
  return partition > 0 && splits[partition - 1]!.blocked[messages.linkOf(envelope)] === 1
}

/** Whether time waits for this message once it is due. On a FIFO link, the messages ahead of it must then arrive as well. */
export const isAwaited = (system: SystemTables, state: State, envelope: number): boolean =>
  isAging(system, state, envelope) &&
  system.isUp(state, system.messages.receiverOf(envelope)) &&
  !isCutOff(system, state, envelope)

/** The message for which time must wait first, and the ticks that may pass until then. */
function firstDueMessage(system: SystemTables, state: State): { envelope: number; ticks: number } | undefined {
  const { ages, at, cluster, messages } = system
  if (ages === undefined) return undefined
  const inFlight = system.inFlight(state)
  const blockedLinks: number[] = []
  let first: { envelope: number; ticks: number } | undefined
  for (const [i, age] of ages.of(state[at.ages]!, inFlight).entries()) {
    const [envelope, ticks] = [inFlight[i]!, ages.maxDelay - age]
    const link = messages.linkOf(envelope)
    if (ticks < 0 && cluster.fifo) blockedLinks.push(link)
    if (ticks < 0 || ticks >= (first?.ticks ?? Infinity) || blockedLinks.includes(link)) continue
    if (isAwaited(system, state, envelope)) first = { envelope, ticks }
  }
  return first
}

/** The ticks that may pass before some message must be delivered; `Infinity` if none must. */
export const ticksUntilDue = (system: SystemTables, state: State): number =>
  firstDueMessage(system, state)?.ticks ?? Infinity

/** The longest leap from a state, as far as the horizon and `maxDelay` decide it. */
export const ticksAllowed = (system: SystemTables, state: State): number =>
  Math.min((system.cluster.clock?.horizon ?? 0) - system.timeAt(state), ticksUntilDue(system, state))

/** The length of the tick that searches list. A due message interrupts a leap of the timetable, which goes on afterwards. */
export function listedTicks(system: SystemTables, state: State): number {
  const { leaps } = system.cluster
  if (leaps === undefined) return 1
  const time = system.timeAt(state)
  if (system.ages === undefined) return leaps.get(time) ?? 1
  return Math.min(restOfLeap(leaps, time) ?? 1, ticksAllowed(system, state))
}

/** The word of the ages after this many ticks. The system must have ages. */
export function agesAfterTicks(system: SystemTables, state: State, ticks: number): number {
  const inFlight = system.inFlight(state)
  const before = system.ages!.of(state[system.at.ages]!, inFlight)
  const after = before.map((age, i) => (isAging(system, state, inFlight[i]!) ? age + ticks : age))
  return system.ages!.wordOf(inFlight, after)
}

export const isExpired = ({ ages, at }: SystemTables, state: State, envelope: number): boolean =>
  ages?.isExpired(state[at.ages]!, envelope) ?? false

/** Whether some message will never arrive. The design assumes that this does not happen, so the run need not finish. */
export const hasExpiredMessage = ({ ages, at }: SystemTables, state: State): boolean =>
  ages?.hasExpired(state[at.ages]!) ?? false

/** Says why `maxDelay` rules out an event, if it does. */
export function findDelayObstacle(system: SystemTables, state: State, event: number): string | undefined {
  const { cluster, messages } = system
  if (kindOf(event) === EVENT.deliver && isExpired(system, state, operandOf(event)))
    return "a crash or a partition has held the message up for longer than the clock's maxDelay, so it never arrives"
  const due = kindOf(event) === EVENT.tick ? firstDueMessage(system, state) : undefined
  if (due === undefined || due.ticks >= ticksOf(event)) return undefined
  const receiver = cluster.nodes[messages.receiverOf(due.envelope)]!.id
  const tick = (system.timeAt(state) + due.ticks).toLocaleString('en-US')
  return `the clock's maxDelay makes the message ${messages.typeOf(due.envelope)} to ${receiver} arrive by tick ${tick}`
}
