/** Generates and shrinks the value of a configuration field from its declaration. */
import * as fc from 'fast-check'
import type { AnyField } from '../../kernel/index.js'
import { isSameValue } from './config-patches.js'
import { isWorkloadField, smallerWorkloads } from './workloads.js'

type Budgets = Readonly<Record<string, number>>

/** `samples` are the field's values in the named configurations. Returns `undefined` if no value is known. */
export function fieldArbitrary(field: AnyField, samples: readonly unknown[]): fc.Arbitrary<unknown> | undefined {
  if ('values' in field) return fc.constantFrom(...field.values)
  if ('least' in field) return fc.integer({ min: field.least, max: field.tried })
  if ('budgets' in field) {
    const budgets = Object.entries(field.budgets).map(([name, max]) => [name, fc.integer({ min: 0, max })])
    return fc.record(Object.fromEntries(budgets), { requiredKeys: [], noNullPrototype: true })
  }
  const values = knownValues(field, samples)
  return values.length === 0 ? undefined : fc.constantFrom(...values)
}

export const knownValues = (field: AnyField, samples: readonly unknown[]): unknown[] => [
  ...samples,
  ...('tried' in field && Array.isArray(field.tried) ? field.tried : []),
]

/**
 * Shrinks numbers, budgets and workloads towards their minimum. Any other value shrinks to `initial`, its value in the
 * first configuration, which removes it from the printed `--config`. Each order is well-founded, so shrinking terminates.
 */
export function smallerValues(field: AnyField, value: unknown, initial: unknown): unknown[] {
  if (value === undefined) return []
  const unset = initial === undefined ? [undefined] : []
  if ('least' in field) return [...unset, ...smallerIntegers(value as number, field.least)]
  if ('budgets' in field) return [...unset, ...smallerBudgets(value as Budgets)]
  if (isWorkloadField(field, [value])) return smallerWorkloads(value as unknown[][])
  return isSameValue(value, initial) ? [] : [initial]
}

export function smallerIntegers(value: number, min: number): number[] {
  if (value <= min) return []
  if (!Number.isSafeInteger(value)) return [min]
  return [...fc.integer({ min, max: value }).shrink(value, undefined)].map((smaller) => smaller.value)
}

/** Removes a budget before lowering it: an absent `heal` or `resume` defaults to the budget of its fault, not to 0. */
function smallerBudgets(budgets: Budgets): Budgets[] {
  const entries = Object.entries(budgets)
  return [
    ...entries.map((_, i) => Object.fromEntries(entries.toSpliced(i, 1))),
    ...entries.flatMap(([name, limit]) => smallerIntegers(limit, 0).map((less) => ({ ...budgets, [name]: less }))),
  ]
}
