/** The output style of a renderer: glyphs, colours and text sanitising. */
import pc from 'picocolors'
import { escapeInvisible, inAscii } from './text.js'

/** The semantic colour of a piece of text. Colour is redundant: plain output loses no information. */
export type Tone = 'plain' | 'dim' | 'strong' | 'bad' | 'fault' | 'good' | 'client' | 'message'

export interface Pen {
  readonly glyphs: Glyphs
  /** Escapes control characters, and non-ASCII characters in ASCII mode. Idempotent. */
  clean(text: string): string
  paint(text: string, tone: Tone): string
}

/** Each glyph is one column wide. */
export interface Glyphs {
  readonly rule: string
  readonly acts: string
  readonly crash: string
  readonly sendsRight: string
  readonly sendsLeft: string
  readonly paused: string
  readonly gray: string
  readonly opens: string
  readonly open: string
  readonly closes: string
  readonly unknown: string
  readonly line: string
  readonly dash: string
  readonly right: string
  readonly left: string
  readonly lost: string
  readonly barrier: string
  readonly self: string
  readonly violated: string
  readonly cited: string
  /** Marks a difference between two protocols. */
  readonly differs: string
  /** A lane, or the line between two text columns; `tee` is where it meets their rule. */
  readonly bar: string
  readonly tee: string
}

const UNICODE: Glyphs = {
  rule: '─',
  acts: '●',
  crash: '╳',
  sendsRight: '├',
  sendsLeft: '┤',
  paused: ':',
  gray: '▒',
  opens: '┏',
  open: '┃',
  closes: '┗',
  unknown: '?',
  line: '─',
  dash: '┄',
  right: '►',
  left: '◄',
  lost: '×',
  barrier: '░',
  self: '↺',
  violated: '✗',
  cited: '▸',
  differs: '≠',
  bar: '│',
  tee: '┬',
}

const ASCII: Glyphs = {
  rule: '-',
  acts: 'o',
  crash: 'X',
  sendsRight: '+',
  sendsLeft: '+',
  paused: '"',
  gray: '/',
  opens: '+',
  open: '#',
  closes: '+',
  unknown: '?',
  line: '-',
  dash: '~',
  right: '>',
  left: '<',
  lost: 'x',
  barrier: '%',
  self: '@',
  violated: 'X',
  cited: '>',
  differs: '#',
  bar: '|',
  tee: '+',
}

/** Returns the pen for an output mode: colour or plain, Unicode or ASCII. */
export function penFor({ ascii, color }: { readonly ascii: boolean; readonly color: boolean }): Pen {
  const colors = pc.createColors(color)
  const paints: Readonly<Record<Tone, (text: string) => string>> = {
    plain: (text) => text,
    dim: colors.dim,
    strong: colors.bold,
    bad: (text) => colors.bold(colors.red(text)),
    fault: colors.yellow,
    good: colors.green,
    client: colors.magenta,
    message: colors.cyan,
  }
  return {
    glyphs: ascii ? ASCII : UNICODE,
    clean: ascii ? (text) => inAscii(escapeInvisible(text)) : escapeInvisible,
    paint: (text, tone) => (text === '' ? '' : paints[tone](text)),
  }
}
