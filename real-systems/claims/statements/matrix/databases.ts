/** Databases with one primary. */
import { unavailable } from '../claim.js'
import { FENCED_FAILOVER, readAcrossFailover, SINGLE_POSTGRESQL, writeAndReadAt, writeRequest } from '../workloads.js'
import { type MatrixSystem, NO_WRITE_LOST, no, notModelled, yes } from './row.js'

const POSTGRESQL = 'streaming-replication'
const MYSQL = 'semi-synchronous'
const KEY = { key: 'x' }
const atServers = writeAndReadAt(['server1', 'server2'], KEY)
const { synchronousStandbys } = FENCED_FAILOVER
const oneWrite = [[writeRequest('server1', 1, KEY)]]

/** The standby to promote is the named synchronous one, or the furthest of a quorum. */
const synchronousCommit = (stopsPrimary: boolean) =>
  yes(
    POSTGRESQL,
    NO_WRITE_LOST,
    [
      { servers: 3, synchronousStandbys, failover: { promotes: 'server2', stopsPrimary }, clients: oneWrite },
      {
        servers: 3,
        synchronousStandbys: { method: 'ANY', count: 1, names: ['server1', 'server2', 'server3'] },
        failover: { promotes: 'furthest', stopsPrimary },
        clients: oneWrite,
      },
    ],
    {
      assumes:
        'a failover promotes the only standby that can confirm commits, or the furthest of a quorum, and that no client cancels a waiting commit',
      ...(stopsPrimary && {
        unaffectedBy: { 'receives-while-counted': 'the old primary is stopped before the count' },
      }),
    },
  )

const NO_STANDBY = 'there is no standby'
const mysql = (fields: object) =>
  unavailable(MYSQL, { config: { ...fields, clients: writeAndReadAt(['server1', 'server2']) } })
const mongodb = (fields: object, members: readonly string[]) =>
  unavailable('replica-set', { config: { ...fields, clients: writeAndReadAt(members) } })
const majorityWrites = (readConcern: string) =>
  yes('replica-set', NO_WRITE_LOST, [
    { writeConcern: 'majority', readConcern, clients: [[writeRequest('member1', 1)], [writeRequest('member2', 2)]] },
  ])

export const databaseSystems: readonly MatrixSystem[] = [
  {
    name: 'postgresql',
    title: 'PostgreSQL',
    aliases: ['postgres'],
    note: 'Consistent is checked on one row; transactions are only READ COMMITTED by default. Fencing does not make failover consistent: a primary that restarts shows commits that no standby has confirmed. With `FIRST 1 (a, b)`, either standby can be the one that confirmed a commit, so promoting a fixed one can lose it.',
    rows: [
      {
        setting: 'one server',
        label: 'CA',
        consistent: yes(POSTGRESQL, 'linearizable', [SINGLE_POSTGRESQL], { brokenBy: { synchronousCommit: 'off' } }),
        available: 'A single node cannot be partitioned.',
        durable: yes(POSTGRESQL, NO_WRITE_LOST, [SINGLE_POSTGRESQL], {
          unaffectedBy: { 'counts-any-standby': NO_STANDBY, 'receives-while-counted': NO_STANDBY },
          brokenBy: { synchronousCommit: 'off' },
        }),
        latency: { target: POSTGRESQL, config: SINGLE_POSTGRESQL },
      },
      {
        setting: 'asynchronous standby, failover',
        consistent: no(POSTGRESQL, 'linearizable', 'asynchronous'),
        available: unavailable(POSTGRESQL, { config: { clients: atServers } }),
        durable: no(POSTGRESQL, NO_WRITE_LOST, 'asynchronous'),
      },
      {
        setting: 'synchronous, unfenced failover',
        consistent: no(POSTGRESQL, 'linearizable', 'synchronous'),
        available: unavailable(POSTGRESQL, { config: { synchronousStandbys, clients: atServers.slice(0, 1) } }),
        durable: synchronousCommit(false),
      },
      {
        setting: 'synchronous, fenced failover',
        consistent: no(POSTGRESQL, 'linearizable', FENCED_FAILOVER, { exhaust: true }),
        available: unavailable(POSTGRESQL, {
          config: { ...FENCED_FAILOVER, clients: atServers.slice(0, 1) },
        }),
        durable: synchronousCommit(true),
      },
      {
        setting: 'synchronous, reads at standbys',
        consistent: no('standby-reads', 'linearizable', 'synchronous-reads'),
        available: unavailable('standby-reads', { config: 'synchronous-reads' }),
        durable: yes(
          'standby-reads',
          NO_WRITE_LOST,
          [
            {
              sessions: null,
              synchronousStandbys: { method: 'FIRST', count: 2, names: ['server2', 'server3'] },
              clients: oneWrite,
            },
          ],
          { brokenBy: { synchronousCommit: 'off' } },
        ),
      },
    ],
  },
  {
    name: 'mysql',
    title: 'MySQL',
    crashIsPowerFailure: true,
    note: 'The model assumes that a failover stops the old source first, and that replicas answer no queries. A source that restarts shows commits that no replica has acknowledged.',
    rows: [
      {
        setting: 'asynchronous',
        consistent: no(MYSQL, 'linearizable', 'asynchronous'),
        available: mysql({ semiSync: false }),
        durable: no(MYSQL, NO_WRITE_LOST, 'asynchronous'),
      },
      {
        setting: 'semisynchronous, no timeout',
        consistent: no(MYSQL, 'linearizable', { clients: readAcrossFailover() }, { exhaust: true }),
        available: unavailable(MYSQL, { config: { clients: writeAndReadAt(['server1']) } }),
        durable: yes(MYSQL, NO_WRITE_LOST, ['crash']),
        powerFailure: yes(MYSQL, NO_WRITE_LOST, ['crash'], {
          assumes: 'a replica syncs its relay log before it acknowledges, which needs `sync_relay_log=1`',
        }),
      },
      {
        setting: 'semisynchronous with a timeout',
        consistent: no(MYSQL, 'linearizable', 'timed-out'),
        available: mysql({ timesOut: true }),
        durable: no(MYSQL, NO_WRITE_LOST, 'timed-out'),
      },
    ],
  },
  {
    name: 'redis',
    title: 'Redis Sentinel',
    aliases: ['redis-sentinel', 'sentinel'],
    crashIsPowerFailure: true,
    rows: [
      {
        setting: 'default',
        consistent: no('sentinel-failover', 'linearizable', 'asynchronous'),
        available: unavailable('sentinel-failover', {
          config: { sentinels: 1, quorum: 1, clients: writeAndReadAt(['redis1', 'redis2']) },
        }),
        durable: no('sentinel-failover', NO_WRITE_LOST, 'asynchronous'),
      },
      {
        setting: 'min-replicas-to-write=1',
        consistent: no('sentinel-failover', 'linearizable', 'min-replicas'),
        available: unavailable('sentinel-failover', {
          config: { sentinels: 1, quorum: 1, minReplicas: 1, clients: writeAndReadAt(['redis1', 'redis2']) },
        }),
        durable: no('sentinel-failover', NO_WRITE_LOST, 'min-replicas'),
      },
    ],
  },
  {
    name: 'mongodb',
    title: 'MongoDB',
    crashIsPowerFailure: true,
    note: 'Since 5.0, the default is majority writes with local reads. Linearizable reads need the read concern `linearizable`, which is not modelled.',
    rows: [
      {
        setting: 'w=1, local reads',
        consistent: no('replica-set', 'linearizable', 'w1'),
        available: mongodb({}, ['member1', 'member2']),
        durable: no('replica-set', NO_WRITE_LOST, 'w1'),
      },
      {
        setting: 'majority writes and reads',
        consistent: no('replica-set', 'linearizable', 'majority-majority'),
        available: mongodb({ writeConcern: 'majority', readConcern: 'majority' }, ['member1']),
        durable: majorityWrites('majority'),
      },
      {
        setting: 'majority writes, local reads',
        label: 'CP',
        consistent: no('replica-set', 'linearizable', 'majority-local'),
        available: mongodb({ writeConcern: 'majority' }, ['member1']),
        durable: majorityWrites('local'),
      },
      notModelled('linearizable reads', 'The model has no read concern `linearizable`.'),
    ],
  },
]
