/**
 * Snowflake's documented contract, not its implementation: a verdict shows what follows from the manual.
 *
 * Source: Snowflake documentation, "Transactions": "READ COMMITTED isolation level", "Read consistency across sessions" and
 *   "Resource locking".
 * Faithful: a statement sees only what was committed before it began; two statements of a transaction can see different
 *   data; by default a query may miss recent commits of other sessions; inserts do not block each other.
 * For omissions and differences from the source, see `faultline list snowflake --verbose`.
 * Assumes: the service never crashes, commits atomically, and shows each statement a prefix of one order of commits.
 */
import { vocabulary } from '../../kernel/index.js'
import { findUnknownNode } from '../shared/requests.js'
import { type Warehouse, warehouseRoles } from '../stores/index.js'
import { SESSIONS } from '../stores/warehouse.js'
import { type Config, configs, fields } from './configs.js'

const { protocol } = vocabulary<Warehouse<Config>>()

export const snowflake = protocol({
  name: 'snowflake',
  source: 'Snowflake documentation, "Transactions" (a model of the documented contract, not of the implementation)',
  roles: warehouseRoles,
  rules: {
    oldestSnapshot: (own, latest, { readConsistencyMode }) => (readConsistencyMode === 'GLOBAL' ? latest : own),
    keepsSnapshot: ({ statements }) => statements === 'one',
    cancelsConflicts: () => false,
  },
  cluster: () => ({ session: SESSIONS.length, service: 1 }),
  configs,
  fields,
  conflict: ({ clients }) => findUnknownNode(clients, SESSIONS),
  workload: ({ clients }) => clients,
  faults: ({ faults }) => faults,
  simpler: { operations: 'optional', listedOnly: true },
})
