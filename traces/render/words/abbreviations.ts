/**
 * Decides what a value in the terminal may lose if it does not fit its line. A page prunes values to a width, because the whole state
 * is beside them. The terminal has nothing else, so it drops only what a reader can infer: empty fields, the id of the operation in
 * progress, and records that it has already shown. It drops nothing that the explanation or a remark names.
 */
import type { StateChange, TraceStep } from '../../trace.js'
import type { Scene } from '../scene.js'
import { listEntries, type NestedEntry, partText, type TextPart, WEIGHT } from './part.js'
import { isComposite, isDefault } from './shape.js'
import { valueWords } from './value.js'

/** Hides entries of a value. Mutates it. */
export type Abbreviate = (value: TextPart) => void

const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}_#-]+/gu) ?? []
const isEmpty = ({ entry }: NestedEntry): boolean =>
  entry.weight > WEIGHT.operationId && entry.weight <= WEIGHT.untouched
/** A longer run is searched only in its recent steps, since a reader could not look further back either. */
const SHOWN_MAX = 200
/** Explanations identify a record by this field, so a record that is shown keeps it. As a word, it names no particular field. */
const VALUE_LABEL = 'value '

export class Abbreviations {
  private readonly named: ReadonlySet<string>
  private readonly shown: string[] = []

  constructor(private readonly scene: Scene) {
    const words = [...scene.mentioned, ...scene.remarks.flatMap(({ text }) => wordsOf(text))]
    // `write` in an explanation is the operation, and not a field that happens to have its name.
    const operations = new Set([...scene.operations.values()].map(({ call }) => call.f))
    this.named = new Set(words.filter((word) => !operations.has(word)))
  }

  /** Texts must be passed in reading order. */
  noteShown(text: string): void {
    if (this.shown.push(text) > SHOWN_MAX) this.shown.shift()
  }

  /** A message keeps all its own fields, except an id that names the operation which was invoked last. */
  ofMessage(step: TraceStep): Abbreviate {
    const { steps } = this.scene.trace
    const events = steps.slice(0, steps.indexOf(step) + 1).flatMap(({ client }) => client)
    const latest = events.findLast(({ type }) => type === 'invoke')?.operation
    return (value) => {
      const hasOtherFields = value.kind === 'branch' && value.entries.length > 1
      this.hide(value, (each) => (each.inside.length > 0 ? isEmpty(each) : hasOtherFields && isIdOf(each, [latest])))
    }
  }

  /** The changes of one field, and how to abbreviate their values. `isPartial` says that some changes were left out. */
  ofField(all: readonly StateChange[]): {
    changes: readonly StateChange[]
    abbreviate: Abbreviate
    isPartial: boolean
  } {
    const keys = all.flatMap(({ path }) => path)
    const abbreviate: Abbreviate = (value) =>
      this.hide(value, (each) => isEmpty(each) || isIdOf(each, keys) || this.isKnownRecord(each))
    const kept = all.filter((change) => !this.isKnownChange(change, all))
    const changes = kept.length === 0 ? all : kept
    return { changes, abbreviate, isPartial: changes.length < all.length }
  }

  private hide(value: TextPart, isRedundant: (entry: NestedEntry) => boolean): void {
    const isNamed = ({ entry: { label, part, weight } }: NestedEntry): boolean =>
      (label !== VALUE_LABEL && this.named.has(label.trim())) ||
      (weight === WEIGHT.operationId && this.named.has(partText(part)))
    const isNeeded = (each: NestedEntry): boolean =>
      each.entry.label === VALUE_LABEL || isNamed(each) || listEntries(each.entry.part).some(isNamed)
    // The entry of a map and the element of a list mean something by being there, even if they are empty.
    const fields = listEntries(value).filter(({ entry }) => entry.label.endsWith(' '))
    for (const { entry } of fields.filter((each) => isRedundant(each) && !isNeeded(each))) entry.isShown = false
  }

  /** Whether a field holds a record that was shown, or a map of such records and empty ones. */
  private isKnownRecord({ entry: { part } }: NestedEntry): boolean {
    if (part.kind === 'leaf') return false
    const isKnown = (each: TextPart): boolean => isRecordPart(each) && this.hasShown(partText(each))
    return (
      isKnown(part) ||
      part.entries.every(
        ({ label, part, weight }) => label.endsWith('→') && (weight === WEIGHT.untouched || isKnown(part)),
      )
    )
  }

  /** Whether a change deep inside a field only removes a known record, or is part of copying one. */
  private isKnownChange({ path, before, after }: StateChange, all: readonly StateChange[]): boolean {
    if (path.length < NESTED_PATH_MIN || path.slice(1).some((name) => name !== 'value' && this.named.has(name)))
      return false
    if (after === undefined) return isComposite(before) && (isDefault(before) || this.hasShown(valueWords(before)))
    const record = JSON.stringify(path.slice(0, -1))
    const siblings = all.filter((each) => JSON.stringify(each.path.slice(0, -1)) === record)
    const values = Object.fromEntries(siblings.map((each) => [each.path.at(-1)!, each.after ?? null]))
    return siblings.length > 1 && this.hasShown(valueWords(values))
  }

  private hasShown(record: string): boolean {
    return this.shown.some((text) => text.includes(record))
  }
}

/** As in `tasks.t1.copy.value`: the fields of an entry itself are always shown. */
const NESTED_PATH_MIN = 4

const isRecordPart = (part: TextPart): boolean =>
  part.kind === 'branch' && part.entries.length > 1 && part.entries.every(({ label }) => label.endsWith(' '))

const isIdOf = ({ entry, inside }: NestedEntry, operations: readonly (string | undefined)[]): boolean =>
  inside.length === 0 && entry.weight === WEIGHT.operationId && operations.includes(partText(entry.part))
