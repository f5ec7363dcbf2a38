/** The ways to answer the choices of one call of an action: at random, by position, and by the values of a stored run. */
import { isImmutable } from 'immutable'
import { canonicalText, type Json, toJson } from '../base/json.js'
import { NARROW_OUTCOMES_MAX } from '../base/wide-work.js'
import { isOptionList, type Options, optionAt, type Picker } from './choose.js'

/** An answer to a choice, by position. It is valid only in the state in which it was given. */
export interface PickedIndex {
  readonly label: string
  readonly index: number
}

/** A pick together with the number of options. */
export interface CountedPick extends PickedIndex {
  readonly options: { readonly length: number }
}

/** A picker that needs only the number of options, and always takes one. It can answer a choice without a call of the action. */
export type PositionPicker = (label: string, options: CountedPick['options']) => number

/** A pick together with what was offered. */
export interface OfferedPick extends PickedIndex {
  readonly options: Options
}

/** An answer to a choice, by value. It keeps its meaning in other states, and is what traces store. */
export interface StoredChoice {
  readonly label: string
  readonly option: Json
  /** The number of earlier options with the same JSON, if there are any. */
  readonly repeat?: number
}

export const firstOption: PositionPicker = () => 0
export const lastOption: PositionPicker = (_, { length }) => length - 1

/** Among many options, one draw in this many takes the first, and one the last, because bugs gather at boundaries. */
const BOUNDARY_ODDS = 16

/** Returns random numbers in [0, 1) that depend only on the seed. Setting it up is cheap enough for every step of a run. */
function fractionsOf(seed: number): () => number {
  let state = mix(seed)
  const next = (): number => {
    state = (state + 0x9e3779b9) | 0
    return mix(state)
  }
  return () => (next() * 2 ** 21 + (next() >>> 11)) / 2 ** 53
}

/** The finaliser of MurmurHash3. */
function mix(word: number): number {
  const once = Math.imul(word ^ (word >>> 16), 0x85ebca6b)
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35)
  return (twice ^ (twice >>> 16)) >>> 0
}

export function uniformPicker(seed: number): PositionPicker {
  const fraction = fractionsOf(seed)
  return (_, { length }) => Math.floor(fraction() * length)
}

/** The picker of random runs. It is uniform, except that it favours both ends of a wide choice. */
export function randomPicker(seed: number): PositionPicker {
  const fraction = fractionsOf(seed)
  return (_, { length }) => {
    const boundary = length > NARROW_OUTCOMES_MAX ? Math.floor(fraction() * BOUNDARY_ODDS) : -1
    return boundary === 0 ? 0 : boundary === 1 ? length - 1 : Math.floor(fraction() * length)
  }
}

/** Each label has its own queue, so that an action which makes fewer choices of one label still gets the others right. */
function queuesOf<T extends { readonly label: string }>(answers: readonly T[]): (label: string) => T | undefined {
  const left = [...answers]
  return (label) => {
    const at = left.findIndex((each) => each.label === label)
    return at < 0 ? undefined : left.splice(at, 1)[0]
  }
}

/** Repeats these picks. A choice that they do not answer takes its first option. */
export function positionPicker(picks: readonly PickedIndex[]): PositionPicker {
  const next = queuesOf(picks)
  return (label, { length }) => Math.min(next(label)?.index ?? 0, length - 1)
}

/** Repeats these choices. One that is not on offer disables the action or, if `isLenient`, is replaced by the most similar option. */
export function valuePicker(choices: readonly StoredChoice[], isLenient: boolean): Picker {
  const next = queuesOf(choices)
  return (label, options) => {
    const wanted = next(label)
    const index = wanted === undefined ? -1 : indexOfChoice(wanted, options)
    if (index >= 0 || !isLenient) return index
    return wanted === undefined ? 0 : indexOfSimilar(wanted, options)
  }
}

/** Gives the stored labels that a call never `asked` for the names of the new labels that it did ask for, in order of appearance. */
export function withRenamedLabels(choices: readonly StoredChoice[], asked: readonly string[]): readonly StoredChoice[] {
  const [stored, current] = [new Set(choices.map(({ label }) => label)), new Set(asked)]
  const added = [...current].filter((label) => !stored.has(label))
  const removed = [...stored].filter((label) => !current.has(label))
  if (added.length === 0 || removed.length === 0) return choices
  return choices.map((each) => ({ ...each, label: added[removed.indexOf(each.label)] ?? each.label }))
}

function indexOfChoice({ option, repeat = 0 }: StoredChoice, options: Options): number {
  if (!isOptionList(options)) {
    const index = Number.isInteger(option) ? (option as number) - options.first : -1
    return index >= 0 && index < options.length ? index : -1
  }
  const wanted = canonicalText(option)
  let skipped = 0
  return options.findIndex((each) => optionText(each) === wanted && skipped++ === repeat)
}

/** The nearest number of an interval, or the option of a list whose text differs in the shortest stretch. */
function indexOfSimilar({ option }: StoredChoice, options: Options): number {
  if (!isOptionList(options)) return typeof option === 'number' && option > options.first ? options.length - 1 : 0
  const wanted = canonicalText(option)
  const scores = options.map((each) => commonEndsLength(optionText(each), wanted))
  return scores.reduce((best, score, i) => (score > scores[best]! ? i : best), 0)
}

function commonEndsLength(a: string, b: string): number {
  const limit = Math.min(a.length, b.length)
  let [prefix, suffix] = [0, 0]
  while (prefix < limit && a[prefix] === b[prefix]) prefix++
  while (prefix + suffix < limit && a.at(-1 - suffix) === b.at(-1 - suffix)) suffix++
  return prefix + suffix
}

export function storedChoiceOf({ label, index, options }: OfferedPick): StoredChoice {
  const option = optionJson(optionAt(options, index))
  const text = canonicalText(option)
  const repeat = isOptionList(options) ? options.filter((each, i) => i < index && optionText(each) === text).length : 0
  return { label, option, ...(repeat > 0 && { repeat }) }
}

/** Parses the label of a drawn step. It may come from an edited file, so anything malformed counts as no choices. */
export function storedChoicesIn(label: string): readonly StoredChoice[] {
  try {
    const choices: readonly StoredChoice[] = JSON.parse(label)
    return choices.filter((each) => typeof each.label === 'string' && each.option !== undefined)
  } catch {
    return []
  }
}

const optionText = (option: unknown): string => canonicalText(optionJson(option))

/** Parts of an option that are nested deeper are left out, since it may refer to itself. */
const NESTING_MAX = 6

/** An option may be anything, such as a function. What JSON cannot hold becomes `null`, and `repeat` tells such options apart. */
function optionJson(option: unknown, depth = 0): Json {
  if (typeof option === 'string' || typeof option === 'boolean' || Number.isFinite(option)) return option as Json
  if (typeof option === 'bigint' || typeof option === 'number') return String(option)
  if (typeof option !== 'object' || option === null || depth > NESTING_MAX) return null
  if (isImmutable(option)) return toJson(option)
  if (Symbol.iterator in option) return Array.from(option as Iterable<unknown>, (each) => optionJson(each, depth + 1))
  if (Object.getPrototypeOf(option) !== Object.prototype) return null
  return Object.fromEntries(Object.entries(option).map(([name, field]) => [name, optionJson(field, depth + 1)]))
}
