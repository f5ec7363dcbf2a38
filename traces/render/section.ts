/** A labelled block of text, such as STEP or BOTH in a comparison. */
import type { Pen } from './pen.js'
import { padToWidth } from './text.js'
import { type Phrase, wrapPhrases } from './wrap.js'

const LABEL_WIDTH = 10

/** Starts each paragraph on a new line, with the label beside the first. */
export function section(label: string, paragraphs: readonly (readonly Phrase[])[], width: number, pen: Pen): string[] {
  const lines = paragraphs
    .filter((phrases) => phrases.length > 0)
    .flatMap((phrases) => wrapPhrases(phrases, width - LABEL_WIDTH, pen, { separator: ' ·', apart: 1, indent: 2 }))
  return lines.map(({ printed }, i) => pen.paint(padToWidth(i === 0 ? label : '', LABEL_WIDTH), 'strong') + printed)
}
