/** Guarantees of Citus: atomic, durable commits across workers, but no snapshot across them. */
import { isolationLevels } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { type Config, citus, configs, recoversActiveTransactions } from '../../../models/citus/index.js'
import { type Append, stepsOf } from '../../../models/stores/index.js'
import { appendsOf, ownerOf } from '../../../models/stores/transactions.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, none, sometimes } from '../../kinds/property.js'
import { derived } from '../../oracles/derived.js'
import { isolationLattice } from '../../oracles/lattices/index.js'
import { lemma } from '../../oracles/lemma.js'
import {
  expectationsFor,
  NO_LOSS,
  noStaleReads,
  readsWrittenValue,
  retainsAcknowledgedWrites,
  valuesOf,
} from '../stores/index.js'

type View = ViewOf<typeof citus>
const { reachedIn, refutedIn, isolationPins } = expectationsFor<keyof typeof configs, Config>(configs)

const isCoLocated = ({ clients }: Config): boolean =>
  clients.flat().every(({ value }) => new Set(value.map(([, key]) => ownerOf(key, ['worker1', 'worker2']))).size === 1)

const pins = isolationPins(
  (config) =>
    isCoLocated(config)
      ? { strongest: ['read-atomic'], because: 'a row can change between the SELECT and the update' }
      : {
          strongest: ['read-committed'],
          because: 'a query sees a transaction committed on one worker and still prepared on another',
        },
  { 'concurrent-reader': ['read-atomic'], 'two-writers': ['read-atomic'] },
)

const staleRisk = (config: Config): string | undefined =>
  !isCoLocated(config) && config.faults.crash && config.faults.restart
    ? 'a commit is acknowledged although a worker failed during COMMIT PREPARED, and that worker shows it only later'
    : undefined

/**
 * A worker may still hold a committed write in a prepared transaction, until recovery finishes it. An operator sees both,
 * in the tables and in pg_prepared_xacts, so the contract reads them, and nothing of the coordinator.
 */
const retained = ({ nodes }: View): number[] =>
  nodes.worker.flatMap(({ rows, prepared }) => valuesOf(rows.concat(...prepared.values())))

const appendsByTransaction = derived(({ clients }: Config): Append[][] =>
  clients.flat().map(({ value }) => [...appendsOf(stepsOf(value))]),
)

/** A workload appends each value once, so the value identifies the append. */
function findPartialCommit(view: View): string | undefined {
  const committed = view.nodes.worker.flatMap(({ rows }) => valuesOf(rows))
  for (const appends of appendsByTransaction(view.config)) {
    const kept = appends.find(({ value }) => committed.includes(value))
    const lost = kept && appends.find(({ value }) => !retained(view).includes(value))
    if (lost)
      return `The append of ${kept.value} to ${kept.key} is committed, but that of ${lost.value} to ${lost.key} in the same transaction is neither committed nor prepared.`
  }
  return undefined
}

/** It also covers a transaction whose client got no response, and it holds although queries can see half of one. */
const commitsAtomically = always<View>('a transaction commits all of its writes or none', none(findPartialCommit), {
  only: (config) => appendsByTransaction(config).some((appends) => appends.length > 1),
  explain: (view) => findPartialCommit(view)!,
})

export const citusSuite = catalogueSuite(
  citus,
  [
    ...isolationLattice<View>(pins, isolationLevels, {
      limitation: 'Citus has no distributed snapshot, so keep the rows of a transaction on one worker',
    }),
    noStaleReads<View>({
      refuted: refutedIn(['recovery', 'two-writers'], staleRisk),
      limitation: 'Citus reports a failed COMMIT PREPARED only as a warning, and reads do not wait for recovery',
    }),
    retainsAcknowledgedWrites<View>(retained),
    commitsAtomically,
    readsWrittenValue<View>({ only: reachedIn() }),
    lemma(
      sometimes<View>(
        'recovery rolls back an abandoned transaction',
        ({ inFlight }) => inFlight.some(({ message }) => message.type === 'rollback-prepared'),
        { only: reachedIn('recovery') },
      ),
    ),
  ],
  {
    summary:
      "Citus's two-phase commit and its recovery: atomic and durable, but a query across workers can see half a transaction",
    exhaustive: { 'co-located': {}, recovery: {}, 'concurrent-reader': {}, 'two-writers': {} },
    variants: [
      {
        variant: recoversActiveTransactions,
        caughtBy: NO_LOSS,
        config: 'recovery',
        about:
          'recovery rolls back a prepared transaction whose commit record is about to be written (Citus issue 1030)',
        fix: 'list the prepared transactions first, then skip those that are still in progress',
        exhaustive: { recovery: {} },
      },
    ],
  },
)
