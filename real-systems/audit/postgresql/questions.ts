/** The settings of PostgreSQL as configurations of the models. */
import { readersAt } from '../../../models/commit-visibility/index.js'
import { idsOf } from '../../../models/index.js'
import { type Config, read, write } from '../../../models/streaming-replication/index.js'
import type { Question } from '../promise.js'
import { type PostgresqlValues, wantsStandby } from './settings.js'
import { parseStandbys } from './standbys.js'

/** Two standbys stand for more: what matters is whether a commit waits for none, some or all of them. */
function scaleStandbys(values: PostgresqlValues): { standbys: number; awaited: number; method: 'FIRST' | 'ANY' } {
  const { count = 0, names = [], method = 'FIRST' } = parseStandbys(values.synchronous_standby_names) ?? {}
  const all = Math.max(values.standbys, names.length, count)
  const standbys = Math.min(2, all)
  return { standbys, method, awaited: count === all ? standbys : Math.min(1, count) }
}

function replicationConfig(values: PostgresqlValues): Partial<Config> {
  const { standbys, awaited, method } = scaleStandbys(values)
  return {
    servers: standbys + 1,
    synchronousCommit: values.synchronous_commit,
    synchronousStandbys:
      awaited === 0 ? null : { method, count: awaited, names: idsOf('server', standbys + 1).slice(1) },
    hotStandby: values.hot_standby === 'on',
    // remote_write needs the standby's write and flush as separate steps.
    writesApart: values.synchronous_commit === 'remote_write',
  }
}

const afterPowerLoss = ({ fsync }: PostgresqlValues, config: Partial<Config>): Question => ({
  protocol: 'streaming-replication',
  property: 'no acknowledged write is lost',
  config: { fsync, clients: [[write(1, 'server1')]], faults: { crash: 1, restart: 1, unsynced: 1 }, ...config },
})

export const survivesRestart = (values: PostgresqlValues): Question | string =>
  values.full_page_writes === 'off' && values.fsync === 'on' && values.synchronous_commit !== 'off'
    ? 'with full_page_writes=off it depends on whether the file system can leave a page half written; if not, --assume full_page_writes=on'
    : afterPowerLoss(values, { ...replicationConfig(values), failover: null })

export function survivesFailover(values: PostgresqlValues): Question {
  // With the first standby unreachable, the second is the only candidate.
  const skipsStandby = values['failover.candidates'] === 'reachable' && scaleStandbys(values).standbys > 1
  const failover = { promotes: skipsStandby ? 'server3' : 'furthest', stopsPrimary: true }
  const config = { ...replicationConfig(values), standbyFsync: values['standby.fsync'], failover, writesApart: true }
  return { ...afterPowerLoss(values, config), reached: 'a standby is promoted' }
}

/** Selects the servers that a reading client may connect to. The first of `servers` is the primary. */
function readableServers(values: PostgresqlValues, servers: readonly string[]): readonly string[] {
  if (wantsStandby(values)) return servers.slice(1)
  const wantsPrimary = ['primary', 'read-write'].includes(values.target_session_attrs)
  return wantsPrimary || values.hot_standby === 'off' || values.max_wal_senders === 0 ? servers.slice(0, 1) : servers
}

const readsEverywhere = (values: PostgresqlValues) =>
  readableServers(values, idsOf('server', scaleStandbys(values).standbys + 1)).map(read)

const readQuestion = (values: PostgresqlValues, property: string, clients: Config['clients']): Question => ({
  protocol: 'standby-reads',
  property,
  config: { ...replicationConfig(values), sessions: null, clients },
})

export const readsOwnWrites = (values: PostgresqlValues): Question =>
  readQuestion(values, 'read-your-writes', [[write(1, 'server1'), ...readsEverywhere(values).toReversed()]])

/** Reads every server twice, since a standby may be behind its primary or ahead of it. */
export const readsNeverGoBack = (values: PostgresqlValues): Question =>
  readQuestion(values, 'monotonic-reads', [
    [write(1, 'server1')],
    [...readsEverywhere(values), ...readsEverywhere(values)],
  ])

export function oneCommitOrder(values: PostgresqlValues): Question {
  const { standbys: all, awaited } = scaleStandbys(values)
  // Two readers show a fork, so a second standby is needed only if neither of them may ask the primary.
  const standbys = wantsStandby(values) ? all : 1
  const servers = readableServers(values, ['primary', ...idsOf('standby', standbys)])
  return {
    protocol: 'commit-visibility',
    property: 'prefix',
    config: {
      standbys,
      synchronousCommit: values.synchronous_commit,
      synchronousStandbys: Math.min(awaited, standbys),
      clients: readersAt(servers[0]!, servers.at(-1)!),
    },
    reached: 'two commits are in progress at once',
  }
}
