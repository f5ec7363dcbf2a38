/** Raft's safety while servers are added and removed. Source: Ongaro's thesis (2014), section 4.1, and his correction of 2015. */
import type { ViewOf } from '../../../kernel/index.js'
import { changesIn, overlappingChanges, raftMembership } from '../../../models/raft-membership/index.js'
import { membersIn } from '../../../models/raft-membership/state.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import { catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import { raftReplica } from '../../oracles/replicated-log.js'
import { plainReader } from '../raft/reader.js'
import * as raft from '../raft/safety.js'

type View = ViewOf<typeof raftMembership>
type Config = View['config']

const BUG_OF_2015 =
  'leaders of two terms each change the same membership by one server, and majorities of the two results do not overlap (Ongaro on raft-dev, 2015)'

/**
 * There is no guarantee without the fix. A violation is known when server1 and server2 each remove one of the other
 * two.
 */
function withoutFix(config: Config): string | null | undefined {
  const { waitsForOwnTerm, members, elected, timeouts, candidates } = config
  if (waitsForOwnTerm) return undefined
  const changes = changesIn(config).filter(({ at }) => candidates?.includes(at!) ?? true)
  const isKnown =
    changes.map(({ at, f, value }) => `${at} ${f} ${value}`).join() === 'server1 remove server4,server2 remove server3'
  return isKnown && config.clients.length === 2 && members === 4 && timeouts >= (elected ? 2 : 3) ? BUG_OF_2015 : null
}

/** Describes the membership that each leader used, which the base Raft explanations do not cover. */
function explainMemberships({ observers, nodes, ids, config }: View): string[] {
  const leaders = observers.elected
    .valueSeq()
    .flatMap((ofTerm) => ofTerm.keys())
    .toSet()
  return ids.server.flatMap((id, i) => {
    const members = membersIn(nodes.server[i]!.log, ids.server, config)
    return leaders.has(id)
      ? [
          `According to the log of ${id} the members are ${raft.nodeList(members)}, so any ${Math.floor(members.size / 2) + 1} of them are a majority.`,
        ]
      : []
  })
}

/** Amends a Raft property that relies on majorities intersecting. */
const assumingOverlap = (property: Property<View>, refuted: typeof withoutFix): Property<View> =>
  raft.amend(property, { refuted, remedies: [{ waitsForOwnTerm: true }] }, (view) => [
    ...explainMemberships(view),
    ...(view.config.waitsForOwnTerm
      ? []
      : ['A leader must commit an entry of its own term before it changes the membership (waitsForOwnTerm).']),
  ])
const unknownWithoutFix = ({ waitsForOwnTerm }: Config): null | undefined => (waitsForOwnTerm ? undefined : null)

const asksLeader = (config: Config, f: string, server?: string): boolean =>
  config.elected &&
  config.members > 2 &&
  changesIn(config).some(
    (change) => change.at === 'server1' && change.f === f && (server ?? change.value) === change.value,
  )

const commits = ({ observers }: View, holds: (members: number) => boolean): boolean =>
  observers.ledger.committed.some(({ entry }) => entry.type === 'membership' && holds(entry.members.size))

const leaderCompleteness = assumingOverlap(raft.leaderCompleteness(plainReader), withoutFix)

const progress = catchesUp<View>({
  role: 'server',
  describe: raftReplica,
  members: ({ log }, { ids, config }) => membersIn(log, ids.server, config).toArray(),
  // Without the fix, one term can have two leaders.
  only: ({ faults, waitsForOwnTerm }) => waitsForOwnTerm && deliversEverything(faults),
})

export const raftMembershipSuite = catalogueSuite(
  raftMembership,
  [
    leaderCompleteness,
    assumingOverlap(raft.stateMachineSafety(plainReader), withoutFix),
    assumingOverlap(raft.electionSafety, unknownWithoutFix),
    assumingOverlap(raft.logMatching(plainReader), unknownWithoutFix),
    raft.appendOnly,
    raft.oneVote,
    raft.termMonotonic,
    raft.commitIndexMonotonic,
    raft.matchIndexMonotonic,
    progress,
    sometimes('a server is added', (view) => commits(view, (members) => members > view.config.members), {
      only: (config) => asksLeader(config, 'add', `server${config.members + 1}`),
    }),
    sometimes('a server is removed', (view) => commits(view, (members) => members < view.config.members), {
      only: (config) => asksLeader(config, 'remove', `server${config.members}`) && !asksLeader(config, 'add'),
    }),
    sometimes(
      'a leader commits its own removal',
      ({ observers }) =>
        observers.ledger.committed.some(({ entry, by }) => entry.type === 'membership' && !entry.members.has(by)),
      { only: (config) => asksLeader(config, 'remove', 'server1') },
    ),
    sometimes('a leader is replaced', ({ observers }) => observers.elected.size > 1, {
      only: ({ elected, timeouts, candidates }) => elected && timeouts > 0 && (candidates?.includes('server2') ?? true),
    }),
  ],
  {
    summary: 'adding and removing one server at a time; the bug that Ongaro reported in 2015, and its fix',
    exhaustive: {
      'two-removes': {},
      'before-2015-fix': {},
      'leader-leaves': {
        config: 'replace-leader',
        fields: { servers: 3, clients: [[{ f: 'remove', value: 'server1', at: 'server1' }]] },
        faults: { timeout: 1 },
      },
    },
    variants: [
      {
        variant: overlappingChanges,
        caughtBy: leaderCompleteness.name,
        config: 'two-adds',
        about:
          'a leader adds a second server before the first change is committed, and commits with only the two new servers',
        fix: 'begin a membership change only when the last one is committed',
        exhaustive: { 'two-adds': {} },
      },
    ],
  },
)
