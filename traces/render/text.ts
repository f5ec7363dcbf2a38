/** Sanitises and measures terminal text. Model strings are untrusted, since a terminal executes escape sequences. */
import stringWidth from 'string-width'

/**
 * Matches printable ASCII and our own symbols, where each character is one grapheme of one column. This fast path
 * covers nearly all text; Unicode lookups otherwise take 90% of the time to render a long trace.
 */
const SIMPLE = /^[ -~─-╿░▒►◄●←→∅…·×⇉−▸✗↺]*$/

/** Returns the display width of a text, in terminal columns. */
export function widthOf(text: string): number {
  return SIMPLE.test(text) ? text.length : stringWidth(text)
}

/**
 * Escapes control and invisible characters: C0 and C1 controls (`\x1b`, `\n`), bidirectional overrides, joiners,
 * unassigned code points and lone surrogates. Idempotent.
 */
export function escapeInvisible(text: string): string {
  return /^[ -~]*$/.test(text)
    ? text
    : text.replace(/[\p{C}\p{Zl}\p{Zp}\u{115F}\u{1160}\u{3164}\u{FFA0}]/gu, escapeCharacter)
}

/** Converts text to ASCII. Our own symbols are transliterated, and anything else is escaped. */
export function inAscii(text: string): string {
  return text.replace(/[^ -~]/gu, (character) => SPELLINGS[character] ?? escapeCharacter(character))
}

function escapeCharacter(character: string): string {
  const named = NAMED_ESCAPES[character]
  if (named !== undefined) return named
  const code = character.codePointAt(0) ?? 0
  if (code <= 0xff) return `\\x${code.toString(16).padStart(2, '0')}`
  return code <= 0xffff ? `\\u${code.toString(16).padStart(4, '0')}` : `\\u{${code.toString(16)}}`
}

const NAMED_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\t': '\\t', '\r': '\\r' }

const SPELLINGS: Readonly<Record<string, string>> = {
  '→': '->',
  '←': '<-',
  '►': '>',
  '◄': '<',
  '⇉': '=>',
  '∅': 'none',
  '…': '...',
  '·': '|',
  '×': 'x',
  '✗': 'X',
  '▸': '>',
  '░': '%',
  '▒': '/',
  '–': '-',
  '—': '--',
  '−': '-',
  '≤': '<=',
  '≥': '>=',
  '≠': '!=',
  '“': '"',
  '”': '"',
  '‘': "'",
  '’': "'",
}

export interface Grapheme {
  readonly text: string
  readonly width: number
}

/** Created lazily, because construction takes longer than the rest of start-up. */
let segmenter: Intl.Segmenter | undefined

/**
 * Splits text into graphemes. A zero-width one, such as a lone combining mark, is escaped so that it cannot attach to a
 * neighbour.
 */
export function graphemes(text: string): Grapheme[] {
  if (SIMPLE.test(text)) return Array.from(text, (character) => ({ text: character, width: 1 }))
  segmenter ??= new Intl.Segmenter()
  return [...segmenter.segment(text)].flatMap(({ segment }) => {
    const width = widthOf(segment)
    if (width > 0) return [{ text: segment, width }]
    return [...segment].flatMap((c) => [...escapeCharacter(c)].map((part) => ({ text: part, width: 1 })))
  })
}

/** Returns the longest prefix of whole graphemes within `width` columns. */
export function firstColumns(text: string, width: number): string {
  let used = 0
  let kept = ''
  for (const grapheme of graphemes(text)) {
    if (used + grapheme.width > width) break
    used += grapheme.width
    kept += grapheme.text
  }
  return kept
}

export function truncateToWidth(text: string, width: number, ellipsis = '…'): string {
  return widthOf(text) <= width ? text : `${firstColumns(text, Math.max(0, width - widthOf(ellipsis)))}${ellipsis}`
}

export function padToWidth(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)))
}
