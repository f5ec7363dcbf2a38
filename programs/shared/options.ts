/** Checks the options of a function whose result is not a role, a protocol or a property, and so carries no warnings. */
import { warnCaller } from '../../kernel/base/index.js'
import { type Callee, Declaration } from '../../kernel/guards/index.js'
import { ModelError } from '../../kernel/index.js'

/** Throws `ModelError` for a misspelt option, and warns of any other unknown one. */
export function checkCallOptions(callee: Callee, caller: string, given: unknown, known: readonly string[]): void {
  for (const { message } of new Declaration(callee).checkOptions(caller, given, known).warnings) warnCaller(message)
}

/** Throws `ModelError` unless an option is a whole number of at least `least`. */
export function expectCount(caller: string, option: string, value: unknown, least: number): void {
  if (!Number.isInteger(value) || (value as number) < least)
    throw new ModelError(caller, `expected ${option} to be a whole number of at least ${least}, got ${value}`)
}
