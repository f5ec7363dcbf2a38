/** Descriptions of the stores with one primary. */
import type { Descriptions } from './description.js'

export const primaryBackupDescriptions: Descriptions = {
  'streaming-replication': {
    leftOut:
      'multi-row transactions, aborts, cascading standbys, replication slots and the WAL archive, ' +
      '`wal_sender_timeout` (a connected standby stays listed until the primary restarts); status reports that no ' +
      'commit waits for; concurrent commits (a second one is rejected during a wait, as by a row lock; see ' +
      '`commit-visibility`); data file corruption, which `fsync = off` risks in addition to lost WAL.',
  },
  'standby-reads': {
    leftOut: 'the same as in `streaming-replication`, whose servers it uses.',
  },
  'commit-visibility': {
    leftOut:
      'crashes and failover (see `streaming-replication`), and so the difference between written and flushed WAL; a ' +
      'transaction runs in one step up to its commit record; one that meets a row lock fails instead of waiting.',
  },
  'standby-conflicts': {
    leftOut:
      'conflicts over buffer pins, tablespaces and databases; the lock with which vacuum truncates a table; ' +
      'feedback that lapses on a disconnect; durations (see `replication-lag` for time).',
  },
  'replication-lag': {
    leftOut:
      'WAL other than commits, heartbeat tables, the lag columns of pg_stat_replication; why replay is slow (see ' +
      '`standby-conflicts`).',
  },
  'sentinel-failover': {
    differs: "`storage: 'fenced'` is not part of Redis: it is the literature's advice for making two masters harmless.",
    leftOut:
      'PING and INFO messages (a timer marks the master down, correctly or not); replica priorities; ' +
      'reconfiguration of instances by sentinels other than the leader; a second failover of the new master; WAIT; ' +
      'partial resynchronisation after a restart from a snapshot.',
  },
  'semi-synchronous': {
    leftOut:
      'multiple replicas (`rpl_semi_sync_source_wait_for_replica_count` is 1), GTIDs, group commit (one transaction ' +
      'waits at a time, and a second is rejected, as by a row lock); queries on replicas.',
  },
  'replica-set': {
    differs:
      "MongoDB's members fetch the oplog; here the primary pushes it, in full after an election, and each member " +
      'finds the common point itself.',
    leftOut:
      'heartbeats (an election can start at any time, even with a healthy primary), priorities, arbiters, catch-up ' +
      'of new primaries, flow control; read concern `linearizable`.',
  },
  'kafka-replication': {
    differs:
      'Outside transactions, a leader with no record from a producer accepts any sequence number, so a second batch ' +
      'can be stored while the first is refused until it expires (KAFKA-15591). Here it accepts only the first.',
    leftOut:
      'KRaft itself (the controller is one node that never fails), segments and log compaction, batches, ' +
      'transactions, consumer groups, follower reads, clean shutdowns, preferred-leader elections; waiting for a ' +
      'caught-up replica that is about to join the ISR, which only adds delay; reading the metadata log again ' +
      'after being fenced, so a broker that misses an election waits for the next change of the partition.',
  },
  hbase: {
    leftOut:
      'flushes, compactions, splits, region replicas, deferred WAL syncs, master failover, a second reassignment, ' +
      'and client retries (`at` is the location that a client has cached). ZooKeeper is part of the master.',
  },
  elasticsearch: {
    leftOut:
      'refreshes (a read is a real-time get by id; searches can be staler), master elections, the recovery of a ' +
      'removed copy, the resync after a promotion, and retries (the pending writes of a demoted primary stay ' +
      'unanswered).',
  },
  dynamodb: {
    leftOut:
      'log replicas, membership changes, transactions, conditional writes, secondary indexes, retries, multi-Region ' +
      'strong consistency. Each replica is also a request router, and a region of a global table is one node.',
  },
  'adls-geo': {
    leftOut:
      'replication within a region, directories and renames, conditional writes, failback, and who starts a ' +
      'failover.',
  },
}
