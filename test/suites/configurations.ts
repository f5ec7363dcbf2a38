/** Generates random configurations of a protocol from the declared values of its fields. */
import * as fc from 'fast-check'
import type { AnyProtocol } from '../../kernel/index.js'
import { type AnyField, configWith, samplesOf } from '../../kernel/vocabulary/fields.js'

/** One of `configs` with up to four fields changed. Fields without declared values take them from `configs` too. */
export function configurations(protocol: AnyProtocol, configs = protocol.definition.configs): fc.Arbitrary<object> {
  const { fields = {}, conflict } = protocol.definition
  const changes = fc.record(
    Object.fromEntries(
      Object.entries(fields).map(([name, field]) => [name, valuesOf(field, samplesOf(configs, name))]),
    ),
    { requiredKeys: [] },
  )
  return fc
    .tuple(
      fc.constantFrom(...Object.values(configs)),
      changes,
      fc.subarray(Object.keys(fields), { maxLength: Math.min(4, Object.keys(fields).length) }),
    )
    .map(([base, values, changed]) => ({
      ...base,
      ...Object.fromEntries(Object.entries(values).filter(([name]) => changed.includes(name))),
    }))
    .filter((config) => conflict?.(config as never) === undefined)
}

function valuesOf(field: AnyField, samples: readonly unknown[]): fc.Arbitrary<unknown> {
  if ('values' in field) return fc.constantFrom(...field.values)
  if ('least' in field) return fc.integer({ min: field.least, max: field.tried })
  if ('budgets' in field) {
    const budgets = Object.entries(field.budgets).map(([name, most]) => [name, fc.integer({ min: 0, max: most })])
    return fc.record(Object.fromEntries(budgets), { requiredKeys: [] })
  }
  return fc.constantFrom(...samples, ...(field.tried ?? []))
}

/** Validates a configuration. Throws if a field rejects its value. */
export const accepted = (protocol: AnyProtocol, config: object): object =>
  configWith(protocol.name, protocol.definition, config)
