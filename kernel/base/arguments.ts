/** Validates the names and options that public functions are given, since the caller may never have been type-checked. */
import { noSuchName, shownNames, unknownOptionText } from './nearest.js'
import { ArgumentError } from './usage-error.js'

/** Ignores case, the separator of words, and the colon of an EDN keyword. */
export const normalizeName = (name: string): string =>
  name.trim().toLowerCase().replace(/^:/, '').replaceAll(/[ _]/g, '-')

export function describeArgument(given: unknown): string {
  if (typeof given === 'string') return `'${given}'`
  if (typeof given === 'function') return 'a function'
  if (typeof given !== 'object' || given === null) return String(given)
  return Array.isArray(given) ? 'a list' : 'an object'
}

/**
 * Returns the known name that `given` stands for. `resolve` accepts other spellings.
 * @throws UsageError that offers the nearest name
 */
export function knownName<Name extends string>(
  kind: string,
  given: unknown,
  known: readonly Name[],
  resolve: (name: string) => string | undefined = (name) => name,
): Name {
  if (known.includes(given as Name)) return given as Name
  if (typeof given !== 'string')
    throw new ArgumentError(`expected the name of the ${kind} (${shownNames(known)}), got ${describeArgument(given)}`)
  const resolved = resolve(given) as Name
  if (known.includes(resolved)) return resolved
  throw new ArgumentError(noSuchName(kind, given, known))
}

/** For each option, the names that it may have as its value, or 0 if it is not a name. The compiler rejects a missing option. */
export type OptionShape<Options> = {
  readonly [Key in keyof Options]-?: 0 | readonly Extract<Options[Key], string>[]
}

/** @throws UsageError for an unknown option, or if the value of an option is an unknown name */
export function checkOptionNames<Options>(
  caller: string,
  given: Options | undefined,
  shape: OptionShape<NoInfer<Options>>,
): void {
  if (given === undefined || given === null) return
  if (typeof given !== 'object')
    throw new ArgumentError(`${caller}: expected an object of options, got ${describeArgument(given)}`)
  const choices: Readonly<Record<string, 0 | readonly string[]>> = shape
  for (const [key, value] of Object.entries(given)) {
    if (value === undefined) continue
    const names = Object.hasOwn(choices, key) ? choices[key] : undefined
    if (names && value !== null && !names.includes(value))
      throw new ArgumentError(
        noSuchName('value', String(value), names, { where: `for the option ${key} of ${caller}` }),
      )
    if (names === undefined) throw new ArgumentError(`${caller}: ${unknownOptionText(key, Object.keys(choices))}`)
  }
}
