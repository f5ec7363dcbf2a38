/** Sets up the constraint of a machine, and refuses one of the wrong form. */
import { describeValue } from '../base/describe.js'
import { ModelError } from '../base/errors.js'
import { atEntry, callDefinition } from './definition-errors.js'
import type { AnyMachine } from './machine.js'

const EXPECTED_FORM =
  'expected a function of the configuration that returns a predicate, as in `constraint: () => ({ count }) => count <= 3`'

export function constraintOf(machine: AnyMachine, config: object): ((variables: never) => boolean) | undefined {
  const refusal = (problem: string): ModelError =>
    atEntry(machine, ['constraint'], new ModelError(`${machine.name}: constraint`, problem))
  const constraint = callDefinition(machine, 'constraint', ['constraint'], () =>
    machine.definition.constraint?.(config as never),
  )
  if (constraint === undefined) return undefined
  if (typeof constraint !== 'function') throw refusal(`${EXPECTED_FORM}, but it returned ${describeValue(constraint)}`)
  return (variables) => {
    const answer: unknown = constraint(variables)
    if (typeof answer === 'boolean') return answer
    throw refusal(`expected true or false, got ${describeValue(answer)}`)
  }
}
