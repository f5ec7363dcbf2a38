/** Runs the checks of claims on the worker pool. Results are not cached between commands. */

import { relianceText } from '../../../explore/exhaustive/explicit/reduction/index.js'
import type { PropertyVerdict } from '../../../explore/index.js'
import { STOPPING_FAULTS } from '../../../kernel/base/events/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, type Budgets, System } from '../../../kernel/index.js'
import { holdsInAllStates } from '../../../runner/check/index.js'
import { TargetCheck } from '../../../runner/check/internal.js'
import { safetyPhases } from '../../../runner/check/phases/index.js'
import type { SearchPlan } from '../../../runner/exhaust/index.js'
import { exhaustTarget } from '../../../runner/exhaust/index.js'
import { namedTarget } from '../../../runner/loading/index.js'
import { logVerbose } from '../../../runner/platform/index.js'
import type { Stop, WorkerPool } from '../../../runner/workers/index.js'
import { awaitJob } from '../../../runner/workers/index.js'
import type { Trace } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'
import type { Check, Claim, DataCheck, ModelCheck } from '../statements/index.js'
import { availabilityOutcome, partitionOutcome } from './availability.js'
import { latencyOutcome } from './latency.js'
import { modelPlan, type SampledPlan } from './plan.js'
import { experimentInPool } from './pool.js'
import { type EvidenceOutcome, type JudgedClaim, judgeClaim } from './verdict.js'

export interface EvidenceContext {
  readonly pool: WorkerPool
  readonly stop: Stop
  readonly seed: number
}

export async function judgeClaims(
  claims: readonly Claim[],
  context: EvidenceContext,
  onProgress: (done: number, all: number) => void,
): Promise<JudgedClaim[]> {
  const checksOf = ({ evidence }: Claim): Check[] => evidence.map(({ check }) => check)
  const outcome = await runChecks(claims.flatMap(checksOf), context, onProgress)
  return claims.map((claim) => judgeClaim(claim, checksOf(claim).map(outcome)))
}

/** Returns a lookup of the outcomes. Equal checks run once. */
export async function runChecks(
  wanted: readonly Check[],
  context: EvidenceContext,
  onProgress: (done: number, all: number) => void,
): Promise<(check: Check) => EvidenceOutcome> {
  const checks = new Map(wanted.map((check) => [JSON.stringify(check), check]))
  const outcomes = new Map<string, EvidenceOutcome>()
  const queue = checks.entries()
  const drainQueue = async (): Promise<void> => {
    for (const [key, check] of queue) {
      const begin = performance.now()
      outcomes.set(key, await outcomeOf(check, context))
      logVerbose(() => `checked in ${Math.round(performance.now() - begin)} ms: ${key}`)
      onProgress(outcomes.size, checks.size)
    }
  }
  await Promise.all(Array.from({ length: context.pool.size }, drainQueue))
  return (check) => outcomes.get(JSON.stringify(check))!
}

async function outcomeOf(check: Check, context: EvidenceContext): Promise<EvidenceOutcome> {
  if (check.kind === 'data') return runExperiment(check, context)
  if (check.kind === 'latency') return latencyOutcome(check, (await namedTarget(check.target, 'check', {})).protocol)
  if (check.kind === 'availability') return availabilityOutcome(check, context.stop)
  if (check.kind === 'partition') return partitionOutcome(check, context.stop)
  const { command, plan } = await modelPlan(check, context.seed)
  const stopped = context.stop.reason()
  if (stopped !== undefined) return { result: 'unknown', property: check.property, basis: stopped, command }
  const found =
    'sampling' in plan ? runSampling(plan, check.expected === 'violated', context) : runSearch(plan, context)
  const outcome = { ...(await found), command }
  return STOPPING_FAULTS.some((name) => outcome.budgets?.[name])
    ? { ...outcome, neverFail: reliableRoles(plan.target.protocol, check) }
    : outcome
}

function reliableRoles(protocol: AnyProtocol, { config }: ModelCheck): string[] {
  const { nodes } = new System(protocol, config === undefined ? {} : { config }).cluster
  return [...new Set(nodes.filter(({ definition }) => definition.reliable).map(({ role }) => role))]
}

async function runExperiment(
  { experiment }: DataCheck,
  { pool, stop, seed }: EvidenceContext,
): Promise<EvidenceOutcome> {
  const result = await awaitJob(pool, experimentInPool(pool, { experiment, seed }), stop)
  if ('lost' in result) return { result: 'unknown', property: experiment, basis: result.lost }
  const { holds, ...finding } = result.answer
  return { result: holds ? 'holds' : 'violated', ...finding }
}

/**
 * Run counts to try first. A batch always runs to its end, and most violations appear within a few runs. The first
 * violation is the same for any count.
 */
const INITIAL_RUN_COUNTS = [20, 150]

async function runSampling(
  { target, sampling }: SampledPlan,
  expectsViolation: boolean,
  { pool, stop }: EvidenceContext,
): Promise<EvidenceOutcome> {
  const check = (budgets: Partial<SampledPlan['sampling']>) =>
    new TargetCheck(
      { pool, target, stop, plan: { ...sampling, firstRound: undefined, ...budgets } },
      safetyPhases(),
    ).run()
  for (const runs of expectsViolation ? INITIAL_RUN_COUNTS : []) {
    const early = await check({ runs, searchStates: 0 })
    if (early.verdict === 'invalid') return outcomeFrom(early, count(runs, 'random run'), early.budgets)
  }
  const found = await check({})
  const proof = holdsInAllStates(found, found.properties[0]!) ? found.searched!.requested : undefined
  const bounds = proof
    ? allStatesText(proof.states) + relianceText(proof.declarations)
    : count(found.runs, 'random run')
  return { ...outcomeFrom(found, bounds, found.budgets), isExhaustive: proof !== undefined }
}

async function runSearch(plan: SearchPlan, { pool, stop }: EvidenceContext): Promise<EvidenceOutcome> {
  const found = await exhaustTarget(pool, plan, stop, () => {})
  const states = found.report?.distinct ?? 0
  const proof = found.report?.end === 'complete' ? found.report : undefined
  const bounds = proof ? allStatesText(states) + relianceText(proof.declarations) : count(states, 'state')
  return { ...outcomeFrom(found, bounds, found.report?.budgets), isExhaustive: proof !== undefined }
}

const allStatesText = (states: number): string => `all ${count(states, 'state')}`

interface CheckFindings {
  readonly properties: readonly PropertyVerdict[]
  readonly counterexamples: ReadonlyMap<string, Trace>
}

function outcomeFrom(
  { properties, counterexamples }: CheckFindings,
  bounds: string,
  budgets: Budgets | undefined,
): EvidenceOutcome {
  const { name, title, kind, verdict, reason } = properties[0]!
  const names = { property: name, title }
  if (verdict === 'unknown') return { result: 'unknown', ...names, basis: reason! }
  const results = isReachability({ kind })
    ? ({ valid: 'reached', invalid: 'unreachable' } as const)
    : ({ valid: 'holds', invalid: 'violated' } as const)
  const trace = counterexamples.get(name)
  if (trace === undefined) return { result: results[verdict], ...names, basis: bounds, ...(budgets && { budgets }) }
  const steps = count(trace.steps.length, 'step')
  const isLoop = trace.lasso !== undefined && trace.lasso.start < trace.steps.length
  return { result: results[verdict], ...names, basis: isLoop ? `${steps}, ending in a loop` : steps, trace }
}
