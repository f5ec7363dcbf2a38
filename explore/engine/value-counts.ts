/** Counts the distinct values of each field or variable, which says why a state space is large. */
import { isCollection } from 'immutable'
import { isRecord } from '../../kernel/base/index.js'
import { canonicalText, type Json, type System } from '../../kernel/index.js'
import type { MachineState, MachineSystem } from '../../kernel/machine/index.js'

export interface ValueCount {
  /** Examples: `server.log`, `timers of server`, `append messages`, `variable queue`. */
  readonly part: string
  readonly values: number
  /** The number of values when the search had at most half of its states, if that is known. */
  readonly earlier?: number
  /** The size of the largest value, for a collection whose size varies. */
  readonly entries?: number
  /** Set if only a sample of the states was read, so that there may be more values. */
  readonly isSampled?: true
}

export interface StoredStates {
  readonly size: number
  read(index: number): MachineState
}

class Tally {
  readonly #parts = new Map<string, { readonly values: Set<unknown>; readonly sizes: Set<number> }>()

  add(part: string, value: unknown, size?: number): void {
    const { values, sizes } = this.#parts.getOrInsertComputed(part, () => ({ values: new Set(), sizes: new Set() }))
    values.add(value)
    if (size !== undefined) sizes.add(size)
  }

  counts(): ValueCount[] {
    return [...this.#parts].map(([part, { values, sizes }]) => ({
      part,
      values: values.size,
      ...(sizes.size > 1 && { entries: sizes.values().reduce((a, b) => Math.max(a, b)) }),
    }))
  }
}

/** Reads each local state and message of a protocol once, however often it is asked. */
export class FieldValues {
  readonly #tally = new Tally()
  #locals = 0
  #messages = 0

  constructor(readonly system: System) {}

  counts(): ValueCount[] {
    const { locals, messages, cluster } = this.system
    for (; this.#locals < locals.size; this.#locals++) {
      const { role, definition } = cluster.nodes[locals.nodeOf(this.#locals)]!
      // States are hash-consed, so equal values of a field are one object.
      const state = locals.stateOf(this.#locals)
      this.#tally.add(`timers of ${role}`, locals.timersOf(this.#locals))
      // The fields of a role that runs real code are Faultline's own.
      if (definition.runtime !== undefined) this.#tally.add(`states of ${role}`, state)
      else
        for (const [field, value] of state as Iterable<[string, unknown]>)
          this.#tally.add(`${role}.${field}`, value, isCollection(value) ? value.count() : undefined)
    }
    for (; this.#messages < messages.size; this.#messages++)
      this.#tally.add(`${messages.typeOf(this.#messages)} messages`, messages.textOf(this.#messages))
    return this.#tally.counts()
  }
}

const SAMPLE_STATES = 10_000
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2

function sizeOf(value: Json): number | undefined {
  const members = isRecord(value) ? (value.$set ?? value.$map) : value
  return Array.isArray(members) ? members.length : undefined
}

/** A declared domain says nothing about the values that occur, so this reads the states, or an even sample of many. */
export function variableValuesOf(system: MachineSystem, states: StoredStates): ValueCount[] {
  const tally = new Tally()
  const stride = Math.ceil(states.size / SAMPLE_STATES)
  let earlier: ValueCount[] | undefined
  for (let block = 0; block < states.size; block += stride) {
    if (2 * block >= states.size) earlier ??= tally.counts()
    // Consecutive states often cycle through the values of a variable, and a fixed offset would always meet the same one.
    const offset = Math.floor(((block * GOLDEN_RATIO) % 1) * Math.min(stride, states.size - block))
    for (const [name, value] of Object.entries(system.jsonOf(states.read(block + offset))))
      tally.add(`variable ${name}`, canonicalText(value), sizeOf(value))
  }
  return tally.counts().map((count, i) => ({
    ...count,
    ...(earlier?.[i] && { earlier: earlier[i].values }),
    ...(stride > 1 && { isSampled: true }),
  }))
}

const PARTS_MAX = 10

/** A part with one value adds no state. */
export const mostValuesFirst = (counts: readonly ValueCount[]): ValueCount[] =>
  counts
    .filter(({ values }) => values > 1)
    .sort((a, b) => b.values - a.values || (a.part < b.part ? -1 : 1))
    .slice(0, PARTS_MAX)
