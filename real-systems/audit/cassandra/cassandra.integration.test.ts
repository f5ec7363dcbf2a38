import { expect, it } from 'vitest'
import { audited } from '../../test/audit/audited.js'
import { setupOf } from '../index.js'
import { cassandra } from '../registry.js'

const YAML = `
cluster_name: 'Test Cluster' # of one node
max_hint_window: 3h
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
commitlog_sync: periodic
commitlog_sync_period: 10000ms
`
const SCHEMA = `
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'}  AND durable_writes = true;

CREATE TABLE shop.orders (
    id int PRIMARY KEY
) WITH comment = 'once WITH gc_grace_seconds = 0'
    AND compaction = {'class': 'SizeTieredCompactionStrategy', 'only_purge_repaired_tombstones': 'true'}
    AND gc_grace_seconds = 3600; -- was: AND gc_grace_seconds = 60
`
const DRIVER = `
datastax-java-driver {
  basic.contact-points = [ "127.0.0.1:9042" ] // { consistency = ONE
  basic { request { consistency = LOCAL_QUORUM } }
}
`
const files = { 'cassandra.yaml': YAML, 'schema.cql': SCHEMA, 'application.conf': DRIVER }
const setup = (texts: Readonly<Record<string, string>>, assumed = {}) =>
  setupOf(
    cassandra,
    '4.1',
    Object.entries(texts).map(([file, text]) => ({ file, text })),
    assumed,
  )

it('reads the settings of nodes, tables and drivers, with any line ending', () => {
  const windows = Object.fromEntries(Object.entries(files).map(([name, text]) => [name, text.replaceAll('\n', '\r\n')]))
  for (const texts of [files, windows]) {
    const { values, origins, remarks } = setup(texts)
    expect(values).toEqual({
      replication: 'dc1: 3',
      'consistency.write': 'LOCAL_QUORUM',
      'consistency.read': 'LOCAL_QUORUM',
      read_repair: 'BLOCKING',
      commitlog_sync: 'periodic',
      durable_writes: true,
      gc_grace_seconds: 3600,
      only_purge_repaired_tombstones: true,
    })
    expect(origins['consistency.read']).toEqual({ file: 'application.conf', line: 4 })
    expect(remarks).toEqual([])
  }
})

it('reads what nodetool prints, and the level of cqlsh', () => {
  const described = `Keyspaces:
\tshop -> Replication class: NetworkTopologyStrategy {dc1=3}
\tsystem_auth -> Replication class: SimpleStrategy {replication_factor=1}
\tsystem -> Replication class: LocalStrategy {}`
  expect(setup({ described, 'level.cql': 'CONSISTENCY QUORUM;' }).values).toMatchObject({
    replication: 'dc1: 3',
    'consistency.read': 'QUORUM',
  })
})

it('explains why a file is invalid', () => {
  expect(() => setup({ 'cassandra.yaml': 'a: 1\ncommitlog_sync: : periodic' })).toThrow(/YAML.*\(cassandra\.yaml:2\)/)
  expect(() => setup({ 'cassandra.yaml': 'commitlog_sync: sometimes' })).toThrow(
    "expected commitlog_sync to be periodic, batch or group, got 'sometimes' (cassandra.yaml:1)",
  )
  expect(
    setup({ 'cassandra.yaml': 'commitlog_sync: batch\ncommitlog_snyc: group\ncommitlog_sync: group' }),
  ).toMatchObject({
    values: { commitlog_sync: 'group' },
    remarks: [
      expect.stringMatching(/did you mean commitlog_sync\?/),
      expect.stringMatching(/group .* applies, not batch/),
    ],
  })
})

it.each([
  [{}, { 'survives-one': 5, 'survives-all': 5, 'reads-last-write': 2, 'stays-deleted': 8 }],
  [
    { 'consistency.write': 'quorum', 'consistency.read': 'quorum', only_purge_repaired_tombstones: 'true' },
    { 'survives-one': 'holds', 'survives-all': 8, 'reads-last-write': 'holds', 'stays-deleted': 'holds' },
  ],
  [
    { 'consistency.write': 'ALL', commitlog_sync: 'batch' },
    { 'survives-all': 'holds', 'reads-last-write': 'holds' },
  ],
  [{ commitlog_sync: 'batch', durable_writes: 'false' }, { 'survives-one': 5 }],
  [{ 'consistency.read': 'QUORUM' }, { 'monotonic-reads': 'holds' }],
  [{ 'consistency.read': 'QUORUM', read_repair: 'NONE' }, { 'monotonic-reads': expect.any(Number) }],
  // A quorum of two is both of them.
  [{ replication: '2', 'consistency.write': 'QUORUM' }, { 'stays-deleted': 'holds' }],
  [{ replication: '2' }, { 'stays-deleted': expect.any(Number) }],
  [
    { replication: 'dc1: 3, dc2: 3', 'consistency.read': 'QUORUM' },
    { 'reads-last-write': expect.stringMatching(/one data center/) },
  ],
])('with %j', (assumed, answers) => {
  expect(audited(cassandra, {}, { replication: '3', ...assumed })).toMatchObject(answers)
})

it('does not guess how many replicas there are', () => {
  for (const answer of Object.values(audited(cassandra, { 'cassandra.yaml': YAML })))
    expect(answer).toMatch(/the replication factor is unknown/)
})
