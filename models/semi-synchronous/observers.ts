/** Global history for the properties: acknowledged writes and the servers that acknowledged them. */
import { type List, Map, Record } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { type ObservedStep, succeeded } from '../shared/observed.js'

type HasLog = { readonly log: List<{ readonly op: OpId; readonly value: number }> }

const Acknowledged = Record({ by: '' as NodeId, value: 0 })
type Acknowledgements = Map<OpId, ReturnType<typeof Acknowledged>>

export const acknowledged = {
  init: (): Acknowledgements => Map(),
  observe: (known: Acknowledgements, { node, role, after, completed }: ObservedStep): Acknowledgements => {
    const answered = succeeded(completed)
    if (role !== 'server' || answered.length === 0) return known
    return (after as HasLog).log
      .filter(({ op }) => answered.includes(op))
      .reduce((all, { op, value }) => all.set(op, Acknowledged({ by: node, value })), known)
  },
}
