/**
 * The search for liveness violations. Such a violation is an infinite run, so a bounded search without reductions looks
 * for fair cycles.
 *
 * Both phases read from the ledger which liveness properties are open, and how far they have been searched. They add
 * witnesses and the extent of each search to the ledger. They set `evidence.unfinishedLiveness` and
 * `evidence.livenessActivity`, add to `diagnostics`, and note forced outcomes and unconfirmed violations for the
 * report.
 *
 * `searchLiveness` follows the searches for safety violations, which are cheaper, and whose counterexamples are printed
 * before it starts. It also reads the size of the configuration from `evidence.searched`. `deepenLiveness` follows
 * `sampleLiveness`, because it is needed only for the properties that neither the first search nor the runs have
 * tested.
 */

import type { RequestedSearch } from '../../../explore/bounded/index.js'
import { describeLimit, exhaustVerdictOf } from '../../../explore/exhaustive/index.js'
import { factsOfSearch, type Gap, type LedgerFact } from '../../../explore/verdicts/ledger/index.js'
import { exhaustiveProperties, exhaustiveSystem } from '../../../properties/internal.js'
import { ASSERTIONS_HOLD } from '../../../properties/kinds/failures/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { count } from '../../../traces/render/index.js'
import { expected, type Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { boundedSearchPlan } from '../../search/request.js'
import { type SearchResult, searchTarget } from '../../search/search.js'
import { answerTo, tryJob } from '../../workers/deadline.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { searchErrorOf } from '../counterexamples/assertions.js'
import { settleExpectation } from '../counterexamples/inherited.js'
import { needsVerdict } from '../goal.js'
import { extendedLivenessStatesOf } from '../proofs/extended-search.js'

/** Factor by which the state limit grows while a property is undecided. */
const STATE_LIMIT_GROWTH = 8

/**
 * The lowest state limit for `searchWithoutDelays`. With fewer states, it would get no deeper than the random runs do.
 */
const DELAY_FREE_STATES_MIN = 2_000

export const searchLiveness: CheckPhase = {
  async run(state) {
    const { target, ledger, round } = state
    if (state.isRoundNeedless) return
    const { initial } = round.livenessStates
    const open = (target.notSampled ?? []).filter(
      ({ name }) => !ledger.hasWitness(name) && ledger.about(name).searched?.end !== 'complete',
    )
    for (const property of open) {
      const gap = skipReason(state, property)
      if (gap !== undefined) ledger.add({ type: 'searched', property: property.name, limit: initial, end: 'stop', gap })
    }
    await searchWithin(state, open, await stateLimitOf(state, open))
  },
}

/**
 * The state limit of the first search. A configuration that is one of several gets only a share of the states, unless
 * the whole limit may suffice to search it to the end, and so to prove its properties. The number of states does not
 * depend on which properties are checked, so the search for safety violations tells whether that is likely.
 */
async function stateLimitOf(state: CheckState, open: readonly AnyProperty[]): Promise<number> {
  const { initial, shared = initial } = state.round.livenessStates
  const extended = extendedLivenessStatesOf(state)
  if (extended !== undefined) return extended
  if (shared >= initial || open.every((property) => skipReason(state, property) !== undefined)) return initial
  const sized = state.evidence.searched?.requested ?? (await countStates(state))
  return sized?.isComplete && sized.states <= initial ? initial : shared
}

/**
 * Measures a configuration that has had no search for safety violations, by making one that checks only assertions.
 * That search uses reductions, so it costs much less than trying the liveness search with the whole limit.
 */
async function countStates({ inputs, wire, round }: CheckState): Promise<RequestedSearch | undefined> {
  const target = { ...wire, properties: [ASSERTIONS_HOLD] }
  const limits = { states: round.searchStates, restrictionStates: 0, skipsSymbolic: true }
  return (await tryJob(inputs, { type: 'bounded', target, ...limits }))?.requested
}

/** Raises the limit for the properties that neither the search nor the runs have put to the test. */
export const deepenLiveness: CheckPhase = {
  async run(state) {
    const { target, ledger, round, inputs } = state
    const { max } = round.livenessStates
    for (let limit = 0; limit < max && !state.isRoundNeedless && inputs.stop.reason() === undefined;) {
      const open = (target.notSampled ?? []).filter((property) => {
        const { verdict, cause } = ledger.verdict(property, null)
        const { searched } = ledger.about(property.name)
        const mayPass = cause !== 'no-progress' && !searched?.cut?.leavesConstraint
        return verdict === 'unknown' && mayPass && searched?.end === 'states'
      })
      if (open.length === 0) return
      limit = Math.min(max, STATE_LIMIT_GROWTH * Math.max(limit, ...open.map((each) => searchedLimit(state, each))))
      await searchWithin(state, open, limit)
    }
  },
}

function searchedLimit({ ledger }: CheckState, { name }: AnyProperty): number {
  const { searched } = ledger.about(name)
  return searched?.end === 'states' ? searched.limit : 0
}

/** Searches for the properties that have not yet had this many states, and updates `evidence.unfinishedLiveness`. */
async function searchWithin(state: CheckState, properties: readonly AnyProperty[], states: number): Promise<void> {
  const { target, ledger, evidence, round } = state
  const open = properties.filter((property) => searchedLimit(state, property) < states)
  const outcome = await search(state, target, open, states)
  if (outcome !== undefined) {
    const { report } = outcome
    state.diagnostics.merge(report?.diagnostics)
    evidence.livenessActivity = report?.activity ?? evidence.livenessActivity
    ledger.add(...outcome.target.properties.flatMap((property) => factsOf(property, outcome, states)))
    for (const finding of report?.findings ?? []) state.noteForcedOutcomes(finding)
    if (report?.error !== undefined) throw searchErrorOf(report)
    if (report?.isTooWide) evidence.isTooWideForLiveness = true
    if (report?.isTooWideForAnySearch) evidence.isTooWideForAnySearch = true
    if (report?.end === 'states') {
      await searchWithoutDelays(state, open, states)
      await searchDeclared(state, open, states)
    }
  }
  const isDisabled = round.livenessStates.max === 0
  evidence.unfinishedLiveness = (target.notSampled ?? []).flatMap(({ name }) =>
    isDisabled || evidence.isTooWideForLiveness || ledger.about(name).searched?.end === 'states' ? name : [],
  )
}

function skipReason({ target, round, inputs }: CheckState, { name }: AnyProperty): Gap | undefined {
  const stopped = inputs.stop.reason()
  const skip = (reason: string): Gap => ({ cause: stopped === undefined ? 'undecided' : 'interrupted', reason })
  if (round.livenessStates.max === 0)
    return skip('not checked: liveness needs a search, which --states 0 and --path disable')
  if (!needsVerdict(round.goal, target, name)) return skip('not checked: another property must catch this planted bug')
  return stopped === undefined ? undefined : skip(stopped)
}

async function search(
  state: CheckState,
  target: Target,
  wanted: readonly AnyProperty[],
  states: number,
  faults = state.plan.faults,
): Promise<SearchResult | undefined> {
  const { pool, stop } = state.inputs
  const properties = wanted.filter((property) => skipReason(state, property) === undefined)
  if (properties.length === 0) return undefined
  state.announce(`liveness search of up to ${count(states, 'state')}`)
  return searchTarget(pool, boundedSearchPlan({ ...target, properties }, faults, states), stop, () => {})
}

/**
 * The facts that a search yields about one property. If the search hit its state limit without a violation, a pass says
 * how far it got. A property that is expected to fail stays `unknown` instead, since its violation may lie beyond the
 * limit.
 */
function factsOf(property: AnyProperty, outcome: SearchResult, limit: number): LedgerFact[] {
  const { target, report, interrupted, counterexamples } = outcome
  const details = { limit, interrupted, trace: counterexamples.get(property.name) }
  const found = exhaustVerdictOf(property, report, expected(target, property), interrupted)
  const isExpectedToFail = settleExpectation(target, found).expected === 'refuted'
  return factsOfSearch(property, report, details).map((fact) => {
    if (fact.type !== 'searched' || fact.end !== 'states' || fact.gap !== undefined) return fact
    const upTo = fact.upTo ?? describeLimit(report!)
    const gap: Gap = { cause: 'limit', reason: `no violation up to ${upTo}; --states raises the limit` }
    return isExpectedToFail ? { ...fact, gap } : { ...fact, upTo }
  })
}

/**
 * Repeats the search without partitions and pauses. They multiply the states but mostly just delay events, so the same
 * limit reaches deeper without them. Every run of that search is also a run of the configuration, so its violations
 * count, and adding such a fault to a configuration does not hide them. Its passes do not count.
 */
async function searchWithoutDelays(state: CheckState, open: readonly AnyProperty[], states: number): Promise<void> {
  const { target, ledger, evidence, plan } = state
  if (states < DELAY_FREE_STATES_MIN || (!evidence.budgets?.partition && !evidence.budgets?.pause)) return
  const wanted = open.filter((each) => !ledger.finding(each))
  const outcome = await search(state, target, wanted, states, {
    ...plan.faults,
    partition: 0,
    heal: 0,
    pause: 0,
    resume: 0,
  })
  const facts = outcome?.target.properties.flatMap((each) => factsOf(each, outcome, states)) ?? []
  ledger.add(...facts.filter(({ type }) => type === 'witness'))
}

/**
 * Searches the smaller versions of the configuration that the suite declares, in which the same limit reaches deeper. A
 * violation that is found there counts only if a worker confirms it in the requested configuration.
 */
async function searchDeclared(state: CheckState, open: readonly AnyProperty[], states: number): Promise<void> {
  const { target, ledger, inputs } = state
  const { suite, protocol, config } = target
  const bug = suite.variants.find((variant) => variant.protocol === protocol)
  for (const exhaustive of [...(bug?.exhaustive ?? []), ...suite.exhaustive]) {
    if (exhaustive.config !== config || exhaustive.name === config || exhaustive.large) continue
    const smaller = { ...target, exhaustive, config: exhaustiveSystem(protocol, exhaustive).config }
    const properties = exhaustiveProperties(suite, exhaustive).filter(
      (each) => open.includes(each) && !ledger.finding(each) && expected(smaller, each) === expected(target, each),
    )
    const outcome = await search(state, smaller, properties, states)
    for (const fact of outcome?.target.properties.flatMap((each) => factsOf(each, outcome, states)) ?? []) {
      if (fact.type !== 'witness' || fact.trace === undefined) continue
      const { property, trace } = fact
      const wire = { ...wireTarget(target, state.plan.faults), properties: [property] }
      if (await answerTo(inputs, { type: 'confirm', target: wire, trace })) ledger.add(fact)
      else state.noteUnconfirmedLiveness({ property, config: exhaustive.name })
    }
  }
}
