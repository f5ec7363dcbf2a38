/** The guided phase of a check. It follows the runs and the bounded search, and only if it can still change a verdict. */
import type { GuidedRequest } from '../../../explore/guided/index.js'
import { Diagnostics } from '../../../kernel/guards/index.js'
import type { Trace } from '../../../traces/index.js'
import { type WireTarget, wireTarget } from '../../loading/wire-target.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import type { SamplingPlan } from '../budgets.js'
import type { CheckedProperty } from '../result.js'
import { shrinkViolation } from '../sample.js'
import { concludeTarget, hasWitness, type TargetOutcome } from '../target-outcome.js'
import type { GuidedPlan } from './plan.js'
import type { GuidedOutput } from './result.js'
import { type GuidedListener, GuidedSearches } from './searches.js'

const NO_WORK = { searches: 0, rollouts: 0, steps: 0, cells: { distinct: 0, estimate: false } }

/** Errors of the model are returned in the outcome, not thrown. */
export async function guideTarget(
  pool: WorkerPool,
  outcome: TargetOutcome,
  plan: SamplingPlan,
  stop: Stop,
  onProgress: GuidedListener,
): Promise<TargetOutcome> {
  if (plan.guided === undefined || outcome.error !== undefined) return outcome
  const { open, until } = goalsOf(outcome, plan)
  if (open.length === 0 || plan.guided.steps === 0) return { guided: { end: 'skipped', ...NO_WORK }, ...outcome }
  const reason = outcome.interrupted ?? stop.reason()
  if (reason !== undefined) return { ...outcome, guided: { ...NO_WORK, ...outcome.guided, end: 'stopped', reason } }
  const wire = wireTarget(outcome.target, plan.faults, plan.scheduler)
  // This search extends that of the earlier round, so it replaces its counts.
  const { guided: _, ...sampled } = outcome
  return searchGuided(pool, sampled, { ...plan, guided: plan.guided }, stop, { open, until, wire }, onProgress)
}

/** Runs the searches, and adds their findings, counterexamples and work to the outcome. */
export async function searchGuided(
  pool: WorkerPool,
  outcome: TargetOutcome,
  plan: SamplingPlan & { readonly guided: GuidedPlan },
  stop: Stop,
  { open, until, wire }: Pick<GuidedRequest, 'open' | 'until'> & { readonly wire: WireTarget },
  onProgress: GuidedListener,
): Promise<TargetOutcome> {
  const begin = performance.now()
  const request = { seed: plan.seed, depth: plan.depth, open, until }
  const searches = new GuidedSearches(pool, wire, request, plan.guided, stop, onProgress)
  const guided = withEarlierWork(await searches.run(plan.window), outcome.guided)
  const properties = outcome.properties.map((property) => withFinding(property, searches))

  const counterexamples = new Map<string, Trace>(outcome.counterexamples)
  let { error } = searches
  for (const { name, verdict, expected } of properties) {
    const finding = searches.findings.get(name)
    if (finding === undefined || verdict !== 'invalid' || (plan.expectationsOnly && expected !== 'holds')) continue
    const violation = { property: name, seed: finding.seed, run: finding.path }
    const shrunk = await shrinkViolation({ pool, wire, plan, stop }, violation, plan.window)
    if (shrunk.value !== undefined) counterexamples.set(name, shrunk.value)
    error ??= shrunk.error
  }
  const diagnostics = new Diagnostics()
  for (const report of [outcome.diagnostics, searches.diagnostics.toReport()]) diagnostics.merge(report)
  return concludeTarget({
    ...outcome,
    properties,
    counterexamples,
    guided,
    diagnostics: diagnostics.toReport(),
    seconds: outcome.seconds + (performance.now() - begin) / 1000,
    ...(error && { error }),
    ...(searches.errorSource && { errorSource: searches.errorSource }),
  })
}

/** The searches for safety and for liveness have the same seed, so one's cells include the other's. */
function withEarlierWork(later: GuidedOutput, earlier: GuidedOutput | undefined): GuidedOutput {
  if (earlier === undefined) return later
  return {
    ...later,
    ...(earlier.growth && { growth: earlier.growth, end: later.end === 'budget' ? earlier.end : later.end }),
    searches: earlier.searches + later.searches,
    rollouts: earlier.rollouts + later.rollouts,
    steps: earlier.steps + later.steps,
    cells: earlier.cells.distinct > later.cells.distinct ? earlier.cells : later.cells,
  }
}

/** `open` lists the properties whose verdict can still change. Deciding one of `until` settles the check. */
function goalsOf(
  { target: { caughtBy }, properties, searched }: TargetOutcome,
  { untilCaught }: SamplingPlan,
): { open: string[]; until: string[] } {
  const decisive = properties.filter(({ name, kind, expected }) =>
    caughtBy === null ? expected === 'holds' && kind !== 'sometimes' : name === caughtBy,
  )
  if (decisive.some(hasWitness)) return { open: [], until: [] }
  const complete = searched?.requested.isComplete ? searched.requested : undefined
  const open = (untilCaught && caughtBy !== null ? decisive : properties)
    .filter((property) => !hasWitness(property))
    // A complete search may have been declared without some properties, or have covered only `caughtBy`.
    .filter(
      ({ name, verdict }) =>
        complete === undefined || (caughtBy === null && verdict === 'valid' && !complete.holding.includes(name)),
    )
  return { open: open.map(({ name }) => name), until: decisive.map(({ name }) => name) }
}

/** Only a witness makes an `unknown` verdict definite: a pass rests on the runs and their vacuity checks. */
function withFinding(property: CheckedProperty, { findings, undecided }: GuidedSearches): CheckedProperty {
  const finding = findings.get(property.name)
  if (finding === undefined) {
    const reason = undecided.get(property.name)
    return reason === undefined || property.verdict !== 'valid'
      ? property
      : { ...property, verdict: 'unknown', cause: 'undecided', reason }
  }
  const { reason: _, cause: __, run: ___, upTo: ____, ...rest } = property
  const { strategy, seed, steps, threw } = finding
  return {
    ...rest,
    verdict: property.kind === 'sometimes' ? 'valid' : 'invalid',
    ...(threw !== undefined && { reason: threw }),
    guided: { strategy, seed, steps },
  }
}
