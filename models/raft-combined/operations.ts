/** The operations of clients and operators. */
import type { NodeId } from '../../kernel/index.js'

type ServerOperation = 'add' | 'addLearner' | 'remove' | 'rejoin' | 'transfer'

/**
 * `add` adds a voter, or promotes a learner. `reconfigure` replaces all voters. `reset` erases the server that receives
 * it, and `rejoin` adds an erased server again, as a learner. `transfer` hands over the leadership.
 */
export type Request =
  | { f: 'read'; at?: NodeId }
  | { f: 'write'; value: number; at?: NodeId }
  | { [F in ServerOperation]: { f: F; value: NodeId; at?: NodeId } }[ServerOperation]
  | { f: 'reconfigure'; value: readonly NodeId[]; at?: NodeId }
  | { f: 'reset'; at?: NodeId }

export const at = (server: NodeId, ...requests: readonly Request[]): Request[] =>
  requests.map((request) => ({ ...request, at: server }))
export const read: Request = { f: 'read' }
export const write = (value: number): Request => ({ f: 'write', value })
export const add = (value: NodeId): Request => ({ f: 'add', value })
export const addLearner = (value: NodeId): Request => ({ f: 'addLearner', value })
export const remove = (value: NodeId): Request => ({ f: 'remove', value })
export const transfer = (value: NodeId): Request => ({ f: 'transfer', value })
export const reconfigure = (...value: NodeId[]): Request => ({ f: 'reconfigure', value })
/** Removes a server, erases it and adds it again as a learner. */
export const replaceDisk = (server: NodeId): Request[] => [
  ...at('server1', remove(server)),
  ...at(server, { f: 'reset' }),
  ...at('server1', { f: 'rejoin', value: server }),
]
