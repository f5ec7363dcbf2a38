/**
 * Shows actions the state that a property is looking at. Each field is fetched from the property's variables when it is read, so
 * the property depends on exactly those fields.
 *
 * The view has its own layout, and so its own tables of values. A trial call of an action therefore never takes an id from the
 * search, whose checkpoints stay valid with other properties.
 */
import type { Func, Subset } from '../domains.js'
import type { MachineLayout } from '../fields.js'
import type { PackedField, Variable } from '../packed-field.js'
import { VariablesView } from '../variables-view.js'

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
  readonly #variablesRead = new Set<string>()
  #source: Source = {}

  constructor(layout: MachineLayout, config: object) {
    super(layout, config)
    for (const variable of layout.variables)
      for (const [i, field] of variable.fields.entries())
        this.#origins.set(field, { variable: variable.name, select: selectorOf(variable, i) })
  }

  /** Runs `act` while this view shows `variables`. */
  showing<T>(variables: object, act: () => T): T {
    this.#source = variables as Source
    this.#variablesRead.clear()
    const result = act()
    // The guards credited the reads to the actions. Vacuity is judged by what they credit to the property.
    for (const name of this.#variablesRead) Reflect.get(variables, name)
    return result
  }

  override codeOf(field: PackedField): number {
    const { variable, select } = this.#origins.get(field)!
    if (!this.read.includes(field)) this.read.push(field)
    this.#variablesRead.add(variable)
    return field.codeOf(select(this.#source[variable]), this.location)
  }
}
