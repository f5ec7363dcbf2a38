/** Enumerates the initial states of a machine. */

import { describeValue } from '../base/describe.js'
import { ModelError, unknownNameError } from '../base/errors.js'
import { forEachChoice, type Write, writesOf } from './assignments.js'
import type { MachineLayout } from './fields.js'
import type { EmitWords } from './outcomes.js'

/** Converts one result of `init`. Throws `ModelError` unless it gives every variable a value of its domain. */
export function initialWritesOf({ variables }: MachineLayout, given: unknown, location: string): Write[] {
  if (typeof given !== 'object' || given === null)
    throw new ModelError(location, `expected initial values such as { x: 0 }, got ${describeValue(given)}`)
  const names = variables.map(({ name }) => name)
  const unknown = Object.keys(given).find((name) => !names.includes(name))
  if (unknown !== undefined) throw unknownNameError(location, 'the variables', unknown, names)
  return variables.flatMap((variable) => {
    const value: unknown = Reflect.get(given, variable.name)
    if (value === undefined) throw new ModelError(location, `expected an initial value of ${variable.name}, got none`)
    return writesOf(variable, value, location)
  })
}

/** Emits every state that matches these writes, in the order of the variables and their domains. */
export function emitInitialStates(layout: MachineLayout, writes: readonly Write[], emit: EmitWords): void {
  const words = new Int32Array(layout.length)
  forEachChoice(writes, (chosen) => {
    words.fill(0)
    for (const { field, code, spread } of chosen) {
      words[field.word]! |= code << field.shift
      for (let i = 0; spread !== undefined && i < spread.words.length; i += 3)
        words[spread.words[i]!] = spread.words[i + 2]!
    }
    emit(words, words.length)
  })
}
