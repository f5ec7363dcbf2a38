/**
 * Validates the values of a suite's own arbitraries. A misspelt name is a mistake in the suite: counting its scenarios as
 * rejected would let the others pass without the fault or operation that the user meant to test.
 */
import { type AnyProtocol, BUDGETS, ModelError, settingsToFields, unknownNameError } from '../../kernel/index.js'
import { findNonJson } from './json-values.js'

export type CustomPart = 'config' | 'faults' | 'workload'

/** Throws `ModelError` for a value that no configuration of the protocol could accept. */
export function validateCustomValue({ definition }: AnyProtocol, part: CustomPart, value: unknown): void {
  // As with `fc.option(…, { nil: undefined })`: this scenario keeps what the protocol declares.
  if (value === undefined || value === null) return
  const location = `scenarios.${part}`
  const expectKnown = (what: string, given: readonly string[], known: readonly string[]): void => {
    const unknown = given.find((name) => !known.includes(name))
    if (unknown !== undefined) throw unknownNameError(location, what, unknown, known)
  }
  // `--faults` can express an unlimited budget, and the cluster validates the numbers.
  const nonJson = part === 'faults' ? undefined : findNonJson(value, part)
  if (nonJson !== undefined) throw new ModelError(location, `expected JSON values, but ${nonJson}`)
  if (part === 'workload') {
    if (!Array.isArray(value) || !value.every(Array.isArray))
      throw new ModelError(location, 'expected one list of operations per client')
    const handled = Object.values(definition.roles).flatMap((role) => Object.keys(role.definition.invoke ?? {}))
    const invoked = value.flat().map((operation) => String(operation?.f))
    expectKnown('operations', invoked, [...new Set(handled)])
  } else if (typeof value !== 'object' || Array.isArray(value)) {
    throw new ModelError(location, `expected an object, got ${JSON.stringify(value)}`)
  } else if (part === 'faults') {
    expectKnown('faults and bounds', Object.keys(value), BUDGETS)
  } else {
    const { fields, configs } = definition
    const given = settingsToFields(fields, value)
    expectKnown('config fields', Object.keys(given), Object.keys(fields ?? Object.values(configs)[0]!))
    for (const [name, budgets] of Object.entries(given)) {
      const field = fields?.[name]
      if (field !== undefined && 'budgets' in field)
        expectKnown(`budgets of ${name}`, Object.keys(budgets ?? {}), Object.keys(field.budgets))
    }
  }
}
