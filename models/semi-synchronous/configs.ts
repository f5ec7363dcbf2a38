/** Configuration type and named configurations for semisynchronous replication. */
import type { Faults, Fields, NodeId } from '../../kernel/index.js'
import { findUnknownNode, idsOf, requestsValidator } from '../shared/requests.js'

export type Request = { f: 'read'; at?: NodeId } | { f: 'write'; value: number; at?: NodeId }

export interface Config {
  /**
   * `rpl_semi_sync_source_wait_point`: whether the source waits for the replica before or after the storage engine
   * commit, which makes the write visible. It responds to the client after both.
   */
  waitPoint: 'AFTER_SYNC' | 'AFTER_COMMIT'
  /** Whether the wait may end by `rpl_semi_sync_source_timeout`, which turns replication asynchronous. */
  timesOut: boolean
  /** `rpl_semi_sync_source_enabled`: whether the source waits for the replica. Default: true. */
  semiSync?: boolean
  /** `sync_binlog`: commits between syncs of the binary log; 0 leaves it to the operating system. Default: 1. */
  syncBinlog?: number
  /** `innodb_flush_log_at_trx_commit`: 1 flushes the redo log at every commit. Default: 1. */
  flushLog?: 0 | 1 | 2
  /** Whether a manager can promote the replica. Default: true. */
  failover?: boolean
  clients: readonly (readonly Request[])[]
  faults: Faults
  giveUp: number
}

const read = (at: NodeId): Request => ({ f: 'read', at })
export const write = (value: number, at: NodeId): Request => ({ f: 'write', value, at })

/** One client writes; the other reads from the source, then from its successor. */
const afterSync: Config = {
  waitPoint: 'AFTER_SYNC',
  timesOut: false,
  clients: [
    [write(1, 'server1'), write(2, 'server1')],
    [read('server1'), read('server1'), read('server2'), read('server2')],
  ],
  faults: {},
  giveUp: 1,
}

const oneWrite: Config = { ...afterSync, clients: [[write(1, 'server1')], afterSync.clients[1]!] }

/** The source loses power and restarts, with no failover. */
const powerLoss: Config = {
  ...afterSync,
  failover: false,
  syncBinlog: 1,
  flushLog: 1,
  clients: [[write(1, 'server1'), read('server1')]],
  faults: { crash: 1, restart: 1 },
}

export const configs = {
  'after-sync': afterSync,
  'after-commit': { ...oneWrite, waitPoint: 'AFTER_COMMIT' },
  'timed-out': { ...oneWrite, timesOut: true },
  /** MySQL's defaults. The timeout has no effect here, but applies as soon as the wait is enabled. */
  asynchronous: { ...oneWrite, semiSync: false, timesOut: true },
  'power-loss': powerLoss,
  /**
   * "It is possible that the server has committed transactions that have not been synchronized" (manual,
   * `sync_binlog`).
   */
  'unsynced-binlog': { ...powerLoss, syncBinlog: 0 },
  /**
   * "Transactions for which logs have not been flushed can be lost in a crash" (manual,
   * `innodb_flush_log_at_trx_commit`).
   */
  'unflushed-redo-log': { ...powerLoss, flushLog: 2 },
  /** A replica may crash after it has acknowledged, and a source while it waits. */
  crash: {
    ...afterSync,
    clients: [[write(1, 'server1')], [read('server2'), read('server2')]],
    faults: { crash: 1, restart: 1 },
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  waitPoint: {
    about: 'whether the source waits for the replica before or after it commits',
    setting: 'rpl_semi_sync_source_wait_point',
    values: ['AFTER_SYNC', 'AFTER_COMMIT'],
  },
  timesOut: {
    about: 'let the source time out and continue asynchronously',
    // The timeout cannot be turned off. Its default is 10 seconds, and its maximum 49 days.
    setting: { name: 'rpl_semi_sync_source_timeout', means: { 10000: true, 4294967295: false } },
    values: [false, true],
  },
  semiSync: {
    about: 'enable semisynchronous replication',
    setting: { name: 'rpl_semi_sync_source_enabled', means: { ON: true, OFF: false } },
    values: [true, false],
  },
  syncBinlog: {
    about: 'number of commits between syncs of the binary log; 0 leaves it to the operating system',
    setting: 'sync_binlog',
    least: 0,
    tried: 2,
  },
  flushLog: {
    about: 'flush the redo log at each commit (1), or about once a second',
    setting: 'innodb_flush_log_at_trx_commit',
    values: [0, 1, 2],
  },
  failover: { about: 'allow the replica to be promoted', values: [true, false] },
  clients: {
    about: 'the requests of each client, with the server that receives each',
    tried: [
      [[write(1, 'server1'), read('server1'), read('server2')]],
      [[write(1, 'server1')], [write(2, 'server2'), read('server2')]],
    ],
    flaw: requestsValidator({ read: {}, write: { value: 1 } }),
  },
  faults: {
    about: 'fault budgets',
    budgets: { crash: 1, restart: 1, partition: 1, heal: 1, pause: 1, resume: 1 },
  },
  giveUp: { about: 'number of operations that clients may abandon', least: 0, tried: 2 },
}

export const conflict = ({ clients }: Config): string | undefined => findUnknownNode(clients, idsOf('server', 2))
