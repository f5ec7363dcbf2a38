/** Translates the results of the searches beyond a clock's horizon into the ledger's facts. */
import type { AnyProperty } from '../../properties/kinds/index.js'
import { unknownVerdict } from '../judging/unknown-cause.js'
import type { LedgerFact } from '../verdicts/ledger/index.js'
import type { DeadlineSearch, LateWitness } from './deadline-searcher.js'

/**
 * A witness decides its property. A `later` fact changes a verdict only if the pass was vacuous before. A deadline that no search
 * reached withdraws every other pass, because the model is known to behave differently there.
 */
export function factsOfDeadlineSearches(
  properties: readonly AnyProperty[],
  searches: readonly DeadlineSearch[],
  witnesses: readonly LateWitness[],
): LedgerFact[] {
  const passes = searches.flatMap(({ passed, proved }) =>
    passed.map((property): LedgerFact => ({ type: 'later', property, isProved: proved.includes(property) })),
  )
  const reason = missedDeadlineReason(searches)
  const doubts =
    reason === undefined
      ? []
      : properties.map(
          ({ name }): LedgerFact => ({ type: 'undecided', property: name, gap: unknownVerdict('undecided', reason) }),
        )
  return [...passes, ...witnesses.map(witnessFactOf), ...doubts]
}

const witnessFactOf = ({ trace, threw }: LateWitness): LedgerFact => ({
  type: 'witness',
  property: trace.property.name,
  source: 'search',
  verdict: threw === undefined && trace.verdict === 'holds' ? 'valid' : 'invalid',
  origin: { searchedSteps: trace.steps.length, ...(threw && { reason: threw }) },
  trace,
})

function missedDeadlineReason(searches: readonly DeadlineSearch[]): string | undefined {
  const deadline = searches.find(({ missedDeadline }) => missedDeadline !== undefined)?.missedDeadline
  if (deadline === undefined) return undefined
  const handler = searches.findLast(({ slowHandler }) => slowHandler !== undefined)?.slowHandler
  const cause = handler === undefined ? '' : `, because ${handler} gets slower as time passes`
  return `no search reached the deadline at tick ${deadline}${cause}; count time in larger units, so that the deadline comes within a few hundred ticks`
}
