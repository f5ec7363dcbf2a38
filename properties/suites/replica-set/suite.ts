/**
 * Guarantees of a replica set's write and read concerns across failovers. Source: MongoDB manual, "Write Concern",
 * "Read Concern" and "Rollbacks During Replica Set Failover".
 */

import type { ConsistencyLevel } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { halfIsEnough, type Member, replicaSet, votesForAnyOplog, write } from '../../../models/replica-set/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, forEachPair, none, sometimes } from '../../kinds/property.js'
import type { Remedy } from '../../kinds/remedy.js'
import { catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import type { Pinned } from '../../oracles/lattices/pinned.js'
import {
  hasOperation,
  readers,
  sessionsTested,
  sessionsUntested,
  violatedByLag,
} from '../../oracles/sessions-tested.js'

type View = ViewOf<typeof replicaSet>
type Config = View['config']

const writeToMajority = ({ journaled = true }: View['config']): Remedy<View['config']>[] => [
  { writeConcern: 'majority', ...(journaled ? {} : { journaled: true }) },
]

const elects = ({ elections }: Config): boolean => elections > 0
const writesFirst = ({ clients }: Config): boolean => hasOperation(clients, 'write', 'member1')
/** Whether a primary can accept a write and then be replaced. Any member but member1 must win an election first. */
const deposesWriter = ({ clients, elections }: Config): boolean =>
  clients.flat().some(({ f, at = 'member1' }) => f === 'write' && elections >= (at === 'member1' ? 1 : 2))

const electionSafety = always<View>(
  'one primary is elected per term',
  ({ observers }) => observers.primaries.every((elected) => elected.size === 1),
  {
    title: 'at most one primary is elected per term',
    explain: ({ observers }) =>
      [...observers.primaries]
        .filter(([, elected]) => elected.size > 1)
        .map(([term, elected]) => `${[...elected].sort().join(' and ')} were both elected in term ${term}.`),
  },
)

/** Whether a member may lose writes that it has acknowledged. */
const mayLoseAcknowledged = ({ journaled = true, faults: { crash = 0, restart = 0 } }: Config): boolean =>
  !journaled && crash > 0 && restart > 0

/** An acknowledged write that the primary of a later term does not have. */
function findLostWrite({ nodes, ids, observers: { acknowledged } }: View) {
  for (const [i, { role, term, oplog }] of acknowledged.isEmpty() ? [] : nodes.member.entries()) {
    if (role !== 'primary') continue
    for (const [op, write] of [...acknowledged].sort(([a], [b]) => (a < b ? -1 : 1)))
      if (term > write.term && !oplog.some((entry) => entry.op === op))
        return { ...write.toObject(), primary: ids.member[i]!, now: term }
  }
  return undefined
}

/** There is no expectation if members can lose acknowledged writes. */
const unknownIfUnjournaled = (config: Config): null | undefined => (mayLoseAcknowledged(config) ? null : undefined)

const nothingLost = always<View>('no acknowledged write is lost', none(findLostWrite), {
  remedies: writeToMajority,
  refuted: (config) => {
    if (!deposesWriter(config)) return undefined
    if (config.writeConcern === 1) return 'with w: 1 a write is acknowledged while only the primary has it'
    return mayLoseAcknowledged(config)
      ? 'a member acknowledges a write before journaling it, loses power, and votes for a candidate that also lacks the write'
      : undefined
  },
  explain: (view) => {
    const { by, term, value, primary, now } = findLostWrite(view)!
    return `${by}, primary of term ${term}, had acknowledged ${value}; ${primary}, primary of term ${now}, does not have it.`
  },
})

/** Acknowledged writes that a member has rolled back. */
const rolledBackWrites = ({ observers: { acknowledged, rolledBack } }: View) =>
  rolledBack.isEmpty() ? [] : [...acknowledged.keys()].filter((op) => rolledBack.has(op)).sort()

const noRollback = always<View>('no acknowledged write is rolled back', none(rolledBackWrites), {
  remedies: writeToMajority,
  refuted: (config) =>
    config.writeConcern === 1 && deposesWriter(config)
      ? 'with w: 1 a write is acknowledged while only the primary has it, and the next primary never receives it'
      : unknownIfUnjournaled(config),
  explain: (view) =>
    rolledBackWrites(view).map((op) => {
      const { by, term, value } = view.observers.acknowledged.get(op)!
      return `${by}, primary of term ${term}, had acknowledged ${value}; ${view.observers.rolledBack.get(op)} has rolled it back.`
    }),
})

/** Values that a client has read and that no member still has. */
function rolledBackReads(view: View): unknown[] {
  if (view.observers.rolledBack.isEmpty()) return []
  const isKept = (value: unknown): boolean =>
    value === null || view.nodes.member.some(({ oplog }) => oplog.some((entry) => entry.value === value))
  return view.history.flatMap(({ type, f, value }) => (type === 'ok' && f === 'read' && !isKept(value) ? [value] : []))
}

const noReadRolledBack = always<View>('what was read is not rolled back', none(rolledBackReads), {
  title: 'no value that a client has read is rolled back',
  only: ({ clients }) => hasOperation(clients, 'read'),
  remedies: [{ readConcern: 'majority' }],
  refuted: (config) => {
    if (config.readConcern === 'majority' || !deposesWriter(config)) return unknownIfUnjournaled(config)
    return writesFirst(config) && hasOperation(config.clients, 'read', 'member1')
      ? 'with read concern local, a read returns a write that is not majority-committed and is later rolled back'
      : null
  },
  explain: (view) => `A client read ${rolledBackReads(view).join(' and ')}, which no longer exists on any member.`,
})

/** Log matching: if two oplogs have the same term at a position, they are identical up to it. */
const matches = (a: Member, b: Member): boolean => {
  let last = Math.min(a.oplog.size, b.oplog.size)
  while (last > 0 && a.oplog.get(last - 1)!.term !== b.oplog.get(last - 1)!.term) last--
  return a.oplog.take(last).equals(b.oplog.take(last))
}
const oplogsMatch = always<View>(
  'oplogs match up to their last common entry',
  forEachPair<View, 'member'>('member', matches),
)

const committedMatch = always<View>(
  'members agree on what is majority-committed',
  forEachPair<View, 'member'>('member', (a, b) => {
    const common = Math.min(a.commitPoint, b.commitPoint)
    return a.oplog.take(common).equals(b.oplog.take(common))
  }),
  { title: 'members agree on the majority-committed prefix of the oplog', refuted: unknownIfUnjournaled },
)

const onePrimary = always<View>(
  'one member at a time takes itself for the primary',
  ({ nodes, ids, isUp }) => nodes.member.filter(({ role }, i) => role === 'primary' && isUp(ids.member[i]!)).length < 2,
  {
    title: 'at most one member believes it is the primary',
    limitation: 'a deposed primary only steps down when it learns of the later term',
    refuted: (config) =>
      elects(config)
        ? 'the old primary keeps its role until it learns of the later term, although it can no longer commit'
        : undefined,
    explain: ({ nodes, ids, isUp }) =>
      nodes.member.flatMap(({ role, term }, i) =>
        role === 'primary' && isUp(ids.member[i]!)
          ? [`${ids.member[i]} believes it is the primary, in term ${term}.`]
          : [],
      ),
  },
)

function levelsOf(config: Config): Pinned<ConsistencyLevel> | null | undefined {
  const { writeConcern, readConcern, clients } = config
  if (!hasOperation(clients, 'read')) return undefined
  const untested = sessionsUntested(clients)
  if (mayLoseAcknowledged(config)) return null
  if (config.secondaryReads)
    return {
      strongest: untested,
      broken: writesFirst(config) ? violatedByLag(clients) : [],
      because: 'a secondary serves reads from its own, possibly stale, oplog',
    }
  if (writeConcern === 1 && readConcern === 'majority')
    return {
      strongest: untested,
      broken: writesFirst(config) ? sessionsTested(clients).filter((level) => level === 'read-your-writes') : [],
      because: 'a write is acknowledged before it is majority-committed, and so before it is readable',
    }
  if (!elects(config)) return { strongest: ['linearizable'] }
  if (readConcern === 'local')
    return {
      strongest: untested,
      broken: writesFirst(config) ? violatedByLag(writeConcern === 1 ? clients : readers(clients)) : [],
      because:
        writeConcern === 1
          ? 'a read returns a write that is later rolled back'
          : 'with read concern local, a read returns a write that is not majority-committed and is later rolled back',
    }
  const areSticky = clients.every((requests) => requests.every(({ at }) => at !== undefined && at === requests[0]!.at))
  return {
    strongest: areSticky ? ['sequential'] : untested,
    broken:
      writesFirst(config) && ['member1', 'member2'].every((id) => hasOperation(clients, 'read', id))
        ? ['linearizable']
        : [],
    because: 'a deposed primary serves stale reads until it steps down',
  }
}

const restarts = ({ faults: { crash = 0, restart = 0 } }: Config): boolean => crash > 0 && restart > 0

/** The primary sends each entry and each commit point once, so a member does not regain what it has lost in a crash. */
const progress = catchesUp<View, 'member'>({
  role: 'member',
  describe: ({ term, role, oplog, commitPoint }) => ({
    epoch: term,
    leads: role === 'primary',
    log: oplog,
    committed: oplog.take(commitPoint),
  }),
  followersNeed: (config) => (config.secondaryReads && !restarts(config) ? 'commits' : 'log'),
  only: (config) => deliversEverything(config.faults) && (config.journaled !== false || !restarts(config)),
  searchedIn: ({ elections }) => elections < 2,
})

export const replicaSetSuite = catalogueSuite(
  replicaSet,
  [
    electionSafety,
    nothingLost,
    noRollback,
    noReadRolledBack,
    oplogsMatch,
    committedMatch,
    onePrimary,
    progress,
    ...consistencyLattice<View>(levelsOf, {
      remedies: [{ writeConcern: 'majority', readConcern: 'majority' }],
      limitation:
        'a secondary or a deposed primary serves stale reads even with majority concerns; causally consistent sessions and read concern linearizable are not modelled',
    }),
    sometimes('another member is elected', ({ observers }) => !observers.primaries.isEmpty(), {
      title: 'another member is elected primary',
      only: elects,
    }),
    sometimes('a write is rolled back', ({ observers }) => !observers.rolledBack.isEmpty(), {
      only: (config) => elects(config) && writesFirst(config),
    }),
    sometimes('a write is acknowledged', ({ observers }) => !observers.acknowledged.isEmpty(), { only: writesFirst }),
  ],
  {
    summary: 'MongoDB: elections by term, write and read concerns, and acknowledged writes that are rolled back',
    exhaustive: {
      w1: { without: [onePrimary.name] },
      'majority-local': { without: [onePrimary.name] },
      'majority-majority': { without: [onePrimary.name] },
      'secondary-reads': {},
      unjournaled: {
        config: 'crash',
        fields: { journaled: false, clients: [[write(1, 'member1')]] },
        faults: { timeout: 1 },
        without: [onePrimary.name],
      },
      'one-election': {
        config: 'crash',
        fields: { clients: [[write(1, 'member1')], [write(3, 'member2')]] },
        faults: { timeout: 1, crash: 0, restart: 0 },
        without: [onePrimary.name],
      },
    },
    variants: [
      {
        variant: votesForAnyOplog,
        caughtBy: noRollback.name,
        config: 'crash',
        about: 'members vote for a candidate whose oplog is behind their own',
        fix: 'vote only for a candidate whose oplog is at least as recent',
        exhaustive: { 'one-election': { faults: { timeout: 1, crash: 0, restart: 0 } } },
      },
      {
        variant: halfIsEnough,
        caughtBy: noRollback.name,
        config: 'crash',
        about: 'half of the members, rounded down, count as a majority',
        fix: 'require more than half of the members',
        exhaustive: { 'one-election': { faults: { timeout: 1, crash: 0, restart: 0 } } },
      },
    ],
  },
)
