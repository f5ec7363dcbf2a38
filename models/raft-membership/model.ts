/**
 * Raft with single-server membership changes. Elections and replication are the core's, among the members listed
 * in each server's log.
 *
 * Source: Ongaro, "Consensus: Bridging Theory and Practice" (2014), chapter 4; his report of a bug in single-server
 * changes on the raft-dev mailing list (2015).
 * Faithful: a membership takes effect when appended, and is reverted if overwritten; one change at a time; servers
 * respond to non-members; a leader that removes itself keeps leading, without counting itself, until that commits.
 * For omissions and differences from the source, see `faultline list raft-membership --verbose`.
 * Assumes: the same as `raft`. With `elected`, runs start after the first election.
 */
import type { NodeId, OpId } from '../../kernel/index.js'
import { asRestarted, updateElectionTimer } from '../raft/cluster.js'
import { requestVote, startElection, vote } from '../raft/core/election.js'
import { isLate } from '../raft/core/messages.js'
import { electedSince, illegalTransitions, ledgerSince } from '../raft/core/observers.js'
import { appendEntries, appended } from '../raft/core/replication.js'
import { type Core, DURABLE, initialFields } from '../raft/core/state.js'
import { acceptWrite } from '../raft/register.js'
import { sequence } from '../shared/sequence.js'
import { reconfigure } from './changes.js'
import { configs, conflict, fields } from './configs.js'
import {
  Change,
  type Context,
  coreOf,
  isMembershipCommitted,
  Member,
  membersOf,
  next,
  protocol,
  role,
  type Step,
} from './state.js'

/** A removed server may be needed as leader until its removal is committed (section 4.2.2). */
const mayCampaign = (state: Member, context: Context): boolean =>
  (context.config.candidates?.includes(context.self) ?? true) &&
  (membersOf(state, context).has(context.self) || !isMembershipCommitted(state))

/** Runs after every event: advances reconfiguration and updates the election timer. */
function afterEvent(step: Step, context: Context): Step {
  const settled = sequence(step, (state) => reconfigure(state, context))
  return updateElectionTimer(settled, mayCampaign(settled.state, context))
}

const onEvent =
  <Event>(handle: (state: Member, event: Event, core: Core<Member>) => Step) =>
  (state: Member, event: Event, context: Context): Step =>
    afterEvent(handle(state, event, coreOf(context)), context)

const request = (
  state: Member,
  { id, f, value }: { id: OpId; f: 'add' | 'remove'; value: NodeId },
  context: Context,
): Step => afterEvent(next(state.set('requested', state.requested.push(Change({ op: id, f, server: value })))), context)

function start(context: Context): Step {
  const { self, nodes, config } = context
  return afterEvent(next(Member(initialFields(self, nodes.server.slice(0, config.members), config))), context)
}

const server = role({
  init: start,
  durable: DURABLE,
  obsolete: (state, message, context) => isLate(state, message, coreOf(context)),
  invoke: { add: request, remove: request, write: onEvent(acceptWrite) },
  receive: {
    requestVote: onEvent(requestVote),
    vote: onEvent(vote),
    appendEntries: onEvent(appendEntries),
    // The leader no longer tracks a removed server.
    appended: (state, reply, context) =>
      membersOf(state, context).has(reply.from)
        ? afterEvent(appended(state, reply, coreOf(context)), context)
        : next(state),
  },
  timeout: { election: (state, context) => afterEvent(startElection(state, coreOf(context)), context) },
  recover: (state, context) => afterEvent(next(asRestarted(state)), context),
})

export const raftMembership = protocol({
  name: 'raft-membership',
  source: 'Ongaro, "Consensus: Bridging Theory and Practice" (2014), chapter 4, with his correction on raft-dev (2015)',
  roles: { server },
  rules: { isLastChangeOver: isMembershipCommitted },
  cluster: ({ servers }) => ({ server: servers }),
  configs,
  fields,
  conflict,
  workload: ({ clients }) => clients,
  // As in `raft`: safety never rests on a message arriving, so the fault would only make the long proofs larger.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ timeouts }) => ({ timeout: timeouts }),
  observers: { elected: electedSince, ledger: ledgerSince, misdeeds: illegalTransitions },
  simpler: { operations: 'optional', listedOnly: true },
})
