/**
 * The operations of a cluster's clients. Each entry of a client's list has one option, or several if it is `{ anyOf }`. A workload
 * with such an entry is open, and stands for the union of the listed workloads that take one option of each entry.
 */
import { isImmutable } from 'immutable'
import { ModelError } from '../../base/errors.js'
import { type Json, toJson } from '../../base/json.js'
import type { NodeId, OpId } from '../../base/scheduled-event.js'
import { isOpenEntry, OPTIONS_MAX } from '../../protocol/open-entries.js'
import { deepFreeze, findFlaw } from '../../value/flaw.js'
import { describeValue } from '../../value/index.js'
import type { ErasedRole } from '../../vocabulary/vocabulary.js'

export interface WorkloadOperation {
  readonly id: OpId
  readonly client: number
  /** Position in its client's list, from 0. */
  readonly position: number
  /** Index among the options of its entry. */
  readonly option: number
  readonly f: string
  readonly key?: Json
  readonly value?: Json
  /** Indices of the nodes it may be sent to. */
  readonly nodes: readonly number[]
  /** The argument that the `invoke` handler receives. */
  readonly invocation: object
}

/** An entry has no `f` or `nodes` of its own, so that no code can mistake one of its options for all of them. */
export interface WorkloadEntry extends Pick<WorkloadOperation, 'id' | 'client' | 'position'> {
  readonly options: readonly WorkloadOperation[]
}

/** One list of operations per client, in the form that a protocol's `workload` returns. */
export type WorkloadJson = readonly (readonly Json[])[]

export interface ClientWorkload {
  readonly clients: readonly (readonly WorkloadEntry[])[]
  /** Whether some entry has several options. */
  readonly isOpen: boolean
  /**
   * Each client's entries as JSON; `null` if they hold Immutable collections, which would not survive a round trip. An entry
   * with several options is an `{ anyOf }` of complete operations, and any other is its operation.
   */
  readonly workload: WorkloadJson | null
}

interface AcceptingNode {
  readonly id: NodeId
  readonly role: string
  readonly definition: ErasedRole
}

/** `$identity` keeps the names that an operation had in a real system, because messages carry them and handlers compare them. */
type DeclaredOperation = {
  f: string
  key?: Json
  value?: Json
  at?: string | string[]
  $identity?: { id: OpId; client: string }
}

// The limits follow from the bits of an `invoke` event and of a client's word.
export const CLIENTS_MAX = 4_096
export const OPERATIONS_MAX = 250

export function makeWorkload(location: string, given: unknown, nodes: readonly AcceptingNode[]): ClientWorkload {
  if (!Array.isArray(given) || !given.every(Array.isArray))
    throw new ModelError(location, 'expected workload to give one list of operations per client')
  if (given.length > CLIENTS_MAX)
    throw new ModelError(location, `expected at most ${CLIENTS_MAX} clients, got ${given.length}`)
  const both = nodes.find(({ id }) => given.some((_, client) => id === `client${client + 1}`))
  if (both !== undefined)
    throw new ModelError(
      location,
      `expected node names that differ from client names (client1, …), got a node ${both.id}: give role ${both.role} another name`,
    )
  const declared = given.map((entries: unknown[], client) =>
    entries.map((entry, position) => optionsOf(location, entry, `workload[${client}][${position}]`)),
  )
  const clients = declared.map((entries, client) => makeClient(location, entries, client, nodes))
  const isOpen = declared.flat().some(({ length }) => length > 1)
  const normal = declared.map((entries) => entries.map((anyOf) => (anyOf.length > 1 ? { anyOf } : anyOf[0])))
  const workload = isJson(normal) ? (toJson(normal) as WorkloadJson) : null
  if (isOpen && workload === null)
    throw new ModelError(
      location,
      'expected a workload with anyOf to hold only JSON, because a counterexample stores the operations that it chose, got an Immutable collection',
    )
  return { clients, isOpen, workload }
}

/** An option may itself be an `{ anyOf }`. The entry's `at` applies to the options that have none. */
function optionsOf(location: string, entry: unknown, path: string): DeclaredOperation[] {
  if (!isOpenEntry(entry)) return [entry as DeclaredOperation]
  const { anyOf, at, ...others } = { at: undefined, ...entry }
  const [other] = Object.keys(others)
  if (other !== undefined)
    throw new ModelError(location, `${path}: expected only at beside anyOf, got ${other}; give it to each operation`)
  if (!Array.isArray(anyOf) || anyOf.length === 0)
    throw new ModelError(location, `${path}: expected anyOf to list operations, got ${describeValue(anyOf)}`)
  const options = anyOf.flatMap((option: unknown, i) => {
    if (!isOpenEntry(option) && typeof (option as DeclaredOperation | null)?.f !== 'string')
      throw new ModelError(
        location,
        `${path}.anyOf[${i}]: expected an operation with an f, got ${describeValue(option)}`,
      )
    return optionsOf(location, option, `${path}.anyOf[${i}]`)
  })
  if (options.length > OPTIONS_MAX)
    throw new ModelError(
      location,
      `${path}: expected at most ${OPTIONS_MAX} operations in anyOf, got ${options.length}`,
    )
  return at === undefined ? options : options.map((option) => ({ ...option, at: option.at ?? at }))
}

/** Whether a value has no Immutable collection, which would not survive a JSON round trip. */
const isJson = (value: unknown): boolean =>
  value === null || typeof value !== 'object' || (!isImmutable(value) && Object.values(value).every(isJson))

function makeClient(
  location: string,
  entries: readonly (readonly DeclaredOperation[])[],
  client: number,
  nodes: readonly AcceptingNode[],
): WorkloadEntry[] {
  if (entries.length > OPERATIONS_MAX)
    throw new ModelError(location, `expected at most ${OPERATIONS_MAX} operations per client, got ${entries.length}`)
  const name = `client${client + 1}`
  return entries.map((declared, position) => {
    const identity = declared[0]?.$identity ?? { id: `${name}#${position + 1}` as OpId, client: name }
    const entry = { id: identity.id, client, position }
    const options = declared.map(({ at, $identity: _, ...request }, option): WorkloadOperation => {
      const path = `workload[${client}][${position}]${declared.length > 1 ? `.anyOf[${option}]` : ''}`
      const flaw = findFlaw(request, path, true)
      if (flaw) throw new ModelError(location, `${flaw.path}: ${flaw.problem}`)
      const accepting = acceptingNodes(location, `${entry.id} (${request.f})`, request.f, at, nodes)
      const invocation = deepFreeze({ ...request, ...identity })
      return { ...(toJson(request) as DeclaredOperation), ...entry, option, nodes: accepting, invocation }
    })
    return { ...entry, options }
  })
}

function acceptingNodes(
  location: string,
  what: string,
  f: string,
  at: string | string[] | undefined,
  nodes: readonly AcceptingNode[],
) {
  const accepts = (node: AcceptingNode) => node.definition.invoke?.[f] !== undefined
  const wanted = at === undefined ? undefined : [at].flat()
  const unknown = wanted?.find((id) => !nodes.some((node) => node.id === id && accepts(node)))
  if (unknown !== undefined) {
    const known = nodes.flatMap((node) => (accepts(node) ? node.id : [])).join(', ') || 'no node'
    throw new ModelError(
      location,
      `expected operation ${what} to name nodes that accept it, got ${unknown}; it is accepted by ${known}`,
    )
  }
  const found = [...nodes.keys()].filter((i) => accepts(nodes[i]!) && (wanted?.includes(nodes[i]!.id) ?? true))
  if (found.length === 0)
    throw new ModelError(location, `expected a node that accepts operation ${what}, got none: no role has invoke.${f}`)
  return found
}

/** The options of all entries, client by client. */
export const operationsOf = ({ clients }: ClientWorkload): WorkloadOperation[] =>
  clients.flat().flatMap(({ options }) => options)

/** The number of listed workloads that a workload stands for. It is approximate above 2^53. */
export const workloadCountOf = ({ clients }: ClientWorkload): number =>
  clients.flat().reduce((count, { options }) => Math.min(count * options.length, Number.MAX_VALUE), 1)

/** Each client's operations, for code that cannot handle options. Throws `ModelError`, naming `purpose`, if there are any. */
export function listedOperationsOf({ clients }: ClientWorkload, purpose: string): WorkloadOperation[][] {
  const open = clients.flat().find(({ options }) => options.length > 1)
  if (open !== undefined)
    throw new ModelError(purpose, `expected a workload of listed operations, got anyOf as operation ${open.id}`)
  return clients.map((entries) => entries.map(({ options }) => options[0]!))
}
