/** Raft variants, each with one planted bug. Several of these bugs were found in real implementations. */
import { vocabularyOf } from '../../kernel/index.js'
import { raft } from './model.js'
import { acceptWrite, registerAt } from './register.js'
import { coreOf } from './server.js'

const { next, complete, fail, variant } = vocabularyOf(raft)

/** currentTerm and votedFor are kept in memory only. */
export const forgottenVote = variant(raft, 'forgotten-vote', { server: { durable: ['log'] } })

/** Entries are acknowledged without being persisted. */
export const logInMemory = variant(raft, 'log-in-memory', { server: { durable: ['currentTerm', 'votedFor'] } })

/** A leader commits entries from earlier terms by counting replicas (the paper's figure 8). */
export const commitsEarlierTerms = variant(raft, 'commits-earlier-terms', { rules: { maybeCommitted: () => true } })

/** A follower adopts leaderCommit even from a stale message, so its commitIndex can decrease. */
export const commitGoesBack = variant(raft, 'commit-goes-back', {
  rules: { followerCommit: (_, leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex) },
})

/** A stale acknowledgement can decrease matchIndex (as in RaftOS). */
export const matchIndexGoesBack = variant(raft, 'match-index-goes-back', {
  rules: { matchIndexAfter: (_, acknowledged) => acknowledged },
})

/** A follower truncates its log after the entries of an AppendEntries even without a conflict (as in RaftOS). */
export const erasesOnStaleAppend = variant(raft, 'erases-on-stale-append', {
  rules: { reconciled: (log, prevLogIndex, entries) => log.take(prevLogIndex).concat(entries) },
})

/** A leader ignores its own vote and can vote again in the same term (as in DaosRaft). */
export const leaderVotes = variant(raft, 'leader-votes', {
  rules: {
    hasVoteFor: ({ role, votedFor }, candidate) => role === 'leader' || votedFor === null || votedFor === candidate,
  },
})

/** Voters do not compare logs. */
export const votesForOldLogs = variant(raft, 'votes-for-old-logs', { rules: { isUpToDate: () => true } })

/** A new leader initializes every matchIndex to its own last index (as in async-raft). */
export const optimisticMatchIndex = variant(raft, 'optimistic-match-index', {
  rules: { initialMatchIndex: (log) => log.size },
})

/** Half of the servers count as a majority. */
export const halfIsEnough = variant(raft, 'half-is-enough', {
  rules: { majority: (servers) => Math.ceil(servers / 2) },
})

/** A leader acknowledges a write as soon as it is in its own log. */
export const acknowledgesAtOnce = variant(raft, 'acknowledges-at-once', {
  server: {
    invoke: {
      write: (state, { id, value }, context) => {
        const step = acceptWrite(state, { id, value }, coreOf(context))
        return state.role === 'leader' ? next(step.state, complete(id, value), ...step.effects) : step
      },
    },
  },
})

/** A leader serves reads from its state machine without confirming its leadership. */
export const readsWithoutAsking = variant(raft, 'reads-without-asking', {
  server: {
    invoke: {
      read: (state, { id }, { rules }) =>
        state.role === 'leader'
          ? next(state, complete(id, registerAt(state.log, state.commitIndex, rules.isRepeated)))
          : next(state, fail(id, 'not the leader')),
    },
  },
})

/** A new leader serves reads before it has committed an entry of its term (adjoint-io/raft#41, RedisLabs/redisraft#22). */
export const readsBeforeCommitting = variant(raft, 'reads-before-committing', {
  rules: { knowsCommitIndex: () => true },
})

/** A command that a clerk sent twice is applied twice. */
export const appliesRetries = variant(raft, 'applies-retries', { rules: { isRepeated: () => false } })
