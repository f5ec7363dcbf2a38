/**
 * Says what kind of value a part of a text is, from the experiments that changed it. A part that none changed is data.
 * What changes may still be data that depends on chance or time, such as an amount, and must not be renamed.
 */
import { SEQUENCE_OFFSETS } from '../servers/driver.js'
import { isDate, isNumber, parseTime, type TextChange, widenToWord } from './text-changes.js'

export type ValueOrigin = 'randomness' | 'clock' | 'sequences'

export interface ObservedChange extends TextChange {
  readonly origin: ValueOrigin
  /** Set if a client also gets `other` when it runs alone, with the same random values for each of its requests. */
  readonly isIndependent?: boolean
}

export interface GeneratedValue {
  /**
   * - `id`: renamed one to one.
   * - `code`: renamed like an id, but so short that two may be equal by chance.
   * - `time`: a reading of the clock, plus an offset.
   * - `stamp`: text that encodes a reading. It is renamed like an id while the clock stands still.
   * - `chance`: may only trade places with another such value of the same run.
   * - `unclear`: must stay as it is.
   */
  readonly kind: 'id' | 'code' | 'time' | 'stamp' | 'chance' | 'unclear'
  readonly start: number
  readonly end: number
  readonly text: string
  /** A value is renamed only to another one of its source. */
  readonly source: string
  /** The text in each experiment, and here. */
  readonly samples: readonly string[]
}

/** What is known about the whole text. */
export interface TextFacts {
  /** It was stored before the requests began, so chance can only have selected it. */
  readonly isSelected: boolean
  /** It replaces a number, from which it may have been computed. */
  readonly replacesNumber: boolean
}

const CODE_LENGTH_MIN = 4
const ID_LENGTH_MIN = 8
/** Shorter numbers that follow the clock may be durations or counts. */
const STAMP_DIGITS_MIN = 12
const WORDS = /^[A-Z]?[a-z_.-]*$|^[A-Z_.-]*$|\s/

function kindOfRandom(samples: readonly string[], changes: readonly ObservedChange[], facts: TextFacts) {
  const shortest = Math.min(...samples.map(({ length }) => length))
  if (facts.isSelected || shortest < CODE_LENGTH_MIN) return 'chance'
  const isQuantity = samples.every((each) => isNumber(each) || isDate(each))
  if (!isQuantity && !samples.every((each) => WORDS.test(each))) {
    const encodesTime = changes.some(({ origin }) => origin === 'clock')
    return shortest < ID_LENGTH_MIN ? 'code' : encodesTime ? 'stamp' : 'id'
  }
  const isFresh = new Set(samples).size === samples.length
  return isFresh && !facts.replacesNumber && changes.some(({ isIndependent }) => isIndependent) ? 'code' : 'chance'
}

function classify(
  samples: readonly string[],
  changes: readonly ObservedChange[],
  facts: TextFacts,
): Pick<GeneratedValue, 'kind' | 'source'> {
  const text = samples[0]!
  const comesFrom = (wanted: ValueOrigin) => changes.some(({ origin }) => origin === wanted)
  if (comesFrom('randomness')) return { kind: kindOfRandom(samples, changes, facts), source: 'randomness' }
  const isOpaque = !facts.isSelected && !samples.some(isNumber) && !samples.every((each) => WORDS.test(each))
  if (comesFrom('clock')) {
    const isStamp = text.length >= (isOpaque ? CODE_LENGTH_MIN : STAMP_DIGITS_MIN) && (isOpaque || /^\d+$/.test(text))
    return { kind: parseTime(text) !== undefined ? 'time' : isStamp ? 'stamp' : 'unclear', source: 'clock' }
  }
  // The amount by which an integer has moved identifies its sequence. Any other text encodes such an integer.
  const { first, step } = SEQUENCE_OFFSETS
  const rank = Math.round((Math.abs(Number(samples[1]) - Number(text)) - first) / step)
  if (samples.every((each) => /^-?\d+$/.test(each)))
    return { kind: rank >= 0 ? 'id' : 'unclear', source: `sequence ${rank}` }
  const isEncoded = !samples.every(isNumber) && !samples.every((each) => each.length > 2 && WORDS.test(each))
  return { kind: isEncoded ? 'id' : 'unclear', source: 'sequences' }
}

/** Returns the generated values of a text, in their order. Changes that overlap belong to one. */
export function generatedValuesOf(text: string, given: readonly ObservedChange[], facts: TextFacts): GeneratedValue[] {
  // Another time or id may differ in more characters of its encoding than the one that was tried.
  const isEncoded = ({ origin, start, end }: ObservedChange) =>
    origin === 'clock'
      ? parseTime(text.slice(start, end)) === undefined
      : origin === 'sequences' && !isNumber(text.slice(start, end))
  const changes = given.map((each) => (isEncoded(each) ? { ...each, ...widenToWord(text, each) } : each))
  const groups: { start: number; end: number; members: ObservedChange[] }[] = []
  for (const change of changes.sort((a, b) => a.start - b.start)) {
    const last = groups.at(-1)
    if (last === undefined || (change.start >= last.end && change.start > last.start))
      groups.push({ start: change.start, end: change.end, members: [change] })
    else Object.assign(last, { end: Math.max(last.end, change.end), members: [...last.members, change] })
  }
  return groups.map(({ start, end, members }) => {
    const others = members.map((each) => text.slice(start, each.start) + each.other + text.slice(each.end, end))
    const samples = [text.slice(start, end), ...others]
    return { start, end, text: samples[0]!, samples, ...classify(samples, members, facts) }
  })
}
