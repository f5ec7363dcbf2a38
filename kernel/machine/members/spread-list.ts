/**
 * One field without a domain whose Lists are spread over further words: the size, and then the id of each element plus 1. The field
 * itself then holds `SPREAD`. An empty List, and any value that does not fit, is stored whole, and leaves those words empty.
 *
 * A step on a queue then depends only on its size and on the elements that the step looks at. The others are kept or moved unread.
 */
import { isList, List } from 'immutable'
import { callUnguarded } from '../../user-code/scope.js'
import { findFlaw } from '../../value/flaw.js'
import { ValueInterner } from '../../value/interner.js'
import { packedField } from '../fields.js'
import { MOVE } from '../outcomes.js'
import { type FieldSpread, type PackedField, type ReadRecorder, SPREAD, type Write } from '../packed-field.js'
import { DecodedValues } from './decoded-values.js'
import { ListWindow, listStandInFor, windowOf } from './list-stand-ins.js'
import { Listings } from './listings.js'
import { spreadFieldOf } from './spread-field.js'

/** Checkpoints store these fields by name. */
export interface ListPlan {
  readonly kind: 'list'
  /** One more than the elements that fit. */
  readonly words: number
}

export class SpreadList implements FieldSpread {
  readonly field: PackedField
  readonly listings = new Listings()
  /** No read depends on which elements are known. */
  readonly growth = 0
  /** The size of the longest List that did not fit, or 0. */
  longestUnfit = 0
  readonly #elements = new ValueInterner()
  readonly #decoded = new DecodedValues()
  /** One for each word. */
  readonly #reads: readonly PackedField[]

  constructor(
    readonly plan: ListPlan,
    /** Interns the values that are stored whole. */
    whole: PackedField,
    readonly firstWord: number,
  ) {
    this.field = spreadFieldOf(whole, this, this.#elements.parts)
    this.#reads = Array.from({ length: plan.words }, (_, i) => packedField({ ...whole, word: firstWord + i }))
  }

  get wordCount(): number {
    return this.plan.words
  }

  get parts(): unknown[] {
    return Array.from({ length: this.partCount }, (_, id) => this.#elements.valueOf(id))
  }

  get partCount(): number {
    return this.#elements.size
  }

  valueIn(state: ArrayLike<number>): unknown {
    const code = state[this.field.word]!
    return code === SPREAD ? this.#decode(this.#codesIn(state)) : this.field.valueOf(code)
  }

  standIn(state: readonly number[], recorder: ReadRecorder): unknown {
    const size = recorder.codeOf(this.#reads[0]!)
    const codes = this.#codesIn(state)
    const elementAt = (index: number): unknown => {
      recorder.codeOf(this.#reads[1 + index]!)
      return this.#elements.valueOf(codes[index]! - 1)
    }
    return listStandInFor(new ListWindow({ spread: this, size, elementAt }, 0, size, []))
  }

  /** A stand-in of this field is written without reading the elements that it keeps. */
  writeOf(given: unknown, location: string): Write {
    const window = windowOf(given)
    const edit = window?.source.spread === this ? this.#editOf(window, location) : undefined
    if (edit !== undefined) return edit
    const value = window?.real() ?? given
    const codes = isList(value) && value.size > 0 ? this.#encode(value.toArray(), 0) : undefined
    const code = codes === undefined ? this.field.codeOf(value, location) : SPREAD
    const contents = codes === undefined ? [] : [codes.length, ...codes]
    const words = this.#reads.flatMap(({ word }, i) => [word, 0, contents[i] ?? 0])
    const written = (): unknown => (codes === undefined ? this.field.valueOf(code) : this.#decode(codes))
    return { field: this.field, code, spread: { words, value: written } }
  }

  #editOf(window: ListWindow, location: string): Write | undefined {
    const { source, start, end, pushed } = window
    const kept = end - start
    const codes = this.#encode(pushed, kept)
    if (codes === undefined) return undefined
    const first = this.firstWord + 1
    const words = [this.firstWord, 0, window.size]
    for (let i = 0; start > 0 && i < kept; i++) words.push(first + i, MOVE, first + start + i)
    for (let i = kept; i < Math.max(window.size, source.size); i++) words.push(first + i, 0, codes[i - kept] ?? 0)
    const value = (): unknown => this.writeOf(window.real(), location).spread!.value()
    return { field: this.field, code: SPREAD, spread: { words, value } }
  }

  renaming(
    target: FieldSpread,
    rename: (value: unknown) => unknown,
    location: string,
  ): ReturnType<FieldSpread['renaming']> {
    const to = target as SpreadList
    const images: number[] = []
    const wholeImages = new Map<number, Write>()
    const write = (into: Int32Array, { code, spread }: Write): void => {
      into[to.field.word] = code
      for (let i = 0; i < to.wordCount; i++) into[to.firstWord + i] = spread!.words[3 * i + 2]!
    }
    return (state, into) => {
      const code = state[this.field.word]!
      const whole = (): Write => to.writeOf(rename(this.valueIn(state)), location)
      if (code !== SPREAD) return write(into, wholeImages.getOrInsertComputed(code, whole))
      const size = state[this.firstWord]!
      into[to.firstWord] = size
      for (let i = 1; i <= size; i++) {
        const id = state[this.firstWord + i]! - 1
        images[id] ??= to.#codeOf(rename(this.#elements.valueOf(id)))
        into[to.firstWord + i] = images[id]
      }
    }
  }

  #codesIn(state: ArrayLike<number>): number[] {
    const codes: number[] = []
    for (let i = 1; i <= state[this.firstWord]!; i++) codes.push(state[this.firstWord + i]!)
    return codes
  }

  /** Returns `undefined` if the elements do not fit after `offset` others, or if one of them is no valid value. */
  #encode(elements: readonly unknown[], offset: number): number[] | undefined {
    const size = offset + elements.length
    if (size >= this.plan.words) {
      this.longestUnfit = Math.max(this.longestUnfit, size)
      return undefined
    }
    const isValid = (element: unknown): boolean =>
      findFlaw(element, '', false, this.#elements.parts.isKept) === undefined
    return callUnguarded(() => (elements.every(isValid) ? elements.map((each) => this.#codeOf(each)) : undefined))
  }

  #codeOf(element: unknown): number {
    return this.#elements.idOf(element, () => {}) + 1
  }

  #decode(codes: readonly number[]): unknown {
    return this.#decoded.of(codes, () => List(codes.map((code) => this.#elements.valueOf(code - 1))))
  }
}
