/**
 * One field without a domain whose Sets or Maps are spread over further words. The field itself then holds `SPREAD`.
 * An empty collection, and any value that does not fit, is stored whole in the field, and leaves those words empty.
 */
import { callUnguarded } from '../../user-code/scope.js'
import { type FieldSpread, type PackedField, type ReadRecorder, SPREAD, type Write } from '../packed-field.js'
import { Selection } from './selection.js'
import { SlotReader } from './slot-reader.js'
import { ALL_BITS } from './slots.js'
import { spreadFieldOf } from './spread-field.js'
import { type SpreadContext, type SpreadPlan, SpreadWords } from './spread-words.js'
import { selectionOf, standInFor } from './stand-ins.js'

export class SpreadValue extends SpreadWords implements FieldSpread {
  readonly field: PackedField

  constructor(
    plan: SpreadPlan,
    /** Interns the values that are stored whole. */
    whole: PackedField,
    firstWord: number,
    context: SpreadContext,
  ) {
    super(plan, firstWord, context)
    this.field = spreadFieldOf(whole, this, this.slots.values.parts)
  }

  get wordCount(): number {
    return this.plan.words
  }

  get growth(): number {
    return this.slots.growth
  }

  get parts(): unknown[] {
    const { keys, values } = this.slots
    return [...keys.keys, ...Array.from({ length: values.size }, (_, id) => values.valueOf(id))]
  }

  get partCount(): number {
    return this.slots.keys.keys.length + this.slots.values.size
  }

  valueIn(state: ArrayLike<number>): unknown {
    const code = state[this.field.word]!
    return code === SPREAD ? this.decode(this.bitsIn(state)) : this.field.valueOf(code)
  }

  standIn(state: readonly number[], recorder: ReadRecorder): unknown {
    return standInFor(Selection.of(new SlotReader(this, state, recorder)))
  }

  /** A stand-in of this field is written without reading the members that it keeps. */
  writeOf(given: unknown, location: string): Write {
    const selection = selectionOf(given)
    const edit = selection?.reader.spread === this ? this.#editOf(selection, location) : undefined
    if (edit !== undefined) return edit
    const value = selection?.real() ?? given
    const bits = callUnguarded(() => this.slots.encode(value))
    const code = bits === undefined ? this.field.codeOf(value, location) : SPREAD
    const words = this.slots.all.flatMap((_, i) => [this.firstWord + i, ~ALL_BITS, bits?.[i] ?? 0])
    const written = (): unknown => (bits === undefined ? this.field.valueOf(code) : this.decode(bits))
    return { field: this.field, code, spread: { words, value: written } }
  }

  #editOf(selection: Selection, location: string): Write | undefined {
    const { slots } = this
    const { masks, added } = selection
    const bits = slots.none()
    for (const [key, value] of added) {
      const position = callUnguarded(() => slots.intern(key, value))
      if (position < 0) return undefined
      slots.put(bits, position)
    }
    const words: number[] = []
    for (let i = 0; i < bits.length; i++)
      if (masks[i] !== ALL_BITS || bits[i] !== 0) words.push(this.firstWord + i, masks[i]! | ~ALL_BITS, bits[i]!)
    const value = (): unknown => this.writeOf(selection.real(), location).spread!.value()
    return { field: this.field, code: SPREAD, spread: { words, value } }
  }

  renaming(
    target: FieldSpread,
    rename: (value: unknown) => unknown,
    location: string,
  ): ReturnType<FieldSpread['renaming']> {
    const [{ slots }, to] = [this, target as SpreadValue]
    const images = new Map<number, number>()
    const imageOf = (position: number): number =>
      to.slots.intern(rename(slots.keyAt(position)), rename(slots.valueAt(position)))
    const wholeImages = new Map<number, Write>()
    const write = (into: Int32Array, { code, spread }: Write): void => {
      into[to.field.word] = code
      for (let i = 0; i < to.wordCount; i++) into[to.firstWord + i] = spread!.words[3 * i + 2]!
    }
    return (state, into) => {
      const code = state[this.field.word]!
      const whole = (): Write => to.writeOf(rename(this.valueIn(state)), location)
      if (code !== SPREAD) return write(into, wholeImages.getOrInsertComputed(code, whole))
      const bits = slots.none()
      for (const position of slots.positionsIn(this.bitsIn(state))) {
        const image = images.get(position) ?? images.getOrInsertComputed(position, imageOf)
        if (image < 0) return write(into, whole())
        slots.put(bits, image)
      }
      for (let i = 0; i < bits.length; i++) into[to.firstWord + i] = bits[i]!
    }
  }
}
