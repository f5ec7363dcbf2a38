/**
 * The space-time diagram as a Mermaid sequence diagram, one arrow or note for each thing that happens.
 * Source: mermaid.js.org/syntax/sequenceDiagram.html.
 * Names and values are entity codes but for letters, digits and harmless signs, so that nothing of a model is syntax.
 */
import { neutralised } from '../render/text.js'
import type { Report } from '../report/index.js'
import type { Exported } from './formats.js'
import { hasChanges, lossPhrases, SETTING, titleOf } from './losses.js'
import { choiceLabel, messageLabel, type SequenceRow, sequenceOf } from './sequence.js'

/** Messages in flight that are named at the end. */
const FLYING_MAX = 8
/** Notes are as wide as their text without this. */
const SETTINGS = '%%{init: {"sequence": {"wrap": true, "width": 220}}}%%'

export function toMermaid(report: Report): Exported {
  const { messages, barriers, afflictions, folded } = report
  const body = new Diagram(report).lines()
  const losses = lossPhrases([
    [messages.length > 0, 'when each message was sent: its arrow stands where it arrives or is lost'],
    [hasChanges(report), 'the states of nodes: only what each step changes is noted'],
    [barriers.length + afflictions.length > 0, 'how long a fault lasts: its begin and end are notes'],
    [body.some((line) => line.includes('…')), 'parts of long values and lists of changes'],
    [folded.length > 0, `who is not involved: ${folded.join(', ')}`],
    [true, SETTING],
  ])
  const comments = [titleOf(report), ...losses.map((loss) => `lost: ${loss}`)].map((line) => `%% ${comment(line)}`)
  return { text: `${[SETTINGS, ...comments, 'sequenceDiagram', ...body].join('\n')}\n`, losses }
}

/** A comment ends with its line. Braces would make it a directive, and angles HTML, where the text is put into a page. */
const comment = (text: string): string =>
  neutralised(text).replace(/[<>&{}]/g, (character) => `#${character.codePointAt(0)};`)

/** Everything but these is written as an entity code: also the signs by which Mermaid marks entities itself. */
const NOT_PLAIN = /[^\p{L}\p{N}\p{Extended_Pictographic} .,_()[\]=+*/!?@'"“”’→←∅…░×⇉✗−–—-]/gu

/** Text that Mermaid shows as it is. */
export const mermaidText = (text: string): string =>
  neutralised(text).replace(NOT_PLAIN, (character) => `#${character.codePointAt(0)};`)

const idOf = (lane: number): string => `p${lane + 1}`

class Diagram {
  /** Lanes of clients that wait. */
  private readonly open = new Set<number>()
  private readonly out: string[] = []

  constructor(private readonly report: Report) {}

  lines(): readonly string[] {
    const { lanes, steps, lasso } = this.report
    this.put(`accTitle: ${mermaidText(titleOf(this.report))}`)
    for (const [lane, { kind, name }] of lanes.entries())
      this.put(`${kind === 'client' ? 'actor' : 'participant'} ${idOf(lane)} as ${mermaidText(name) || '#8203;'}`)
    for (const row of sequenceOf(this.report)) {
      if (row.number - 1 === lasso?.start) this.put(`loop ${mermaidText(loopWords(row.number, steps.length))}`)
      this.event(row)
      if (row.news.length > 0) this.note(lanesOf(row), row.news.join('; '))
      this.responses(row)
    }
    if (lasso !== undefined && lasso.start < steps.length) this.put('end')
    this.end()
    return this.out
  }

  private event(row: SequenceRow): void {
    const { number, step, message, invoked } = row
    const isLost = step.type === 'lose' || step.isSwallowed
    const shaft = isLost ? '-x' : '->>'
    const label = (text: string) => `@${number} ${text}${isLost ? ' LOST' : ''}${choiceLabel(step)}`
    if (message !== undefined && (step.type === 'deliver' || step.type === 'lose'))
      this.arrow(message.from, shaft, message.to, label(messageLabel(message)))
    else if (invoked?.asked !== undefined) this.arrow(invoked.lane, shaft, invoked.asked, label(invoked.call))
    else this.note(lanesOf(row), `@${number} ${step.words}`)
    if (invoked !== undefined) {
      this.open.add(invoked.lane)
      this.put(`activate ${idOf(invoked.lane)}`)
    }
  }

  private responses({ ended }: SequenceRow): void {
    for (const { operation, words } of ended) {
      const { lane, end } = operation
      if (end?.by === undefined) this.note([lane], words)
      else this.arrow(end.by, '-->>', lane, end.result)
      if (this.open.delete(lane)) this.put(`deactivate ${idOf(lane)}`)
    }
  }

  private end(): void {
    const { verdict, ending, why, messages, lanes } = this.report
    for (const sentence of [verdict === 'holds' ? ending : `✗ ${ending}`, ...why]) this.note([], sentence)
    const flying = messages
      .filter(({ end }) => end === undefined)
      .map((message) => `${messageLabel(message)} ${lanes[message.from]!.name} → ${lanes[message.to]!.name}`)
    const more = flying.length > FLYING_MAX ? `; and ${flying.length - FLYING_MAX} more` : ''
    if (flying.length > 0) this.note([], `in flight: ${flying.slice(0, FLYING_MAX).join('; ')}${more}`)
  }

  private arrow(from: number, shaft: string, to: number, text: string): void {
    this.put(`${idOf(from)}${shaft}${idOf(to)}: ${mermaidText(text)}`)
  }

  /** From the leftmost of these lanes to the rightmost; without any, over all. */
  private note(lanes: readonly number[], text: string): void {
    const over = lanes.length > 0 ? lanes : [...this.report.lanes.keys()]
    const ends = new Set([Math.min(...over), Math.max(...over)].map(idOf))
    if (over.length > 0) this.put(`Note over ${[...ends].join(',')}: ${mermaidText(text)}`)
  }

  private put(line: string): void {
    this.out.push(`  ${line}`)
  }
}

/** Where a step happens: nowhere in particular for partitions and time. */
function lanesOf({ step, message, ended }: SequenceRow): readonly number[] {
  if (message !== undefined && step.type !== 'deliver') return [message.from, message.to]
  return step.lane === undefined ? ended.map(({ operation }) => operation.lane) : [step.lane]
}

const loopWords = (first: number, last: number): string =>
  first === last ? `forever: step ${last}` : `forever: steps ${first} to ${last}`
