/** One entry of `processes`, validated, with its blocks flattened to a list of steps. */
import { describeValue } from '../../base/describe.js'
import { ModelError, type SourceLocation, unknownNameError } from '../../base/errors.js'
import { hasPlainPrototype } from '../../base/value.js'
import { withLocation } from '../../user-code/error-location.js'
import { type Declaration, declarationOf } from '../../user-code/source/declaration.js'
import { findMentioned } from '../../user-code/source/used-code.js'
import { describeAnyValueFlaw } from '../any-value.js'
import type { ErasedStep, ProcessTranslation } from '../erased-machine.js'

export type NamedValues = Readonly<Record<string, unknown>>

export interface DeclaredMachine {
  readonly name: string
  readonly declaration: Declaration
}

/** A step or a fault. */
export interface Instruction {
  /** The keys under which it is written, such as `steps`, `Backfill` and `Copy`. */
  readonly keys: readonly string[]
  /** Its name as an action, such as `migrator.Backfill.2.Copy`. A fault has only its own name. */
  readonly action: string
  /** See `ActionOrigin`. */
  readonly groups: readonly string[]
  readonly code: ErasedStep
  /** The labels of its group and of those around it, innermost first, each with its index in `positions`. */
  readonly scopes: readonly ReadonlyMap<string, number>[]
}

/** The values of the two variables of `position.ts`. */
export interface ProcessPosition {
  readonly label: string
  readonly offset: number
}

/** Dots and parentheses structure the name of an action. JavaScript would list a numeric key before the others. */
const NAME = /^[^\d.(][^.(]*$/

const isTable = (value: unknown): value is NamedValues =>
  typeof value === 'object' && value !== null && hasPlainPrototype(value)

export class FlatProcess {
  readonly ids: readonly unknown[]
  /** False for a single process, whose actions have no parameter. */
  readonly hasParameter: boolean
  readonly steps: Instruction[] = []
  /** The position of each step, followed by that of a finished process. */
  readonly positions: readonly ProcessPosition[]
  /** The outermost labels, including those of empty blocks. */
  readonly labels: readonly string[]
  readonly faults: readonly Instruction[]
  readonly locals: readonly string[]
  /** By outermost label, where it may wait forever. `undefined` stands for the default, which is its first step. */
  readonly #waits: ReadonlyMap<string, true | ErasedStep> | undefined
  readonly #declaration: Declaration | undefined
  readonly #initialLocals: unknown

  /** Throws `ModelError` for a malformed definition. */
  constructor(
    readonly machine: DeclaredMachine,
    readonly name: string,
    readonly definition: NamedValues,
  ) {
    this.#declaration = isTable(definition) ? declarationOf(definition) : undefined
    if (this.#declaration === undefined)
      throw this.error(['processes', name], `expected sequence(…), got ${describeValue(definition)}`)
    this.#checkName([], name)
    const { for: ids = [name], locals = {}, steps, faults = {} } = definition
    if (!Array.isArray(ids)) throw this.error(['for'], `expected an array of ids in for, got ${describeValue(ids)}`)
    this.ids = ids
    this.hasParameter = definition.for !== undefined
    this.#initialLocals = locals
    this.locals = Object.keys(ids.slice(0, 1).flatMap((id) => this.#listLocals(id))[0] ?? locals!)
    const scopes = [this.#flatten(steps, { keys: ['steps'], action: name, groups: [name], scopes: [] })]
    this.labels = Object.keys(steps!)
    const outermost = [...this.steps.map(({ keys }) => keys[1]!), 'done']
    this.positions = outermost.map((label, i) => ({ label, offset: i - outermost.indexOf(label) }))
    this.faults = this.#entriesOf(faults, ['faults']).map(([action, code]) => {
      const keys = ['faults', action]
      if (typeof code !== 'function')
        throw this.error(keys, `expected a function as ${action}, got ${describeValue(code)}`)
      return { keys, action, groups: [], code: code as ErasedStep, scopes }
    })
    this.#waits = definition.mayWait === undefined ? undefined : this.#readWaits(definition.mayWait)
  }

  /** Whether it may wait forever before the step at `index`. A function decides that by the state. */
  mayWaitAt(index: number): boolean | ErasedStep {
    return this.#waits === undefined ? index === 0 : (this.#waits.get(this.positions[index]!.label) ?? false)
  }

  /** The label of the first step, unless `mayWait` has replaced the default. */
  get defaultWait(): string | undefined {
    return this.#waits === undefined ? this.positions[0]!.label : undefined
  }

  /** The steps and blocks at which it may wait, by the names of their actions. */
  get allowedWaits(): ProcessTranslation['allowedWaits'] {
    if (this.#waits === undefined)
      return this.steps.slice(0, 1).map(({ action }) => ({ step: action, isConditional: false }))
    return [...this.#waits].map(([label, when]) => ({ step: `${this.name}.${label}`, isConditional: when !== true }))
  }

  get hasBlocks(): boolean {
    return this.positions.some(({ offset }) => offset > 0)
  }

  /** Returns the locals with which a process may start. This calls the user's code, so the caller supplies the guards. */
  initialLocalsOf(id: unknown): NamedValues[] {
    const options = this.#listLocals(id)
    for (const locals of options) {
      const names = Object.keys(locals)
      if (names.length !== this.locals.length || !names.every((name) => this.locals.includes(name)))
        throw this.error(
          ['locals'],
          `expected the same locals (${this.locals.join(', ')}) in every case, got ${names.join(', ') || 'none'}`,
        )
    }
    return options
  }

  /** Throws `ModelError` if a local cannot hold its initial value. */
  checkValues(locals: NamedValues): void {
    for (const [name, value] of Object.entries(locals)) {
      const problem = describeAnyValueFlaw(name, value, () => false)
      if (problem !== undefined) throw this.error(['locals', name], problem)
    }
  }

  /** Finds a key of the definition, or a string below it. If a helper is given the definition, only the call of `machine` leads there. */
  locate(keys: readonly string[], text?: string): SourceLocation | undefined {
    return findMentioned([this.#declaration, this.machine.declaration], keys, text)
  }

  error(keys: readonly string[], problem: string): ModelError {
    return withLocation(new ModelError(`${this.machine.name}: ${this.name}`, problem), () => this.locate(keys))
  }

  /** Returns the index in `positions` to which a `goto` leads, if it leads anywhere. */
  targetOf({ scopes }: Instruction, goto: string): number | undefined {
    if (goto === 'start') return 0
    return goto === 'done' ? this.steps.length : scopes.find((labels) => labels.has(goto))?.get(goto)
  }

  unknownTargetError({ keys, action, scopes }: Instruction, goto: unknown): ModelError {
    const got = typeof goto === 'string' ? goto : describeValue(goto)
    const known = new Set([...scopes.flatMap((labels) => [...labels.keys()]), 'start', 'done'])
    const error = unknownNameError(`${this.machine.name}: ${action}`, 'goto to name a label', got, [...known])
    return withLocation(error, () => this.locate(keys, got))
  }

  #readWaits(given: unknown): Map<string, true | ErasedStep> {
    if (!isTable(given))
      throw this.error(['mayWait'], `expected labels in mayWait, as in { Poll: true }, got ${describeValue(given)}`)
    const waits = new Map<string, true | ErasedStep>()
    for (const [label, when = false] of Object.entries(given)) {
      const keys = ['mayWait', label]
      if (!this.labels.includes(label)) {
        const place = `${this.machine.name}: ${this.name}`
        const error = unknownNameError(place, 'mayWait to name a label outside blocks', label, this.labels)
        throw withLocation(error, () => this.locate(keys))
      }
      if (typeof when !== 'boolean' && typeof when !== 'function')
        throw this.error(keys, `expected true, false or a function as ${label} in mayWait, got ${describeValue(when)}`)
      if (when !== false) waits.set(label, when as true | ErasedStep)
    }
    return waits
  }

  #listLocals(id: unknown): NamedValues[] {
    const given = this.#initialLocals
    const options: unknown[] = typeof given === 'function' ? [given(id)].flat() : [given]
    if (options.length > 0 && options.every(isTable)) return options
    const got = options.length === 0 ? 'an empty list' : describeValue(options.find((each) => !isTable(each)))
    throw this.error(['locals'], `expected initial values such as { tries: 0 } in locals, got ${got}`)
  }

  /** Appends the steps of one group, and returns its labels. */
  #flatten(group: unknown, outer: Omit<Instruction, 'code'>): ReadonlyMap<string, number> {
    const labels = new Map<string, number>()
    const scopes = [labels, ...outer.scopes]
    for (const [label, step] of this.#entriesOf(group, outer.keys)) {
      const [keys, action] = [[...outer.keys, label], `${outer.action}.${label}`]
      labels.set(label, this.steps.length)
      if (typeof step === 'function')
        this.steps.push({ keys, action, groups: outer.groups, code: step as ErasedStep, scopes })
      else if (!Array.isArray(step))
        throw this.error(
          keys,
          `expected a function or a list of groups of steps as ${label}, got ${describeValue(step)}`,
        )
      else
        for (const [i, inner] of step.entries()) {
          const numbered = step.length > 1 ? `${action}.${i + 1}` : action
          this.#flatten(inner, { keys, action: numbered, groups: [...outer.groups, action], scopes })
        }
    }
    return labels
  }

  #entriesOf(table: unknown, keys: readonly string[]): [string, unknown][] {
    if (!isTable(table))
      throw this.error(keys, `expected functions by name in ${keys.at(-1)}, got ${describeValue(table)}`)
    const entries = Object.entries(table)
    for (const [name] of entries) this.#checkName([...keys, name], name)
    return entries
  }

  #checkName(keys: readonly string[], name: string): void {
    if (/^\d+$/.test(name) && keys.length > 0)
      throw this.error(keys, `expected a name, got the number ${name}; give a block a label instead of spreading it`)
    if (!NAME.test(name))
      throw this.error(keys, `expected a name without a dot, a parenthesis or a leading digit, got '${name}'`)
    if (keys[0] === 'steps' && (name === 'start' || name === 'done'))
      throw this.error(keys, `expected another label than ${name}, which has its own meaning after goto`)
  }
}
