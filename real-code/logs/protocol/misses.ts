/**
 * Explains why a line of a log matches no step of the protocol. An *offer* is an event that the model allows at the line's node, and a
 * *miss* is such an event together with the fields in which it differs from the line.
 */
import { partialEventText } from '../../../explore/scripts/index.js'
import { KINDS } from '../../../kernel/base/events/index.js'
import { EVENT } from '../../../kernel/index.js'
import { type Line, locationOf, type StepFields } from '../lines.js'
import type { MatchState, Miss, PathEntry } from '../space.js'
import type { LineDifference } from '../values.js'
import type { Offer, ProtocolStep, ProtocolSteps } from './steps.js'

/** At most this many offers are compared. A long log leaves thousands of messages in flight, and a line most likely means a recent one. */
const OFFERS_MAX = 40

export function offerText(steps: ProtocolSteps, offer: Offer, isDetailed: boolean): string {
  const node = steps.ids[offer.node]
  const where = offer.kind === EVENT.deliver ? { to: node } : { node }
  return partialEventText({ type: KINDS[offer.kind]!.type, ...steps.eventOf(offer), ...where }, isDetailed)
}

/**
 * Lists the steps that the line may have meant, each with its differences from the line. If an event matches, the differences are in
 * its effects, and each option of a `choose` is a step of its own.
 */
export function missesOf(
  steps: ProtocolSteps,
  state: MatchState,
  node: number,
  { fields, mayBeIncomplete }: Line,
): Miss[] {
  const withMatchingEvent = steps.offers(state, node, fields).filter((offer) => steps.fitsEvent(offer, fields))
  const ofSameType = steps.offers(state, node, fields.type === undefined ? {} : { type: fields.type })
  return [...withMatchingEvent.take(OFFERS_MAX), ...ofSameType.take(OFFERS_MAX)].flatMap((offer) => {
    const [step, differences] = [offerText(steps, offer, true), [] as LineDifference[]]
    if (!steps.fitsEvent(offer, fields, differences))
      return { step, differences, isUnrelated: isUnrelated(fields, differences) }
    return steps.reactionsTo(state, offer).map((id) => {
      const inEffects: LineDifference[] = []
      steps.fitsEffects(state[node]!, id, fields, mayBeIncomplete, inEffects)
      const choice = id < 0 ? null : steps.system.reactions.reaction(id).choice
      return { step: choice === null ? step : `${step} with the choice '${choice}'`, differences: inEffects }
    })
  })
}

/**
 * Guesses whether the line means an altogether different event, and not this one with a wrong value. A lossy network keeps many old
 * messages in flight, whose differences from the line would only mislead.
 */
function isUnrelated({ message = {} }: StepFields, differences: readonly LineDifference[]): boolean {
  // The event lacks a whole part that the line has, as a timeout lacks a message.
  if (differences.some(({ path, model }) => !path.includes('.') && model === undefined)) return true
  const differingFields = new Set(differences.flatMap(({ path }) => /^message\.([^.[]+)/.exec(path)?.[1] ?? []))
  // A message of another sender can be meant only if its contents match.
  if (differences.some(({ path }) => path === 'from')) return differingFields.size > 0
  // A message of the right type is another one if it differs in several fields, and in most of those that were logged.
  const loggedFields = Object.keys(message).filter((name) => name !== 'type')
  return !differingFields.has('type') && differingFields.size > Math.max(1, loggedFields.length / 2)
}

/**
 * Returns a sentence that says why the line's event cannot happen after `path`, such as that its node is down. Returns `undefined` if
 * there is no such reason, so that only the differences of `missesOf` can explain the line.
 */
export function findLineObstacle(
  steps: ProtocolSteps,
  path: readonly PathEntry<ProtocolStep>[],
  node: number,
  { fields }: Line,
): string | undefined {
  const { locals, cluster } = steps.system
  const { type, time, node: id } = fields
  const state = steps.atTime(path.at(-1)!.state, time)
  if (state === undefined)
    return `The time cannot advance from ${steps.timeOf(path.at(-1)!.state)} to ${time}: the model's clock waits for a message in flight, which no line receives in time.`
  const offers = () => steps.offers(state, node, fields)
  if (offers().some((offer) => steps.fitsEvent(offer, fields))) return undefined
  const local = state[node]!
  if (type === 'restart') return `${id} is up. If it cannot log its own crash, add { type: 'crash' } to unlogged.`
  if (!locals.canStep(local)) return `${id} is ${locals.isUp(local) ? 'paused' : 'down'}.`
  if (type === 'timeout') return offers().next().done ? `${id} has no timer set.` : undefined
  if (type !== undefined && type !== 'deliver')
    return type !== 'invoke' && cluster.nodes[node]!.definition.reliable
      ? `The role of ${id} is reliable.`
      : `${id} can take no such step.`
  // From here on, the line may be a delivery. The reasons are tried from the most specific one to the least.
  const isLoggedMessage = (operand: number): boolean =>
    steps.fitsEvent({ kind: EVENT.deliver, node, operand, way: 0 }, fields)
  const inNetwork = steps.network.obstacle(state, node, isLoggedMessage)
  if (inNetwork !== undefined) return inNetwork
  const earlierDelivery = path.findLast(
    ({ step }) => step?.kind === EVENT.deliver && step.node === node && isLoggedMessage(step.operand),
  )
  if (earlierDelivery?.line !== undefined) {
    const reason = steps.network.duplicates
      ? 'no duplicate of it can arrive here'
      : 'the configuration has no duplication'
    return `Such a message was received at ${locationOf(earlierDelivery.line)}, and ${reason}.`
  }
  const sendsLoggedMessage = ({ step }: PathEntry<ProtocolStep>): boolean =>
    step !== undefined &&
    step.reaction >= 0 &&
    steps.system.reactions
      .reaction(step.reaction)
      .sends.some((each) => steps.system.messages.receiverOf(each) === node && isLoggedMessage(each))
  if (fields.message !== undefined && path.some(sendsLoggedMessage))
    return `Such a message was sent, but ${cluster.fifo ? 'a later one has overtaken it on an ordered link, or ' : ''}it can no longer arrive.`
  const isDelivery = (type ?? fields.from ?? fields.message) !== undefined
  return isDelivery || offers().next().done ? `No such message to ${id} is in flight.` : undefined
}
