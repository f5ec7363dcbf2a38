/** Guarantees of DynamoDB: linearizable consistent reads within a region, and convergence between regions. */
import type { ViewOf } from '../../../kernel/index.js'
import * as model from '../../../models/dynamodb/index.js'
import { type Config, configs, dynamoDb } from '../../../models/dynamodb/index.js'
import { NO_LEASE } from '../../../models/dynamodb/model.js'
import { latestValue } from '../../../models/stores/registers.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { finallyHolds, sometimes } from '../../kinds/property.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import {
  expectationsFor,
  hasFailedWith,
  readsWrittenValue,
  retainsAcknowledgedWrites,
  valuesOf,
} from '../stores/index.js'

type View = ViewOf<typeof dynamoDb>
const { reachedIn, refutedIn, consistencyPins } = expectationsFor<keyof typeof configs, Config>(configs)

const isGlobal = ({ table }: Config): boolean => table === 'global'

const pins = consistencyPins(
  (config) => {
    if (isGlobal(config)) return { strongest: [], because: 'a read does not wait for writes from other regions' }
    return config.consistentRead
      ? { strongest: ['linearizable'] }
      : { strongest: [], because: 'a replica outside the write quorum answers the read' }
  },
  { 'eventual-reads': ['read-your-writes'], 'global-table': ['read-your-writes'] },
)

/** In a group, what every quorum would recover. In a global table, the items of all regions with the writes they replaced. */
function retained({ nodes: { replica }, config }: View): number[] {
  const values = replica.flatMap(({ log }) => valuesOf(log))
  return isGlobal(config) ? values : values.filter((value, i) => values.indexOf(value) < i)
}

const regionsAgree = finallyHolds<View>(
  'all regions that are up hold the same items',
  ({ nodes, ids, isUp }) => {
    const logs = nodes.replica.filter((_, i) => isUp(ids.replica[i]!)).map(({ log }) => log)
    return logs.every((log) =>
      log.every(({ key }) => logs.every((other) => latestValue(other, key) === latestValue(log, key))),
    )
  },
  { title: 'all live regions eventually converge', only: isGlobal },
)

export const dynamoDbSuite = catalogueSuite(
  dynamoDb,
  [
    ...consistencyLattice<View>(pins, {
      remedies: (config) => (isGlobal(config) ? [] : [{ consistentRead: true }]),
      limitation:
        'with asynchronous replication between regions, ConsistentRead covers only the writes of its own region',
    }),
    retainsAcknowledgedWrites<View>(retained, {
      refuted: refutedIn(['global-table'], (config) =>
        isGlobal(config) ? 'last-writer-wins discards one of two concurrent writes in different regions' : undefined,
      ),
      limitation: 'regions accept writes independently, so write each item in only one region',
    }),
    regionsAgree,
    readsWrittenValue<View>({ only: reachedIn() }),
    sometimes<View>('a request is refused between two leases', hasFailedWith(NO_LEASE), {
      title: 'a request is rejected because the replica holds no lease',
      only: reachedIn('failover'),
    }),
    sometimes<View>(
      'a new leader commits a write',
      ({ nodes }) =>
        nodes.replica.some(({ ballot, phase, applied }) => ballot > 0 && phase === 'leading' && applied > 0),
      { only: reachedIn('failover') },
    ),
  ],
  {
    summary:
      'DynamoDB today: a leader with a lease for each partition, both read modes, and last-writer-wins global tables',
    exhaustive: { 'consistent-reads': {}, 'eventual-reads': {}, failover: {}, 'global-table': {} },
    variants: [
      {
        variant: model.overlappingLeases,
        caughtBy: 'linearizable',
        config: 'failover',
        about: 'a new leader accepts a write while the old one still has its lease and serves reads',
        fix: "wait until the previous leader's lease has expired",
        exhaustive: { failover: {} },
      },
      {
        variant: model.lastArrivalWins,
        caughtBy: regionsAgree.name,
        config: 'global-table',
        about: 'a region applies replicated items in the order of arrival, so two regions swap their values',
        fix: 'keep the item with the higher timestamp',
        exhaustive: { 'global-table': {} },
      },
    ],
  },
)
