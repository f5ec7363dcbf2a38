/** Executes a shard's parts of a check with the ordinary runner. Saved failures are replayed, but not updated. */
import { hasFailed } from '../../explore/vary/index.js'
import { addAdvice } from '../../runner/check/counterexamples/index.js'
import type { CheckPlan, TargetOutcome } from '../../runner/check/index.js'
import type { ShardFindings } from '../../runner/check/internal.js'
import {
  countsTowardsVerdict,
  plannedTargets,
  recheckBudgetOf,
  rerunSaved,
  shardFindingsOf,
  TargetCheck,
} from '../../runner/check/internal.js'
import type { VaryPlan } from '../../runner/check/vary/index.js'
import { varyScenarios } from '../../runner/check/vary/index.js'
import { configName } from '../../runner/loading/index.js'
import type { RunProgress, Shard } from '../../runner/options/index.js'
import type { Stop, WorkerPool } from '../../runner/workers/index.js'
import type { Trace } from '../../traces/index.js'
import { partsOfShard, rangeOfShard, type TargetPart } from './assignment.js'
import type { ShardWork } from './result.js'

export interface PartContext {
  readonly shard: Shard
  readonly pool: WorkerPool
  readonly stop: Stop
  /** Whether the exit code of the whole run reflects expectations rather than the verdict. */
  readonly isByExpectation: boolean
  readonly onProgress: (progress: RunProgress) => void
}

export interface PartOutcome {
  /** The index of the target in the plan. */
  readonly position: number
  readonly work: ShardWork
  /** Whether a violation in this part fails the whole run. */
  readonly isFailure: boolean
  readonly traces: readonly Trace[]
  readonly interrupted: string | undefined
  readonly error: string | undefined
  /** Absent for scenarios, whose merge needs only the log. */
  readonly findings?: ShardFindings
  /** JSON that depends on neither the machine nor the number of workers. */
  readonly summary: unknown
}

/** Counts runs and steps over all parts. */
function progressCounter(total: number, { onProgress }: PartContext) {
  const progress = { done: 0, total, runs: 0, steps: 0 }
  return ({ done = 0, runs = 0, steps = 0 }: Partial<RunProgress>): void => {
    progress.done += done
    progress.runs += runs
    progress.steps += steps
    onProgress({ ...progress })
  }
}

export async function checkParts(whole: CheckPlan, context: PartContext): Promise<PartOutcome[]> {
  const { shard, pool, stop, isByExpectation } = context
  // For the log, from which `merge` learns the lines that never ran.
  pool.watch('watchesLines', {})
  const planned = plannedTargets(whole)
  const parts = partsOfShard(planned, shard)
  const saved = whole.usesDatabase ? await rerunSaved(pool, parts, stop) : undefined
  const count = progressCounter(parts.length, context)
  const window = parts.length === 1 ? pool.size : 1
  const outcomes: PartOutcome[] = []
  const queue = parts.entries()
  const drainQueue = async (): Promise<void> => {
    for (const [i, part] of queue) {
      const { target, plan } = part
      const inputs = { pool, target, plan: { ...plan, window }, stop, reruns: saved?.get(target), onBatch: count }
      const outcome = await new TargetCheck(inputs).run()
      await logAdvice(outcome, part, whole, context)
      const { properties, runs, steps, coverage } = outcome
      const violated = properties.filter(({ verdict }) => verdict === 'invalid')
      outcomes[i] = {
        position: planned.findIndex((each) => each.target === target),
        work: {
          name: `${target.name} ${configName(target)}`,
          part: partText(part, runs),
          violated: violated.map(({ name }) => name),
        },
        isFailure: isByExpectation
          ? violated.some(({ expected }) => expected === 'holds')
          : outcome.verdict === 'invalid' && countsTowardsVerdict(target, whole),
        traces: [...outcome.counterexamples.values()],
        interrupted: outcome.interrupted,
        error: outcome.error?.message,
        findings: shardFindingsOf(outcome),
        summary: [runs, steps, coverage, violated.map(({ name, run }) => [name, run])],
      }
      count({ done: 1 })
    }
  }
  await Promise.all(Array.from({ length: pool.size }, drainQueue))
  return outcomes
}

/** Rechecks the remedies so that the answer is in the log. `merge` repeats a recheck that fails, and reports its error. */
async function logAdvice(
  outcome: TargetOutcome,
  { plan, isLead }: TargetPart,
  { isOverview }: CheckPlan,
  { pool, stop }: PartContext,
): Promise<void> {
  const isAdvised = ({ expected }: TargetOutcome['properties'][number]) => !(isOverview && expected === 'refuted')
  // The recheck covers all advised violations at once, so one that lacks some of them is of no use to `merge`.
  const lacksTrace = outcome.properties.some(
    (property) => property.verdict === 'invalid' && isAdvised(property) && !outcome.counterexamples.has(property.name),
  )
  if (isLead || !lacksTrace)
    await addAdvice(pool, outcome, plan.faults, stop, isAdvised, recheckBudgetOf(plan)).catch(() => {})
}

function partText({ plan, isLead }: TargetPart, runs: number): string {
  const range = runs === 0 ? 'no runs' : `runs ${plan.start} to ${plan.start + runs - 1}`
  return isLead ? `${range}, and the searches` : range
}

/** Each shard takes an equal range of every target's scenarios. */
export async function varyParts(whole: VaryPlan, context: PartContext): Promise<PartOutcome[]> {
  const { shard, pool, stop, isByExpectation } = context
  const weights = Array.from({ length: shard.count }, () => 1)
  const count = progressCounter(whole.targets.length, context)
  const outcomes: PartOutcome[] = []
  for (const [position, target] of whole.targets.entries()) {
    const { start, runs: scenarios } = rangeOfShard(
      whole.scenarios,
      1,
      weights,
      position % shard.count,
      shard.index - 1,
    )
    const results: unknown[] = []
    const plan = { ...whole, start, scenarios }
    const { summary, failure, interrupted } = await varyScenarios(pool, target, plan, stop, (result) => {
      results.push([result.runs, result.steps, hasFailed(result)])
      count(result)
    })
    count({ done: 1 })
    if (scenarios === 0) continue
    const violated = failure?.result.verdicts.filter(({ verdict }) => verdict === 'invalid') ?? []
    outcomes.push({
      position,
      work: {
        name: target.name,
        part: results.length === 0 ? 'no scenarios' : `scenarios ${start} to ${start + results.length - 1}`,
        violated: violated.map(({ name }) => name),
      },
      isFailure: summary.verdict === 'invalid' && !(isByExpectation && target.caughtBy !== null),
      traces: [...(failure?.outcome?.counterexamples.values() ?? [])],
      interrupted,
      error: failure?.result.error,
      summary: results,
    })
  }
  return outcomes
}
