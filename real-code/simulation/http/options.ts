/** Checks the options of `httpService` and `request`. */
import { ModelError, unknownNameError } from '../../../kernel/index.js'
import { describeValue } from '../../../kernel/value/index.js'

export function expectKnownOptions(place: string, options: unknown, names: readonly string[]): void {
  if (typeof options !== 'object' || options === null)
    throw new ModelError(place, `expected an object of options (${names.join(', ')}), got ${describeValue(options)}`)
  const unknown = Object.keys(options).find((name) => !names.includes(name))
  if (unknown !== undefined) throw unknownNameError(place, 'an option', unknown, names)
}
