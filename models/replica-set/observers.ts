/** Global history for the properties: acknowledged writes, primaries by term, and rollbacks. */
import { type List, Map, Record, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { type ObservedStep, succeeded } from '../shared/observed.js'

type Oplog = List<{ readonly op: OpId | null; readonly value: number }>
type Member = { readonly role: string; readonly term: number; readonly oplog: Oplog }

const Acknowledged = Record({ by: '' as NodeId, term: 0, value: 0 })
type Acknowledgements = Map<OpId, ReturnType<typeof Acknowledged>>

export const acknowledged = {
  init: (): Acknowledgements => Map(),
  observe: (known: Acknowledgements, { node, after, completed }: ObservedStep): Acknowledgements => {
    const answered = succeeded(completed)
    if (answered.length === 0) return known
    const { term, oplog } = after as Member
    return oplog.reduce(
      (all, { op, value }) =>
        op !== null && answered.includes(op) ? all.set(op, Acknowledged({ by: node, term, value })) : all,
      known,
    )
  },
}

/** Every primary ever elected, by term. */
export const primaries = {
  init: () => Map<number, Set<NodeId>>(),
  observe: (known: Map<number, Set<NodeId>>, { node, before, after }: ObservedStep) => {
    const [old, now] = [before as Member, after as Member]
    if (now.role !== 'primary' || old.role === 'primary') return known
    return known.set(now.term, known.get(now.term, Set<NodeId>()).add(node))
  },
}

/** Rolled-back writes, each with the member that rolled it back. */
export const rolledBack = {
  init: () => Map<OpId, NodeId>(),
  observe: (known: Map<OpId, NodeId>, { node, event, before, after }: ObservedStep): Map<OpId, NodeId> => {
    const [old, now] = [(before as Member).oplog, (after as Member).oplog]
    if (old === now || (event.type !== 'receive' && event.type !== 'timeout')) return known
    const kept = Set(now.map(({ op }) => op))
    return old.reduce((all, { op }) => (op === null || kept.has(op) ? all : all.set(op, node)), known)
  },
}
