/** Looks for fair cycles at the ends of random runs and in guided search, where the breadth-first liveness search stopped short. */
import { modelKind } from '../../../kernel/index.js'
import { wireTarget } from '../../loading/wire-target.js'
import { awaitJob } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import { hasUnexpectedViolation } from '../bail.js'
import type { SamplingPlan } from '../budgets.js'
import type { CheckedProperty } from '../result.js'
import { shrinkViolation } from '../sample.js'
import { concludeTarget, isCaught, type TargetOutcome, toError } from '../target-outcome.js'
import { searchGuided } from './phase.js'
import type { GuidedListener } from './searches.js'

/** A continuation costs several runs, so only the first runs are continued: one in this many, up to `RUNS_MAX`. */
const RUNS_PER_CONTINUATION = 50
const RUNS_MAX = 2_000

/** Errors of the model are returned in the outcome, not thrown. */
export async function findLassos(
  pool: WorkerPool,
  outcome: TargetOutcome,
  plan: SamplingPlan,
  stop: Stop,
  onProgress: GuidedListener,
): Promise<TargetOutcome> {
  // `--states 0` turns liveness off, unless one run or a guided search is asked for, as by a command that repeats a finding.
  const isEnabled = plan.livenessStates.max > 0 || plan.runs === 1 || plan.guided?.isRequested === true
  if (!isEnabled || openIn(outcome, plan, stop).length === 0) return outcome
  const sampled = await continueRuns(pool, outcome, plan, stop).catch((error: unknown) =>
    concludeTarget({ ...outcome, error: toError(error) }),
  )
  const open = openIn(sampled, plan, stop)
  if (plan.guided === undefined || plan.guided.steps === 0 || open.length === 0) return withoutDecided(sampled)
  // A search for safety violations has already used the time of `fuzz`.
  const guided = sampled.guided?.end === 'time' ? { ...plan.guided, fuzzMs: undefined } : plan.guided
  const until = sampled.properties.filter(({ name, expected }) => open.includes(name) && expected === 'holds')
  const goals = { open, until: until.map(({ name }) => name), wire: wireOf(sampled, plan, open) }
  return withoutDecided(await searchGuided(pool, sampled, { ...plan, guided }, stop, goals, onProgress))
}

/** A machine's fairness is stated for its actions, which only its exhaustive search tells apart. */
function openIn(outcome: TargetOutcome, { untilCaught }: SamplingPlan, stop: Stop): string[] {
  const { target, properties, error, unfinishedLiveness = [] } = outcome
  if (!modelKind(target.protocol).hasNetwork) return []
  if (error !== undefined || stop.reason() !== undefined || isCaught(outcome) || hasUnexpectedViolation(properties))
    return []
  return properties
    .filter(({ name, verdict }) => unfinishedLiveness.includes(name) && verdict !== 'invalid')
    .filter(({ name }) => !untilCaught || name === target.caughtBy)
    .map(({ name }) => name)
}

async function continueRuns(
  pool: WorkerPool,
  outcome: TargetOutcome,
  plan: SamplingPlan,
  stop: Stop,
): Promise<TargetOutcome> {
  const { seed, start, runs, depth } = plan
  // Of the shards, only the one with the first runs continues any.
  if (start > 0 && runs > 1) return outcome
  const wire = wireOf(outcome, plan, openIn(outcome, plan, stop))
  const request = { seed, start, depth, count: Math.min(RUNS_MAX, Math.ceil(runs / RUNS_PER_CONTINUATION)) }
  const result = await awaitJob(pool, pool.run({ type: 'lassos', target: wire, request }), stop)
  if ('lost' in result) return outcome
  const counterexamples = new Map(outcome.counterexamples)
  for (const [property, run] of result.answer) {
    const { value, error } = await shrinkViolation({ pool, wire, plan, stop }, { property, seed, run }, plan.window)
    if (error !== undefined) throw error
    if (value !== undefined) counterexamples.set(property, value)
  }
  const properties = outcome.properties.map((property): CheckedProperty => {
    const index = result.answer.get(property.name)
    if (index === undefined) return property
    const { reason: _, cause: __, upTo: ___, ...rest } = property
    return { ...rest, verdict: 'invalid', run: index }
  })
  return concludeTarget({ ...outcome, properties, counterexamples })
}

const wireOf = ({ target }: TargetOutcome, { faults, scheduler }: SamplingPlan, properties: readonly string[]) => ({
  ...wireTarget(target, faults, scheduler),
  properties,
})

function withoutDecided(outcome: TargetOutcome): TargetOutcome {
  const isOpen = (name: string) => outcome.properties.some((each) => each.name === name && each.verdict !== 'invalid')
  return { ...outcome, unfinishedLiveness: outcome.unfinishedLiveness!.filter(isOpen) }
}
