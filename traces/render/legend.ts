/** The legend of a terminal diagram. It lists only the symbols in use. */
import { citedSteps, sentencesOf } from '../explanation/index.js'
import { type Lane, laneGlyph, type PartitionEvent, roleRanks } from './lanes.js'
import type { Pen } from './pen.js'
import type { Scene } from './scene.js'
import { ABSENT_TEXT, NIL_TEXT } from './words/value.js'
import { type Phrase, phrase, wrapPhrases } from './wrap.js'

const SELF_EXPLANATORY_LENGTH = 4

export function legendLines(
  scene: Scene,
  lanes: readonly Lane[],
  names: readonly string[],
  body: readonly string[],
  width: number,
  pen: Pen,
): string[] {
  const phrases = [...symbols(scene, lanes, pen), ...notation(scene, body, pen), ...abbreviations(lanes, names, pen)]
  return wrapPhrases(phrases, width, pen, { separator: '', apart: 3, indent: 2 }).map(({ printed }) => printed)
}

function symbols({ trace, cited }: Scene, lanes: readonly Lane[], pen: Pen): Phrase[] {
  const { glyphs } = pen
  const events = new Set(trace.steps.map(({ event }) => event.type))
  const barriers = trace.steps.flatMap(({ event }) => (event.type === 'partition' ? [event] : []))
  const clients = lanes.some(({ kind }) => kind === 'client')
  const unknown = trace.steps.some(({ client }) => client.some(({ type }) => type === 'info'))
  const entries: readonly (readonly [boolean, string])[] = [
    ...[...roleRanks(trace)].map(([role, rank]) => roleEntry(lanes, role, rank, pen)),
    [clients, `${glyphs.opens}${glyphs.open}${glyphs.closes} client operation`],
    [events.has('deliver'), `${glyphs.line}${glyphs.right} message arrives`],
    [trace.steps.some(({ swallowed }) => swallowed === true), `${glyphs.line}${glyphs.lost} lost inside a gray node`],
    [trace.steps.some(({ swallowed }) => swallowed === 'down'), `${glyphs.line}${glyphs.lost} lost in a crash`],
    [events.has('lose'), `${glyphs.dash}${glyphs.lost} message lost`],
    [events.has('duplicate'), `${glyphs.dash}⇉${glyphs.dash} message duplicated`],
    [barriers.some(({ oneWay, bridge }) => !oneWay && bridge === undefined), `${glyphs.barrier} partition`],
    [barriers.some(({ oneWay }) => oneWay), `${glyphs.right}${glyphs.barrier} held back in this direction only`],
    [
      barriers.some(({ bridge }) => bridge !== undefined),
      `${glyphs.barrier}${bridgeGlyph(lanes, barriers, pen)}${glyphs.barrier} reaches both sides of a partition`,
    ],
    [events.has('timeout'), '[ ] timer fires'],
    [events.has('crash'), 'gap: crashed'],
    [events.has('pause'), `${glyphs.paused} paused`],
    [events.has('gray'), `${glyphs.gray} gray: answers health checks only`],
    [clients && unknown, `${glyphs.unknown} outcome unknown`],
    [[...cited].some((step) => step < trace.steps.length), `${glyphs.cited} cited step`],
  ]
  return entries.filter(([used]) => used).map(([, text]) => phrase(text, 'dim'))
}

/** Explains the notation that occurs in the explanation or in the descriptions of the steps. */
function notation({ trace, flights }: Scene, body: readonly string[], pen: Pen): Phrase[] {
  const text = [...trace.why, ...body].join('\n')
  const has = (symbol: string): boolean => text.includes(symbol) || text.includes(pen.clean(symbol))
  const [step] = citedSteps(sentencesOf(trace))
  const [operation, client, number] = /\b(client\d+)#(\d+)/.exec(text) ?? []
  const absent = [...(has(ABSENT_TEXT) ? [ABSENT_TEXT] : []), ...(/\bnil\b/.test(text) ? [NIL_TEXT] : [])]
  const entries = [
    step !== undefined && `@${step} step ${step}`,
    flights.size > 0 && 'm1 first message sent',
    operation !== undefined && `${operation} operation ${number} of ${client}`,
    absent.length > 0 && `${absent.join(', ')} no value`,
    has(' + ') && '+ added',
    has(' − ') && '− removed',
    has('…') && '… left out',
  ]
  return entries.flatMap((entry) => (entry === false ? [] : [phrase(entry, 'dim')]))
}

function bridgeGlyph(lanes: readonly Lane[], barriers: readonly PartitionEvent[], pen: Pen): string {
  const bridges = new Set(barriers.map(({ bridge }) => bridge))
  const lane = lanes.find(({ kind, name }) => kind === 'node' && bridges.has(name))
  return laneGlyph(lane?.rank ?? 0, pen)
}

function roleEntry(lanes: readonly Lane[], role: string, rank: number, pen: Pen): readonly [boolean, string] {
  const used = lanes.some((lane) => lane.kind === 'node' && lane.rank === rank)
  return [used, `${laneGlyph(rank, pen)} ${role}`]
}

function abbreviations(lanes: readonly Lane[], names: readonly string[], pen: Pen): Phrase[] {
  return lanes.flatMap(({ name }, i) => {
    const short = names[i] ?? ''
    const whole = pen.clean(name)
    return short === whole || short.replace(/\d+$/, '').length >= SELF_EXPLANATORY_LENGTH
      ? []
      : [phrase(`${short} = ${whole}`, 'dim')]
  })
}
