/** Decides which nodes receive the requests of a workload. */
import { ModelError, unknownNameError } from '../../../kernel/index.js'
import { CLIENTS_ROLE } from './client-role.js'
import type { HttpOperation } from './request.js'
import { placeholdersIn } from './saved-values.js'

type AddressedRequest = HttpOperation & { readonly at?: unknown }

export const savesValues = ({ value }: HttpOperation): boolean => value?.save !== undefined

/**
 * `servers` has the nodes of each role that serves HTTP, and `preferred` names the roles that may receive a request without
 * `at`. `client` holds all requests of its client.
 */
export function addressRequest(
  place: string,
  operation: AddressedRequest,
  client: readonly HttpOperation[],
  servers: Readonly<Record<string, readonly string[]>>,
  preferred: readonly string[],
): object {
  const { f, value: { body, headers } = {}, at = preferred.length === 1 ? preferred[0] : undefined } = operation
  if (at === undefined && preferred.length === 0)
    throw new ModelError(
      place,
      `expected a role that serves ${f}, got none: add roles: { api: httpService({ entry }) }`,
    )
  if (at === undefined)
    throw new ModelError(
      place,
      `${preferred.join(' and ')} serve HTTP, so ${f} must name its receiver: request('${f}', { at: '${preferred[0]}' })`,
    )
  const names = [...new Set(Object.entries(servers).flat(2))]
  if (typeof at !== 'string' || !names.includes(at))
    throw unknownNameError(place, `${f} to be at a role or node that serves HTTP`, String(at), names)
  // The body of a client that saves nothing may be a template of the service's own.
  const used = placeholdersIn([f, headers, client.some(savesValues) && body])
  const earlier = client.slice(0, client.lastIndexOf(operation))
  const unknown = used.find((name) => !earlier.some(({ value }) => Object.hasOwn(value?.save ?? {}, name)))
  if (unknown !== undefined)
    throw new ModelError(
      place,
      `${f} uses {{${unknown}}}, which no earlier request of its client saves; add save: { ${unknown}: 'body.${unknown}' } to one`,
    )
  if (used.length > 0 || savesValues(operation)) return { ...operation, at: CLIENTS_ROLE, to: at }
  return { ...operation, at: Object.hasOwn(servers, at) ? servers[at] : at }
}
