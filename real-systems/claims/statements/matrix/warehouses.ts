/** Iceberg, and cloud services that are modelled by their documented contracts. */
import { unavailable } from '../claim.js'
import { writeAndReadAt } from '../workloads.js'
import { type MatrixSystem, NO_WRITE_LOST, no, OBJECT_STORE_LATENCY, yes } from './row.js'

const STRICT = 'strict-serializable'
const ONE_NODE = 'The contract treats the service as one node that never fails.'
const DURABLE_CATALOG = { assumes: 'the catalog and the object store lose nothing' }
const opaqueService = { available: ONE_NODE, durable: ONE_NODE }
const adls = (fields: object) =>
  unavailable('adls-geo', { config: { ...fields, clients: writeAndReadAt(['region1', 'region2']) } })

export const warehouseSystems: readonly MatrixSystem[] = [
  {
    name: 'iceberg',
    title: 'Iceberg',
    aliases: ['iceberg-catalog'],
    note: 'The nodes are writers and a catalog that never fails. The level `serializable` covers UPDATE, DELETE and MERGE; an INSERT ... SELECT is not validated. Spark also caches a table for 30 seconds by default.',
    latencyDiffers: OBJECT_STORE_LATENCY,
    rows: [
      {
        setting: 'serializable',
        consistent: no('iceberg-catalog', 'serializable', 'insert-select'),
        available: unavailable('iceberg-catalog', { config: 'insert-select' }),
        durable: yes('iceberg-catalog', NO_WRITE_LOST, ['insert-select', 'commit-timeout'], DURABLE_CATALOG),
      },
      {
        setting: 'serializable, MERGE only',
        label: 'CP',
        consistent: yes('iceberg-catalog', STRICT, ['serializable'], {
          assumes: 'every statement loads the table anew',
        }),
        available: unavailable('iceberg-catalog', { config: 'serializable' }),
        durable: yes('iceberg-catalog', NO_WRITE_LOST, ['serializable', 'commit-timeout'], DURABLE_CATALOG),
      },
      {
        setting: 'snapshot',
        consistent: no('iceberg-catalog', 'serializable', 'snapshot'),
        available: unavailable('iceberg-catalog', { config: 'snapshot' }),
        durable: yes('iceberg-catalog', NO_WRITE_LOST, ['snapshot'], DURABLE_CATALOG),
      },
    ],
  },
  {
    name: 'snowflake',
    title: 'Snowflake',
    isContract: true,
    note: 'For one query, consistent means that it is not stale. Transactions are only READ COMMITTED.',
    rows: [
      {
        setting: 'one query, default mode',
        label: 'CP',
        consistent: no('snowflake', 'no stale reads', 'session-consistency'),
        ...opaqueService,
      },
      {
        setting: 'one query, GLOBAL mode',
        consistent: yes('snowflake', 'no stale reads', ['global-consistency']),
        ...opaqueService,
      },
    ],
  },
  {
    name: 'bigquery',
    title: 'BigQuery',
    isContract: true,
    note: 'For one query, consistent means that it is not stale.',
    rows: [
      {
        setting: 'one query beside one writer',
        label: 'CP',
        consistent: yes('bigquery', 'no stale reads', ['report']),
        ...opaqueService,
      },
      {
        setting: 'writers of different tables',
        consistent: no('bigquery', 'serializable', 'write-skew'),
        ...opaqueService,
      },
    ],
  },
  {
    name: 'adls',
    title: 'Geo-redundant ADLS',
    aliases: ['adls-geo'],
    isContract: true,
    note: 'A region is one node.',
    latencyDiffers: 'it leaves out the replication within a region',
    rows: [
      {
        setting: 'GRS with a failover',
        consistent: no('adls-geo', 'linearizable', 'failover'),
        available: adls({ failover: true }),
        durable: no('adls-geo', NO_WRITE_LOST, 'failover'),
      },
      {
        setting: 'RA-GRS without a failover',
        consistent: no('adls-geo', 'linearizable', 'secondary-reads'),
        available: adls({ redundancy: 'RA-GRS' }),
        durable: 'Without a failover, the contract assumes that the primary region loses nothing.',
      },
    ],
  },
]
