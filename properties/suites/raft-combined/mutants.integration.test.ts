/** Each mistake must violate the property that states what it breaks, in a small configuration. */
import { Set } from 'immutable'
import { expect, test } from 'vitest'
import { applyMutant } from '../../../explore/analyses/mutation/index.js'
import { exhaustVerdictOf, searchOf } from '../../../explore/exhaustive/index.js'
import { vocabularyOf } from '../../../kernel/index.js'
import { type Roster, raftCombined } from '../../../models/raft-combined/index.js'
import { propertiesFor } from '../../kinds/suite.js'
import { raftCombinedSuite } from './suite.js'

const { next, fail, variant } = vocabularyOf(raftCombined)

type Changes = Parameters<typeof variant<typeof raftCombined.definition.roles, unknown>>[2]

const drops = (handler: string, effect: string) =>
  applyMutant(raftCombined, { role: 'server', operator: 'drop', handler, effect })
const skips = (handler: string, field: string) =>
  applyMutant(raftCombined, { role: 'server', operator: 'skip', handler, field })
const mutant = (changes: Changes) => variant(raftCombined, 'mutant', changes)
const withQuorumOf = (change: (roster: Roster) => Roster) =>
  mutant(({ rules }) => ({ rules: { isQuorum: (roster, servers) => rules.isQuorum(change(roster), servers) } }))

const oldVotersOnly = withQuorumOf((roster) =>
  roster.outgoing.isEmpty() ? roster : roster.set('members', roster.outgoing),
)
const newVotersOnly = withQuorumOf((roster) => roster.set('outgoing', Set()))
const anyTwoVoters = mutant({ rules: { isQuorum: (_, servers) => servers.size > 1 } })
const refusesLearners = mutant({ server: { invoke: { addLearner: (state, { id }) => next(state, fail(id, 'no')) } } })
const removesAnother = mutant(({ server }) => ({
  server: {
    invoke: {
      remove: (state, request, context) => server.invoke.remove(state, { ...request, value: 'server2' }, context),
    },
  },
}))
const neverChangesMembership = mutant({ rules: { mayChangeMembership: () => false } })
const ignoresTransfers = mutant(({ server }) => ({
  server: {
    receive: {
      requestVote: (state, { isTransfer: _, ...request }, context) =>
        server.receive.requestVote(state, request, context),
    },
  },
}))

const refusesInOwnTerm = mutant(({ server }) => ({
  server: {
    receive: {
      requestVote: (state, request, context) =>
        request.term === state.currentTerm ? next(state) : server.receive.requestVote(state, request, context),
    },
  },
}))

const REPLICATES = "a stable leader's entries commit and reach every member"

test.each([
  ['a leader commits an entry of its term that a quorum has', 'joint-promotion', oldVotersOnly],
  ['a leader passes a check exactly if a quorum replied', 'check-quorum-in-joint', newVotersOnly],
  ['an active leader is not disrupted', 'pre-vote-of-four', anyTwoVoters],
  ['an acknowledged membership change is committed', 'two-learners', removesAnother],
  ['a request is refused only for cause', 'refused-requests', refusesLearners],
  ['a request is neither dropped nor repeated', 'joint-promotion', skips('receive.appended', 'requested')],
  ['a new term begins without a vote', 'check-quorum', skips('receive.appended', 'votedFor')],
  ['an erased server starts afresh', 'reset-leader', skips('invoke.reset', 'currentTerm')],
  ['an unopposed pre-vote leads to an election', 'pre-vote-of-four', skips('receive.preVoted', 'votes')],
  [
    'a server in an earlier term learns the current one',
    'stale-snapshot',
    drops('receive.installSnapshot', 'send appended'),
  ],
  ['without heartbeats, a new entry is sent at once', 'reset-leader', drops('invoke.write', 'send appendEntries')],
  ['leadership is handed to an up-to-date voter', 'late-transfer', drops('invoke.transfer', 'send timeoutNow')],
  ['a transfer completes or is aborted', 'lost-transfer', drops('invoke.transfer', 'setTimer abortTransfer')],
  ['every write is synced', 'background-sync', drops('receive.appendEntries', 'setTimer sync')],
  ['every client gets the response that is due', 'deposed-writer', drops('receive.appendEntries', 'complete')],
  ['a voter without a leader campaigns', 'removed-candidate', drops('recover', 'setTimer election')],
  [
    "a stable leader's entries commit and reach every member",
    'lost-learner',
    drops('invoke.addLearner', 'setTimer heartbeat'),
  ],
  ['a voter without a leader campaigns', 'rival-pre-votes', skips('receive.preVoted', 'hearsLeader')],
  ['a leader tracks the progress of its members', 'snapshot-in-joint', skips('timeout.snapshot', 'nextIndex')],
  ['every client gets the response that is due', 'change-before-election', skips('timeout.election', 'unanswered')],
  [REPLICATES, 'change-before-election', drops('timeout.election', 'setTimer heartbeat')],
  // CheckQuorum keeps every state with a leader from being quiescent, and must not switch these off.
  ['a voter supports the first eligible candidate of a new term', 'transfer-with-check-quorum', ignoresTransfers],
  ['a voter supports the first eligible candidate of a new term', 'check-quorum', refusesInOwnTerm],
  ['a new candidate asks every voter', 're-election', drops('timeout.election', 'send requestVote')],
  ['an unopposed candidate is elected', 'check-quorum', drops('receive.requestVote', 'send vote')],
  ['an unopposed candidate is elected', 'check-quorum-of-three', skips('receive.vote', 'role')],
  [REPLICATES, 'check-quorum-in-parallel', drops('receive.appendEntries', 'send appended')],
  [REPLICATES, 'check-quorum-in-parallel', skips('receive.appended', 'matchIndex')],
  [REPLICATES, 'stale-snapshot', skips('receive.appended', 'nextIndex')],
  ['every client gets the response that is due', 'check-quorum-in-parallel', drops('timeout.sync', 'complete')],
  ['every client gets the response that is due', 'check-quorum-in-joint', neverChangesMembership],
  ['every write is synced', 'check-quorum-in-parallel', drops('invoke.write', 'setTimer sync')],
])('%s: can be violated in %s', (name, config, protocol) => {
  const property = propertiesFor(raftCombinedSuite, config).find((each) => each.name === name)!
  const search = searchOf(protocol, [property], { system: { config }, limits: { states: 10_000 } })
  const report = search.run()
  expect(exhaustVerdictOf(property, report, 'holds', undefined).verdict).toBe('invalid')
  search.release()
})

test('a snapshot beyond the commit index is a violation, and no error of an observer', () => {
  const config = 'bootstrap'
  const properties = propertiesFor(raftCombinedSuite, config).filter(({ name }) => name.startsWith('databases'))
  const search = searchOf(skips('invoke.write', 'commitIndex'), [], { system: { config } })
  expect(search.run().end).toBe('complete')
  search.release()
  const judged = searchOf(skips('invoke.write', 'commitIndex'), properties, { system: { config } })
  expect(judged.run().end).toBe('violation')
  judged.release()
})

test.each([
  [
    'a voter without a leader campaigns',
    { servers: 3, members: 3, preVote: true, snapshotCount: 0, clients: [], timeouts: 4 },
    drops('timeout.election', 'setTimer election'),
  ],
  [
    'a new candidate asks every voter',
    { servers: 2, members: 2, checkQuorum: true, clients: [[{ f: 'transfer', value: 'server2', at: 'server1' }]] },
    drops('receive.timeoutNow', 'send requestVote'),
  ],
  [
    'an applied write is answered',
    {
      servers: 2,
      members: 2,
      snapshotCount: 1,
      clients: [[{ f: 'write', value: 1, at: 'server1' }]],
      heartbeats: true,
      timeouts: 2,
    },
    drops('receive.appendEntries', 'complete'),
  ],
])('%s: can be violated with %j', (name, fields, protocol) => {
  const config = { ...fields, candidates: ['server2'], terms: 2, faults: { crash: 1 } }
  const property = propertiesFor(raftCombinedSuite, config).find((each) => each.name === name)!
  const search = searchOf(protocol, [property], { system: { config }, limits: { states: 20_000 } })
  expect(exhaustVerdictOf(property, search.run(), 'holds', undefined).verdict).toBe('invalid')
  search.release()
})
