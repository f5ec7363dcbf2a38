/** Client operations and workloads for the replicated data types. */
import type { Field, NodeId } from '../../kernel/index.js'
import { clientsValidator, type Operations } from '../shared/clients.js'
import { idsOf } from '../shared/requests.js'
import type { OperationBasedName, StateBasedName } from './types/index.js'

type Value = string | number

export type Operation =
  /** Adds an amount to a counter, or an element to a set. */
  | { f: 'add'; value: Value }
  /** Removes an element from a set or list, or a key from a map. */
  | { f: 'remove'; key?: string; value?: string }
  /** Writes a register, or a key of a map. */
  | { f: 'write'; key?: string; value: Value }
  /** Inserts into a list after the element `key`, or at the head if `key` is `null`. */
  | { f: 'insert'; key: string | null; value: string }
  | { f: 'read'; key?: string }

export type Request = Operation & { at?: NodeId | readonly NodeId[] }
/** One list for each client. */
export type Clients = readonly (readonly Request[])[]

export const read: Request = { f: 'read' }
export const readKey = (key: string): Request => ({ f: 'read', key })
export const add = (value: Value): Request => ({ f: 'add', value })
export const remove = (value: string): Request => ({ f: 'remove', value })
export const write = (value: Value): Request => ({ f: 'write', value })
export const put = (key: string, value: Value): Request => ({ f: 'write', key, value })
export const drop = (key: string): Request => ({ f: 'remove', key })
export const insert = (value: string, key: string | null = null): Request => ({ f: 'insert', key, value })

interface WorkloadConfig {
  readonly dataType: StateBasedName | OperationBasedName
  readonly clients: Clients
  readonly replicas: number
  readonly roaming?: boolean
}

/** Converts a value to a string, because set elements are always strings. */
const asElement = (request: Request): Request =>
  'value' in request && request.value !== undefined
    ? ({ ...request, value: String(request.value) } as Request)
    : request

/** Assigns clients to replicas round-robin, unless `roaming` is set. */
export function workloadOf({ dataType, clients, replicas, roaming = false }: WorkloadConfig): Clients {
  const nodes = idsOf('replica', replicas)
  const asked = dataType.endsWith('set') ? clients.map((requests) => requests.map(asElement)) : clients
  return roaming
    ? asked
    : asked.map((requests, i) => requests.map((request) => ({ ...request, at: nodes[i % replicas]! })))
}

const counter: Operations = { add: { value: 'number' }, read: {} }
const set: Operations = { add: { value: 'text or number' }, remove: { value: 'text or number' }, read: {} }
const register: Operations = { write: { value: 'text or number' }, read: {} }
const map: Operations = {
  write: { key: 'text', value: 'text or number' },
  remove: { key: 'text' },
  read: { key: 'text?' },
}
/** The operations that each data type supports. */
const operationsOf: Readonly<Record<StateBasedName | OperationBasedName, Operations>> = {
  counter,
  'g-counter': counter,
  'pn-counter': counter,
  'g-set': { add: set.add!, read: {} },
  '2p-set': set,
  'unique-set': set,
  'or-set': set,
  'add-wins-set': set,
  'lww-register': register,
  'mv-register': register,
  'lww-map': map,
  'or-map': map,
  list: { insert: { key: 'text or null', value: 'text' }, remove: { value: 'text' }, read: {} },
}

export const clientsField: Field<Clients> = {
  about: 'the operations of each client, in order',
  tried: [[[add(1), read], [read]], [[add('milk'), remove('milk'), add('milk')], [read]], [[write(1), read]]],
}

/** Rejects operations that the data type lacks, and repeated additions where elements must be unique. */
export function findUnsupportedOperation({
  dataType,
  clients,
}: {
  dataType: StateBasedName | OperationBasedName
  clients: Clients
}): string | undefined {
  const error = clientsValidator(operationsOf[dataType])(clients)
  if (error !== undefined) return `expected clients of a ${dataType} to have ${error}`
  if (dataType !== 'list' && dataType !== 'unique-set') return undefined
  const elements = clients
    .flat()
    .flatMap((request) => (request.f === 'add' || request.f === 'insert' ? [String(request.value)] : []))
  const twice = elements.find((element, i) => elements.indexOf(element) < i)
  return twice === undefined ? undefined : `expected each element of a ${dataType} to be added once, got ${twice} twice`
}
