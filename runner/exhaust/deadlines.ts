/**
 * Continues a complete search past the clock's horizon. A model may have a deadline that lies beyond it, such as a
 * lease that expires at tick 5 while the horizon is 3, and the search would then miss every bug that follows the
 * expiry.
 *
 * `runner/deadlines/` makes the later searches, and this file merges their results into the outcome. A violation there
 * replaces a pass, and a proof there turns a vacuous result into a pass.
 */
import type { ExhaustVerdict } from '../../explore/exhaustive/index.js'
import { breaksContract } from '../check/bail.js'
import { summariseTarget } from '../check/target-outcome.js'
import { settleExpectation } from '../counterexamples/inherited.js'
import { runPastDeadlines } from '../deadlines/index.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SearchPlan } from './plan.js'
import type { ExhaustOutcome } from './search.js'

/** `exhaust` has no seed, and must give the same result each time. */
const SEED = 1

export async function withLaterHorizons(
  pool: WorkerPool,
  { faults, request }: SearchPlan,
  outcome: ExhaustOutcome,
  stop: Stop,
): Promise<ExhaustOutcome> {
  const { target, report, counterexamples, properties: verdicts } = outcome
  if (report?.end !== 'complete' || breaksContract(verdicts)) return outcome
  const begin = performance.now()
  const search = { states: report.distinct, deadlines: report.deadlines }
  const limits = { states: request.limits.states ?? Infinity, runs: Infinity }
  const found = await runPastDeadlines(pool, { target, faults, verdicts, search, limits, seed: SEED }, stop)
  if (found === undefined || found.searches.length === 0) return outcome
  const properties = verdicts.map((verdict): ExhaustVerdict => {
    const late = found.violations.find(({ trace }) => trace.property.name === verdict.name)
    const { probedStates: _probed, inherited: _inherited, cause, reason: _reason, ...subject } = verdict
    if (late === undefined) {
      const isProvedLater = cause === 'vacuous' && found.searches.some(({ proved }) => proved.includes(verdict.name))
      return isProvedLater ? { ...subject, verdict: 'valid' } : verdict
    }
    return settleExpectation(target, {
      ...subject,
      verdict: 'invalid',
      length: late.trace.steps.length,
      ...(late.threw && { reason: late.threw }),
    })
  })
  const traces = found.violations.map(({ trace }) => [trace.property.name, trace] as const)
  return {
    ...outcome,
    ...summariseTarget(target, properties),
    properties,
    counterexamples: new Map([...counterexamples, ...traces]),
    laterSearches: found.searches,
    seconds: outcome.seconds + (performance.now() - begin) / 1000,
  }
}
