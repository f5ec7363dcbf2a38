/**
 * BigQuery's documented contract, not its implementation: a verdict shows what follows from the manual.
 *
 * Source: BigQuery documentation, "Multi-statement transactions", with its section "Transaction concurrency".
 * Faithful: all reads of a transaction see one snapshot; its changes to all tables commit atomically; of two concurrent
 *   transactions that update the same table, one is cancelled; reads and inserts run concurrently with anything.
 * For omissions and differences from the source, see `faultline list bigquery --verbose`.
 * Assumes: the service never crashes; the snapshot is the latest commit when the first statement arrives; the transaction that
 *   commits second is the one that is cancelled.
 */
import { vocabulary } from '../../kernel/index.js'
import { findUnknownNode } from '../shared/requests.js'
import { type Warehouse, warehouseRoles } from '../stores/index.js'
import { SESSIONS } from '../stores/warehouse.js'
import { type Config, configs, fields } from './configs.js'

const { protocol } = vocabulary<Warehouse<Config>>()

export const bigQuery = protocol({
  name: 'bigquery',
  source:
    'BigQuery documentation, "Multi-statement transactions" (a model of the documented contract, not of the implementation)',
  roles: warehouseRoles,
  rules: {
    oldestSnapshot: (_, latest) => latest,
    keepsSnapshot: () => true,
    cancelsConflicts: ({ statement }) => statement === 'UPDATE',
  },
  cluster: () => ({ session: SESSIONS.length, service: 1 }),
  configs,
  fields,
  conflict: ({ clients }) => findUnknownNode(clients, SESSIONS),
  workload: ({ clients }) => clients,
  faults: ({ faults }) => faults,
  simpler: { operations: 'optional', listedOnly: true },
})
