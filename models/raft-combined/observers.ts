/** Global history for the properties. Nothing here calls the logic that it observes. */
import { Map, Repeat, type Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { asRaft, ledgerSince } from '../raft/embedding.js'
import { NoOp } from '../raft/log.js'
import type { From } from '../raft/messages.js'
import { type IllegalTransition, illegalTransitions, type Ledger } from '../raft/observers.js'
import { Server } from '../raft/state.js'
import type { Message, Peer, RaftCombined } from './state.js'

/** The fields of an observation that these observers use. */
export type Observation = {
  readonly node: NodeId
  readonly role: 'server'
  readonly event: {
    readonly type: string
    readonly message?: From<Message>
    readonly timer?: RaftCombined['timer']
    readonly operation?: { readonly id: OpId; readonly f: string; readonly value?: unknown }
  }
  readonly before: Peer
  readonly after: Peer
  readonly completed: readonly { readonly operation: OpId; readonly type: string }[]
  readonly sent: readonly { readonly to: NodeId; readonly message: Message }[]
}

/** The state as a Raft server, with placeholders for the entries up to `compacted`. */
export function padded(state: Peer, compacted = state.compacted): Server {
  if (compacted.index === 0) return asRaft(state)
  const placeholders = Repeat(NoOp({ term: compacted.term }), compacted.index).toList()
  const log = placeholders.concat(state.log.skip(compacted.index - state.compacted.index))
  return asRaft(state).set('log', log)
}

/** The volatile fields of a server that is down are those of the initial state, and mean nothing. */
export const isOutage = ({ event }: Observation): boolean => ['crash', 'wipe', 'restart'].includes(event.type)

/** Every entry ever applied. A snapshot has no entries, so installing one adds none. */
export const ledger = {
  init: ledgerSince.init,
  observe: (known: Ledger, observation: Observation): Ledger => {
    const { before, after } = observation
    const commitIndex = Math.max(before.commitIndex, after.compacted.index)
    // A gap follows a snapshot or a commit index that another property has already rejected.
    if (isOutage(observation) || after.commitIndex <= commitIndex || commitIndex > known.committed.size) return known
    return ledgerSince.observe(known, { ...observation, before: Server({ commitIndex }), after: padded(after) })
  },
}

/** Raft's illegal transitions, within one incarnation of a server. */
export const misdeeds = {
  init: illegalTransitions.init,
  observe: (known: Set<IllegalTransition>, observation: Observation): Set<IllegalTransition> => {
    const { before, after, event } = observation
    if (before === after || (event.type === 'invoke' && after.incarnation > before.incarnation)) return known
    const earlier = padded(before, after.compacted)
    return illegalTransitions.observe(known, {
      ...observation,
      event: isOutage(observation) ? { type: 'crash' } : event,
      // One step may remove a member and add it again.
      before: after.membership.index > before.membership.index ? earlier.set('matchIndex', Map()) : earlier,
      after: padded(after),
    })
  },
}
