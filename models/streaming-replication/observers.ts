/** Global history for the properties: acknowledged and discarded writes. */
import { Map, Record, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { type ObservedStep, succeeded } from '../shared/observed.js'
import type { Message, Server, Wal } from './state.js'

type Observation = ObservedStep<Message>

type Acknowledgement = ReturnType<typeof Acknowledged>
const Acknowledged = Record({ by: '' as NodeId, key: '', value: 0 })

/** Writes that a server has acknowledged as committed, and which server did. */
export const acknowledged = {
  init: () => Map<OpId, Acknowledgement>(),
  observe: (known: Map<OpId, Acknowledgement>, { node, role, after, sent, completed }: Observation) => {
    if (role !== 'server') return known
    const answers = [
      ...succeeded(completed),
      ...sent.flatMap(({ message }) => (message.type === 'answer' ? [message.op] : [])),
    ]
    if (answers.length === 0) return known
    const records = allWal(after as Server)
    return records
      .filter(({ op }) => answers.includes(op))
      .reduce((all, { op, key, value }) => all.set(op, Acknowledged({ by: node, key, value })), known)
  },
}

/** A server's WAL, including its buffers. */
export const allWal = ({ wal, buffers }: Server): Wal => (buffers.isEmpty() ? wal : wal.concat(buffers))

/** Writes that a server discarded when it rewound to join another timeline. */
export const discarded = {
  init: () => Set<OpId>(),
  observe: (known: Set<OpId>, { role, event, before, after }: Observation): Set<OpId> => {
    if (role !== 'server' || (event.type !== 'receive' && event.type !== 'timeout')) return known
    const [old, now] = [(before as Server).wal, (after as Server).wal]
    if (old === now || now.take(old.size).equals(old)) return known
    return known.union(old.filter((record, i) => !record.equals(now.get(i))).map(({ op }) => op))
  },
}
