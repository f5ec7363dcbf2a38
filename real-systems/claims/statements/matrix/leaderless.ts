/** Stores in which several nodes accept writes. */
import { available, unavailable } from '../claim.js'
import { CASSANDRA_ONE, readRequest, writeAndReadAt, writeRequest } from '../workloads.js'
import { type MatrixSystem, no, yes } from './row.js'

const NO_SILENT_LOSS = 'no acknowledged write is lost silently'
const NO_LOSS_PROPERTY = 'The model has no property about lost writes.'
const CASSANDRA = 'cassandra-store'
const AT_ONE = { readLevel: 1, writeLevel: 1, readRepair: 'none', commitlogSync: 'periodic' }
const BATCH_SYNC = { commitlogSync: 'batch' }
const stampedWrite = (at: string, value: number, timestamp: number) => writeRequest(at, value, { timestamp })
/** The later write has the smaller value, so that it would lose a tie between timestamps. */
const movingWriter = [stampedWrite('replica1', 2, 1), stampedWrite('replica2', 1, 2)]
const oneWriter = (fields: object) => ({ ...fields, clients: [movingWriter] })
const INCREASING_TIMESTAMPS = "the writer's driver gives its writes increasing timestamps"
const NO_WRITE_ERRORS = 'no replica answers a write with an error'
const ONE_WRITER = { hasOneWriter: true, assumes: INCREASING_TIMESTAMPS } as const
const availableAtOne = available(CASSANDRA, { config: CASSANDRA_ONE })
const CLOCK_ERROR = { hasClockError: true } as const

export const leaderlessSystems: readonly MatrixSystem[] = [
  {
    name: 'cassandra',
    title: 'Cassandra',
    note: 'At every level, the higher timestamp wins, so of two concurrent writes one is dropped without an error. A write at ONE can be on one disk only, and is lost if that replica never returns.',
    rows: [
      {
        setting: 'ONE',
        label: 'AP',
        consistent: no(CASSANDRA, 'linearizable', 'one-split'),
        available: availableAtOne,
        durable: no(CASSANDRA, NO_SILENT_LOSS, {
          ...AT_ONE,
          clients: [[writeRequest('replica1', 1)], [writeRequest('replica2', 2)]],
        }),
      },
      {
        setting: 'ONE, one writer',
        available: availableAtOne,
        consistent: no(CASSANDRA, 'linearizable', { ...AT_ONE, clients: [[...movingWriter, readRequest('replica3')]] }),
        durable: yes(CASSANDRA, NO_SILENT_LOSS, [oneWriter(AT_ONE)], {
          ...ONE_WRITER,
          assumes: `${INCREASING_TIMESTAMPS}, and that a commit log that is not synced yet survives the crash of the process`,
        }),
        powerFailure: no(CASSANDRA, NO_SILENT_LOSS, { ...AT_ONE, clients: [movingWriter.slice(0, 1)] }),
      },
      {
        setting: 'QUORUM, skewed clocks',
        consistent: no(CASSANDRA, 'linearizable', 'moving-writer-skewed', CLOCK_ERROR),
        available: unavailable(CASSANDRA, { config: 'quorum' }),
        durable: no(CASSANDRA, NO_SILENT_LOSS, 'moving-writer-skewed', CLOCK_ERROR),
      },
      {
        setting: 'QUORUM, one writer, batch sync',
        consistent: yes(
          CASSANDRA,
          'linearizable',
          [{ ...BATCH_SYNC, clients: [movingWriter, [readRequest('replica2'), readRequest('replica3')]] }],
          {
            ...ONE_WRITER,
            brokenBy: { readRepair: 'none' },
            unaffectedBy: { 'error-counts-as-copy': NO_WRITE_ERRORS, 'error-fails-write': NO_WRITE_ERRORS },
          },
        ),
        available: unavailable(CASSANDRA, { config: 'quorum' }),
        durable: yes(CASSANDRA, NO_SILENT_LOSS, [oneWriter(BATCH_SYNC)], {
          ...ONE_WRITER,
          assumes: `${INCREASING_TIMESTAMPS}, and that what a replica has stored survives the crash of the process`,
        }),
        powerFailure: yes(CASSANDRA, NO_SILENT_LOSS, [oneWriter(BATCH_SYNC)], {
          ...ONE_WRITER,
          brokenBy: { commitlogSync: 'periodic' },
        }),
      },
    ],
  },
  {
    name: 'dynamo',
    title: 'Dynamo (2007)',
    note: 'This is the system of the 2007 paper, not DynamoDB. Durability is checked on a shopping cart with siblings.',
    latencyDiffers: 'it includes the messages to and from the application',
    rows: [
      {
        setting: 'sloppy quorum, N=3, W=R=2',
        label: 'AP',
        consistent: no('dynamo-store', 'linearizable', 'register-sloppy'),
        available: unavailable('dynamo-store', { config: 'register-sloppy', cutOff: ['app1', 'node1'] }),
        durable: yes('dynamo-store', 'no acknowledged addition is lost', [
          'cart-hints',
          { nodes: 4, quorum: 'sloppy', timeouts: 4 },
        ]),
      },
    ],
  },
  {
    name: 'quorums',
    title: 'Quorum register',
    aliases: ['abd'],
    rows: [
      {
        setting: 'N=3, W=R=2',
        label: 'CP',
        consistent: no('quorum-store', 'linearizable', 'majority'),
        available: unavailable('quorum-store', { config: 'majority' }),
        durable: NO_LOSS_PROPERTY,
      },
      {
        setting: 'N=3, W=R=2, reads write back',
        label: 'CP',
        consistent: yes('quorum-store', 'linearizable', ['abd']),
        available: unavailable('quorum-store', { config: 'abd' }),
        durable: NO_LOSS_PROPERTY,
      },
    ],
  },
  {
    name: 'multi-leader',
    title: 'Multi-leader',
    rows: [
      {
        setting: 'last write wins',
        label: 'AP',
        consistent: no('multi-leader', 'linearizable', 'last-write-wins'),
        available: available('multi-leader', {
          config: { clients: writeAndReadAt(['leader1', 'leader2'], { key: 'x' }) },
        }),
        durable: no('multi-leader', NO_SILENT_LOSS, 'last-write-wins'),
      },
    ],
  },
  {
    name: 'crdt',
    title: 'CRDT',
    aliases: ['crdts'],
    note: 'An update is acknowledged by one replica, and is lost if that replica never returns.',
    rows: [
      {
        setting: 'PN-counter',
        label: 'AP',
        consistent: no('crdt-state', 'linearizable (counter)', 'pn-counter'),
        available: available('crdt-state', { config: 'pn-counter' }),
        durable: yes('crdt-state', 'every replica shows every accepted update in the end', [
          'pn-counter',
          { dataType: 'pn-counter', clients: [[{ f: 'add', value: 1 }], [{ f: 'add', value: 1 }]] },
        ]),
      },
      {
        setting: 'LWW register',
        label: 'AP',
        consistent: no('crdt-state', 'linearizable', 'lww-register'),
        available: available('crdt-state', { config: 'lww-register' }),
        durable: no('crdt-state', 'no-lost-updates in the end', 'lww-register'),
      },
    ],
  },
  {
    name: 'dns',
    title: 'DNS',
    rows: [
      {
        setting: 'two caching resolvers',
        label: 'AP',
        consistent: no('dns-cache', 'the old address never returns after the new one', 'two-resolvers', {
          exhaust: true,
          lacksCrashes: true,
        }),
        available: 'The model has no client operations: a lookup is a step of the application.',
        durable: 'The model has one authoritative server, which never fails.',
      },
    ],
  },
]
