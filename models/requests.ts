/** Requests of clients as a person gives them in a configuration: what is wrong with them, if anything. */
import type { NodeId } from '../kernel/index.js'

/** The operations there are, each with the fields that it must have, and a value of each: `{ write: { value: 1 } }`. */
type Known = Readonly<Record<string, Readonly<Record<string, unknown>>>>

/** For the field `clients` of a configuration: what is expected of it, where it is no list of such requests per client. */
export const requestsFlaw =
  (known: Known) =>
  (clients: readonly unknown[]): string | undefined => {
    const odd = clients
      .flatMap((requests) => (Array.isArray(requests) ? requests : [requests]))
      .find((request) => !isRequest(request, known))
    const isNested = clients.every((requests) => Array.isArray(requests))
    if (odd === undefined && isNested) return undefined
    const examples = Object.entries(known).map(([f, fields]) => JSON.stringify({ f, ...fields }))
    return `a list of requests for each client, such as ${examples.join(' or ')}, got ${JSON.stringify(isNested ? odd : clients)}`
  }

function isRequest(request: unknown, known: Known): boolean {
  if (request === null || typeof request !== 'object') return false
  const { f, ...given } = request as { readonly f?: unknown; readonly [field: string]: unknown }
  if (typeof f !== 'string' || !Object.hasOwn(known, f)) return false
  return Object.entries(known[f]!).every(([field, example]) => typeof given[field] === typeof example)
}

/** The name of the node at `index` among so many of a role: one alone bears the name of the role. */
export const nodeAt = (role: string, index: number, nodes: number): NodeId =>
  nodes === 1 ? role : `${role}${index + 1}`

/** The nodes of a role, as they are called when there are so many. */
export const idsOf = (role: string, nodes: number): NodeId[] =>
  Array.from({ length: nodes }, (_, i) => nodeAt(role, i, nodes))

/** What is wrong where a request names a node that there is not. */
export function strangerAmong(
  clients: readonly (readonly { readonly f: string; readonly at?: NodeId | readonly NodeId[] }[])[],
  ids: readonly NodeId[],
): string | undefined {
  const stranger = clients
    .flat()
    .flatMap(({ at }) => at ?? [])
    .find((id) => !ids.includes(id))
  return stranger === undefined ? undefined : `expected operations at ${ids.join(' or ')}, got ${stranger}`
}
