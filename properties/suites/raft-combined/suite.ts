/** The suite of Raft with its extensions combined: witnesses, harmless mutants, and three bugs that were reported in libraries. */
import {
  acceptsEarlierIncarnation,
  configs,
  keepsPurgedMembership,
  raftCombined,
  trustsTrailingEntries,
} from '../../../models/raft-combined/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import { lemma } from '../../oracles/lemma.js'
import { safetyContract } from './contract.js'
import { finalProperties, immediateProgress } from './progress.js'
import {
  type CombinedView,
  type Config,
  committedMemberships,
  matchIndexIsOfThisIncarnation,
  membershipIsLatest,
  safetyLemmas,
} from './safety.js'
import { transferProperties } from './transfer.js'

const firstLeads = ({ elected, candidates, timeouts }: Config): boolean =>
  elected || (timeouts > 0 && (candidates?.includes('server1') ?? true))
/** The timeouts that are left after the first election. A leader that syncs in parallel may need them all. */
const spareTimeouts = ({ elected, timeouts }: Config): number => timeouts - (elected ? 0 : 1)
const commits = (config: Config): boolean =>
  firstLeads(config) && (config.sync !== 'leader-in-parallel' || config.members > 2)

/** Whether a client's operations begin with these, apart from reads and writes, and go to the first leader. */
const beginsWith = (config: Config, ...operations: readonly string[]): boolean =>
  commits(config) &&
  config.clients.some((requests) => {
    const text = requests
      .filter(({ f, at }) => (f !== 'read' && f !== 'write') || at !== 'server1' || operations[0] === 'write')
      .map(
        (request) => `${request.f} ${'value' in request && request.f !== 'write' ? request.value : ''}@${request.at}`,
      )
    return operations.every((operation, i) => new RegExp(`^${operation}\\b.*@server1$`).test(text[i] ?? ''))
  })

const newcomer = ({ members }: Config): string => `server${members + 1}`
const secondMayCampaign = (config: Config): boolean =>
  config.elected && config.members > 1 && config.terms > 1 && (config.candidates?.includes('server2') ?? true)
/** With parallel syncs, a change to two voters needs timeouts to commit. */
const changesFreely = ({ sync, members }: Config): boolean => sync !== 'leader-in-parallel' || members > 3

const rejoins = (config: Config): boolean =>
  commits(config) &&
  changesFreely(config) &&
  config.clients.some(
    ([remove, reset, rejoin]) =>
      remove?.f === 'remove' &&
      remove.at === 'server1' &&
      remove.value !== 'server1' &&
      reset?.f === 'reset' &&
      reset.at === remove.value &&
      rejoin?.f === 'rejoin' &&
      rejoin.at === 'server1' &&
      rejoin.value === remove.value,
  )

const witness = (
  name: string,
  holds: (view: CombinedView) => boolean,
  only: (config: Config) => boolean,
): Property<CombinedView> => sometimes<CombinedView>(name, holds, { only })

/** Evidence that each feature really occurs. Each applies only where the configuration is certain to allow it. */
const witnesses = [
  witness(
    'a write is acknowledged',
    ({ history }) => history.some(({ f, type }) => f === 'write' && type === 'ok'),
    (config) => beginsWith(config, 'write'),
  ),
  witness(
    'a leader is replaced',
    ({ observers }) => observers.elected.size > 1,
    // A leader that is protected must first be forgotten, or step down.
    (config) =>
      secondMayCampaign(config) &&
      (config.preVote || config.checkQuorum
        ? config.timeouts >= config.members + 1 && (config.checkQuorum || config.members > 2)
        : config.timeouts > 0),
  ),
  lemma(
    witness(
      'a log is compacted',
      ({ nodes }) => nodes.server.some(({ compacted }) => compacted.index > 0),
      (config) => [1, 2].includes(config.snapshotCount) && spareTimeouts(config) > 0 && beginsWith(config, 'write'),
    ),
  ),
  lemma(
    witness(
      'a new member installs a snapshot',
      // It has not yet received the entry that added it, so it cannot have taken the snapshot itself.
      ({ nodes, config }) =>
        nodes.server
          .slice(config.members)
          .some(({ compacted, membership }) => compacted.index > 0 && membership.index === 0),
      (config) =>
        config.snapshotCount === 2 &&
        spareTimeouts(config) > 0 &&
        beginsWith(config, 'write', `addLearner ${newcomer(config)}`),
    ),
  ),
  witness(
    'a learner is promoted',
    (view) => {
      const id = newcomer(view.config)
      const memberships = committedMemberships(view)
      return memberships.some(({ learners }) => learners.has(id)) && memberships.at(-1)?.members.has(id) === true
    },
    (config) => beginsWith(config, `addLearner ${newcomer(config)}`, `add ${newcomer(config)}`),
  ),
  lemma(
    witness(
      'a leader commits its own removal',
      ({ observers }) =>
        observers.ledger.committed.some(({ entry, by }) => entry.type === 'membership' && !entry.members.has(by)),
      (config) => config.members > 1 && changesFreely(config) && beginsWith(config, 'remove server1'),
    ),
  ),
  lemma(
    witness(
      'joint consensus is entered and left',
      (view) => {
        const memberships = committedMemberships(view)
        return memberships.some(({ outgoing }, i) => !outgoing.isEmpty() && i + 1 < memberships.length)
      },
      (config) =>
        config.changes === 'joint' &&
        config.members > 1 &&
        changesFreely(config) &&
        (beginsWith(config, 'remove server[12]') || beginsWith(config, `reconfigure .*${newcomer(config)}`)),
    ),
  ),
  witness(
    'the target of a transfer becomes leader',
    ({ observers }) => observers.elected.some((leaders) => leaders.has('server2')),
    (config) => config.members > 1 && !secondMayCampaign(config) && beginsWith(config, 'transfer server2'),
  ),
  witness(
    'a leader steps down for lack of a quorum',
    ({ stateOf, isUp, observers }) =>
      isUp('server1') &&
      stateOf('server1').role === 'follower' &&
      stateOf('server1').commitIndex > 0 &&
      observers.elected.keySeq().max() === stateOf('server1').currentTerm &&
      observers.elected.size === 1,
    (config) =>
      config.checkQuorum && config.members > 1 && (config.elected || commits(config)) && spareTimeouts(config) > 1,
  ),
  lemma(
    witness(
      'a pre-vote leaves the leader in place',
      ({ nodes: { server } }) =>
        server.some(({ role }) => role === 'pre-candidate') &&
        server.some(
          ({ role, currentTerm }) => role === 'leader' && server.every((each) => each.currentTerm <= currentTerm),
        ),
      (config) => config.preVote && secondMayCampaign(config) && config.timeouts > 0,
    ),
  ),
  lemma(
    witness(
      'a leader loses a committed entry that it had not synced',
      ({ stateOf, observers }) => {
        const { compacted, log, incarnation } = stateOf('server1')
        const last = observers.ledger.committed.findLastIndex(({ by }) => by === 'server1') + 1
        return incarnation === 0 && compacted.index + log.size < last
      },
      (config) =>
        config.sync === 'leader-in-parallel' &&
        Boolean(config.faults.unsynced && config.faults.crash) &&
        beginsWith(config, 'write'),
    ),
  ),
  witness(
    'an erased server rejoins and catches up',
    ({ nodes, ids }) =>
      nodes.server.some(
        ({ incarnation, membership }, i) => incarnation > 0 && membership.incarnations.has(ids.server[i]!),
      ),
    rejoins,
  ),
]

const on = (handlers: readonly string[], ...changes: readonly string[]): string[] =>
  handlers.flatMap((handler) => changes.map((change) => `server.${handler}: ${change}`))
const cancels = (...timers: readonly string[]): string[] => timers.map((timer) => `drop cancelTimer ${timer}`)

const APPEND = 'receive.appendEntries'
const APPENDED = 'receive.appended'
const SNAPSHOT = 'receive.installSnapshot'
const REQUEST_VOTE = 'receive.requestVote'
const REPLIES = ['receive.preVoted', 'receive.vote']
const CHECK = 'timeout.checkQuorum'

/** The survivors of `faultline mutate raft-combined` that are harmless. */
const harmlessSurvivors = [
  {
    mutants: [
      ...on([APPEND, APPENDED, REQUEST_VOTE, ...REPLIES, CHECK], ...cancels('heartbeat', 'sync')),
      ...on([APPEND, APPENDED, REQUEST_VOTE, SNAPSHOT, CHECK], ...cancels('abortTransfer')),
      ...on([APPEND, APPENDED, REQUEST_VOTE, ...REPLIES], ...cancels('checkQuorum')),
      ...on([APPEND, REQUEST_VOTE, ...REPLIES, 'receive.timeoutNow', 'invoke.reset'], ...cancels('election')),
      ...on([SNAPSHOT, 'invoke.reset'], ...cancels('snapshot')),
      ...on([APPENDED, SNAPSHOT], ...cancels('election')),
      ...on(['timeout.snapshot'], ...cancels('sync')),
    ],
    because: 'a timer that has no work is ignored when it fires',
  },
  {
    mutants: [
      ...on(
        [APPEND, SNAPSHOT, REQUEST_VOTE, 'receive.preVoted', CHECK, 'recover'],
        'skip matchIndex',
        'skip nextIndex',
      ),
      ...on([APPEND, APPENDED, SNAPSHOT, REQUEST_VOTE], 'skip votes'),
    ],
    because: 'a follower does not read these fields, and its next candidacy or leadership initializes them',
  },
  {
    mutants: on([APPEND, REQUEST_VOTE, 'receive.vote', 'recover'], 'skip active'),
    because:
      'a follower does not read the field, and its next candidacy clears it unless it is the only voter, which passes every check',
  },
  {
    mutants: on(['timeout.sync', 'timeout.snapshot'], 'skip active'),
    because:
      'the replies that are kept are those of removed members, or of a leadership that has ended; no check counts them',
  },
  {
    mutants: on([APPEND, APPENDED, 'receive.vote'], 'skip announcedCommit'),
    because:
      'a deposed leader keeps an index that is lower than any that it commits in a later term, so it announces those',
  },
  {
    mutants: on([CHECK], 'skip announcedCommit'),
    because:
      'every check that a leader passes sends the commit index and the missing entries, whatever this field holds',
  },
  {
    mutants: on([APPEND, REQUEST_VOTE, 'receive.preVoted', CHECK], 'skip unsyncedEntries'),
    because:
      'the entries are on disk; if the server leads again, it counts too few of its own copies until it syncs its no-op',
  },
  {
    mutants: on([APPEND], 'skip unanswered'),
    because: 'the operation has already been answered, and a second response is ignored',
  },
  {
    mutants: [
      ...on(
        ['invoke.add', 'invoke.remove', 'invoke.reconfigure', 'timeout.abortTransfer', 'timeout.sync'],
        'drop send installSnapshot',
      ),
      ...on(['timeout.snapshot'], 'drop send appendEntries'),
    ],
    because: 'only configurations with heartbeats make these sends, and the next heartbeat repeats them',
  },
]

const provable = Object.keys(configs).filter((name) => name !== 'all-features' && !name.startsWith('general'))

export const raftCombinedSuite = catalogueSuite(
  raftCombined,
  [...safetyLemmas, ...safetyContract, ...finalProperties, ...immediateProgress, ...transferProperties, ...witnesses],
  {
    summary:
      'snapshots, joint consensus, learners, leadership transfer, CheckQuorum, pre-vote, unsynced writes and erased servers, in any combination',
    exhaustive: Object.fromEntries(provable.map((name) => [name, {}])),
    accepted: harmlessSurvivors,
    variants: [
      {
        variant: keepsPurgedMembership,
        caughtBy: membershipIsLatest.name,
        config: 'snapshot-and-change',
        about:
          "a follower installs a snapshot, but keeps its uncommitted membership because that has a higher index than the snapshot's (openraft issue 1808)",
        fix: "adopt the snapshot's membership whenever the snapshot replaces the entry of the current one",
        exhaustive: { 'snapshot-and-change': {} },
      },
      {
        variant: trustsTrailingEntries,
        caughtBy: membershipIsLatest.name,
        config: 'snapshot-and-change',
        about:
          "a follower retains its own entries behind a leader's snapshot, and takes its membership from them (ScyllaDB issue 9551)",
        fix: "never look up the membership in entries that a leader's snapshot covers",
        exhaustive: { 'snapshot-and-change': {} },
      },
      {
        variant: acceptsEarlierIncarnation,
        caughtBy: matchIndexIsOfThisIncarnation.name,
        config: 'rejoin',
        about:
          'a server is removed and rejoins empty within one term, and the leader counts a delayed reply from before (raft-rs issue 571)',
        fix: 'give a server a new identity when it rejoins, and ignore replies from its earlier one',
        exhaustive: { rejoin: {} },
      },
    ],
  },
)
