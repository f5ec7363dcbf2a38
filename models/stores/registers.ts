/** Clients that read and write single values. */
import { type List, Record } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { clientsValidator } from '../shared/clients.js'

export type RegisterRequest =
  { f: 'read'; key?: string; at?: NodeId } | { f: 'write'; key?: string; value: number; at?: NodeId }
export type RegisterClients = readonly (readonly RegisterRequest[])[]

export const readAt = (at: NodeId): RegisterRequest => ({ f: 'read', key: 'x', at })
export const writeAt = (at: NodeId, value: number): RegisterRequest => ({ f: 'write', key: 'x', value, at })

export const Write = Record({ op: '' as OpId, key: '', value: 0 })
export type Write = ReturnType<typeof Write>

export const writeOf = ({ id, key = '', value }: { id: OpId; key?: string; value: number }): Write =>
  Write({ op: id, key, value })

/** The value of the last write to `key`, or `null`. */
export const latestValue = (log: List<Write>, key = ''): number | null =>
  log.findLast((write) => write.key === key)?.value ?? null

function findRepeatedValue(values: readonly number[]): string | undefined {
  const repeated = values.find((value, i) => values.indexOf(value) < i)
  return repeated === undefined ? undefined : `operations that write each value once, got ${repeated} twice`
}

const validateShape = clientsValidator({ read: { key: 'text?' }, write: { key: 'text?', value: 'number' } })

/** The declaration of a `clients` field. Values must be unique, because they identify the writes. */
export const registerClientsField = {
  about: 'the reads and writes of each client; at names the node that receives each',
  flaw: (clients: RegisterClients): string | undefined =>
    validateShape(clients) ??
    findRepeatedValue(clients.flat().flatMap((each) => (each.f === 'write' ? [each.value] : []))),
}
