/** Guarantees of HBase: fencing protects writes. It does not protect reads at a server that has outlived its session. */
import type { ViewOf } from '../../../kernel/index.js'
import { type Config, configs, hbase, rollsAfterSplit } from '../../../models/hbase/index.js'
import { FENCED, NOT_SERVING } from '../../../models/hbase/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import {
  expectationsFor,
  hasFailedWith,
  NO_LOSS,
  readsWrittenValue,
  retainsAcknowledgedWrites,
  valuesOf,
} from '../stores/index.js'

type View = ViewOf<typeof hbase>
const { reachedIn, consistencyPins } = expectationsFor<keyof typeof configs, Config>(configs)

const pins = consistencyPins(
  ({ sessionExpires }) =>
    sessionExpires
      ? { strongest: [], because: 'a server that has not noticed the expiry of its session still answers reads' }
      : { strongest: ['linearizable'] },
  { 'expired-session': ['linearizable'], 'stale-location': ['linearizable'] },
)

export const hbaseSuite = catalogueSuite(
  hbase,
  [
    ...consistencyLattice<View>(pins, {
      limitation: 'only writes go through the fenced WAL; reads are served from memory',
    }),
    retainsAcknowledgedWrites<View>(({ nodes }) => valuesOf(nodes.hdfs[0]!.edits)),
    readsWrittenValue<View>({ only: reachedIn() }),
    sometimes<View>(
      'the second server replays a write',
      ({ inFlight }) => inFlight.some(({ message }) => message.type === 'open' && !message.edits.isEmpty()),
      { title: 'a server opens the region with WAL edits to replay', only: reachedIn('restart', 'expired-session') },
    ),
    sometimes<View>('a request is refused', hasFailedWith(NOT_SERVING), { only: reachedIn() }),
    sometimes<View>('a write of the old server is fenced', hasFailedWith(FENCED), {
      only: reachedIn('expired-session'),
    }),
  ],
  {
    summary:
      "HBase's region reassignment: WAL fencing keeps every write, but a server that outlives its session serves stale reads",
    exhaustive: { restart: {}, 'expired-session': {}, 'stale-location': {} },
    variants: [
      {
        variant: rollsAfterSplit,
        caughtBy: NO_LOSS,
        config: 'expired-session',
        about: 'the old server rolls its WAL after the split, and acknowledges a write that is never replayed',
        fix: 'rename the WAL directory before splitting, and never create it again',
        exhaustive: { 'expired-session': {} },
      },
    ],
  },
)
