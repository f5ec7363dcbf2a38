/** The effects of a step in the terminal. Unlike a page's caption, they name every changed field and use no message ids. */
import { isNodeStop } from '../../../kernel/base/events/index.js'
import { shownStep } from '../../shown-changes.js'
import type { StateChange, TraceStep } from '../../trace.js'
import { actorOf, type Scene } from '../scene.js'
import { escapeInvisible, widthOf } from '../text.js'
import { type Phrase, phrase } from '../wrap.js'
import type { Abbreviations } from './abbreviations.js'
import { type DiffContext, differenceWords } from './difference.js'
import { REFUSED_VERB, shapeOf } from './shape.js'
import { decidingFields, diffContextOf, groupByNode } from './step.js'
import { messageType, valueWords } from './value.js'
import type { WidthLimit } from './width-limit.js'

/** How to shorten the changes of a field that are wider than `width`. */
export interface Shortening {
  readonly abbreviations: Abbreviations
  readonly width: number
}

/** One phrase for each changed field. The deciding fields come first, and are never cut. */
export function changePhrases(scene: Scene, step: TraceStep, limit: WidthLimit, shortening?: Shortening): Phrase[] {
  const { event } = step
  const owner = actorOf(event) ?? ('node' in event ? event.node : undefined)
  const fieldOf = decidingFields(scene, step)
  const isDeciding = ([change]: readonly StateChange[]): boolean => fieldOf(change!) !== undefined
  return groupByNode(shownStep(scene.trace, step).changes).flatMap(([node, changes]) => {
    const fields = new Map<string | undefined, StateChange[]>()
    for (const change of changes) fields.getOrInsertComputed(change.path[0], () => []).push(change)
    const context = diffContextOf(scene, step, node)
    const lead = `${node === owner ? '' : `${node}: `}${context.isLoss ? 'forgets ' : ''}`
    const wordsOf = (field: readonly StateChange[]): string[] => {
      const words = isDeciding(field)
        ? differenceWords(field, context, limit.whole)
        : fieldWords(field, context, limit, shortening)
      for (const text of words) shortening?.abbreviations.noteShown(text)
      return words
    }
    return [...fields.values()]
      .sort((a, b) => Number(isDeciding(b)) - Number(isDeciding(a)))
      .flatMap(wordsOf)
      .map((text, i) => phrase(i === 0 ? lead + text : text))
  })
}

function fieldWords(
  field: readonly StateChange[],
  context: DiffContext,
  limit: WidthLimit,
  shortening?: Shortening,
): string[] {
  const full = differenceWords(field, context, limit)
  if (shortening === undefined || widthOf(full.join('; ')) <= shortening.width) return full
  const { changes, abbreviate, isPartial } = shortening.abbreviations.ofField(field)
  const words = differenceWords(changes, context, limit.untracked.abbreviating(abbreviate))
  return isPartial ? words.with(-1, `${words.at(-1)}, …`) : words
}

/** More sends than this that read alike, such as those of a batch, are counted instead of listed. */
const REPEATS_MAX = 3

/** `sends vote to server1`. A payload is shown here only if no later step shows it. */
export function sendPhrases({ flights }: Scene, { event, sent }: TraceStep, limit: WidthLimit): Phrase[] {
  // Neither a forged message nor a copy is a send by the node.
  const own = event.type === 'forge' ? [] : sent.filter(({ copyOf }) => copyOf === undefined)
  const groups = new Map<string, typeof own>()
  for (const message of own) groups.getOrInsertComputed(JSON.stringify(message.body), () => []).push(message)
  const texts = [...groups.values()].map((group) => {
    const { body } = group[0]!
    const isShownLater = group.some(({ id }) => (flights.get(id)?.end?.how ?? 'undeliverable') !== 'undeliverable')
    const receivers = group.map(({ to }) => to).join(', ')
    const shape = shapeOf(body)
    if (shape.kind !== 'reply') return `sends ${(isShownLater ? messageType : valueWords)(body, limit)} to ${receivers}`
    if (shape.verb === REFUSED_VERB) return valueWords(body, limit)
    return `replies to ${receivers}${isShownLater ? '' : `: ${valueWords(body, limit)}`}`
  })
  return texts.flatMap((text, i) => {
    const times = texts.filter((each) => each === text).length
    if (times <= REPEATS_MAX) return phrase(text)
    return texts.indexOf(text) === i ? phrase(`${text} (${times} times)`) : []
  })
}

export const lostPhrases = ({ flights }: Scene, { lost }: TraceStep, limit: WidthLimit): Phrase[] =>
  lost
    .flatMap((id) => flights.get(id)?.message ?? [])
    .map(({ body, to }) => phrase(`${messageType(body, limit)} to ${to} can never arrive`, 'fault'))

/** A run that never reaches its goal often lacks a timer, so name those that a crash clears and no later step sets. */
export function lostTimerPhrases({ trace }: Scene, step: TraceStep): Phrase[] {
  if (!isNodeStop(step.event) || trace.lasso === undefined) return []
  const later = trace.steps.slice(trace.steps.indexOf(step) + 1).flatMap(({ timers }) => timers)
  return step.timers
    .filter(({ node, timer }) => !later.some((each) => each.node === node && each.timer === timer))
    .map(({ timer }) => phrase(`loses its timer [${escapeInvisible(timer)}]`))
}

export function observerPhrases(scene: Scene, step: TraceStep, limit: WidthLimit, which: 'all' | 'read'): Phrase[] {
  const fieldOf = decidingFields(scene, step)
  const shown = shownStep(scene.trace, step).observed.filter(
    (change) => which === 'all' || fieldOf(change) !== undefined,
  )
  return groupByNode(shown).map(([name, changes]) => {
    const words = differenceWords(changes, diffContextOf(scene, step), which === 'read' ? limit.whole : limit)
    return phrase(`observer ${name}: ${words.join('; ')}`, 'dim')
  })
}
