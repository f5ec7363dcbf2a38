/** Validates the options of the built-in specifications, and what is passed as a specification. */
import { ArgumentError, describeArgument } from '../../../kernel/base/index.js'
import type { SequentialSpecification } from './specification.js'

/** Every specification of an object with a value accepts these, so that one set of options serves any of them. */
export const VALUE_OPTIONS = { initial: 0, nil: ['absent', 'wildcard'], failedCas: ['ignored', 'constrains'] } as const

/** Throws `UsageError` for what may be passed in place of a specification: its name, its factory, or a failed look-up. */
export function expectSpecification<State>(caller: string, given: SequentialSpecification<State>): void {
  if (typeof given?.operations !== 'object')
    throw new ArgumentError(
      `${caller}: expected a specification, such as register() or specificationNamed('cas-register'), got ${describeArgument(given)}`,
    )
}
