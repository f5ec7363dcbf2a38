/** Workloads of transactions that read lists and append to them. */
import type { NodeId } from '../../kernel/index.js'
import { nodeAt } from './requests.js'

/** One step of a transaction, as list-append histories write it. A read is invoked with `null`. */
export type Access = readonly ['r', string, null] | readonly ['append', string, number]

export interface TransactionRequest {
  f: 'txn'
  value: readonly Access[]
  at?: NodeId
}

/** The transactions of each client. */
export type TransactionClients = readonly (readonly (readonly Access[])[])[]

export const readList = (key: string): Access => ['r', key, null]
export const appendTo = (key: string, value: number): Access => ['append', key, value]

/** The workload of the first `nodes` clients, each at its own node. */
export const transactionsAt = <Steps>(
  role: string,
  nodes: number,
  clients: readonly (readonly Steps[])[],
): { f: 'txn'; value: Steps; at?: NodeId }[][] =>
  clients
    .slice(0, nodes)
    .map((transactions, i) => transactions.map((value) => ({ f: 'txn', value, at: nodeAt(role, i, nodes) })))

const isStep = (step: unknown): boolean =>
  Array.isArray(step) &&
  typeof step[1] === 'string' &&
  (step[0] === 'r' ? (step[2] ?? null) === null : step[0] === 'append' && typeof step[2] === 'number')

/** The `flaw` validator of a field of transactions, which returns the expected and the actual value. */
export function validateTransactions(clients: readonly (readonly unknown[])[]): string | undefined {
  const transactions = clients.flat()
  const odd = transactions.find((steps) => !Array.isArray(steps) || !steps.every(isStep))
  if (odd !== undefined) return `transactions such as [["r","x",null],["append","y",1]], got ${JSON.stringify(odd)}`
  const values = (transactions as (readonly unknown[])[][])
    .flat()
    .flatMap(([f, , value]) => (f === 'append' ? [value] : []))
  const twice = values.find((value, i) => values.indexOf(value) < i)
  return twice === undefined ? undefined : `transactions that append each value once, got ${twice} twice`
}
