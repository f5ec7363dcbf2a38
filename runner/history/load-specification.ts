/** Loads a user's sequential specification from a TypeScript file. */

import { showValue } from '../../checkers/history/index.js'
import type { Call, OperationSpecification, SequentialSpecification } from '../../checkers/index.js'
import { isBuiltInOperation } from '../../checkers/linearizability/index.js'
import { stringifyThrown } from '../../kernel/base/index.js'
import { importFile } from '../loading/load-model.js'
import { isTooLarge, UsageError } from '../platform/errors.js'

/** Throws `UsageError` unless the file exports exactly one specification. */
export async function loadSpecification(file: string): Promise<SequentialSpecification<unknown>> {
  const exported = Object.entries(await importFile(file, 'a file with a sequential specification'))
  const specifications = exported.filter((entry): entry is [string, SequentialSpecification<unknown>] =>
    isSpecification(entry[1]),
  )
  const [first] = specifications
  if (first && specifications.length === 1) return withErrorAttribution(first[1], file)
  const names = (specifications.length > 1 ? specifications : exported).map(([name]) => name).join(', ')
  throw new UsageError(
    `expected ${file} to export one sequential specification, got ${names || 'no exports'} (write: export const name = { name, initial, operations })`,
  )
}

/** Wraps each step so that its errors are attributed to the specification, not to the history or to Faultline. */
function withErrorAttribution<State>(
  specification: SequentialSpecification<State>,
  file: string,
): SequentialSpecification<State> {
  const { name, operations, stateKey } = specification
  const stepError = ({ f, input, output }: Call, got: string) => {
    const call = `${f} with input ${showValue(input)} and result ${output === undefined ? 'unknown' : showValue(output)}`
    const hint = output === undefined ? ' (output is undefined if a call failed, timed out or never returned)' : ''
    return new UsageError(`expected ${name} in ${file} to return a state or reject(why) for ${call}, got ${got}${hint}`)
  }
  const guard = (rules: OperationSpecification<State>): OperationSpecification<State> => ({
    ...rules,
    step: (state, call) => {
      let next: ReturnType<typeof rules.step>
      try {
        next = rules.step(state, call)
      } catch (error) {
        if (isTooLarge(error)) throw error
        throw stepError(call, `an error: ${error instanceof Error ? error.message : stringifyThrown(error)}`)
      }
      if (next instanceof Promise) throw stepError(call, 'a promise')
      if (next === undefined && stateKey === undefined) throw stepError(call, 'nothing')
      return next
    },
  })
  const all = Object.entries(operations).map(
    ([f, rules]) => [f, isBuiltInOperation(rules) ? rules : guard(rules)] as const,
  )
  return { ...specification, operations: Object.fromEntries(all) }
}

function isSpecification(value: unknown): value is SequentialSpecification<unknown> {
  if (typeof value !== 'object' || value === null) return false
  const { name, operations } = value as Partial<SequentialSpecification<unknown>>
  const isRule = (rule: unknown) => typeof (rule as { step?: unknown } | null)?.step === 'function'
  return typeof name === 'string' && typeof operations === 'object' && Object.values(operations).every(isRule)
}
