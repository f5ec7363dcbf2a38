/** Converts trace steps to report steps with their descriptions. */

import { eventDefinitionOf } from '../../kernel/base/events/index.js'
import { neededOvertakes, overtakesOf } from '../render/ingredients.js'
import { nodeKey } from '../render/lanes.js'
import { actorOf, type Scene, timerKey } from '../render/scene.js'
import { escapeInvisible } from '../render/text.js'
import { rowPhrases } from '../render/words/event.js'
import { responsePhrases } from '../render/words/operation.js'
import { detailPhrases, effectPhrases, effectsByRelevance, isIdle, notePhrases } from '../render/words/step.js'
import { WidthLimit } from '../render/words/width-limit.js'
import { type Phrase, phrase } from '../render/wrap.js'
import type { TraceStep } from '../trace.js'
import type { ReportContext } from './build.js'
import type { ReportStep, ReportTone } from './report.js'
import { stepTagOf } from './tag.js'

const VALUE_WIDTH_MAX = 72
/** For a caption. The state beside it has the whole value. */
const READ_VALUE_WIDTH_MAX = 28

/**
 * Cache of step descriptions, for traces with the same nodes and clients that share a prefix. An entry is valid while
 * its `cacheKey` is unchanged.
 */
export type StepTextCache = WeakMap<TraceStep, { readonly cacheKey: string; readonly stepText: StepText }>

type StepText = Pick<
  ReportStep,
  'type' | 'tone' | 'words' | 'choice' | 'notes' | 'effects' | 'byRelevance' | 'ends' | 'tag'
>

/** @param messages Message indices by id. */
export function stepsOf(
  context: ReportContext,
  messages: ReadonlyMap<string, number>,
  memory: StepTextCache = new WeakMap(),
): ReportStep[] {
  const { trace, mentioned } = context.scene
  const why = [...mentioned, ...(trace.reads ?? [])].join(' ')
  // A narrow diagram keeps each arrow within its row, so it cannot show this. No diagram shows it for a message that never arrives.
  const overtakes = new Map(
    [...overtakesOf(context.scene), ...neededOvertakes(context.scene)].map(({ step, what }) => [step, what]),
  )
  return trace.steps.map((step, i) => {
    const overtake = overtakes.get(i + 1)
    const cacheKey = `${why}|${overtake}|${cacheKeyOf(context.scene, step)}`
    const known = memory.get(step)
    const stepText = known?.cacheKey === cacheKey ? known.stepText : describeStep(context, step, i + 1, overtake)
    if (known?.stepText !== stepText) memory.set(step, { cacheKey, stepText })
    return withLane(context, messages, step, stepText)
  })
}

/** Encodes the facts that depend on later steps: whether the message is late, and which timers fire. */
function cacheKeyOf({ flights, firedTimers }: Scene, { message, timers }: TraceStep): string {
  const isLate = message !== undefined && flights.get(message)?.late === true
  return `${isLate} ${timers.map(({ node, timer }) => firedTimers.has(timerKey(node, timer))).join()}`
}

function describeStep({ scene }: ReportContext, step: TraceStep, number: number, overtake?: string): StepText {
  const limit = new WidthLimit(VALUE_WIDTH_MAX)
  const [event, ...more] = rowPhrases(scene, { first: number, last: number, step }, limit)
  const ends = texts(responsePhrases(scene, step, limit))
  const effects = texts([...effectPhrases(scene, step, limit), ...detailPhrases(step)])
  const idle = isIdle(step, effects.length + ends.length) ? ['changes nothing'] : []
  const tag = stepTagOf(step)
  const notes = [...more, ...notePhrases(scene, step), ...(overtake === undefined ? [] : [phrase(overtake)])]
  return {
    type: step.event.type,
    tone: toneOf(event),
    words: event?.text ?? '',
    ...('choice' in step.event && step.event.choice !== undefined
      ? { choice: escapeInvisible(step.event.choice) }
      : {}),
    ...omitIfEmpty('notes', texts(notes)),
    ...(notes.some(({ parts }) => parts !== undefined)
      ? { noteParts: notes.map(({ text, parts = [text] }) => parts) }
      : {}),
    ...omitIfEmpty('effects', [...effects, ...idle]),
    ...byRelevanceOf(scene, step, limit),
    ...omitIfEmpty('ends', ends),
    ...(tag === undefined ? {} : { tag }),
  }
}

/** A caption has one line, so observer fields stay behind the node's own changes even if the property reads them. */
function byRelevanceOf(scene: Scene, step: TraceStep, limit: WidthLimit): Pick<ReportStep, 'byRelevance'> {
  if (scene.trace.reads === undefined) return {}
  const { read, other } = effectsByRelevance(scene, step, limit, limit.within(READ_VALUE_WIDTH_MAX))
  const ofNodes = read.filter(({ tone }) => tone === 'plain')
  if (ofNodes.length === 0) return {}
  return {
    byRelevance: {
      read: texts(ofNodes),
      other: texts([...detailPhrases(step), ...other, ...read.slice(ofNodes.length)]),
    },
  }
}

function withLane(
  { laneIndices, scene }: ReportContext,
  messages: ReadonlyMap<string, number>,
  step: TraceStep,
  { tag, ...stepText }: StepText,
): ReportStep {
  const actor = actingNodeOf(step)
  const lane = actor === undefined ? undefined : laneIndices.get(nodeKey(actor))
  const message = step.message === undefined ? undefined : messages.get(step.message)
  const handler = handlerOf(step, scene.trace)
  return {
    ...stepText,
    ...(handler === undefined ? {} : { handler }),
    ...(lane === undefined ? {} : { lane }),
    ...(tag === undefined ? {} : { tag }),
    ...(message === undefined ? {} : { message }),
    ...omitIfEmpty('details', texts(detailPhrases(step))),
    ...(step.swallowed ? { isSwallowed: true } : {}),
    ...(step.time === undefined ? {} : { time: step.time }),
    ...(step.skews === undefined ? {} : { skews: step.skews }),
    ...omitIfEmpty('changes', step.changes),
    ...omitIfEmpty('observed', step.observed),
    ...omitIfEmpty('timers', step.timers),
  }
}

/** Returns `{ [name]: items }`, or nothing for an empty list, to keep reports small. */
function omitIfEmpty<Name extends string, T>(name: Name, items: readonly T[]): { readonly [N in Name]?: readonly T[] } {
  return (items.length === 0 ? {} : { [name]: items }) as { readonly [N in Name]?: readonly T[] }
}

const texts = (phrases: readonly Phrase[]): string[] => phrases.map(({ text }) => text)

/**
 * Returns the handler's name as used in coverage reports, or `undefined` if none runs or a gray node drops the event.
 */
function handlerOf({ event, swallowed }: TraceStep, { nodes }: Scene['trace']): string | undefined {
  const role = nodes.find(({ id }) => id === actorOf(event))?.role
  if (role === undefined || swallowed) return undefined
  switch (event.type) {
    case 'deliver': {
      // A trace from another source may contain any value as a message.
      const type = (event.message as { readonly type?: unknown } | null)?.type
      return typeof type === 'string' ? `${role}.receive.${type}` : undefined
    }
    case 'timeout':
      // Strip the payload from a timer such as `retry(request: client1#2)`.
      return `${role}.timeout.${event.timer.replace(/\(.*/s, '')}`
    case 'invoke':
      return `${role}.invoke.${event.operation.f}`
    case 'restart':
      return `${role}.recover`
    default:
      return undefined
  }
}

/** Returns the node that acts in the step, or that the fault affects. */
function actingNodeOf({ event }: TraceStep): string | undefined {
  if ('from' in event && eventDefinitionOf(event)?.isFault) return event.from
  return actorOf(event) ?? ('node' in event ? event.node : undefined)
}

export function toneOf(event: Phrase | undefined): ReportTone {
  switch (event?.tone) {
    case 'message':
    case 'client':
    case 'fault':
    case 'good':
      return event.tone
    default:
      return 'plain'
  }
}
