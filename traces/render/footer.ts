/** The text below a diagram: the necessary faults, the messages in flight, and how the run was found. */
import type { SentMessage } from '../trace.js'
import { aboutPhrases, budgetPhrases } from './header.js'
import { needsPhrases } from './needs.js'
import type { Pen } from './pen.js'
import { isForged, type Scene } from './scene.js'
import { section } from './section.js'
import { escapeInvisible } from './text.js'
import { messageType, valueWords } from './words/value.js'
import type { WidthLimit } from './words/width-limit.js'
import { type Phrase, phrase } from './wrap.js'

const BODY_WIDTH_MAX = 40
const IN_FLIGHT_MAX = 12
export const FULL_VALUES_HINT = 'long values and lists of changes; `faultline show --json <trace>` has everything'

export function footerLines(
  scene: Scene,
  folded: readonly string[],
  width: number,
  limit: WidthLimit,
  pen: Pen,
): string[] {
  const { trace } = scene
  const found = aboutPhrases(trace, limit.within(width - 12), true)
  return [
    ...section('NEEDS', [needsPhrases(scene)], width, pen),
    ...section('IN FLIGHT', [inFlight(scene, limit.within(BODY_WIDTH_MAX))], width, pen),
    ...section(
      'FOLDED',
      [folded.length === 0 ? [] : [phrase(`${folded.map(escapeInvisible).join(', ')}: took no step`, 'dim')]],
      width,
      pen,
    ),
    ...section('FOUND', [found, budgetPhrases(trace)], width, pen),
    ...section('SHORTENED', limit.isCut ? [[phrase(FULL_VALUES_HINT, 'dim')]] : [], width, pen),
  ]
}

/** The footer of a summary: the faults, the types of the messages in flight, and how the trace was found. */
export function summaryFooterLines(scene: Scene, hint: string, width: number, limit: WidthLimit, pen: Pen): string[] {
  const { trace } = scene
  const [values, ...about] = aboutPhrases(trace, limit.within(width - 12), true)
  const config = trace.config.name === null ? values! : phrase(`config ${escapeInvisible(trace.config.name)}`)
  return [
    ...section('NEEDS', [needsPhrases(scene, true)], width, pen),
    ...section('IN FLIGHT', [inFlightTypes(scene, limit)], width, pen),
    ...section('FOUND', [[config, ...about]], width, pen),
    ...section('SHORTENED', [[phrase(hint, 'dim')]], width, pen),
  ]
}

/** `m4, m5 store · m7 query`: the messages in flight, grouped by type. */
function inFlightTypes(scene: Scene, limit: WidthLimit): Phrase[] {
  const left = [...scene.flights.values()].filter(({ end }) => end === undefined).map(({ message }) => message)
  const groups = new Map<string, string[]>()
  for (const { id, body } of left.slice(0, IN_FLIGHT_MAX)) {
    const type = `${messageType(body, limit)}${isForged(scene, id) ? ' FORGED' : ''}`
    groups.set(type, [...(groups.get(type) ?? []), id])
  }
  const more = left.length > IN_FLIGHT_MAX ? [`and ${left.length - IN_FLIGHT_MAX} more`] : []
  return [...[...groups].map(([type, ids]) => `${ids.join(', ')} ${type}`), ...more].map((text) => phrase(text, 'dim'))
}

/** Lists the messages in flight after the last step. Equal messages from one sender share a phrase. */
export function inFlight(scene: Scene, limit: WidthLimit): Phrase[] {
  const { flights } = scene
  const left = [...flights.values()].filter(({ end }) => end === undefined).map(({ message }) => message)
  const groups = new Map<string, SentMessage[]>()
  for (const message of left.slice(0, IN_FLIGHT_MAX)) {
    const groupKey = JSON.stringify([message.from, message.body, isForged(scene, message.id)])
    groups.set(groupKey, [...(groups.get(groupKey) ?? []), message])
  }
  const named = [...groups.values()].map((group) => phrase(flightWords(scene, group, limit), 'dim'))
  const unnamed = left.length - Math.min(left.length, IN_FLIGHT_MAX)
  return unnamed > 0 ? [...named, phrase(`and ${unnamed} more`, 'dim')] : named
}

/** `m4 vote(yes) participant2 → coordinator`; `m5, m6 decide(commit) coordinator → participant1, participant2`. */
function flightWords(scene: Scene, group: readonly SentMessage[], limit: WidthLimit): string {
  const [first] = group
  if (first === undefined) return ''
  const receivers = new Set(group.map(({ to }) => escapeInvisible(to)))
  const ids = group.map(({ id }) => id).join(', ')
  const body = `${valueWords(first.body, limit)}${isForged(scene, first.id) ? ' FORGED' : ''}`
  return `${ids} ${body} ${escapeInvisible(first.from)} → ${[...receivers].join(', ')}`
}
