/** Explains why no step of a protocol fits a line. */
import { partialEventText } from '../../../explore/scripts/index.js'
import { KINDS } from '../../../kernel/base/events/index.js'
import { EVENT } from '../../../kernel/index.js'
import { type Line, locationOf, type StepFields } from '../lines.js'
import type { MatchState, Miss, PathEntry } from '../space.js'
import type { LineDifference } from '../values.js'
import type { Offer, ProtocolStep, ProtocolSteps } from './steps.js'

/** A long log leaves thousands of messages in flight, and the latest are the likeliest to be meant. */
const OFFERS_MAX = 40

export function offerText(steps: ProtocolSteps, offer: Offer, isDetailed: boolean): string {
  const node = steps.ids[offer.node]
  const where = offer.kind === EVENT.deliver ? { to: node } : { node }
  return partialEventText({ type: KINDS[offer.kind]!.type, ...steps.eventOf(offer), ...where }, isDetailed)
}

export function missesOf(
  steps: ProtocolSteps,
  state: MatchState,
  node: number,
  { fields, mayBeIncomplete }: Line,
): Miss[] {
  const fitting = steps.offers(state, node, fields).filter((offer) => steps.fitsEvent(offer, fields))
  const others = steps.offers(state, node, fields.type === undefined ? {} : { type: fields.type })
  return [...fitting.take(OFFERS_MAX), ...others.take(OFFERS_MAX)].flatMap((offer) => {
    const [step, differences] = [offerText(steps, offer, true), [] as LineDifference[]]
    if (!steps.fitsEvent(offer, fields, differences))
      return { step, differences, isUnrelated: isUnrelated(fields, differences) }
    return steps.reactionsTo(state, offer).map((id) => {
      const found: LineDifference[] = []
      steps.fitsEffects(state[node]!, id, fields, mayBeIncomplete, found)
      const choice = id < 0 ? null : steps.system.reactions.reaction(id).choice
      return { step: choice === null ? step : `${step} with the choice '${choice}'`, differences: found }
    })
  })
}

/** Tells another step from the one that the line means but gets wrong. A lossy network keeps many old messages in flight. */
function isUnrelated({ message = {} }: StepFields, differences: readonly LineDifference[]): boolean {
  if (differences.some(({ path, model }) => !path.includes('.') && model === undefined)) return true
  const differing = new Set(differences.flatMap(({ path }) => /^message\.([^.[]+)/.exec(path)?.[1] ?? []))
  if (differences.some(({ path }) => path === 'from')) return differing.size > 0
  const logged = Object.keys(message).filter((name) => name !== 'type')
  return !differing.has('type') && differing.size > Math.max(1, logged.length / 2)
}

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
  const fits = (operand: number): boolean => steps.fitsEvent({ kind: EVENT.deliver, node, operand, way: 0 }, fields)
  const blocked = steps.network.obstacle(state, node, fits)
  if (blocked !== undefined) return blocked
  const earlier = path.findLast(({ step }) => step?.kind === EVENT.deliver && step.node === node && fits(step.operand))
  if (earlier?.line !== undefined) {
    const reason = steps.network.duplicates
      ? 'no duplicate of it can arrive here'
      : 'the configuration has no duplication'
    return `Such a message was received at ${locationOf(earlier.line)}, and ${reason}.`
  }
  const isSent = ({ step }: PathEntry<ProtocolStep>): boolean =>
    step !== undefined &&
    step.reaction >= 0 &&
    steps.system.reactions
      .reaction(step.reaction)
      .sends.some((each) => steps.system.messages.receiverOf(each) === node && fits(each))
  if (fields.message !== undefined && path.some(isSent))
    return `Such a message was sent, but ${cluster.fifo ? 'a later one has overtaken it on an ordered link, or ' : ''}it can no longer arrive.`
  const isDelivery = (type ?? fields.from ?? fields.message) !== undefined
  return isDelivery || offers().next().done ? `No such message to ${id} is in flight.` : undefined
}
