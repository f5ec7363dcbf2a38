/** The checker of isolation levels, for recorded transactions and for histories of events. */
import { checkOptionNames, getOrInsert } from '../../kernel/base/index.js'
import type { History, RecordedTransactions } from '../history/index.js'
import { transactionsOfHistory } from '../history/transactions.js'
import { type HistoryChecker, judgingWholeHistories, type Limits } from '../verdict.js'
import type { KeyAssumptions } from './anomalies/index.js'
import { explainWithTransactions, type IsolationEvidence } from './explanation/index.js'
import { type IsolationResult, judgeLevel } from './judge.js'
import { judgeLattice, type Lattice } from './lattice.js'
import { type Definition, type IsolationLevel, knownLevel } from './levels/index.js'
import { type Observations, observe } from './observations/index.js'

export interface IsolationOptions extends Limits {
  /** Family of level definitions. Default: Adya's for events, and the format's default for recorded transactions. */
  readonly definition?: Definition
  /** Version-order assumptions for registers, which can reveal more anomalies. Used only with level `all`. */
  readonly keys?: KeyAssumptions
}

/** An event history whose operation values are lists of steps, or parsed transactions. */
export type Transactional = History | RecordedTransactions

/**
 * Checks a history at one isolation level, or at all of them.
 *
 * `invalid` includes a small set of conflicting transactions and a proof, which `explainIsolation` formats. `unknown`
 * means that a limit was reached or that the history lacks information the level needs. Levels up to causal are
 * near-linear. Stronger ones are NP-complete in general (Papadimitriou 1979; Biswas & Enea 2019), and near-linear if
 * the version order is known or can be inferred.
 * @throws UsageError for an unknown level; the aliases of `levelNamed` are accepted
 * @throws HistoryError if an operation is not a transaction; `position` is the index of the event or transaction
 */
export function checkHistory(history: Transactional, level: 'all', options?: IsolationOptions): Lattice
export function checkHistory(history: Transactional, level: IsolationLevel, options?: IsolationOptions): IsolationResult
export function checkHistory(
  history: Transactional,
  level: IsolationLevel | 'all',
  options: IsolationOptions = {},
): IsolationResult | Lattice {
  const known = levelOrAll(level)
  checkOptionNames('checkHistory', options, { definition: DEFINITIONS, keys: 0, shouldStop: 0, configurations: 0 })
  const { definition, keys, ...limits } = options
  checkOptionNames('checkHistory: keys', keys, { writesFollowReads: 0, sequential: 0, linearizable: 0 })
  const observations = observeCached(history)
  const chosen = definition ?? ('kind' in history ? history.defaults.definition : 'adya')
  return known === 'all'
    ? judgeLattice(observations, chosen, limits, keys)
    : judgeLevel(observations, known, chosen, limits)
}

const DEFINITIONS: readonly Definition[] = ['adya', 'biswas-enea']

const levelOrAll = (level: unknown): IsolationLevel | 'all' => (level === 'all' ? level : knownLevel(level))

/** Observations per history, shared by all levels. */
const cache = new WeakMap<object, Observations>()

function observeCached(history: Transactional): Observations {
  return getOrInsert(cache, history, () => observe('kind' in history ? history : transactionsOfHistory(history)))
}

/**
 * Returns a history checker for one level, for example for `history('…', isolation('serializable'))`.
 * @throws UsageError for an unknown level; the aliases of `levelNamed` are accepted
 */
export function isolation(
  level: IsolationLevel,
  options: { readonly definition?: Definition } = {},
): HistoryChecker<IsolationEvidence> {
  const known = levelOrAll(level) as IsolationLevel
  checkOptionNames('isolation', options, { definition: DEFINITIONS })
  const { definition = 'adya' } = options
  return judgingWholeHistories({
    name: definition === 'adya' ? known : `${known} (${definition})`,
    check: (history, limits = {}) => checkHistory(history, known, { definition, ...limits }),
    explain: explainWithTransactions,
  })
}
