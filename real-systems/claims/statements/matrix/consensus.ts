/** Consensus protocols, the services that are built on them, and scheduler locks. */
import { unavailable } from '../claim.js'
import { DEPOSED_LEADER, readRequest, writeAndReadAt, writeRequest } from '../workloads.js'
import { type MatrixRow, type MatrixSystem, NO_WRITE_LOST, no, yes } from './row.js'

const LAUNCHED_ONCE = 'a task is launched at most once'
const NO_WRITES = 'A lock has no writes of its own.'
const NO_CRASHES = 'The model has no crashes.'
const LOCK_NOTE = 'Consistent means that a task is launched at most once.'
const LOCK_LATENCY = "it counts a scheduler's requests to a store that the model does not replicate"
const atLeader = writeAndReadAt(['server1'])
const atFollower = writeAndReadAt(['server2'])

/** The cells that do not depend on how reads are served. */
const replicatedLog = (target: string, reads: string, durable: string): Omit<MatrixRow, 'setting' | 'consistent'> => ({
  available: unavailable(target, { config: { reads, clients: atFollower } }),
  durable: yes(target, NO_WRITE_LOST, [durable]),
  latency: { target, config: { reads, clients: atLeader } },
})

export const consensusSystems: readonly MatrixSystem[] = [
  {
    name: 'zookeeper',
    title: 'ZooKeeper',
    aliases: ['zab'],
    rows: [
      {
        setting: 'default reads',
        label: 'CP',
        consistent: no('zookeeper', 'linearizable', 'follower-reads'),
        ...replicatedLog('zookeeper', 'local', 'crash'),
      },
      {
        setting: 'sync before each read',
        consistent: no('zookeeper', 'linearizable', 'sync-failover'),
        ...replicatedLog('zookeeper', 'sync', 'crash'),
      },
      {
        setting: 'a write before each read',
        consistent: yes('zookeeper', 'linearizable', [{ ...DEPOSED_LEADER, reads: 'after-write' }], {
          brokenBy: { reads: 'sync' },
        }),
        ...replicatedLog('zookeeper', 'after-write', 'crash'),
      },
    ],
  },
  {
    name: 'etcd',
    title: 'etcd',
    rows: [
      {
        setting: 'default reads',
        label: 'CP',
        consistent: yes('etcd', 'linearizable', [DEPOSED_LEADER, 'failover']),
        ...replicatedLog('etcd', 'linearizable', 'failover'),
      },
      {
        setting: 'serializable reads',
        consistent: no('etcd', 'linearizable', 'serializable'),
        ...replicatedLog('etcd', 'serializable', 'failover'),
      },
    ],
  },
  {
    name: 'kraft',
    title: 'KRaft',
    note: "The rows are about Kafka's metadata log. A read returns what one node has applied; the model has no quorum read.",
    rows: [
      {
        setting: 'metadata read at a follower',
        consistent: no('kraft', 'linearizable', 'steady'),
        available: unavailable('kraft', { config: { clients: atLeader } }),
        durable: yes('kraft', NO_WRITE_LOST, ['failover', 'restart']),
      },
    ],
  },
  {
    name: 'raft',
    title: 'Raft',
    note: 'Latency is measured on `etcd`, which runs the same handlers and starts with a leader.',
    rows: [
      {
        setting: 'reads by ReadIndex',
        label: 'CP',
        consistent: yes('raft', 'linearizable', ['read-index', 'new-leader-reads'], {
          unaffectedBy: { 'applies-retries': 'clients do not retry' },
        }),
        available: unavailable('raft', { config: { first: 'server1', reads: 'read-index', clients: atLeader } }),
        durable: yes('raft', 'leader completeness', ['three-nodes', 'figure-8-b']),
        latency: { target: 'etcd', config: { clients: atLeader } },
      },
    ],
  },
  {
    name: 'paxos',
    title: 'Multi-Paxos',
    rows: [
      {
        setting: 'reads through the log',
        label: 'CP',
        consistent: yes('multi-paxos', 'linearizable', [
          { clients: [[writeRequest('server1', 1)], [readRequest('server2'), readRequest('server2')]] },
        ]),
        available: unavailable('multi-paxos', { config: { clients: atLeader } }),
        durable: yes('multi-paxos', NO_WRITE_LOST, ['restart'], { exhaust: true }),
      },
    ],
  },
  {
    name: 'kubernetes',
    title: 'Kubernetes leader election',
    aliases: ['k8s'],
    note: LOCK_NOTE,
    latencyDiffers: LOCK_LATENCY,
    rows: [
      {
        setting: 'lease',
        consistent: no('scheduler-lock', LAUNCHED_ONCE, 'kubernetes', { exhaust: true, lacksCrashes: true }),
        available: unavailable('scheduler-lock', { config: { passes: 1 } }),
        durable: NO_WRITES,
      },
      {
        setting: 'lease and conditional writes',
        consistent: `${NO_CRASHES} Under pauses, a conditional write launches a task once, with or without the lease (claim cons-4).`,
        available: unavailable('scheduler-lock', { config: { passes: 1, conditionalWrite: true } }),
        durable: NO_WRITES,
      },
    ],
  },
  {
    name: 'airflow',
    title: 'Airflow schedulers',
    note: `${LOCK_NOTE} Airflow also changes task state outside the row lock, and two schedulers have launched a task twice that way (apache/airflow issue 57618, pull request 60330).`,
    latencyDiffers: LOCK_LATENCY,
    rows: [
      {
        setting: 'row lock',
        consistent: `${NO_CRASHES} It also assumes that a whole scheduling pass is one transaction under the row lock.`,
        available: unavailable('scheduler-lock', { config: 'airflow' }),
        durable: NO_WRITES,
      },
    ],
  },
]
