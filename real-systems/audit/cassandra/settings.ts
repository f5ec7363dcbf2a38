/** Cassandra settings that affect a promise: those of nodes, keyspaces, tables and drivers. */
import { enumSetting, trueOrFalse, type ValuesOf, wholeNumber, withSources } from '../setting.js'
import { READ_LEVELS, replication, UNKNOWN_REPLICATION, WRITE_LEVELS } from './replicas.js'

const YAML = 'https://github.com/apache/cassandra/blob/trunk/conf/cassandra.yaml'
const DRIVER = 'https://github.com/apache/cassandra-java-driver/blob/4.x/core/src/main/resources/reference.conf'
const CQL = 'https://cassandra.apache.org/doc/latest/cassandra/developing/cql/ddl.html'
const COMPACTION = 'https://cassandra.apache.org/doc/latest/cassandra/managing/operating/compaction'

export const cassandraSettings = withSources(CQL, {
  replication: {
    about: 'how many replicas there are, by data center',
    kind: replication,
    defaults: [['3.11', UNKNOWN_REPLICATION]],
    aliases: ['replication_factor'],
    proposed: ['3'],
  },
  'consistency.write': {
    about: 'how many replicas a write waits for (set in the driver)',
    kind: enumSetting(WRITE_LEVELS),
    defaults: [['3.11', 'LOCAL_ONE']],
    proposed: ['LOCAL_QUORUM'],
    source: DRIVER,
  },
  'consistency.read': {
    about: 'how many replicas a read waits for (set in the driver)',
    kind: enumSetting(READ_LEVELS),
    defaults: [['3.11', 'LOCAL_ONE']],
    proposed: ['LOCAL_QUORUM'],
    source: DRIVER,
  },
  read_repair: {
    about: 'whether a read repairs the stale replicas that it contacted before it returns',
    kind: enumSetting(['BLOCKING', 'NONE']),
    since: '4.0',
    isRefusedEarlier: true,
    defaults: [['3.11', 'BLOCKING']],
    proposed: ['BLOCKING'],
  },
  commitlog_sync: {
    about: 'whether a replica acknowledges a write before its commit log is on disk (periodic), or after',
    kind: enumSetting(['periodic', 'batch', 'group']),
    defaults: [['3.11', 'periodic']],
    proposed: ['batch'],
    source: YAML,
  },
  durable_writes: {
    about: 'whether writes to a keyspace go to the commit log at all',
    kind: trueOrFalse,
    defaults: [['3.11', true]],
    proposed: [true],
  },
  gc_grace_seconds: {
    about: 'how long a tombstone is kept',
    kind: wholeNumber(0),
    defaults: [['3.11', 864_000]],
    proposed: [864_000],
    source: `${COMPACTION}/tombstones.html`,
  },
  only_purge_repaired_tombstones: {
    about: 'a compaction option: whether a tombstone is kept until it has been repaired',
    kind: trueOrFalse,
    defaults: [['3.11', false]],
    aliases: ['compaction.only_purge_repaired_tombstones'],
    proposed: [true],
    source: `${COMPACTION}/overview.html`,
  },
})

export type CassandraValues = ValuesOf<typeof cassandraSettings>
