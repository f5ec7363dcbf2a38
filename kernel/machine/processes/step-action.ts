/** Turns the steps and faults of one process into actions, which test and advance its position. */

import { ModelError, unknownNameError } from '../../base/errors.js'
import { canonicalText, toJson } from '../../base/json.js'
import { suggestName } from '../../base/nearest.js'
import { UsageError } from '../../base/usage-error.js'
import { defineInspection } from '../../guards/inspection.js'
import { createTrapPrototype } from '../../guards/unknown-fields.js'
import { withLocation } from '../../user-code/error-location.js'
import { type Callee, captureStack, findUserCaller } from '../../user-code/location.js'
import { inspectUnguarded } from '../../user-code/scope.js'
import { isRoutineName } from '../../user-code/shapes.js'
import type { Func } from '../domains.js'
import type { ErasedStep, UnfinishedProcess } from '../erased-machine.js'
import { BLOCK_VARIABLE, LABEL_VARIABLE } from './position.js'
import type { FlatProcess, Instruction, NamedValues } from './process.js'

/** The variables of a state. Those that processes add are functions of their ids, and only those are used here. */
type StateVariables = Readonly<Record<string, Func<unknown, unknown>>>

export interface ProcessSurroundings {
  readonly processes: readonly FlatProcess[]
  /** The variables that the user declared. */
  readonly shared: readonly string[]
}

const WRITTEN = Symbol.for('faultline.written-result')

/** Returns what the user's function returned in a call of an action. Explanations look for that value in the code that ran. */
export const writtenResultOf = (result: unknown): unknown =>
  (result as { [WRITTEN]?: unknown } | undefined)?.[WRITTEN] ?? result

/** What the action of one step or fault of one process was generated from. */
export interface GeneratedAction {
  readonly process: FlatProcess
  readonly self: unknown
  readonly instruction: Instruction
  /** The index of the step in its process. A fault has none. */
  readonly index: number | undefined
  /** Generates the action again from other code. A step may also be given another index. */
  rebuild(code: ErasedStep, index?: number): ErasedStep
}

const GENERATED = Symbol.for('faultline.generated-action')

/** Returns `undefined` for a plain action. */
export const generatedActionOf = (action: ErasedStep): GeneratedAction | undefined =>
  (action as { [GENERATED]?: GeneratedAction })[GENERATED]

/** Whether an action is a step of a process that is at another label. It reads only what the action itself reads first. */
export function isAtOtherLabel(action: ErasedStep, variables: object): boolean {
  const generated = generatedActionOf(action)
  if (generated?.index === undefined) return false
  const { process, self, index } = generated
  return (variables as StateVariables)[LABEL_VARIABLE]!.get(self) !== process.positions[index]!.label
}

export class ProcessActions {
  /** A system shows all of its states through the same few objects. */
  readonly #states = new WeakMap<StateVariables, object>()
  readonly #hasBlocks: boolean

  constructor(
    private readonly process: FlatProcess,
    private readonly self: unknown,
    private readonly surroundings: ProcessSurroundings,
  ) {
    this.#hasBlocks = process.hasBlocks
  }

  step(index: number, step = this.process.steps[index]!): ErasedStep {
    const { label, offset } = this.process.positions[index]!
    const action = (variables: StateVariables): unknown =>
      variables[LABEL_VARIABLE]!.get(this.self) === label &&
      (!this.#hasBlocks || variables[BLOCK_VARIABLE]!.get(this.self) === offset) &&
      this.#take(step, variables, index + 1)
    return this.#withOrigin(action, step, index)
  }

  fault(fault: Instruction): ErasedStep {
    const action = (variables: StateVariables): unknown =>
      variables[LABEL_VARIABLE]!.get(this.self) !== 'done' && this.#take(fault, variables, undefined)
    return this.#withOrigin(action, fault, undefined)
  }

  /** Returns `undefined` if the process is done. */
  unfinishedIn(variables: StateVariables): UnfinishedProcess | undefined {
    const { process, self } = this
    const label = variables[LABEL_VARIABLE]!.get(self) as string
    if (label === 'done') return undefined
    const offset = this.#hasBlocks ? (variables[BLOCK_VARIABLE]!.get(self) as number) : 0
    const index = process.positions.findIndex((position) => position.label === label) + offset
    const when = process.mayWaitAt(index)
    const id = typeof self === 'string' ? self : canonicalText(toJson(self))
    return {
      process: process.name,
      name: process.hasParameter ? `${process.name}(${id})` : process.name,
      step: process.steps[index]!.action.slice(process.name.length + 1),
      label,
      defaultWait: process.defaultWait,
      mayWait: (shown: StateVariables) => (typeof when === 'boolean' ? when : when(this.#stateOf(shown) as never)),
      locate: () => process.locate(['mayWait', label]),
    }
  }

  #withOrigin(action: ErasedStep, instruction: Instruction, index: number | undefined): ErasedStep {
    const rebuild = (code: ErasedStep, place = index): ErasedStep =>
      place === undefined ? this.fault({ ...instruction, code }) : this.step(place, { ...instruction, code })
    const origin: GeneratedAction = { process: this.process, self: this.self, instruction, index, rebuild }
    return Object.assign(action, { [GENERATED]: origin })
  }

  /** `following` is the position after a step without `goto`, and `undefined` for a fault. */
  #take(instruction: Instruction, variables: StateVariables, following: number | undefined): unknown {
    const result = instruction.code(this.#stateOf(variables) as never)
    if (result === false) return false
    const outcomes = (Array.isArray(result) ? result : [result]).flatMap((outcome) => {
      // The machine refuses anything else, as it does for a plain action.
      if (!isOutcome(outcome)) return [outcome]
      const { goto, ...changes } = outcome
      const target = goto === undefined ? (following ?? 0) : this.process.targetOf(instruction, goto as string)
      if (target === undefined) throw this.process.unknownTargetError(instruction, goto)
      const isReset = following === undefined || goto === 'start'
      return (isReset ? this.process.initialLocalsOf(this.self) : [{}]).map((initial) =>
        this.#nextValues(instruction, variables, { ...initial, ...changes }, target),
      )
    })
    return Object.assign(outcomes, { [WRITTEN]: result })
  }

  #nextValues(instruction: Instruction, variables: StateVariables, changes: NamedValues, target: number): NamedValues {
    const { process, self } = this
    const { label, offset } = process.positions[target]!
    const next: Record<string, unknown> = { [LABEL_VARIABLE]: variables[LABEL_VARIABLE]!.set(self, label) }
    if (this.#hasBlocks) next[BLOCK_VARIABLE] = variables[BLOCK_VARIABLE]!.set(self, offset)
    for (const [name, value] of Object.entries(changes))
      if (process.locals.includes(name)) next[name] = variables[name]!.set(self, value)
      else if (this.surroundings.shared.includes(name)) next[name] = value
      else throw this.#unassignableError(instruction, name)
    return next
  }

  #unassignableError({ action, keys }: Instruction, name: string): ModelError {
    const { process, surroundings } = this
    const place = `${process.machine.name}: ${action}`
    const error =
      name === LABEL_VARIABLE
        ? new ModelError(place, 'expected goto, got a new value of at')
        : unknownNameError(place, 'a variable or a local', name, [...surroundings.shared, ...process.locals])
    return withLocation(error, () => process.locate([...keys, name]))
  }

  #stateOf(variables: StateVariables): object {
    return this.#states.getOrInsertComputed(variables, () => this.#stateOver(variables))
  }

  /** Every member is read lazily, so that a result is memoised only on what it depends on. */
  #stateOver(variables: StateVariables): object {
    const state: object = Object.create(UNKNOWN_NAMES)
    const define = (name: string, get: () => unknown): object =>
      Object.defineProperty(state, name, { enumerable: true, get })
    for (const name of ['config', ...this.surroundings.shared]) define(name, () => variables[name])
    for (const name of this.process.locals) define(name, () => variables[name]!.get(this.self))
    const at = Object.freeze({
      get: (id: unknown) => variables[LABEL_VARIABLE]!.get(id),
      of: (sequence: unknown, id?: unknown) => variables[LABEL_VARIABLE]!.get(this.#idIn(sequence, id)),
      get keys() {
        return variables[LABEL_VARIABLE]!.keys
      },
    })
    define(LABEL_VARIABLE, () => at)
    define('self', () => this.self)
    return Object.freeze(state)
  }

  /** Returns the process that the arguments of `at.of` name. */
  #idIn(sequence: unknown, id: unknown): unknown {
    const named = this.surroundings.processes.filter(({ definition }) => definition === sequence)
    if (named.length === 0)
      throw new UsageError('expected at.of to be given a sequence that `processes` returns; for an id, use at.get')
    const ids = named.flatMap((each) => each.ids)
    if (id !== undefined || ids.length === 1) return id ?? ids[0]
    throw new UsageError(`expected an id of ${named[0]!.name} as the second argument of at.of, got none`)
  }
}

/** An object with `config` is the whole state, which the step has spread into its result. */
export const isOutcome = (value: unknown): value is NamedValues =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  !(value instanceof Promise) &&
  !Object.hasOwn(value, 'config')

/** A missing name is refused even if the file declares it elsewhere, as it does the local of another process. */
function refuseUnknownName(state: object, name: string, hook: Callee): void {
  if (isRoutineName(name)) return
  inspectUnguarded((scope) => {
    const location = findUserCaller(captureStack(hook, 1))
    const advice = suggestName(name, Object.keys(state))
    if (location !== undefined)
      scope.refuse(`it reads ${name}, which is neither a variable nor a local of this process; ${advice}`, location)
  })
}

const UNKNOWN_NAMES = /* @__PURE__ */ (() => {
  const prototype = createTrapPrototype(refuseUnknownName)
  defineInspection(prototype, (state: object) => ['', { ...state }])
  return prototype
})()
