/** The step summary in the terminal: two lines, exceeded only by facts that must not be dropped. */
import type { TraceStep } from '../trace.js'
import { actorOf, type Scene } from './scene.js'
import { escapeInvisible } from './text.js'
import { effectPhrases, effectsByRelevance, showsAllChanges } from './words/step.js'
import { fitSummary, isOverflowCount, isSend, type SummaryItem, splitClauses, summaryItems } from './words/summary.js'
import { briefMessage } from './words/value.js'
import type { WidthLimit } from './words/width-limit.js'
import { type Phrase, phrase } from './wrap.js'

/** Target height of a summarised step, in lines. */
const SUMMARY_LINES = 2

/**
 * Selects the effects of a step for its summary. It keeps undeliverable messages and, in full, overwritten log entries and changes
 * to fields that the property reads. A marked step keeps all changes of its node. A trailing `…` marks omitted changes of a node;
 * omitted sends, timers and observer changes are not marked.
 *
 * @param named A node that the preceding text has already named.
 * @param heightOf Lines that the step takes with these effects.
 */
export function summaryPhrases(
  scene: Scene,
  step: TraceStep,
  limit: WidthLimit,
  named: string | undefined,
  heightOf: (effects: readonly Phrase[]) => number,
): Phrase[] {
  const isWhole = showsAllChanges(scene, step)
  const { read, other } = effectsByRelevance(scene, step, limit, limit.whole, isWhole ? limit.wide : limit)
  const owner = actorOf(step.event) ?? ('node' in step.event ? step.event.node : undefined)
  const prefix = owner === undefined ? '' : `${escapeInvisible(owner)}: `
  const bare = (text: string) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)
  const lead = owner === named ? '' : prefix
  const nodeChanges = (phrases: readonly Phrase[]) =>
    phrases.flatMap(({ text, tone }) => (tone === 'plain' ? [bare(text)] : []))

  const facts = { ends: [], notes: [], read: nodeChanges(read), effects: nodeChanges(other), changes: step.changes }
  const phrases = changePhrases(summaryItems(facts, scene.mentioned), lead, isWhole ? () => 0 : heightOf)
  const required = [...other.filter(({ tone }) => tone === 'fault'), ...read.filter(({ tone }) => tone !== 'plain')]

  // A page draws a send as a line. The terminal draws only the arrival, so spare room goes to sends, then to timers.
  const spare = effectPhrases(scene, { ...step, changes: [], observed: [] }, limit)
  const isSilent = phrases.length + required.length + spare.length === 0 && step.client.length === 0
  // An observer's bookkeeping is shown only where the step would otherwise look idle.
  const bookkeeping = isSilent ? other : []
  for (const { text, tone } of [...spare, ...bookkeeping].filter((each) => isSend(each.text) || each.tone === 'dim')) {
    const next = phrase(phrases.length === 0 && owner !== named ? text : bare(text), tone)
    // A call keeps its arguments, since its source line follows.
    const isCall = step.details !== undefined && isSend(text)
    if (isCall || heightOf([...phrases, next, ...required]) <= SUMMARY_LINES) phrases.push(next)
    else {
      // A step that has effects must not look idle.
      if (phrases.length + required.length === 0) phrases.push(isSend(text) ? briefSend(step, lead, limit) : next)
      break
    }
  }
  return [...phrases, ...required]
}

/** The node's state changes as one phrase. If the property reads any of them, the others only fill up the last line. */
function changePhrases(
  items: readonly SummaryItem[],
  lead: string,
  heightOf: (effects: readonly Phrase[]) => number,
): Phrase[] {
  const clauseCount = items.flatMap(({ text }) => (isOverflowCount(text) ? [] : splitClauses(text))).length
  const toPhrases = (clauses: readonly SummaryItem[]): Phrase[] => {
    if (clauses.length === 0) return []
    const isCut = clauses.length < clauseCount || items.some(({ text }) => isOverflowCount(text))
    return [phrase(`${lead}${clauses.map(({ text }) => text).join('')}${isCut ? ' …' : ''}`)]
  }
  const required = fitSummary(items, (clauses) => clauses.at(-1)?.kind === 'read')
  const limit = required[0]?.kind === 'read' ? heightOf(toPhrases(required)) : SUMMARY_LINES
  return toPhrases(
    fitSummary(items, (clauses) => clauses.length <= required.length || heightOf(toPhrases(clauses)) <= limit),
  )
}

/** `sends m6 appended(conflictIndex 2)`: the first message of a step, with one argument and no receiver. */
function briefSend({ sent }: TraceStep, lead: string, limit: WidthLimit): Phrase {
  const own = sent.filter(({ copyOf }) => copyOf === undefined)
  const { id, body } = own[0]!
  const more = own.length === 1 ? '' : ` and ${own.length - 1} more`
  return phrase(`${lead}sends ${id} ${briefMessage(body, limit)}${more}`, 'message')
}
