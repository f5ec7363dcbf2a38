/** Checks the options of a function whose result is not a role, a protocol or a property. */
import { type Callee, Declaration } from '../../kernel/guards/index.js'
import { ModelError } from '../../kernel/index.js'

/** Throws `ModelError` for an unknown option. */
export function checkCallOptions(callee: Callee, caller: string, given: unknown, known: readonly string[]): void {
  new Declaration(callee).checkOptions(caller, given, known)
}

/** Throws `ModelError` unless an option is a whole number of at least `least`. */
export function expectCount(caller: string, option: string, value: unknown, least: number): void {
  if (!Number.isInteger(value) || (value as number) < least)
    throw new ModelError(caller, `expected ${option} to be a whole number of at least ${least}, got ${value}`)
}
