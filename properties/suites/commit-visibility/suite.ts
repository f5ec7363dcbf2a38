/**
 * Isolation levels across a PostgreSQL primary and its standbys. Source: Jepsen, "Amazon RDS for PostgreSQL 17.4"
 * (2025).
 */

import { type IsolationLevel, isolationLevels } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { standbysAwaited } from '../../../models/commit-visibility/configs.js'
import { commitVisibility, replaysOutOfOrder } from '../../../models/commit-visibility/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { finallyHolds, sometimes } from '../../kinds/property.js'
import { isolationLattice, type Pinned } from '../../oracles/lattices/index.js'

type View = ViewOf<typeof commitVisibility>
type Config = View['config']

const LONG_FORK =
  'Long Fork: the primary makes two commits visible in one order, and a standby in the opposite (WAL) order (Jepsen, "Amazon RDS for PostgreSQL 17.4")'

/** The readers' servers, if two clients each write one row and all others read both rows once. */
function readersOf({ clients }: Config): readonly string[] | undefined {
  if (clients.some((requests) => requests.length !== 1)) return undefined
  const all = clients.flat()
  const written = all.flatMap(({ at, value }) =>
    at === 'primary' && value.length === 1 && value[0]![0] === 'append' ? [value[0]![1]] : [],
  )
  const readers = all.filter(
    ({ value }) => value.every(([f]) => f === 'r') && written.every((row) => value.some(([, key]) => key === row)),
  )
  return new Set(written).size === 2 && readers.length === all.length - 2 ? readers.map(({ at }) => at!) : undefined
}

function levelsOf(config: Config): Pinned<IsolationLevel> | null {
  const readers = readersOf(config)
  if (readers === undefined) return null
  if (readers.every((at) => at === 'primary')) return { strongest: ['strict-serializable'] }
  if (readers.includes('primary') && config.visibility === 'proc-array')
    return { strongest: ['parallel-snapshot-isolation'], because: LONG_FORK }
  return {
    strongest: ['strong-session-serializable'],
    broken: standbysAwaited(config) === 0 ? ['strong-snapshot-isolation'] : [],
    because: 'a standby may not have replayed a commit that the primary has acknowledged',
  }
}

export const commitVisibilitySuite = catalogueSuite(
  commitVisibility,
  [
    ...isolationLattice<View>(levelsOf, isolationLevels, {
      remedies: [{ visibility: 'wal-order' }],
      limitation:
        'the primary and its standbys make a commit visible at different times, and these clients read from a standby',
    }),
    finallyHolds(
      'every server shows every commit',
      ({ nodes: { primary, standby } }) =>
        [...primary, ...standby].every(({ wal, hidden }) => hidden.isEmpty() && wal.equals(primary[0]!.wal)),
      { title: 'every commit is eventually visible on every server' },
    ),
    sometimes('two commits are in progress at once', ({ nodes }) => nodes.primary[0]!.hidden.size > 1, {
      only: (config) => readersOf(config) !== undefined,
    }),
    sometimes(
      'the primary shows a commit before an earlier one',
      ({ nodes }) => nodes.primary.some(({ wal, hidden }) => !hidden.isEmpty() && !hidden.has(wal.size)),
      {
        title: 'commits become visible on the primary out of WAL order',
        only: (config) => readersOf(config) !== undefined && config.visibility === 'proc-array',
      },
    ),
  ],
  {
    summary:
      'concurrent commits in PostgreSQL: the primary shows them in a different order from its standbys (Long Fork)',
    exhaustive: {
      'long-fork': { without: ['strong-snapshot-isolation', 'strict-serializable'] },
      'primary-only': {},
      'wal-order': { without: ['strong-snapshot-isolation', 'strict-serializable'] },
    },
    variants: [
      {
        variant: replaysOutOfOrder,
        caughtBy: 'snapshot-isolation',
        config: 'standbys-only',
        about: 'a standby replays commits out of order, and exposes a state that never exists on another standby',
        fix: 'make commits visible on a standby in WAL order',
        exhaustive: { 'standbys-only': {} },
      },
    ],
  },
)
