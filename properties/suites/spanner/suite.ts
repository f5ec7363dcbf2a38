/** Guarantees of Spanner: external consistency, as long as TrueTime's error bound is true. */
import { isolationLevels } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { minimumHorizon } from '../../../models/spanner/configs.js'
import * as model from '../../../models/spanner/index.js'
import { type Config, configs, spanner } from '../../../models/spanner/index.js'
import { appendsOf } from '../../../models/stores/transactions.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { isolationLattice } from '../../oracles/lattices/index.js'
import {
  expectationsFor,
  noStaleReads,
  readsWrittenValue,
  retainsAcknowledgedWrites,
  valuesOf,
} from '../stores/index.js'

type View = ViewOf<typeof spanner>
const { reachedIn, refutedIn, isolationPins } = expectationsFor<keyof typeof configs, Config>(configs)

const clockRisk = ({ epsilon, clockError, faults: { clock = 0 } }: Config): string | undefined =>
  Math.min(clockError, clock) > epsilon ? 'a clock is further off than TrueTime reports' : undefined
function remedies(config: Config): Partial<Config>[] {
  const epsilon = config.clockError
  const horizon = minimumHorizon({ ...config, epsilon })
  return [horizon > config.horizon ? { epsilon, horizon } : { epsilon }]
}

const pins = isolationPins(
  (config) => {
    const because = clockRisk(config)
    return because === undefined ? { strongest: ['strict-serializable'] } : { strongest: ['serializable'], because }
  },
  { 'clock-beyond-epsilon': ['strong-snapshot-isolation'] },
)

/** A participant may still hold an acknowledged write in its prepare record. */
const retained = ({ nodes }: View): number[] =>
  nodes.group.flatMap(({ versions, prepared }) =>
    valuesOf([...versions, ...prepared.toList().flatMap(({ steps }) => appendsOf(steps))]),
  )

export const spannerSuite = catalogueSuite(
  spanner,
  [
    ...isolationLattice<View>(pins, isolationLevels, { remedies }),
    noStaleReads<View>({ refuted: refutedIn(['clock-beyond-epsilon'], clockRisk), remedies }),
    retainsAcknowledgedWrites<View>(retained),
    readsWrittenValue<View>({ only: reachedIn() }),
    sometimes<View>(
      'a read waits for a prepared transaction',
      ({ nodes }) => nodes.group.some(({ blocked }) => blocked.some(({ type }) => type === 'read')),
      { only: reachedIn() },
    ),
  ],
  {
    summary: "Spanner's TrueTime and commit wait: strictly serializable while clocks stay within their error bound",
    exhaustive: { 'skewed-clocks': {}, 'two-groups': {}, 'clock-beyond-epsilon': {} },
    variants: [
      {
        variant: model.noCommitWait,
        caughtBy: 'strict-serializable',
        config: 'skewed-clocks',
        about: 'a commit is acknowledged while its timestamp is still in the future, so a later read misses it',
        fix: 'acknowledge a commit only when TT.now().earliest is past its timestamp',
        exhaustive: { 'skewed-clocks': {} },
      },
      {
        variant: model.ignoresSafeTime,
        caughtBy: 'read-atomic',
        config: 'two-groups',
        about: 'a read does not wait for a prepared transaction, and sees it in only one of two groups',
        fix: 'serve a read only below the prepare timestamps of all undecided transactions',
        exhaustive: { 'two-groups': {} },
      },
    ],
  },
)
