/** Validates the client requests of a user-supplied configuration. */
import type { NodeId } from '../../kernel/index.js'

/** The supported operations, each with an example value for every required field: `{ write: { value: 1 } }`. */
type KnownRequests = Readonly<Record<string, Readonly<Record<string, unknown>>>>

/** Builds the `flaw` validator of a `clients` field, which must hold one list of known requests per client. */
export const requestsValidator =
  (known: KnownRequests) =>
  (clients: readonly unknown[]): string | undefined => {
    const odd = clients
      .flatMap((requests) => (Array.isArray(requests) ? requests : [requests]))
      .find((request) => !isRequest(request, known))
    const isNested = clients.every((requests) => Array.isArray(requests))
    if (odd === undefined && isNested) return undefined
    const examples = Object.entries(known).map(([f, fields]) => JSON.stringify({ f, ...fields }))
    return `a list of requests for each client, such as ${examples.join(' or ')}, got ${JSON.stringify(isNested ? odd : clients)}`
  }

function isRequest(request: unknown, known: KnownRequests): boolean {
  if (request === null || typeof request !== 'object') return false
  const { f, ...given } = request as { readonly f?: unknown; readonly [field: string]: unknown }
  if (typeof f !== 'string' || !Object.hasOwn(known, f)) return false
  return Object.entries(known[f]!).every(([field, example]) => typeof given[field] === typeof example)
}

/** Returns the id of the node at `index`. The only node of a role is named after the role, without a number. */
export const nodeAt = (role: string, index: number, nodes: number): NodeId =>
  nodes === 1 ? role : `${role}${index + 1}`

/** Returns the ids of a role with this many nodes. */
export const idsOf = (role: string, nodes: number): NodeId[] =>
  Array.from({ length: nodes }, (_, i) => nodeAt(role, i, nodes))

/** Returns an error message if a request names an unknown node. */
export function findUnknownNode(
  clients: readonly (readonly { readonly f: string; readonly at?: NodeId | readonly NodeId[] }[])[],
  ids: readonly NodeId[],
): string | undefined {
  const unknown = clients
    .flat()
    .flatMap(({ at }) => at ?? [])
    .find((id) => !ids.includes(id))
  return unknown === undefined ? undefined : `expected operations at ${ids.join(' or ')}, got ${unknown}`
}
