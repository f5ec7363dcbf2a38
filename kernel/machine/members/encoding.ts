/**
 * Chooses which variables a search spreads over their members, from the values that it has met so far.
 *
 * A value that is stored whole is one field, so a result that reads any part of it is memoised for that value only. That is best
 * while the values are few. An encoding changes only the speed of a search: its states, and their order, stay the same.
 */
import { isList, isMap, isSet } from 'immutable'
import { PureFunctions } from '../../user-code/source/pure-functions.js'
import { SourceIndex } from '../../user-code/source/source-index.js'
import type { FieldSpreader, MachineLayout } from '../fields.js'
import type { PackedField, Variable } from '../packed-field.js'
import { type AnyCollection, BITS_PER_WORD } from './slots.js'
import { type ListPlan, SpreadList } from './spread-list.js'
import { SpreadValue } from './spread-value.js'
import type { SpreadPlan } from './spread-words.js'

/** By the name of the variable. The others are stored whole. Checkpoints store it as JSON. */
export type Encoding = Readonly<Record<string, Plan>>
type Plan = SpreadPlan | ListPlan

/** The engine's rows have room for twice as many words, and may need as many again to compress them. */
const ROW_WORDS_MAX = 120
/** A field with fewer collections than this is stored whole. */
const COLLECTIONS_MIN = 32
/** The same for Lists. It is higher, because a short List that is read whole is faster as one field. */
const LISTS_MIN = 512
/** Lists get room for this multiple of the longest known, up to `max` elements. */
const LIST_ROOM = { reserve: 2, max: 48 }
/** Only this many of the latest values of a field are examined. */
const SAMPLE_SIZE = 256
/** The room for keys is this multiple of those that are known, because more room takes another start of the search. */
const KEY_RESERVE = 4
/** The same for the values of a Map, as far as narrow slots allow. */
const VALUE_RESERVE = 2
/** The widths of a Map's slots with one bit for each value. */
const NARROW_WIDTHS = [3, 6, 10, 15]
/** Another start of the search is worth its cost only for a variable that this share of the calls has read. */
const READ_SHARE_MIN = 0.1
/** Predicates stop being applied to absent members once that has taken this many calls in all, and for each state. */
const SCANNED_MAX = { total: 2_000_000, perState: 400 }

/** `listFiles` returns the files that declare the machine and its properties. */
export function spreaderFor(encoding: Encoding, listFiles: () => readonly string[]): FieldSpreader {
  let pureFunctions: PureFunctions | undefined
  const parameterCountOf = (text: string): number | undefined => {
    pureFunctions ??= new PureFunctions(new SourceIndex(listFiles()))
    return pureFunctions.parameterCountOf(text)
  }
  return (variable, whole, allocate, selector) => {
    if (!Object.hasOwn(encoding, variable)) return whole
    const plan = encoding[variable]!
    if (plan.kind === 'list') return new SpreadList(plan, whole, allocate(plan.words)).field
    return new SpreadValue(plan, whole, allocate(plan.words), { selector: selector(), parameterCountOf }).field
  }
}

export const spreadValuesOf = ({ fields }: Variable): SpreadValue[] =>
  fields.flatMap(({ spread }) => (spread instanceof SpreadValue ? [spread] : []))

export const spreadListsOf = ({ fields }: Variable): SpreadList[] =>
  fields.flatMap(({ spread }) => (spread instanceof SpreadList ? [spread] : []))

/**
 * Returns an encoding that suits the values of the layout better than its own, if there is one. `readShareOf` returns the share of
 * the calls so far that have read a field.
 */
export function improveEncoding(
  layout: MachineLayout,
  states: number,
  readShareOf: (field: PackedField) => number,
): Encoding | undefined {
  const improved: Record<string, Plan> = {}
  let wordsLeft = ROW_WORDS_MAX - layout.length
  let isImproved = false
  for (const variable of layout.variables) {
    const { name, fields } = variable
    const before = (spreadValuesOf(variable)[0] ?? spreadListsOf(variable)[0])?.plan
    if (before !== undefined) improved[name] = before
    const wanted = proposalFor(variable, before, states)
    if (wanted === undefined) continue
    const held = before?.words ?? 0
    const words = Math.min(wanted.plan.words, held + Math.floor(wordsLeft / fields.length))
    if (words < wanted.wordsMin) continue
    improved[name] = { ...wanted.plan, words }
    wordsLeft -= (words - held) * fields.length
    isImproved ||= wanted.isNeeded && fields.reduce((sum, field) => sum + readShareOf(field), 0) >= READ_SHARE_MIN
  }
  return isImproved ? improved : undefined
}

interface Proposal {
  readonly plan: Plan
  /** With fewer words, the plan is no gain. */
  readonly wordsMin: number
  /** Whether it is worth a new start by itself. */
  readonly isNeeded: boolean
}

const wordsFor = (keys: number, width: number): number => Math.ceil((keys * width) / BITS_PER_WORD)
const widthFor = (values: number): number => NARROW_WIDTHS.find((width) => width > values) ?? BITS_PER_WORD

function proposalFor(variable: Variable, before: Plan | undefined, states: number): Proposal | undefined {
  if (before === undefined) return firstPlanFor(variable.fields)
  if (before.kind !== 'list') return nextPlanFor(before, spreadValuesOf(variable), states)
  return listPlanFor(Math.max(...spreadListsOf(variable).map(({ longestUnfit }) => longestUnfit)))
}

function listPlanFor(longest: number): Proposal | undefined {
  if (longest < 2 || longest > LIST_ROOM.max) return undefined
  const words = 1 + Math.min(LIST_ROOM.max, LIST_ROOM.reserve * longest)
  return { plan: { kind: 'list', words }, wordsMin: 1 + longest, isNeeded: true }
}

function firstPlanFor(fields: readonly PackedField[]): Proposal | undefined {
  if (fields[0]?.count !== Infinity) return undefined
  const field = fields.reduce((most, next) => (next.known() > most.known() ? next : most))
  const count = Math.min(SAMPLE_SIZE, field.known())
  const sample = Array.from({ length: count }, (_, i) => field.valueOf(field.known() - 1 - i))
  if (field.known() >= LISTS_MIN && sample.every(isList))
    return listPlanFor(Math.max(...sample.map(({ size }) => size)))
  const kind = isSet(sample.find((value) => isSet(value) || isMap(value))) ? 'set' : 'map'
  const collections = sample.filter((value) => (kind === 'set' ? isSet(value) : isMap(value))) as AnyCollection[]
  if (collections.length < COLLECTIONS_MIN) return undefined
  // Equal parts of one field's values are identical.
  const keys = new Set(collections.flatMap((each) => [...each.keys()])).size
  const values = new Set(collections.flatMap((each) => [...each.values()])).size
  // A value that is always read in one piece, such as a Set of one member, gains nothing.
  if (collections.every((each) => each.count() < 2)) return undefined
  const hasFixedKeys = collections.every((each) => each.count() === keys)
  // A Map that needs no room for further keys gets room for further values, as its counters may still grow.
  const reserved = hasFixedKeys ? Math.max(values, Math.min(VALUE_RESERVE * values, NARROW_WIDTHS.at(-1)! - 1)) : values
  const width = kind === 'set' ? 1 : widthFor(reserved)
  const words = wordsFor(hasFixedKeys ? keys : KEY_RESERVE * keys, width)
  return { plan: { kind, words, width, scans: true }, wordsMin: wordsFor(keys, width), isNeeded: true }
}

function nextPlanFor(before: SpreadPlan, spread: readonly SpreadValue[], states: number): Proposal | undefined {
  const most = (count: (each: SpreadValue) => number): number => Math.max(...spread.map(count))
  const keys = most(({ slots }) => slots.keys.keys.length)
  const lacksKeys = spread.some(({ slots }) => slots.lacks.keys)
  const lacksValues = spread.some(({ slots }) => slots.lacks.values)
  const width = lacksValues ? widthFor(most(({ slots }) => slots.values.size)) : before.width
  const scans =
    before.scans && most(({ scanned }) => scanned) < Math.max(SCANNED_MAX.total, SCANNED_MAX.perState * states)
  const isCrowded = lacksKeys || (before.kind === 'set' && 2 * keys > spread[0]!.slots.keys.capacity)
  const capacity = isCrowded ? KEY_RESERVE * keys : Math.min(spread[0]!.slots.keys.capacity, KEY_RESERVE * keys)
  const plan = { ...before, width, scans, words: Math.max(before.words, wordsFor(capacity, width)) }
  if (scans !== before.scans) return { plan: { ...before, scans }, wordsMin: 0, isNeeded: true }
  return { plan, wordsMin: wordsFor(lacksKeys ? 1.5 * keys : keys, width), isNeeded: lacksKeys || lacksValues }
}
