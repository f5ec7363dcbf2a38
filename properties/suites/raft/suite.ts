/** Raft's suite: client-visible guarantees, internal invariants and planted bugs. */
import {
  acknowledgesAtOnce,
  appliesRetries,
  commitGoesBack,
  commitsEarlierTerms,
  erasesOnStaleAppend,
  forgottenVote,
  halfIsEnough,
  leaderVotes,
  logInMemory,
  matchIndexGoesBack,
  optimisticMatchIndex,
  raft,
  readsBeforeCommitting,
  readsWithoutAsking,
  votesForOldLogs,
} from '../../../models/raft/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import { lemma } from '../../oracles/lemma.js'
import { acceptedSurvivors } from './accepted.js'
import { raftBugSearches, raftExhaustive } from './exhaustive.js'
import {
  forbidStep,
  invariants,
  preVoteStopsStaleLogs,
  type RaftView,
  readIndexEndsWithLeadership,
  readIndexIsCurrent,
  resultsAreCommitted,
  safety,
} from './invariants.js'
import { duelling, progress } from './liveness.js'
import { firstCanWin, progressProperties } from './progress.js'
import { plainReader } from './reader.js'
import { implementsAgreedLog } from './refinement.js'
import { commitIndexMonotonic, electionSafety, leaderCompleteness, matchIndexMonotonic, onMajority } from './safety.js'

type Config = RaftView['config']

const hasOperation = ({ clients }: Config, ...names: readonly string[]): boolean =>
  clients.some((requests) => requests.some(({ f }) => names.includes(f)))
/** Whether there are enough elections for a leader and a successor. */
const mayElectTwice = ({ servers, timeouts }: Config): boolean => servers > 1 && timeouts > 1
/** A leader refuses pre-votes, so a successor needs a quorum without it. */
const mayElectSuccessor = (config: Config): boolean =>
  mayElectTwice(config) && !(config.preVote && config.servers === 2)
const canWrite = (config: Config): boolean => hasOperation(config, 'write') && mayElectTwice(config)
/** A leader serves no local read until it has committed an entry of its own term. */
const canRead = (config: Config): boolean => hasOperation(config, 'read') && (config.reads === 'log' || config.noOp)
const mayReadAfterWrite = ({ clients }: Config): boolean =>
  clients.length > 1 ||
  clients.some(
    (requests) => requests.findIndex(({ f }) => f === 'write') < requests.findLastIndex(({ f }) => f === 'read'),
  )

/** Whether a leader has something to append. */
const logsCommands = (config: Config): boolean => hasOperation(config, 'write') || canRead(config)

const levels = consistencyLattice<RaftView>((config) =>
  canRead(config) || (hasOperation(config, 'read') && hasOperation(config, 'write'))
    ? { strongest: ['linearizable'] }
    : undefined,
)

const answers = ({ history }: RaftView, f: 'read' | 'write') => history.filter((e) => e.f === f && e.type === 'ok')

export const raftSuite = catalogueSuite(
  raft,
  [
    ...safety,
    ...levels,
    ...invariants.map(lemma),
    lemma(readIndexIsCurrent),
    lemma(readIndexEndsWithLeadership),
    lemma(
      forbidStep('a read waits until a majority confirms the leader', 'read', {
        only: ({ reads }) => reads === 'read-index',
      }),
    ),
    resultsAreCommitted,
    lemma(preVoteStopsStaleLogs),
    lemma(forbidStep('only a candidate counts votes', 'tally')),
    lemma(forbidStep('only a leader sends AppendEntries', 'sender')),
    lemma(
      forbidStep('a pre-vote needs an up-to-date log and no active leader', 'preVote', {
        only: ({ preVote }) => preVote,
      }),
    ),
    implementsAgreedLog,
    duelling,
    progress,
    ...progressProperties,
    sometimes('a leader is elected', ({ observers }) => !observers.elected.isEmpty(), {
      only: (config) => config.timeouts > (config.first === null || firstCanWin(config) ? 0 : 1),
    }),
    sometimes('a leader is replaced', ({ observers }) => observers.elected.size > 1, { only: mayElectSuccessor }),
    lemma(
      sometimes(
        'two servers take themselves for the leader',
        ({ nodes }) => nodes.server.filter(({ role }) => role === 'leader').length > 1,
        {
          title: 'two servers both believe they are the leader',
          only: (config) => config.servers > 2 && mayElectSuccessor(config),
        },
      ),
    ),
    sometimes(
      'an entry of term 2 or later is committed',
      ({ observers }) => observers.ledger.committed.some(({ entry }) => entry.term > 1),
      { only: (config) => logsCommands(config) && mayElectSuccessor(config) },
    ),
    sometimes('a write is acknowledged', (view) => answers(view, 'write').length > 0, { only: canWrite }),
    sometimes('a read returns a written value', (view) => answers(view, 'read').some(({ value }) => value !== null), {
      only: (config) => canRead(config) && canWrite(config) && mayReadAfterWrite(config),
    }),
    lemma(
      sometimes(
        'a command is in the log twice',
        ({ nodes }) =>
          nodes.server.some(({ log }) => {
            const commands = log.toArray().flatMap((entry) => (entry.type === 'no-op' ? [] : [entry.op]))
            return new Set(commands).size < commands.length
          }),
        { only: ({ access, timeouts }) => access === 'clerk' && timeouts > 2 },
      ),
    ),
    lemma(
      sometimes(
        'a pre-vote is refused for the sake of a leader',
        ({ nodes }) =>
          nodes.server.some(({ role }) => role === 'pre-candidate') &&
          nodes.server.some(({ hearsLeader }) => hearsLeader),
        {
          title: 'a pre-vote is refused because a leader is active',
          only: ({ preVote, timeouts, servers }) => preVote && servers > 2 && timeouts > 2,
        },
      ),
    ),
  ],
  {
    summary:
      'elections, replication, commitment, sessions, pre-vote, ReadIndex; planted bugs include figure 8 of the paper',
    exhaustive: raftExhaustive,
    accepted: acceptedSurvivors,
    variants: [
      {
        variant: forgottenVote,
        caughtBy: electionSafety.name,
        config: 'crashes',
        about: 'currentTerm and votedFor are not persisted, so after a crash a server votes twice in one term',
        fix: 'write currentTerm and votedFor to disk before answering',
        exhaustive: raftBugSearches('forgotten-vote'),
      },
      {
        variant: commitsEarlierTerms,
        caughtBy: leaderCompleteness(plainReader).name,
        config: 'figure-8-b',
        about: 'a leader commits an entry of an earlier term because a majority has stored it (figure 8)',
        fix: "count replicas only for entries of the leader's own term: earlier ones are committed with them",
        exhaustive: raftBugSearches('commits-earlier-terms'),
      },
      {
        variant: commitGoesBack,
        caughtBy: commitIndexMonotonic.name,
        config: 'three-nodes',
        about: 'a follower adopts the lower leaderCommit of a delayed AppendEntries',
        fix: 'never lower commitIndex',
        exhaustive: raftBugSearches('commit-goes-back'),
      },
      {
        variant: matchIndexGoesBack,
        caughtBy: matchIndexMonotonic.name,
        config: 'three-nodes',
        about: 'a leader adopts the lower matchIndex of a delayed reply',
        fix: 'keep the larger of the known and the acknowledged matchIndex',
        exhaustive: raftBugSearches('match-index-goes-back'),
      },
      {
        variant: erasesOnStaleAppend,
        caughtBy: onMajority(plainReader).name,
        config: 'three-nodes',
        about: 'a delayed AppendEntries makes a follower truncate entries that it has already acknowledged',
        fix: 'truncate the log only from the first entry that conflicts',
        exhaustive: raftBugSearches('erases-on-stale-append'),
      },
      {
        variant: leaderVotes,
        caughtBy: electionSafety.name,
        config: 'without-no-op',
        about: 'a leader votes for another candidate in its own term',
        fix: 'keep votedFor for the whole term, also after winning the election',
        exhaustive: raftBugSearches('leader-votes'),
      },
      {
        variant: votesForOldLogs,
        caughtBy: leaderCompleteness(plainReader).name,
        config: 'three-nodes',
        about: "voters do not check that the candidate's log is up to date",
        fix: "vote only for a candidate whose log is at least as up to date as the voter's",
        exhaustive: raftBugSearches('votes-for-old-logs'),
      },
      {
        variant: optimisticMatchIndex,
        caughtBy: onMajority(plainReader).name,
        config: 'three-nodes',
        about:
          'a new leader initialises matchIndex to its own last index, and commits entries that no other server has',
        fix: 'start matchIndex at 0, and raise it only when a follower acknowledges entries',
        exhaustive: raftBugSearches('optimistic-match-index'),
      },
      {
        variant: halfIsEnough,
        caughtBy: electionSafety.name,
        config: 'four-nodes',
        about: 'half of four servers counts as a majority',
        fix: 'require more than half of the servers',
        exhaustive: raftBugSearches('half-is-enough'),
      },
      {
        variant: logInMemory,
        caughtBy: onMajority(plainReader).name,
        config: 'crashes',
        about: 'a follower acknowledges entries before they are on disk',
        fix: 'sync entries to disk before acknowledging them',
        exhaustive: raftBugSearches('log-in-memory'),
      },
      {
        variant: acknowledgesAtOnce,
        caughtBy: 'linearizable',
        config: 'three-nodes',
        about: 'a leader acknowledges a write that is only in its own log',
        fix: 'acknowledge a write only when it is committed',
        exhaustive: raftBugSearches('acknowledges-at-once'),
      },
      {
        variant: readsWithoutAsking,
        caughtBy: 'linearizable',
        config: 'read-index',
        about: 'a deposed or newly elected leader serves a read from its local commit index',
        fix: 'commit an entry of the current term and confirm leadership with a majority before answering (ReadIndex)',
        exhaustive: raftBugSearches('reads-without-asking'),
      },
      {
        variant: readsBeforeCommitting,
        caughtBy: 'linearizable',
        config: 'new-leader-reads',
        about: 'a new leader serves a read before it knows which of its entries are committed, and misses a write',
        fix: 'let reads wait until the leader has committed an entry of its own term',
        exhaustive: raftBugSearches('reads-before-committing'),
      },
      {
        variant: appliesRetries,
        caughtBy: 'linearizable',
        config: 'retries',
        about: 'a write whose response is delayed is retried, and applied again after a later write',
        fix: 'give each command a client id and a serial number, and skip those that were applied',
        exhaustive: raftBugSearches('applies-retries'),
      },
    ],
  },
)
