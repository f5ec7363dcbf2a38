/** Guarantees of an Iceberg table: a linear history of atomic commits, whose files all exist. */
import { isolationLevels } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import * as model from '../../../models/iceberg-catalog/index.js'
import { type Config, configs, icebergCatalog } from '../../../models/iceberg-catalog/index.js'
import { CONFLICT } from '../../../models/iceberg-catalog/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, none, sometimes } from '../../kinds/property.js'
import { isolationLattice } from '../../oracles/lattices/index.js'
import {
  expectationsFor,
  hasFailedWith,
  hasWrite,
  NO_LOSS,
  noStaleReads,
  readsWrittenValue,
  retainsAcknowledgedWrites,
  valuesOf,
} from '../stores/index.js'

type View = ViewOf<typeof icebergCatalog>
const { reachedIn, isolationPins } = expectationsFor<keyof typeof configs, Config>(configs)

const pins = isolationPins(
  ({ isolation, statement }) =>
    isolation === 'serializable' && statement !== 'INSERT'
      ? { strongest: ['strict-serializable'] }
      : {
          strongest: ['prefix'],
          because: 'a commit ignores rows that were added concurrently to a partition that it read',
        },
  { snapshot: ['repeatable-read'], 'insert-select': ['repeatable-read'] },
)

const dangling = ({ nodes: { catalog } }: View) => catalog[0]!.current.find(({ op }) => catalog[0]!.deleted.has(op))

const filesExist = always<View>('the table refers to no deleted file', none(dangling), {
  only: hasWrite,
  explain: (view) => `The table has the commit of ${dangling(view)!.op}, whose writer has deleted its files.`,
})

export const icebergCatalogSuite = catalogueSuite(
  icebergCatalog,
  [
    ...isolationLattice<View>(pins, isolationLevels, {
      remedies: ({ statement }) => [
        { isolation: 'serializable', ...(statement === 'INSERT' && { statement: 'MERGE' }) },
      ],
    }),
    noStaleReads<View>(),
    retainsAcknowledgedWrites<View>(({ nodes }) =>
      valuesOf(nodes.catalog[0]!.current.flatMap(({ appends }) => appends)),
    ),
    filesExist,
    readsWrittenValue<View>({ only: reachedIn() }),
    sometimes<View>('a conflicting commit is rejected', hasFailedWith(CONFLICT), { only: reachedIn('serializable') }),
    sometimes<View>('two concurrent writers both commit', ({ nodes }) => nodes.catalog[0]!.current.size > 1, {
      only: reachedIn('snapshot', 'insert-select', 'commit-timeout'),
    }),
  ],
  {
    summary:
      "Iceberg's atomic swap of the metadata pointer: both isolation levels, and commits with an unknown outcome",
    exhaustive: { serializable: {}, snapshot: {}, 'insert-select': {}, 'commit-timeout': {} },
    variants: [
      {
        variant: model.cleansUpUnknownCommit,
        caughtBy: filesExist.name,
        config: 'commit-timeout',
        about:
          'a writer does not find its timed-out commit and deletes its files, but the swap still succeeds (Iceberg pull request 3717)',
        fix: 'report the outcome as unknown, and keep the files',
        exhaustive: { 'commit-timeout': {} },
      },
      {
        variant: model.unconditionalSwap,
        caughtBy: NO_LOSS,
        config: 'serializable',
        about:
          "the catalog replaces the pointer without comparing it to the writer's base, which drops a concurrent commit",
        fix: 'swap only if the current metadata file is still the base of the commit',
        exhaustive: { serializable: {} },
      },
    ],
  },
)
