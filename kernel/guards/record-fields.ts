/**
 * Reads the fields of a Record from Immutable's own array of values. Its `get` takes several look-ups, which would each set off
 * a hook while a property runs. A class without a table, as in a version of Immutable with other internals, is read by `get`.
 */
import type { FieldReads, GuardScope } from '../user-code/scope.js'

/** Immutable keeps up to this many values of a Record in one array, and any more in a tree. */
export const FLAT_FIELDS_MAX = 32

export interface RecordValues {
  /** A List of the values by index, with `undefined` for a default. */
  readonly _values: { readonly _tail?: { readonly array: readonly unknown[] } | undefined }
}

/** The method of Map is hooked while a property runs. */
const { get: getUnhooked } = Map.prototype

/** The fields of one Record class. */
export class FieldTable {
  readonly #indices: ReadonlyMap<string, number>
  readonly #defaults: readonly unknown[]
  /** By index, the reads to which the field was last added. */
  readonly #notedIn: (FieldReads | undefined)[]

  constructor(
    readonly names: readonly string[],
    defaults: Readonly<Record<string, unknown>>,
  ) {
    this.#indices = new Map(names.map((name, index) => [name, index]))
    this.#defaults = names.map((name) => defaults[name])
    this.#notedIn = names.map(() => undefined)
  }

  indexOf(name: string): number | undefined {
    return getUnhooked.call(this.#indices, name)
  }

  /** Returns a field of a Record of this class, and notes the read if `scope` is that of a property. */
  read(record: RecordValues, index: number, scope: GuardScope | undefined): unknown {
    if (scope?.reads !== undefined && this.#notedIn[index] !== scope.reads) {
      this.#notedIn[index] = scope.reads
      scope.noteRead(this.names, this.names[index]!)
    }
    const value = record._values._tail?.array[index]
    return value === undefined ? this.#defaults[index] : value
  }
}

/** Whether a table reads the same values as `get` from the smallest and the largest class that has one. */
export function hasFlatValues(createClass: (defaults: object) => () => ProbedRecord): boolean {
  return [1, FLAT_FIELDS_MAX].every((size) => {
    const names = Array.from({ length: size }, (_, index) => `field${index}`)
    const defaults = Object.fromEntries(names.map((name) => [name, name]))
    const table = new FieldTable(names, defaults)
    const initial = createClass(defaults)()
    const filled = names.reduce((record, name, index) => record.set(name, index), initial)
    const agrees = (record: ProbedRecord): boolean =>
      record._values !== undefined &&
      record._defaultValues === defaults &&
      names.every((name, index) => table.read(record as RecordValues, index, undefined) === record.get(name))
    return [initial, filled, filled.set(names[0]!, undefined)].every(agrees)
  })
}

interface ProbedRecord extends Partial<RecordValues> {
  readonly _defaultValues?: unknown
  get(field: string): unknown
  set(field: string, value: unknown): ProbedRecord
}
