/** Verdicts on settings whose effect is easy to overlook. */
import { expect, test } from 'vitest'
import { audited } from '../test/audit/audited.js'
import { systems } from './index.js'

const SEMISYNC = { rpl_semi_sync_source_enabled: 'ON', rpl_semi_sync_source_timeout: '86400000' }
const HADOOP = { type: 'hadoop', warehouse: 's3a://lake/tables' }
const REACHABLE = { 'failover.candidates': 'reachable' }

test.each<[string, string, Record<string, string>, string]>([
  ['kafka', 'survives-disk-loss', { 'flush.messages': '1' }, 'broken'],
  ['kafka', 'commits-available', { 'min.insync.replicas': '2', 'offsets.topic.replication.factor': '2' }, 'broken'],
  ['redis', 'survives-disk-loss', { appendonly: 'yes', appendfsync: 'always' }, 'broken'],
  ['postgresql', 'survives-failover', { ...REACHABLE, synchronous_standby_names: 'ANY 1 (a, b)' }, 'broken'],
  ['postgresql', 'survives-failover', { ...REACHABLE, synchronous_standby_names: 'ANY 2 (a, b)' }, 'holds'],
  ['mysql', 'survives-restart', { log_bin: 'OFF', sync_binlog: '0' }, 'holds'],
  ['mysql', 'survives-restart', { innodb_flush_method: 'nosync' }, 'broken'],
  ['mysql', 'survives-failover', { ...SEMISYNC, log_bin: 'OFF' }, 'broken'],
  [
    'cassandra',
    'reads-last-write',
    { replication: '3', 'consistency.read': 'EACH_QUORUM', 'consistency.write': 'LOCAL_QUORUM' },
    'holds',
  ],
  [
    'iceberg',
    'no-loss',
    { ...HADOOP, 'lock-impl': 'org.apache.iceberg.util.LockManagers$InMemoryLockManager' },
    'broken',
  ],
  [
    'iceberg',
    'no-loss',
    { ...HADOOP, 'lock-impl': 'com.example.Lock' },
    'the lock manager com.example.Lock is not known',
  ],
  ['iceberg', 'no-loss', { type: 'bigquery' }, 'holds'],
  ['flink', 'no-loss', { 'execution.checkpointing.interval': '1min', 'properties.acks': '0' }, 'broken'],
])('%s %s with %j: %s', (name, promise, assumed, expected) => {
  const system = systems.find((each) => each.name === name)!
  const answer = audited({ ...system, promises: system.promises.filter((each) => each.name === promise) }, {}, assumed)[
    promise
  ]
  expect(typeof answer === 'number' ? 'broken' : answer).toBe(expected)
})
