/**
 * Semisynchronous replication. The source's wait point determines which writes can be seen and then lost, and a timeout
 * voids the guarantees. Source: MySQL 8.4 Reference Manual, section 19.4.10.
 */

import type { ConsistencyLevel } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { promotedTooEarly, relayLogInMemory, semiSynchronous } from '../../../models/semi-synchronous/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import type { Remedy } from '../../kinds/remedy.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import type { Pinned } from '../../oracles/lattices/pinned.js'
import {
  hasOperation,
  readers,
  sessionsTested,
  sessionsUntested,
  violatedByLag,
} from '../../oracles/sessions-tested.js'

type View = ViewOf<typeof semiSynchronous>
type Config = View['config']

/** Syncs both logs at each commit, waits for the replica without a timeout, or both. Unset fields already have safe defaults. */
function remedies({ syncBinlog = 1, flushLog = 1, semiSync = true }: View['config']): Remedy<View['config']>[] {
  const synced = { ...(syncBinlog === 1 ? {} : { syncBinlog: 1 }), ...(flushLog === 1 ? {} : { flushLog: 1 as const }) }
  const lossless = { waitPoint: 'AFTER_SYNC' as const, timesOut: false, ...(semiSync ? {} : { semiSync: true }) }
  return [synced, lossless, { ...synced, ...lossless }]
}

const writesFirst = ({ clients }: Config): boolean => hasOperation(clients, 'write', 'server1')
const restarts = ({ faults: { crash = 0, restart = 0 } }: Config): boolean => crash > 0 && restart > 0
const failsOver = ({ failover = true }: Config): boolean => failover
/** Whether the source may answer before the replica has received anything. */
const isAsynchronous = ({ timesOut, semiSync = true }: Config): boolean => timesOut || !semiSync
const waitsUntilTimeout = ({ timesOut, semiSync = true }: Config): boolean => timesOut && semiSync
const writesAfterFailover = (config: Config): boolean =>
  failsOver(config) && hasOperation(config.clients, 'write', 'server2')
/** Whether a power loss can erase writes that the first source or its successor has acknowledged. */
const mayLoseAcknowledged = (config: Config): boolean => {
  const { syncBinlog = 1, flushLog = 1 } = config
  return (
    restarts(config) && (writesFirst(config) || writesAfterFailover(config)) && (syncBinlog !== 1 || flushLog !== 1)
  )
}

/** Acknowledged writes that the current source, if any, lacks. */
const lostWrites = ({ nodes, ids, observers }: View) => {
  if (observers.acknowledged.isEmpty()) return []
  const at = nodes.server.findIndex(({ role }) => role === 'source')
  if (at < 0) return []
  const { log, committed } = nodes.server[at]!
  const missing = observers.acknowledged.filter((_, op) => !log.take(committed).some((event) => event.op === op))
  return [...missing]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, { by, value }]) => ({ by, value, source: ids.server[at]! }))
}

const nothingLost = always<View>('no acknowledged write is lost', none(lostWrites), {
  remedies,
  refuted: (config) => {
    if (mayLoseAcknowledged(config)) return 'the source acknowledges a write before it is on disk, and loses power'
    if (!writesFirst(config) || !isAsynchronous(config) || !failsOver(config)) return undefined
    return waitsUntilTimeout(config)
      ? 'after its timeout, the source acknowledges a write that no replica has received'
      : 'the source acknowledges a write that no replica has received'
  },
  explain: (view) =>
    lostWrites(view).map(({ by, value, source }) =>
      by === source
        ? `${by} acknowledged ${value}, and later lost it.`
        : `${by} acknowledged ${value}, but the new source ${source} never received it.`,
    ),
})

const oneSource = always<View>(
  'one server at a time is the source',
  ({ nodes }) => nodes.server.filter(({ role }) => role === 'source').length < 2,
  { title: 'at most one server is the source' },
)

/**
 * Whether the first source exposes writes that its replica has not received. Its data is later discarded and
 * resynchronised.
 */
const isAhead = ({ nodes }: View) => {
  const [source, replica] = nodes.server
  return source!.role === 'source' && source!.committed > replica!.log.size
}

const visibleOnlyIfReplicated = always<View>('clients see only what a replica has received', (view) => !isAhead(view), {
  title: 'clients see only transactions that a replica has received',
  // After a crash, a source commits its whole binary log, whether or not the replica received it.
  only: (config) => !restarts(config),
  remedies,
  refuted: (config) => {
    if (!writesFirst(config)) return undefined
    if (config.waitPoint === 'AFTER_COMMIT')
      return 'the storage engine commits, making the write visible, before the source waits for the replica'
    if (!isAsynchronous(config)) return undefined
    return waitsUntilTimeout(config)
      ? 'after the timeout the source commits without the replica'
      : 'the source does not wait'
  },
  explain: ({ nodes, ids }) => [
    `${ids.server[0]}, the source, has committed transaction ${nodes.server[0]!.committed}, so clients can read it.`,
    `${ids.server[1]}, the replica, has not received it: after a failover it would be gone.`,
  ],
})

const prefix = always<View>(
  'what the replica has received is a prefix of the binary log',
  ({ nodes }) => {
    const source = nodes.server.find(({ role }) => role === 'source')
    return nodes.server.every(
      ({ role, log, source: from }) =>
        role !== 'replica' || source === undefined || from === null || log.equals(source.log.take(log.size)),
    )
  },
  {
    title: "the replica's log is a prefix of the source's binary log",
    remedies,
    refuted: (config) =>
      mayLoseAcknowledged(config) && config.syncBinlog !== 1
        ? 'the source loses unsynced transactions that it has already sent to the replica'
        : undefined,
  },
)

const caughtUp = finallyHolds<View>(
  'the replica has everything',
  ({ nodes }) => {
    const [first, second] = nodes.server
    return first!.log.equals(second!.log) && first!.committed === second!.committed
  },
  {
    title: 'the replica eventually catches up with the source',
    remedies,
    refuted: (config) => {
      if (mayLoseAcknowledged(config)) return 'after a power loss, the source can be behind the replica'
      const { crash = 0, restart = 0 } = config.faults
      return crash > restart ? null : undefined
    },
  },
)

function levelsOf(config: Config): Pinned<ConsistencyLevel> | null | undefined {
  const { waitPoint, clients } = config
  if (!hasOperation(clients, 'read')) return undefined
  if (mayLoseAcknowledged(config)) {
    const atSource = clients.map((requests) => requests.filter(({ at }) => at === 'server1'))
    return {
      strongest: sessionsUntested(clients),
      broken: sessionsTested(atSource).filter((level) => level === 'read-your-writes' || level === 'monotonic-reads'),
      because: 'a power loss discards writes that were acknowledged and read',
    }
  }
  const isSafe = !failsOver(config) || (waitPoint === 'AFTER_SYNC' && !isAsynchronous(config))
  if (
    isSafe &&
    failsOver(config) &&
    restarts(config) &&
    writesFirst(config) &&
    hasOperation(clients, 'read', 'server1')
  )
    return {
      strongest: [...sessionsUntested(clients), 'read-your-writes'],
      broken: violatedByLag(readers(clients)),
      because: 'crash recovery commits a transaction that no replica has received, and the failover discards it',
    }
  if (!writesFirst(config) || isSafe) return { strongest: ['linearizable'] }
  return isAsynchronous(config)
    ? {
        strongest: sessionsUntested(clients),
        broken: violatedByLag(clients),
        because: 'a failover discards writes that were acknowledged and read, but never replicated',
      }
    : {
        strongest: [...sessionsUntested(clients), 'read-your-writes'],
        broken: violatedByLag(readers(clients)),
        because: 'another client reads a write that only the source has committed, and the failover discards it',
      }
}

export const semiSynchronousSuite = catalogueSuite(
  semiSynchronous,
  [
    nothingLost,
    oneSource,
    visibleOnlyIfReplicated,
    prefix,
    caughtUp,
    ...consistencyLattice<View>(levelsOf, { remedies }),
    sometimes(
      'a transaction waits for the replica',
      ({ nodes }) => nodes.server.some(({ waiting }) => waiting !== null),
      { only: (config) => writesFirst(config) && config.semiSync !== false },
    ),
    sometimes('a write is acknowledged', ({ observers }) => !observers.acknowledged.isEmpty(), { only: writesFirst }),
    sometimes('the replica is promoted', ({ nodes }) => nodes.server[1]!.role === 'source', { only: failsOver }),
    sometimes('the old source is rebuilt', ({ nodes }) => nodes.server[0]!.role === 'replica', { only: failsOver }),
    sometimes('replication is asynchronous', ({ nodes }) => nodes.server.some(({ isSemiSync }) => !isSemiSync), {
      title: 'replication falls back to asynchronous',
      only: (config) => waitsUntilTimeout(config) && writesFirst(config),
    }),
  ],
  {
    summary:
      'MySQL semisynchronous replication: AFTER_SYNC versus AFTER_COMMIT, phantom reads, and the timeout that falls back to asynchronous replication',
    exhaustive: {
      'after-sync': {},
      'after-commit': { without: [visibleOnlyIfReplicated.name] },
      'timed-out': { without: [visibleOnlyIfReplicated.name] },
      asynchronous: { without: [visibleOnlyIfReplicated.name] },
      'power-loss': {},
      'unsynced-binlog': { without: [prefix.name] },
      'unflushed-redo-log': {},
      crash: {},
    },
    variants: [
      {
        variant: relayLogInMemory,
        caughtBy: nothingLost.name,
        config: 'crash',
        about: 'a server keeps its log only in memory, so a crash loses a transaction that was acknowledged',
        fix: 'sync the relay log to disk before acknowledging',
        exhaustive: { crash: {} },
      },
      {
        variant: promotedTooEarly,
        caughtBy: 'linearizable',
        config: 'after-sync',
        about: 'the promoted replica serves queries before it has applied its relay log',
        fix: 'apply the whole relay log before serving queries',
        exhaustive: { 'after-sync': {} },
      },
    ],
  },
)
