/**
 * Shows the state of another view to calls of actions that are no steps of a search. Each field is taken from that view when it is
 * read, so a result that is memoised there depends on exactly those fields.
 *
 * It has its own layout, and so its own tables of values. Such a call therefore never takes an id from the search, whose checkpoint
 * could otherwise be resumed only by repeating it.
 */
import type { Func, Subset } from './domains.js'
import { type MachineLayout, WIDE } from './fields.js'
import type { PackedField, Variable } from './packed-field.js'
import { VariablesView } from './variables-view.js'

type Source = Readonly<Record<string, unknown>>

interface FieldOrigin {
  readonly variable: string
  /** Selects the value of the field from that of its variable. */
  readonly select: (value: unknown) => unknown
}

function selectorOf({ kind, keys, sets }: Variable, index: number): FieldOrigin['select'] {
  const key = keys[index]
  if (kind === 'subset-of') return (set) => (set as Subset<unknown>).has(key)
  if (kind !== 'each') return (value) => value
  if (sets === undefined) return (func) => (func as Func<unknown, unknown>).get(key)
  const [owner, element] = key as readonly [unknown, unknown]
  return (func) => (func as Func<unknown, Subset<unknown>>).get(owner).has(element)
}

export class MirroredView extends VariablesView {
  readonly #origins = new WeakMap<PackedField, FieldOrigin>()
  #source: Source = {}

  constructor(layout: MachineLayout, config: object) {
    super(layout, config)
    for (const variable of layout.variables)
      for (const [i, field] of variable.fields.entries())
        this.#origins.set(field, { variable: variable.name, select: selectorOf(variable, i) })
  }

  /** Shows the state of `variables` from now on. */
  mirror(variables: object): void {
    this.#source = variables as Source
    this.read.length = 0
  }

  /** A value without a domain is in its normal form already, so it needs an id only to be compared. */
  override valueOf(field: PackedField): unknown {
    return field.mask === WIDE ? this.#valueInSource(field) : super.valueOf(field)
  }

  override codeOf(field: PackedField): number {
    return field.codeOf(this.#valueInSource(field), this.location)
  }

  #valueInSource(field: PackedField): unknown {
    const { variable, select } = this.#origins.get(field)!
    if (!this.read.includes(field)) this.read.push(field)
    return select(this.#source[variable])
  }
}
