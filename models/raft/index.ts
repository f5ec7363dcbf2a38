/** Raft and its variants with planted bugs. */

export { sequence } from '../shared/sequence.js'
export { answered, ask, begin, Clerk, invoked, requested } from './clients.js'
export { faultsField } from './cluster.js'
export { at, type Config, configs, conflict, fields, type Lease, type Request, read, simplerConfigs, threeNodes,
  write } from './configs.js'
export { type Entry, emptyLog, type Log, Membership, NoOp, Read, Write } from './core/log.js'
export type { AppendEntries, Appended, ClerkRequest, ClerkResponse, Failure, From, Message, PreVote, PreVoted,
  RequestVote, Success, Vote } from './core/messages.js'
export { Committed, type Elections, elected, electedSince, type IllegalTransition, /** @deprecated Use `IllegalTransition`. */
  IllegalTransition as Misdeed,
  /** @deprecated Internal. */ illegalTransitions as misdeeds, type Ledger, ledger, ledgerSince } from './core/observers.js'
export { DURABLE, electedField, type Start, WaitingRead } from './core/state.js'
export { assumeLeader, hasLease, hearLeader, isBound, isEarly, renewLease, restartTimer, timestamp } from './lease.js'
export { leaseIgnoresSkew } from './lease-variants.js'
export { raft } from './model.js'
export { leaseRead } from './observers.js'
export { raftWithLeases } from './raft-lease.js'
export { appended, beginReads, confirmReads, heartbeat, readFrom } from './reads.js'
export { isRepeated, registerAt } from './register.js'
export { advanceCommitIndex, answer, applyUpTo, asRaft, becomeFollower, becomeLeader, entriesFrom, entryAt, firstOfTerm,
  initialServer, inRaft, isLate, isUpToDate, lastIndex, lastOfTerm, lastTerm, nextIndexAfter, observeTerm, peers,
  preVote, raftContext, reconciled, replicate, replicateTo, restarted, submit, termAt, vote,
  withElectionTimer } from './released.js'
export { appendEntries, electionTimeout, preVoted, requestVote } from './server.js'
export { type Context, cancelTimer, complete, fail, isAlone, isMajority, next, protocol, type Raft, type Rules, role,
  rules, Server, type Step, send, setTimer } from './state.js'
export { acknowledgesAtOnce, appliesRetries, commitGoesBack, commitsEarlierTerms, erasesOnStaleAppend, forgottenVote,
  halfIsEnough, leaderVotes, logInMemory, matchIndexGoesBack, optimisticMatchIndex, readsBeforeCommitting,
  readsWithoutAsking, votesForOldLogs } from './variants.js'
