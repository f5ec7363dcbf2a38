/** Decides which nodes receive the requests of a workload. */
import { ModelError, unknownNameError } from '../../../kernel/index.js'
import { CLIENTS_ROLE } from './client-role.js'
import type { HttpOperation } from './request.js'
import { placeholdersIn } from './saved-values.js'

type AddressedRequest = HttpOperation & { readonly at?: unknown }

export const savesValues = ({ value }: HttpOperation): boolean => value?.save !== undefined

export interface RequestReceivers {
  /** The nodes of each role that serves HTTP. */
  readonly servers: Readonly<Record<string, readonly string[]>>
  /** The roles that may receive a request without `at`. */
  readonly preferred: readonly string[]
}

/** Returns a role or a node. */
export function receiverOfRequest(
  place: string,
  operation: AddressedRequest,
  { servers, preferred }: RequestReceivers,
): string {
  const { f, at = preferred.length === 1 ? preferred[0] : undefined } = operation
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
  return at
}

/** `client` holds all requests of its client, and `shared` names the values that `before` saves. */
export function addressRequest(
  place: string,
  operation: AddressedRequest,
  client: readonly HttpOperation[],
  shared: readonly string[],
  receivers: RequestReceivers,
): object {
  const { f, value: { body, headers } = {} } = operation
  const at = receiverOfRequest(place, operation, receivers)
  // The body of a client without saved values may be a template of the service's own.
  const used = placeholdersIn([f, headers, (shared.length > 0 || client.some(savesValues)) && body])
  const earlier = client.slice(0, client.lastIndexOf(operation))
  const isSaved = (name: string) =>
    shared.includes(name) || earlier.some(({ value }) => Object.hasOwn(value?.save ?? {}, name))
  const unknown = used.find((name) => !isSaved(name))
  if (unknown !== undefined)
    throw new ModelError(
      place,
      `${f} uses {{${unknown}}}, which no earlier request of its client or of before saves; add save: { ${unknown}: 'body.${unknown}' } to one`,
    )
  if (used.length > 0 || savesValues(operation)) return { ...operation, at: CLIENTS_ROLE, to: at }
  return { ...operation, at: Object.hasOwn(receivers.servers, at) ? receivers.servers[at] : at }
}
