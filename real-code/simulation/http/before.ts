/** The option `before`: the requests and the SQL that prepare the state in which the clients begin. */
import { ModelError, unknownNameError } from '../../../kernel/index.js'
import { describeValue } from '../../../kernel/value/index.js'
import { type RequestReceivers, receiverOfRequest } from './addressing.js'
import { type HttpOperation, isRequestLine } from './request.js'
import { placeholdersIn } from './saved-values.js'

/** A request, or SQL. `at` names the database if there are several. */
export type BeforeStep = HttpOperation | string | { readonly sql: string; readonly at?: string }

/** `to` is a role or a node. */
export type AddressedStep = (HttpOperation | { readonly sql: string }) & { readonly to: string }

const isRequestStep = (step: unknown): step is HttpOperation => isRequestLine(Object(step).f)

export function expectBeforeSteps(place: string, given: unknown): readonly BeforeStep[] {
  const isStep = (step: unknown) => isRequestStep(step) || typeof (Object(step).sql ?? step) === 'string'
  const wrong = Array.isArray(given) ? given.filter((step) => !isStep(step)) : [given]
  if (wrong.length > 0)
    throw new ModelError(
      place,
      `expected before to be one list of requests and SQL, such as [request('POST /users'), 'update users set admin = true'], got ${describeValue(wrong[0])}`,
    )
  return given as BeforeStep[]
}

export const namesSavedBy = (steps: readonly BeforeStep[]): string[] =>
  steps.filter(isRequestStep).flatMap(({ value }) => Object.keys(value?.save ?? {}))

/** `databases` are the nodes that run PostgreSQL. */
export function addressBeforeSteps(
  place: string,
  steps: readonly BeforeStep[],
  receivers: RequestReceivers,
  databases: readonly string[],
): AddressedStep[] {
  return steps.map((step, i) => {
    if (isRequestStep(step)) {
      const saved = namesSavedBy(steps.slice(0, i))
      const unknown = placeholdersIn([step.f, step.value?.headers]).find((name) => !saved.includes(name))
      if (unknown !== undefined)
        throw new ModelError(
          place,
          `${step.f} uses {{${unknown}}}, which no earlier request of before saves; add save: { ${unknown}: 'body.${unknown}' } to one`,
        )
      return { ...step, to: receiverOfRequest(place, step, receivers) }
    }
    const { sql, at = databases.length === 1 ? databases[0] : undefined } =
      typeof step === 'string' ? { sql: step } : step
    if (databases.length === 0)
      throw new ModelError(
        place,
        'expected a role that runs the SQL of before, got none: add roles: { db: postgres() }',
      )
    if (at === undefined)
      throw new ModelError(
        place,
        `${databases.join(' and ')} run SQL, so that of before must name its database: { sql, at: '${databases[0]}' }`,
      )
    if (!databases.includes(at)) throw unknownNameError(place, 'the SQL of before to be at a database', at, databases)
    return { sql, to: at }
  })
}
