/**
 * Finds the parts in which two versions of a text differ. The syntax of numbers, dates and UUIDs only says where a part
 * that has changed begins and ends.
 */
import { SERVER_EPOCH_MS } from '../servers/driver.js'
import { commonEndsOf } from './value-tree.js'

export interface TextChange {
  /** The range in the first text. */
  readonly start: number
  readonly end: number
  /** What the second text has in its place. */
  readonly other: string
}

const UUID = String.raw`[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}`
const ISO_TIME = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d(?::\d\d)?)?`
const HTTP_TIME = String.raw`[a-z]{3}, \d\d [a-z]{3} \d{4} \d\d:\d\d:\d\d GMT`
const DATE = new RegExp(`^(?:${ISO_TIME}|${HTTP_TIME})$`, 'i')
const NUMBER = /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/

/** The characters of the usual encodings of random bytes. */
export const TOKEN_CHARACTER = /[\w+/.=$%-]/
/** No token spans one of these. */
const BOUNDARY = new RegExp(String.raw`(${UUID}|${ISO_TIME}|${HTTP_TIME}|[^\w+/.=$%-]+)`, 'i')
const PUNCTUATION = /([^a-z\d]+)/i
/** Two tokens may begin or end with this many equal characters by chance, or since Base64 spreads a byte over two. */
const COINCIDENCE_MAX = 2

export const isNumber = (text: string): boolean => NUMBER.test(text)
export const isDate = (text: string): boolean => DATE.test(text)

/** The time that a date stands for, or a count of seconds, milliseconds or microseconds since 1970. */
export function parseTime(text: string): number | undefined {
  if (isNumber(text)) {
    const ms = [1000, 1, 0.001].map((scale) => Math.round(Number(text) * scale))
    return ms.find((each) => each > SERVER_EPOCH_MS / 2 && each < SERVER_EPOCH_MS * 4)
  }
  if (!isDate(text)) return undefined
  if (text.endsWith('GMT')) return Date.parse(text)
  const zoned = /(Z|[+-]\d\d(:\d\d)?)$/i.test(text) ? text : `${text}Z`
  return Date.parse(zoned.replace(' ', 'T').replace(/[+-]\d\d$/, '$&:00'))
}

/** Extends a change to the whole word. */
export function widenToWord(text: string, { start, end, other }: TextChange): TextChange {
  const [lead, trail] = [wordBefore(text, start), wordAfter(text, end)]
  return { start: start - lead.length, end: end + trail.length, other: lead + other + trail }
}

const wordBefore = (text: string, at: number): string => text.slice(0, at).split(PUNCTUATION).at(-1)!
const wordAfter = (text: string, at: number): string => /^[a-z\d]*/i.exec(text.slice(at))![0]

/** The one change that covers all differences. */
function spanOf(own: string, other: string): TextChange {
  const [head, tail] = commonEndsOf(own, other)
  const widened = (lead: number, trail: number): TextChange => ({
    start: head - lead,
    end: own.length - tail + trail,
    other: other.slice(head - lead, other.length - tail + trail),
  })
  const rest = own.slice(own.length - tail)
  const digitsBefore = /(\d+\.)?\d*$/.exec(own.slice(0, head))![0]
  const number = widened(digitsBefore.length, /^\d*(\.\d+)?/.exec(rest)![0].length)
  if (isNumber(number.other) && isNumber(own.slice(number.start, number.end))) return number
  const coinciding = ({ length }: string) => Math.min(length, COINCIDENCE_MAX)
  const isPadding = /^[^a-z\d]+$/i.test(rest)
  return widened(coinciding(wordBefore(own, head)), isPadding ? tail : coinciding(wordAfter(rest, 0)))
}

const shifted = ({ start, end, other }: TextChange, by: number): TextChange => ({
  start: start + by,
  end: end + by,
  other,
})

/** Neighbouring words that differ form one change, since they may be one token. An equal word divides two. */
function changesOfWords(own: string, other: string): TextChange[] {
  const [words, others] = [own.split(PUNCTUATION), other.split(PUNCTUATION)]
  if (words.length !== others.length || words.some((word, i) => i % 2 === 1 && word !== others[i]))
    return [spanOf(own, other)]
  const isAnchor = (i: number) =>
    words[i] === others[i] && words[i] !== '' && !isNumber(words.slice(i - 2, i + 1).join(''))
  const changes: TextChange[] = []
  for (let from = 0, to = 0; to <= words.length + 1; to += 2) {
    if (to < words.length && !isAnchor(to)) continue
    const [a, b] = [words, others].map((each) => each.slice(from, Math.max(from, to - 1)).join(''))
    if (a !== b) changes.push(shifted(spanOf(a!, b!), words.slice(0, from).join('').length))
    from = to + 2
  }
  return changes
}

/** Returns changes that do not overlap, in their order. */
export function findTextChanges(own: string, other: string): TextChange[] {
  if (isNumber(own) && isNumber(other)) return own === other ? [] : [{ start: 0, end: own.length, other }]
  const [parts, others] = [own.split(BOUNDARY), other.split(BOUNDARY)]
  const isToken = (part: string) => /^[a-z\d]/i.test(part)
  const isAligned = (part: string, i: number) =>
    i % 2 === 0 || part === others[i] || (isToken(part) && isToken(others[i]!))
  if (parts.length !== others.length || !parts.every(isAligned)) return [spanOf(own, other)]
  let start = 0
  return parts.flatMap((part, i) => {
    const [at, counterpart] = [start, others[i]!]
    start += part.length
    if (part === counterpart) return []
    const isWhole = i % 2 === 1 || (isNumber(part) && isNumber(counterpart))
    const changes = isWhole ? [{ start: 0, end: part.length, other: counterpart }] : changesOfWords(part, counterpart)
    return changes.map((change) => shifted(change, at))
  })
}
