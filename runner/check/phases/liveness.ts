/** Liveness. No finite run violates it, so a bounded search without reductions looks for fair cycles. */

import { describeLimit } from '../../../explore/exhaust/index.js'
import { factsOfSearch, type Gap, type LedgerFact } from '../../../explore/ledger/index.js'
import { toModel } from '../../../explore/model/index.js'
import type { AnyProperty } from '../../../properties/index.js'
import { exhaustiveProperties, exhaustiveSystem } from '../../../properties/internal.js'
import { searchErrorOf } from '../../counterexamples/assertions.js'
import { boundedSearchPlan } from '../../exhaust/plan.js'
import { type ExhaustOutcome, exhaustTarget } from '../../exhaust/search.js'
import { expected, type Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { awaitJob } from '../../workers/deadline.js'
import type { CheckPhase, CheckState } from '../check-state.js'

/** Factor by which the state limit grows while a property is undecided. */
const STATE_LIMIT_GROWTH = 8

export const searchLiveness: CheckPhase = {
  async run(state) {
    const { target, ledger, work, round } = state
    const { notSampled = [] } = target
    const { initial, max } = round.livenessStates
    work.unconfirmedLiveness = []
    let open = notSampled.filter(
      ({ name }) => !ledger.hasWitness(name) && ledger.about(name).searched?.end !== 'complete',
    )
    for (const property of open) {
      const gap = skipReason(state, property)
      if (gap !== undefined) ledger.add({ type: 'searched', property: property.name, limit: initial, end: 'stop', gap })
    }
    for (let states = initial; ; states = Math.min(max, states * STATE_LIMIT_GROWTH)) {
      const outcome = await search(state, target, open, states)
      if (outcome === undefined) break
      const { report } = outcome
      state.diagnostics.merge(report?.diagnostics)
      work.livenessActivity = report?.activity ?? work.livenessActivity
      ledger.add(...outcome.target.properties.flatMap((property) => factsOf(property, outcome, states)))
      if (report?.error !== undefined) throw searchErrorOf(report)
      if (report?.end !== 'states') break
      await searchDeclared(state, open, states)
      open = open.filter((property) => {
        const { verdict, cause } = ledger.verdict(property, null)
        return verdict === 'unknown' && cause !== 'no-progress'
      })
      if (states >= max) break
    }
    const isDisabled = max === 0 && !toModel(target.protocol).hasConstraint
    work.unfinishedLiveness = notSampled.flatMap(({ name }) =>
      isDisabled || ledger.about(name).searched?.end === 'states' ? name : [],
    )
  },
}

function skipReason({ target, round, inputs }: CheckState, { name }: AnyProperty): Gap | undefined {
  const stopped = inputs.stop.reason()
  const skip = (reason: string): Gap => ({ cause: stopped === undefined ? 'undecided' : 'interrupted', reason })
  if (round.livenessStates.max === 0)
    return skip('not checked: liveness needs a search, which --states 0 and --path disable')
  if (toModel(target.protocol).hasConstraint)
    return skip("not checked: the machine's constraint hides steps that liveness may depend on")
  if (round.untilCaught && (target.caughtBy ?? name) !== name)
    return skip('not checked: another property must catch this planted bug')
  return stopped === undefined ? undefined : skip(stopped)
}

async function search(
  state: CheckState,
  target: Target,
  wanted: readonly AnyProperty[],
  states: number,
): Promise<ExhaustOutcome | undefined> {
  const { pool, stop } = state.inputs
  const properties = wanted.filter((property) => skipReason(state, property) === undefined)
  if (properties.length === 0) return undefined
  return exhaustTarget(pool, boundedSearchPlan({ ...target, properties }, state.plan.faults, states), stop, () => {})
}

/** A search that hit its state limit always states the limit, and cannot show that an expected violation is absent. */
function factsOf(property: AnyProperty, outcome: ExhaustOutcome, limit: number): LedgerFact[] {
  const { report, interrupted, counterexamples, properties } = outcome
  const details = { limit, interrupted, trace: counterexamples.get(property.name) }
  const isExpectedToFail = properties.find(({ name }) => name === property.name)!.expected === 'refuted'
  return factsOfSearch(property, report, details).map((fact) => {
    if (fact.type !== 'searched' || fact.end !== 'states' || fact.gap !== undefined) return fact
    const upTo = fact.upTo ?? describeLimit(report!)
    const gap: Gap = { cause: 'limit', reason: `no violation up to ${upTo}; --states raises the limit` }
    return isExpectedToFail ? { ...fact, gap } : { ...fact, upTo }
  })
}

/** The suite's smaller versions of the configuration are searched deeper within the same limit. Only confirmed violations carry over. */
async function searchDeclared(state: CheckState, open: readonly AnyProperty[], states: number): Promise<void> {
  const { target, ledger, work } = state
  const { pool, stop } = state.inputs
  const { suite, protocol, config } = target
  const bug = suite.variants.find((variant) => variant.protocol === protocol)
  for (const exhaustive of [...(bug?.exhaustive ?? []), ...(suite.exhaustive ?? [])]) {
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
      const result = await awaitJob(pool, pool.run({ type: 'confirm', target: wire, trace }), stop)
      if ('answer' in result && result.answer) ledger.add(fact)
      else work.unconfirmedLiveness = [...work.unconfirmedLiveness!, { property, config: exhaustive.name }]
    }
  }
}
