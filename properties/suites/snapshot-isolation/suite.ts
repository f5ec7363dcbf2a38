/**
 * Guarantees and anomalies of snapshot isolation and serializable snapshot isolation. Source: Berenson et al., "A
 * Critique of ANSI SQL Isolation Levels" (1995), section 4, with its names of phenomena; Cahill, Röhm & Fekete (2008).
 */

import { isolationLevels } from '../../../checkers/index.js'
import * as model from '../../../models/snapshot-isolation/index.js'
import { type Config, snapshotIsolation } from '../../../models/snapshot-isolation/index.js'
import { valueAt } from '../../../models/snapshot-isolation/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { finallyHolds, sometimes } from '../../kinds/property.js'
import { isolationLattice } from '../../oracles/lattices/index.js'
import { lemma } from '../../oracles/lemma.js'
import { countPending } from '../../oracles/operations.js'
import {
  atomicVisibility,
  firstCommitterWins,
  isSerializable,
  keysReadBy,
  noPivot,
  oneSnapshot,
  type SnapshotIsolationView,
} from './safety.js'
import { hasRangeReads, hasReadersAndWriters, hasWriteConflict, isWriteStep, possibleAnomaly } from './workloads.js'

const WRITE_SKEW =
  'each of two transactions reads what the other writes; they write different keys, so both commit (A5B)'
const PHANTOM =
  'each of two transactions reads a range of keys and misses the row that the other inserts into it, and both commit (P3)'
const READ_ONLY_ANOMALY =
  'a read-only transaction sees only one of two concurrent commits, which contradicts their only possible serial order'

const levels = isolationLattice<SnapshotIsolationView>(
  (config) => {
    const found = isSerializable(config) ? undefined : possibleAnomaly(config)
    if (found === undefined) return { strongest: ['strict-serializable'] }
    // No row is ever overwritten, so every anti-dependency is a phantom, which repeatable read allows.
    if (hasRangeReads(config))
      return {
        strongest: ['strong-snapshot-isolation', 'repeatable-read'],
        because: found === 'skew' ? PHANTOM : READ_ONLY_ANOMALY,
      }
    return { strongest: ['strong-snapshot-isolation'], because: found === 'skew' ? WRITE_SKEW : READ_ONLY_ANOMALY }
  },
  isolationLevels,
  { remedies: [{ isolation: 'serializable' }] },
)

const answered = finallyHolds<SnapshotIsolationView>(
  'every transaction commits or is aborted',
  (view) => countPending(view) === 0,
  {
    only: ({ faults: { loss = 0, crash = 0 } }) => loss === 0 && crash === 0,
    explain: (view) => `${countPending(view)} transactions were neither committed nor aborted.`,
  },
)

const isAborted = ({ history }: SnapshotIsolationView, reason: string) =>
  history.some(({ error }) => error?.includes(reason))

/** Values written by transactions with an indeterminate outcome. */
const inDoubt = ({ history }: SnapshotIsolationView): readonly number[] =>
  history
    .filter(({ type }) => type === 'info')
    .flatMap(
      ({ process }) =>
        history.findLast((event) => event.process === process && event.type === 'invoke')!
          .value as unknown as Config['clients'][number][number],
    )
    .flatMap((step) => (isWriteStep(step) ? [step[2]!] : []))

const isWritten = ({ nodes }: SnapshotIsolationView, value: number): boolean =>
  nodes.database[0]!.versions.some((versions) => versions.last()!.value.includes(value))

export const snapshotIsolationSuite = catalogueSuite(
  snapshotIsolation,
  [
    ...levels,
    // The lemmas take a snapshot for a commit timestamp. The levels judge any design by its history alone.
    lemma(firstCommitterWins),
    lemma(oneSnapshot),
    atomicVisibility,
    lemma(noPivot),
    answered,
    sometimes('a transaction commits', ({ history }) => history.some(({ type }) => type === 'ok')),
    lemma(
      sometimes<SnapshotIsolationView>(
        'a transaction reads a value that others have overwritten',
        ({ nodes }) =>
          nodes.session.some(({ running }) =>
            running?.steps.some((step) => {
              const database = nodes.database[0]!
              return keysReadBy(step).some(([key, value]) => value.size < valueAt(database, key, database.now).size)
            }),
          ),
        { title: 'a transaction reads a version that is no longer the latest', only: hasReadersAndWriters },
      ),
    ),
    sometimes('the first committer wins', (view) => isAborted(view, 'was written since'), {
      title: 'a write-write conflict aborts the second committer',
      only: hasWriteConflict,
    }),
    sometimes('a transaction is aborted as one that makes a pivot', (view) => isAborted(view, 'dangerous structure'), {
      title: 'a transaction is aborted to prevent a dangerous structure',
      only: (config) => isSerializable(config) && possibleAnomaly(config) !== undefined,
    }),
    sometimes(
      'a transaction commits of which its client does not know',
      (view) => inDoubt(view).some((value) => isWritten(view, value)),
      {
        title: 'a transaction commits without its client learning the outcome',
        only: ({ giveUp }) => giveUp > 0,
      },
    ),
  ],
  {
    summary:
      'a database with snapshots: write skew, phantoms and the read-only anomaly, and how serializable snapshot isolation prevents them',
    exhaustive: {
      'write-skew': {},
      'read-only-anomaly': {},
      transfer: {},
      counter: {},
      lossy: {},
      'serializable-write-skew': {},
      'serializable-read-only': {},
      'serializable-lossy': {},
      'double-booking': {},
      'serializable-double-booking': {},
    },
    variants: [
      {
        variant: model.lastCommitterWins,
        caughtBy: firstCommitterWins.name,
        config: 'counter',
        about: 'two transactions update a key that both have read, and both commit, which is a lost update (P4)',
        fix: 'abort a transaction if a key that it writes was committed after its snapshot: the first committer wins',
        exhaustive: { counter: {} },
      },
      {
        variant: model.readsCommitted,
        caughtBy: oneSnapshot.name,
        config: 'transfer',
        about:
          'each read sees the latest committed data, so a sum over accounts includes half of a transfer, which is read skew (A5A)',
        fix: 'serve all reads of a transaction from one snapshot',
        exhaustive: { transfer: {} },
      },
      {
        variant: model.commitsKeyByKey,
        caughtBy: atomicVisibility.name,
        config: 'transfer',
        about: 'each key is committed separately, so a snapshot can fall between two writes of one transaction',
        fix: 'commit all writes of a transaction under one timestamp',
        exhaustive: { transfer: {} },
      },
      {
        variant: model.forgetsReaders,
        caughtBy: 'serializable',
        config: 'serializable-write-skew',
        about:
          "a transaction's read set is discarded when it commits, so later rw-conflicts go undetected and write skew occurs",
        fix: 'keep the read set of a committed transaction until all concurrent ones have ended',
        exhaustive: { 'serializable-write-skew': {} },
      },
      {
        variant: model.sparesCommittedPivots,
        caughtBy: 'serializable',
        config: 'serializable-read-only',
        about: 'only the committing transaction is checked, not the committed one that it turns into a pivot',
        fix: 'also abort a transaction that would make a committed one a pivot',
        exhaustive: { 'serializable-read-only': {} },
      },
      {
        variant: model.tracksOnlyExistingRows,
        caughtBy: 'serializable',
        config: 'serializable-double-booking',
        about:
          'conflicts are tracked only on the rows that a range read returned, so two transactions find a range empty and both insert a phantom into it (P3)',
        fix: 'track the whole range that was read, including the keys without a row, as gap locks and predicate locks do',
        exhaustive: { 'serializable-double-booking': {} },
      },
    ],
  },
)
