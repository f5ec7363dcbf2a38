/** The checker of isolation levels, for recorded transactions and for histories of events. */
import { checkOptionNames } from '../../kernel/base/index.js'
import { applyDoubts, type CheckedHistory, checkedHistoryOf, checkedRecording } from '../doubts/index.js'
import type { FormatDefaults, History, RecordedTransactions, Value } from '../history/index.js'
import { originOf } from '../history/origins.js'
import { cachedForOwnHistories } from '../history/own-histories.js'
import { transactionsOfHistory } from '../history/transactions.js'
import { type HistoryChecker, judgingWholeHistories, type Limits } from '../verdict.js'
import type { KeyAssumptions } from './anomalies/index.js'
import { explainWithAnomaly, type IsolationEvidence } from './explanation/index.js'
import { findInitialHint, withInitial } from './initial.js'
import { decideLevel, type IsolationResult, isRefutation, judgeLevel } from './judge.js'
import { judgeLattice, type Lattice, undecidedLattice } from './lattice.js'
import { type Definition, type IsolationLevel, knownLevel, ruleOf } from './levels/index.js'
import { type Observations, observe } from './observations/index.js'
import { vacuityInSearch } from './vacuity.js'

export interface IsolationOptions extends Limits {
  /** Family of level definitions. Default: Adya's for events, and the format's default for recorded transactions. */
  readonly definition?: Definition
  /** The value of every key at the start, or an object with a value for each key. Default: nil, or what the file declares. */
  readonly initial?: Value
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
  checkOptionNames('checkHistory', options, {
    definition: DEFINITIONS,
    initial: 0,
    keys: 0,
    shouldStop: 0,
    configurations: 0,
  })
  checkOptionNames('checkHistory: keys', options.keys, { writesFollowReads: 0, sequential: 0, linearizable: 0 })
  const request = requestFor(history, options)
  return known === 'all' ? checkLattice(request, options.keys) : checkLevel(request, known)
}

/** Defined in the bundle of a page, which reports no passes and should stay small. */
declare const FAULTLINE_PAGE: true | undefined

const DEFINITIONS: readonly Definition[] = ['adya', 'biswas-enea']

const levelOrAll = (level: unknown): IsolationLevel | 'all' => (level === 'all' ? level : knownLevel(level))

interface IsolationRequest {
  /** Absent for transactions that were not read from events. */
  readonly checked: CheckedHistory | undefined
  readonly definition: Definition
  readonly initial: Value | undefined
  readonly limits: Limits
  /** Observes the history with its own initial value, once. */
  observations(): Observations
  observeWith(initial: Value): Observations
}

function requestFor(history: Transactional, options: IsolationOptions): IsolationRequest {
  const { definition, initial, keys: _, ...limits } = options
  const checked = typeof FAULTLINE_PAGE === 'undefined' ? checkedEventsOf(history) : undefined
  const defaults = checked?.defaults ?? {}
  const observeWith = (value: Value | undefined): Observations =>
    'kind' in history ? observe(withInitial(history, value)) : observeEvents(history, defaults, value)
  let seen: Observations | undefined
  return {
    checked,
    definition: definition ?? ('kind' in history ? history.defaults : defaults).definition ?? 'adya',
    initial,
    limits,
    observations: () => (seen ??= observeWith(initial)),
    observeWith,
  }
}

function checkedEventsOf(history: Transactional): CheckedHistory | undefined {
  if (!('kind' in history)) return checkedHistoryOf(history)
  const origin = originOf(history)
  return origin && checkedRecording(origin.recorded)
}

/** A search checks each of its histories at several levels, which share the observations for each initial value. */
const observationsOf = /* @__PURE__ */ cachedForOwnHistories(() => new Map<Value | undefined, Observations>())

function observeEvents(history: History, defaults: FormatDefaults, initial: Value | undefined): Observations {
  const declared = initial === undefined ? defaults : { ...defaults, initial }
  return observationsOf(history).getOrInsertComputed(initial, () => observe(transactionsOfHistory(history, declared)))
}

function checkLevel(request: IsolationRequest, level: IsolationLevel): IsolationResult {
  const { checked, definition, limits } = request
  const judge = (): IsolationResult => judgeLevel(request.observations(), level, definition, limits)
  if (typeof FAULTLINE_PAGE !== 'undefined' || checked === undefined) return judge()
  const result = applyDoubts<IsolationEvidence>(checked, { name: level }, judge)
  if (result.verdict !== 'invalid' || result.evidence === undefined) return result
  const hint = hintFor(request, [level])
  if (hint === undefined) return result
  const evidence = { ...result.evidence, notes: [...(result.evidence.notes ?? []), `${hint}.`] }
  return { ...result, evidence, notes: [hint] }
}

/** Suggests an initial value with which none of the levels is violated. */
function hintFor(
  { checked, definition, initial, limits, observeWith }: IsolationRequest,
  levels: readonly IsolationLevel[],
): string | undefined {
  if (checked === undefined || initial !== undefined) return undefined
  return findInitialHint(checked, limits, (candidate) => {
    const seen = observeWith(candidate)
    return levels.some((level) => isRefutation(decideLevel(seen, ruleOf(level, definition), limits)))
  })
}

function checkLattice(request: IsolationRequest, keys: KeyAssumptions | undefined): Lattice {
  const { checked, definition, limits } = request
  const lattice = judgeLattice(request.observations(), definition, limits, keys)
  if (typeof FAULTLINE_PAGE !== 'undefined' || checked === undefined) return lattice
  // The levels hold the reasons. Only a result that replaces this one is used.
  const own: IsolationResult =
    lattice.verdict === 'valid' ? { verdict: 'valid' } : { verdict: lattice.verdict, reason: '' }
  const result = applyDoubts<IsolationEvidence>(checked, { name: 'all' }, () => own)
  if (result !== own && result.verdict === 'unknown') return undecidedLattice(lattice, result)
  if (result !== own && result.verdict === 'invalid') return { ...lattice, verdict: 'invalid', notes: [result.reason] }
  const hint =
    lattice.verdict === 'invalid'
      ? hintFor(
          request,
          lattice.levels.map(({ level }) => level),
        )
      : undefined
  return hint === undefined ? lattice : { ...lattice, notes: [...(lattice.notes ?? []), hint] }
}

/**
 * Returns a history checker for one level, for example for `history('…', isolation('serializable'))`. `initial` is the value
 * of every key at the start, or an object with a value for each key. By default, keys start as nil.
 * @throws UsageError for an unknown level; the aliases of `levelNamed` are accepted
 */
export function isolation(
  level: IsolationLevel,
  options: { readonly definition?: Definition; readonly initial?: Value } = {},
): HistoryChecker<IsolationEvidence> {
  const known = levelOrAll(level)
  checkOptionNames('isolation', options, { definition: DEFINITIONS, initial: 0 })
  const { definition = 'adya' } = options
  return judgingWholeHistories({
    name: definition === 'adya' ? known : `${known} (${definition})`,
    check(history, limits = {}) {
      const request = requestFor(history, { ...options, ...limits })
      // The types do not offer `all`. A caller without types gets the lattice, which has a verdict too.
      if (known === 'all') return checkLattice(request, undefined) as unknown as IsolationResult
      const result = checkLevel(request, known)
      if (result.verdict !== 'valid') return result
      const vacuousInSearch = vacuityInSearch(request.observations())
      return vacuousInSearch === undefined ? result : { ...result, vacuousInSearch }
    },
    explain: explainWithAnomaly,
  })
}
