/** The option `checks.expectedFailures` of simulations and implementations. */
import { ModelError } from '../../kernel/index.js'
import { perConfig } from '../../kernel/system/index.js'
import { describeValue } from '../../kernel/value/index.js'

/**
 * Returns the option as a function of the configuration.
 * @throws ModelError unless it gives a list of names for each of `configs`
 */
export function expectedFailuresOf(
  name: string,
  option: unknown,
  configs: Readonly<Record<string, unknown>>,
): (config: unknown) => readonly string[] {
  const resolve = (config: unknown): readonly string[] => {
    const names = perConfig<unknown>(name, 'checks.expectedFailures', option as never, config as never) ?? []
    if (Array.isArray(names) && names.every((each) => typeof each === 'string')) return names
    throw new ModelError(
      name,
      `expected checks.expectedFailures to be a list of names, such as ['refund'], got ${describeValue(names)}`,
    )
  }
  for (const config of Object.values(configs)) resolve(config)
  return resolve
}
