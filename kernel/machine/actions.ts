/** Lists the actions of a machine, with one instance for each combination of `forSome` parameters. */

import { describeValue } from '../base/describe.js'
import { ModelError } from '../base/errors.js'
import { canonicalText, toJson } from '../base/json.js'
import { callDefinition } from './definition-errors.js'
import type { ActionOrigin, ErasedAction, ErasedMachine, ErasedStep, ProcessTranslation } from './erased-machine.js'
import type { AnyMachine } from './machine.js'

/** An action with its quantified parameters bound. */
export interface ActionInstance {
  readonly action: string
  /**
   * Identifies the instance in traces, as in `Prepare(rm1)` or `Move(["a","b"], 2)`. A string parameter is written as
   * it is, and any other as canonical JSON.
   */
  readonly label: string
  readonly place: string
  /** @internal The values that `forSome` chose, outermost first. */
  readonly parameters: readonly unknown[]
  readonly step: ErasedStep
  /** @internal Absent for a plain action. */
  readonly origin?: ActionOrigin | undefined
}

/** Returns `undefined` if the machine has no processes. */
export function translationOf(machine: AnyMachine, config: object): ProcessTranslation | undefined {
  return callDefinition(machine, 'processes', ['processes'], () => machine.definition.translation?.(config as never))
}

export function actionsOf(machine: AnyMachine, config: object): Readonly<Record<string, ErasedAction>> {
  // An error in the processes is reported as theirs.
  translationOf(machine, config)
  return callDefinition(machine, 'actions', ['actions'], () => machine.definition.actions(config as never))
}

export function actionInstancesOf(machine: AnyMachine, config: object): ActionInstance[] {
  const translation = translationOf(machine, config)
  const expand = (action: string, given: ErasedAction, chosen: readonly unknown[]): ActionInstance[] => {
    const label = labelOf(action, chosen)
    const place = `${machine.name}: ${label}`
    if (typeof given === 'function')
      return [{ action, label, place, parameters: chosen, step: given, origin: translation?.originOf(action, chosen) }]
    const keys = ['actions', action]
    const values = callDefinition(machine, label, keys, () => {
      if (Array.isArray(given?.values)) return given.values
      throw new ModelError(
        place,
        typeof given?.body === 'function'
          ? `expected an array of values in forSome, got ${describeValue(given.values)}`
          : `expected a function or forSome(…), got ${String(given)}`,
      )
    })
    return values.flatMap((value) => {
      const bound = [...chosen, value]
      const body = callDefinition(machine, labelOf(action, bound), keys, () => given.body(value as never))
      return expand(action, body, bound)
    })
  }
  return Object.entries(actionsOf(machine, config)).flatMap(([action, given]) => expand(action, given, []))
}

const labelOf = (action: string, chosen: readonly unknown[]): string =>
  chosen.length === 0 ? action : `${action}(${chosen.map(textOf).join(', ')})`

const textOf = (value: unknown): string => (typeof value === 'string' ? value : canonicalText(toJson(value)))

/** Returns the action with `wrap` applied to the function of each instance. */
const wrapSteps = (action: ErasedAction, wrap: (step: ErasedStep) => ErasedStep): ErasedAction =>
  typeof action === 'function'
    ? wrap(action)
    : { values: action.values, body: (value) => wrapSteps(action.body(value), wrap) }

export const wrapActions =
  (
    actions: ErasedMachine['actions'],
    wrap: (step: ErasedStep, action: string) => ErasedStep,
  ): ErasedMachine['actions'] =>
  (config) =>
    Object.fromEntries(
      Object.entries(actions(config)).map(([name, action]) => [name, wrapSteps(action, (step) => wrap(step, name))]),
    )
