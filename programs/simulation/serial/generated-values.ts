/** Recognises, in text, the values that may differ between equivalent runs: random ids, times and integers. */
import { SERVER_EPOCH_MS } from '../servers/driver.js'

export type Token =
  | { readonly kind: 'text' | 'integer' | 'random'; readonly text: string }
  | { readonly kind: 'time'; readonly text: string; readonly ms: number; readonly isNumber: boolean }

const YEAR_MS = 366 * 24 * 3_600_000

const UUID = String.raw`[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}`
const ISO_TIME = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d(?::\d\d)?)?`
const HTTP_TIME = String.raw`[a-z]{3}, \d\d [a-z]{3} \d{4} \d\d:\d\d:\d\d GMT`
/** A salted password hash, as of bcrypt or Argon2. */
const CRYPT = String.raw`\$[\w-]+\$[\w$=,./+-]{30,}`
/** From the most specific to the least. Each pattern splits what the earlier ones have left. */
const PATTERNS: readonly (readonly [RegExp, (text: string) => Token | undefined])[] = [
  // The hexadecimal form of bytea looks random whatever it holds.
  [/(^\\x[\da-f]*$)/, (text) => ({ kind: 'text', text })],
  [new RegExp(`(${UUID}|${CRYPT})`, 'i'), (text) => ({ kind: 'random', text })],
  [new RegExp(`(${ISO_TIME}|${HTTP_TIME})`, 'i'), (text) => timeToken(text, parseTime(text)) ?? { kind: 'text', text }],
  [/([\w+/-]{20,}={1,2}|[\w+/-]{40,})/, (text) => (isMixedThroughout(text) ? { kind: 'random', text } : undefined)],
  [/([\w-]{16,})/, (text) => (isMixedThroughout(text) ? { kind: 'random', text } : undefined)],
  [
    /([a-z\d]{8,})/i,
    (text) => (/\d[a-z].*\d|[a-z].*\d[a-z]|\d{4}[a-z]/i.test(text) ? { kind: 'random', text } : undefined),
  ],
  [/(\d+(?:\.\d+)?)/, numberToken],
]

const parseTime = (text: string): number =>
  Date.parse(
    text.endsWith('GMT')
      ? text
      : text
          .replace(' ', 'T')
          .replace(/:\d\d(\.\d+)?$(?<![+-]\d\d:\d\d)/, '$&Z')
          .replace(/[+-]\d\d$/, '$&:00'),
  )

/** Every simulation starts at the same date, so a time that is far from it does not come from a clock. */
const timeToken = (text: string, ms: number): Token | undefined =>
  ms > SERVER_EPOCH_MS - YEAR_MS && ms < SERVER_EPOCH_MS + 2 * YEAR_MS
    ? { kind: 'time', text, ms, isNumber: /^[\d.]+$/.test(text) }
    : undefined

function numberToken(text: string): Token {
  const time = timeToken(text, Number(text)) ?? timeToken(text, Number(text) * 1000)
  return time ?? { kind: text.includes('.') ? 'text' : 'integer', text }
}

/** Base 64 changes between digits, capitals and small letters at most characters. Words do so rarely. */
function isMixedThroughout(text: string): boolean {
  const runs = text.match(/\d+|[A-Z]+|[a-z]+/g) ?? []
  return /[A-Z]/.test(text) && /[a-z]/.test(text) && runs.length > text.length * 0.4
}

export function splitTokens(text: string, level = 0): Token[] {
  if (text === '') return []
  if (level === PATTERNS.length) return [{ kind: 'text', text }]
  const [pattern, recognise] = PATTERNS[level]!
  return text.split(pattern).flatMap((part, i) => (i % 2 === 1 && recognise(part)) || splitTokens(part, level + 1))
}
