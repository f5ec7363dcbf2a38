/** Clients that run list-append transactions, and the placement of keys on nodes. */
import { List, type Map, Record, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import {
  type Access,
  appendTo,
  readList,
  type TransactionRequest,
  validateTransactions,
} from '../shared/list-append.js'

export { appendTo, readList, type TransactionRequest }
export type PinnedTransactions = readonly (readonly TransactionRequest[])[]

export const transactionAt = (at: NodeId, ...value: readonly Access[]): TransactionRequest => ({ f: 'txn', value, at })

export const Append = Record({ key: '', value: 0 })
export type Append = ReturnType<typeof Append>

/** A step of a transaction. A read has the value `null` until it has a result. */
export const Step = Record({ f: 'r' as Access[0], key: '', value: null as number | List<number> | null })
export type Step = ReturnType<typeof Step>

export const stepsOf = (accesses: readonly Access[]): List<Step> =>
  List(accesses.map(([f, key, value]) => Step({ f, key, value: value ?? null })))

export const appendsOf = (steps: List<Step>): List<Append> =>
  steps.filter(({ f }) => f === 'append').map(({ key, value }) => Append({ key, value: value as number }))

export const keysRead = (steps: List<Step>): Set<string> =>
  Set(steps.filter(({ f }) => f === 'r').map(({ key }) => key))

/** The list that these appends produce under `key`. */
export const listAt = (appends: List<{ readonly key: string; readonly value: number }>, key: string): List<number> =>
  appends.filter((append) => append.key === key).map(({ value }) => value)

/** Fills in the reads of the keys in `lists`. */
export const withResults = (steps: List<Step>, lists: Map<string, List<number>>): List<Step> =>
  steps.map((step) => (step.f === 'r' && lists.has(step.key) ? step.set('value', lists.get(step.key)!) : step))

/** The response to a client. */
export const responseOf = (steps: List<Step>) =>
  steps.toArray().map(({ f, key, value }) => [f, key, List.isList(value) ? value.toArray() : value])

/** Places keys by the sum of their character codes: of two nodes, the first has `x` and the second `y`. */
export const ownerOf = (key: string, nodes: readonly NodeId[]): NodeId =>
  nodes[[...key].reduce((sum, character) => sum + character.codePointAt(0)!, 0) % nodes.length]!

/** The nodes that own any of the keys, in the order of `nodes`. */
export const ownersOf = (accesses: List<{ readonly key: string }>, nodes: readonly NodeId[]): List<NodeId> =>
  List(nodes.filter((node) => accesses.some(({ key }) => ownerOf(key, nodes) === node)))

const isTransaction = (request: TransactionRequest | null): boolean =>
  request?.f === 'txn' && Array.isArray(request.value) && request.value.length > 0

const readsOwnAppend = ({ value }: TransactionRequest): boolean =>
  value.some(([f, key], i) => f === 'r' && value.slice(0, i).some((step) => step[0] === 'append' && step[1] === key))

function validatePinnedTransactions(clients: PinnedTransactions): string | undefined {
  const malformed = clients.find((client) => !Array.isArray(client) || !client.every(isTransaction))
  if (malformed !== undefined)
    return `a list for each client, such as [{"f":"txn","value":[["r","x",null]]}], got ${JSON.stringify(malformed)}`
  const error = validateTransactions(clients.map((client) => client.map(({ value }) => value)))
  if (error !== undefined) return error
  const unsupported = clients.flat().find(readsOwnAppend)
  return unsupported && `transactions that do not read a key after appending to it, got ${JSON.stringify(unsupported)}`
}

/** The declaration of a `clients` field. */
export const transactionClientsField = {
  about: 'the transactions of each client, as reads and appends; at names the node that receives each',
  flaw: validatePinnedTransactions,
}
