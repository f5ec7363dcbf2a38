/** Word wrapping for coloured phrases. */
import { isStepCitation, partsToProse, type SentencePart } from '../explanation/index.js'
import { splitAroundCode } from './pasted-code.js'
import type { Pen, Tone } from './pen.js'
import { graphemes, widthOf } from './text.js'

export interface Phrase {
  readonly text: string
  readonly tone: Tone
  /** The text with its citations as data. Absent if it has none. */
  readonly parts?: readonly SentencePart[]
}

export const phrase = (text: string, tone: Tone = 'plain'): Phrase => ({ text, tone })

export const citingPhrase = (parts: readonly SentencePart[], tone: Tone): Phrase => ({
  text: partsToProse(parts),
  tone,
  ...(parts.some(isStepCitation) ? { parts } : {}),
})

export const withSemicolons = (phrases: readonly Phrase[]): Phrase[] =>
  phrases.map(({ text, tone }, i) => phrase(i < phrases.length - 1 ? `${text};` : text, tone))

export interface TextLine {
  readonly printed: string
  readonly width: number
}

interface Word {
  readonly text: string
  readonly tone: Tone
  readonly width: number
}

export interface WrapOptions {
  /** Appended to every phrase but the last. */
  readonly separator?: string
  /** Indentation of every line but the first, in columns. */
  readonly indent?: number
  /** Columns between phrases. If set, phrases are kept whole where they fit; otherwise they break at spaces. */
  readonly apart?: number
  /** Whether the phrases are sentences, whose code stays on one line even if it is too wide. */
  readonly isProse?: boolean
}

/** Wraps phrases into lines of at most `width` columns. A word wider than a line is split. */
export function wrapPhrases(
  phrases: readonly Phrase[],
  width: number,
  pen: Pen,
  options: WrapOptions = {},
): TextLine[] {
  const { separator = ';', indent = 0, apart, isProse } = options
  const gap = apart ?? 1
  const words = phrases.flatMap(({ text, tone }, i) => {
    const whole = pen.clean(text + (i < phrases.length - 1 ? separator : ''))
    return (isProse ? splitAroundCode(whole) : [{ text: whole, isCode: false }]).flatMap((part) => {
      if (part.isCode) return { text: part.text, tone, width: widthOf(part.text) }
      const parts = apart === undefined || widthOf(part.text) > width - indent ? splitAtBreaks(part.text) : [part.text]
      return wordsOf(parts, tone, Math.max(1, width - indent))
    })
  })
  const lines: Word[][] = []
  let limit = 0
  for (const word of words) {
    const line = lines.at(-1)
    if (line !== undefined && word.width + gap <= limit) {
      line.push(word)
      limit -= word.width + gap
    } else {
      lines.push([word])
      limit = width - (lines.length > 1 ? indent : 0) - word.width
    }
  }
  return lines.map((line, i) => printedLine(line, i > 0 ? indent : 0, gap, pen))
}

/** A line never breaks at repeated spaces, because they may be all that tells two values apart. */
const SINGLE_SPACE = /(?<! ) (?! )/

/** Operators that stay on one line with both operands. */
const SIGNS: ReadonlySet<string> = new Set(['→', '->', '+', '−', '-', '='])

/**
 * Splits text at the spaces where a line may break. A message stays with its receiver, and a field or flag with its
 * value. Inside brackets, a line breaks only after a comma or before a nested bracket.
 */
function splitAtBreaks(text: string): string[] {
  const found: string[] = []
  let depth = 0
  let before = ''
  for (const word of text.trim().split(SINGLE_SPACE)) {
    const isJoined =
      SIGNS.has(before) || SIGNS.has(word) || /.(→|->)./.test(word) || /^(…|\.\.\.|\+\d+|--[a-z]+|step)$/.test(before)
    const isTrailingEllipsis = /^(…|\.\.\.);?$/.test(word) && !/[,;]$/.test(before)
    const last = found.at(-1)
    if (
      last !== undefined &&
      (isJoined || isTrailingEllipsis || (depth > 0 && !before.endsWith(',') && !/^[[{]/.test(word)))
    )
      found[found.length - 1] = `${last} ${word}`
    else found.push(word)
    depth = Math.max(0, depth + (word.match(/[([{]/g)?.length ?? 0) - (word.match(/[)\]}]/g)?.length ?? 0))
    before = word
  }
  return found
}

function wordsOf(words: readonly string[], tone: Tone, widthMax: number): Word[] {
  return words
    .flatMap((word) => (widthOf(word) > widthMax ? word.split(SINGLE_SPACE) : [word]))
    .filter((word) => word !== '')
    .flatMap((word) => pieces(word, widthMax))
    .map((piece) => ({ text: piece, tone, width: widthOf(piece) }))
}

function pieces(word: string, widthMax: number): string[] {
  if (widthOf(word) <= widthMax) return [word]
  const found: string[] = []
  let used = widthMax
  for (const part of graphemes(word)) {
    if (used + part.width > widthMax) {
      found.push('')
      used = 0
    }
    found[found.length - 1] += part.text
    used += part.width
  }
  return found
}

/** Paints adjacent words of one tone together, with the spaces between them, to save escape codes. */
function printedLine(words: readonly Word[], indent: number, gap: number, pen: Pen): TextLine {
  const space = ' '.repeat(gap)
  const runs: { text: string; tone: Tone }[] = []
  for (const word of words) {
    const run = runs.at(-1)
    if (run !== undefined && run.tone === word.tone) run.text += space + word.text
    else runs.push({ text: word.text, tone: word.tone })
  }
  const width = indent + words.reduce((sum, word) => sum + word.width, 0) + gap * Math.max(0, words.length - 1)
  return { printed: ' '.repeat(indent) + runs.map(({ text, tone }) => pen.paint(text, tone)).join(space), width }
}
