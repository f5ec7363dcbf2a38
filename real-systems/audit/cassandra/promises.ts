/** Apache Cassandra promises, each mapped to a model question. */
import { settingsToFields } from '../../../kernel/index.js'
import { type Config, fields } from '../../../models/cassandra-store/index.js'
import { idsOf } from '../../../models/index.js'
import type { Question, SystemPromise } from '../promise.js'
import { countReplicas, type ReplicaCounts, replicaCountsOf } from './replicas.js'
import type { CassandraValues, cassandraSettings } from './settings.js'

type Request = Config['clients'][number][number]

/** Returns the question, or the reason why the replica counts are unknown. */
function buildQuestion(
  values: CassandraValues,
  property: string,
  config: (reach: ReplicaCounts) => Partial<Config>,
  reached?: string,
) {
  const reach = replicaCountsOf(values.replication, values['consistency.read'], values['consistency.write'])
  if (typeof reach === 'string') return reach
  const question: Question = {
    protocol: 'cassandra-store',
    property,
    config: { ...reach, ...config(reach) },
    ...(reached === undefined ? {} : { reached }),
  }
  return question
}

const at = (replica: number, { replicas }: ReplicaCounts) =>
  idsOf('replica', replicas)[Math.min(replica, replicas) - 1]!
const write = (reach: ReplicaCounts): Request => ({ f: 'write', value: 1, at: at(1, reach) })
const read = (replica: number, reach: ReplicaCounts): Request => ({ f: 'read', at: at(replica, reach) })

/** Keeps the read level from affecting a question about writes. */
const withoutReads = (values: CassandraValues): CassandraValues => ({
  ...values,
  'consistency.read': values['consistency.write'] === 'ANY' ? 'ONE' : values['consistency.write'],
})

/** More replicas do not change the effect of a power loss. */
const REPLICAS_MAX = 3

/** One write, after which `losers` replicas lose power. Replicas that did not acknowledge it may never receive it. */
const afterPowerLoss = (values: CassandraValues, losers: number) =>
  buildQuestion(
    withoutReads(values),
    'no acknowledged write is lost silently',
    (reach) => {
      const replicas = Math.min(REPLICAS_MAX, reach.replicas)
      const lost = Math.min(losers, replicas)
      return {
        replicas,
        readLevel: 1,
        writeLevel: Math.min(reach.writeLevel, replicas),
        ...settingsToFields(fields, { commitlog_sync: values.durable_writes ? values.commitlog_sync : 'periodic' }),
        clients: [[write({ ...reach, replicas })]],
        faults: { crash: lost, restart: lost, unsynced: lost, loss: replicas - 1 },
      }
    },
    'a write is acknowledged',
  )

const DURABILITY = ['replication', 'consistency.write', 'commitlog_sync', 'durable_writes'] as const
const LEVELS = ['replication', 'consistency.write', 'consistency.read'] as const

const LOCAL = 'all clients use the first data center of the keyspace, and no statement sets its own consistency level'
const POWER = 'power fails before the next periodic sync of the commit log, and disks survive'
const OUTAGE = 'a replica may be unreachable for longer than gc_grace_seconds, and is later read or repaired'

export const cassandraPromises: readonly SystemPromise<typeof cassandraSettings>[] = [
  {
    name: 'survives-one',
    text: 'no acknowledged write is lost when one node loses power',
    assumes: [LOCAL, POWER],
    settings: DURABILITY,
    question: (values) => afterPowerLoss(values, 1),
  },
  {
    name: 'survives-all',
    text: 'no acknowledged write is lost when all nodes lose power',
    assumes: [LOCAL, POWER],
    settings: DURABILITY,
    question: (values) => afterPowerLoss(values, REPLICAS_MAX),
  },
  {
    name: 'reads-last-write',
    text: 'a read sees the last acknowledged write',
    assumes: [LOCAL],
    settings: LEVELS,
    question: (values) =>
      buildQuestion(
        values,
        'read-your-writes',
        (reach) => ({ clients: [[write(reach), read(2, reach)]], faults: {} }),
        'a read finds a value',
      ),
  },
  {
    name: 'monotonic-reads',
    text: 'a read never goes back',
    assumes: [LOCAL],
    settings: ['replication', 'consistency.read', 'read_repair'],
    question: (values) =>
      buildQuestion(
        values,
        'monotonic-reads',
        (reach) => ({
          readRepair: values.read_repair === 'NONE' ? 'none' : 'blocking',
          clients: [[write(reach)], [read(1, reach), read(2, reach)]],
          faults: {},
        }),
        'a read finds a value',
      ),
  },
  {
    name: 'stays-deleted',
    text: 'deleted data does not come back',
    assumes: [OUTAGE],
    settings: ['replication', 'gc_grace_seconds', 'only_purge_repaired_tombstones', 'consistency.write'],
    question: (values) =>
      buildQuestion(
        withoutReads(values),
        'what was deleted stays deleted',
        // Two replicas represent those that acknowledge the deletion and those, in any data center, that may miss it.
        ({ writeLevel }) => {
          const all = countReplicas(values.replication)
          const replicas = Math.min(2, all)
          const reach = { replicas, readLevel: replicas, writeLevel: writeLevel < all ? 1 : replicas }
          return {
            ...reach,
            antiEntropy: true,
            grace: Math.min(1, values.gc_grace_seconds),
            purge: values.only_purge_repaired_tombstones ? 'after-repair' : 'after-grace',
            clock: { horizon: 2, skew: 0, prompt: true },
            clients: [[write(reach), { f: 'delete', at: at(2, reach) }, read(2, reach)]],
            faults: { partition: 1 },
            timeouts: 2,
          }
        },
        'a tombstone is collected',
      ),
  },
]
