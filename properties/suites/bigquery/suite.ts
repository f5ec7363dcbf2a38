/** Consequences of BigQuery's documented contract: snapshot isolation, which allows write skew. */
import { isolationLevels } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import {
  bigQuery,
  type Config,
  commitsConflicts,
  configs,
  snapshotPerStatement,
} from '../../../models/bigquery/index.js'
import { CANCELLED } from '../../../models/stores/warehouse.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { isolationLattice } from '../../oracles/lattices/index.js'
import {
  expectationsFor,
  hasFailedWith,
  noStaleReads,
  readsWrittenValue,
  retainsAcknowledgedWrites,
  valuesOf,
} from '../stores/index.js'

type View = ViewOf<typeof bigQuery>
const { reachedIn, isolationPins } = expectationsFor<keyof typeof configs, Config>(configs)

const pins = isolationPins(
  ({ statement }) =>
    statement === 'UPDATE'
      ? {
          strongest: ['strong-snapshot-isolation'],
          because: 'two transactions each update a table that the other has read',
        }
      : {
          strongest: ['prefix'],
          because: "two transactions read a table and both insert, without seeing each other's row",
        },
  { inserts: ['parallel-snapshot-isolation'], 'write-skew': ['repeatable-read'] },
)

export const bigQuerySuite = catalogueSuite(
  bigQuery,
  [
    ...isolationLattice<View>(pins, isolationLevels, {
      limitation: 'BigQuery detects a conflict only between transactions that update or delete rows of the same table',
    }),
    noStaleReads<View>(),
    retainsAcknowledgedWrites<View>(({ nodes }) =>
      valuesOf(nodes.service[0]!.commits.flatMap(({ appends }) => appends)),
    ),
    readsWrittenValue<View>({ only: reachedIn() }),
    sometimes<View>('a conflicting transaction is cancelled', hasFailedWith(CANCELLED), { only: reachedIn('updates') }),
  ],
  {
    summary:
      "BigQuery's documented contract, not its implementation: snapshot isolation, with conflicts only between updates",
    exhaustive: { report: {}, updates: {}, inserts: {}, 'write-skew': {} },
    variants: [
      {
        variant: snapshotPerStatement,
        caughtBy: 'read-atomic',
        config: 'report',
        about: 'each statement takes a new snapshot, so a report sees half of a transaction',
        fix: 'keep one snapshot for the whole transaction',
        exhaustive: { report: {} },
      },
      {
        variant: commitsConflicts,
        caughtBy: 'snapshot-isolation',
        config: 'updates',
        about: 'two transactions update the same table from the same snapshot, and both commit',
        fix: 'cancel a transaction if a table that it updates has changed since its snapshot',
        exhaustive: { updates: {} },
      },
    ],
  },
)
