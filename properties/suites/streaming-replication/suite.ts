/**
 * Streaming replication: acknowledged writes lost in a failover, and their effect on clients of primaries. Source:
 * PostgreSQL 17 manual, section 26.2.8, "Synchronous Replication".
 */

import * as model from '../../../models/streaming-replication/index.js'
import { read, streamingReplication, write } from '../../../models/streaming-replication/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import { streamingLevelsOf } from './levels.js'
import { streamingLevelAdvice } from './remedies.js'
import {
  converged,
  noAcknowledgedWriteLost,
  onDisk,
  onePerTimeline,
  onePrimary,
  prefix,
  type StreamingView,
} from './safety.js'
import { failsOver, restarts, waitsForStandbys, writesFirst, writesToPromoted } from './settings.js'

const isPromoted = ({ nodes }: StreamingView) =>
  nodes.server.some(({ role, timeline }) => role === 'primary' && timeline > 1)

export const streamingReplicationSuite = catalogueSuite(
  streamingReplication,
  [
    noAcknowledgedWriteLost,
    onePrimary,
    onePerTimeline,
    prefix,
    onDisk,
    converged,
    ...consistencyLattice<StreamingView>(streamingLevelsOf, streamingLevelAdvice),
    sometimes('a commit waits for a standby', ({ nodes }) => nodes.server.some(({ waiting }) => waiting !== null), {
      only: (config) => waitsForStandbys(config) && writesFirst(config),
    }),
    sometimes('a standby is promoted', isPromoted, { only: failsOver }),
    sometimes('a server goes back behind what it had written', ({ observers }) => !observers.discarded.isEmpty(), {
      title: 'a server rewinds its WAL',
      only: (config) => failsOver(config) && writesFirst(config),
    }),
    sometimes(
      'the new primary acknowledges a write',
      (view) => isPromoted(view) && view.observers.acknowledged.some(({ by }) => by !== 'server1'),
      { only: writesToPromoted },
    ),
    sometimes(
      'after a crash a primary shows what was never acknowledged',
      ({ nodes, ids, isUp, observers }) =>
        nodes.server.some(
          ({ role, wal, visible }, i) =>
            role === 'primary' &&
            isUp(ids.server[i]!) &&
            wal.some(({ op, timeline }, at) => timeline === 1 && at < visible && !observers.acknowledged.has(op)),
        ),
      {
        title: 'an unacknowledged commit is visible on a primary',
        only: (config) => restarts(config) && waitsForStandbys(config) && writesFirst(config),
      },
    ),
  ],
  {
    summary:
      'PostgreSQL with standbys: what a failover loses with and without synchronous commits, and why a cancelled wait loses it too',
    exhaustive: {
      asynchronous: { without: [onePrimary.name] },
      'commit-off': {},
      synchronous: { without: [onePrimary.name] },
      'cancelled-wait': { without: [onePrimary.name] },
      fenced: {},
      'restart-one-reader': {
        config: 'restart',
        without: [onePrimary.name],
        fields: { clients: [[write(1, 'server1')], [read('server1'), read('server2')]] },
      },
      'power-loss': {},
      'remote-write': {},
      'other-standby': {},
      'extra-standby': {},
      'quorum-one-write': {
        config: 'quorum',
        fields: { clients: [[write(1, 'server1')], [read('server2')]] },
        without: [onePrimary.name, 'the new primary acknowledges a write'],
      },
    },
    variants: [
      {
        variant: model.noRewind,
        caughtBy: prefix.name,
        config: 'asynchronous',
        about: 'the old primary follows the new one without discarding its diverged WAL',
        fix: 'run pg_rewind, or take a new base backup, before the old primary rejoins',
        exhaustive: { asynchronous: {} },
      },
      {
        variant: model.shipsBeforeFlush,
        caughtBy: prefix.name,
        config: 'commit-off',
        about: 'the primary sends unflushed WAL, so after a crash it is behind its standbys',
        fix: 'send standbys only WAL that the primary has flushed',
        exhaustive: { 'commit-off': {} },
      },
      {
        variant: model.countsAnyStandby,
        caughtBy: noAcknowledgedWriteLost.name,
        config: 'extra-standby',
        about: 'a commit accepts a confirmation from any standby, even one that is not in synchronous_standby_names',
        fix: 'count only the standbys that synchronous_standby_names selects',
        exhaustive: { 'extra-standby': {} },
      },
      {
        variant: model.receivesWhileCounted,
        caughtBy: noAcknowledgedWriteLost.name,
        config: 'quorum',
        about:
          'standbys keep receiving WAL after reporting their positions, so the promoted one may not be the most advanced',
        fix: 'disconnect standbys from the old primary before comparing their positions',
        exhaustive: { quorum: {} },
      },
    ],
  },
)
