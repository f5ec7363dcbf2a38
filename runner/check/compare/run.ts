/**
 * Executes `check --against`. In each configuration, workers replay random runs of each protocol on the other, until
 * the two diverge or the runs are spent. A divergence is shrunk, and makes the verdict `invalid`. The batches are
 * consumed in the order of their runs, so the result does not depend on the number of workers.
 */

import type { Verdict } from '../../../checkers/index.js'
import type { Budgets } from '../../../kernel/index.js'
import { type Divergence, type SideName, withSidesSwapped } from '../../../traces/compare/index.js'
import { literalExplanation } from '../../../traces/explanation/index.js'
import { divergenceSentence } from '../../../traces/render/compare/index.js'
import { configName } from '../../loading/targets.js'
import { answerTo, consumeBatches, SHRINK_GRACE } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import type { ComparisonPlan, OmittedConfig } from './plan.js'
import type { CompareAnswers } from './worker.js'

export interface ComparedConfigs {
  /** The one that gives the verdict: that with a difference, else the first that is undecided, else the first. */
  readonly decisive: Comparison
  readonly compared: readonly Comparison[]
  readonly omitted: readonly OmittedConfig[]
}

/** The result in one configuration. */
export interface Comparison {
  readonly config: string
  /** The runs per protocol that were planned. */
  readonly runsMax: number
  readonly verdict: Verdict
  /** Always present with `unknown`. */
  readonly reason?: string
  /** Runs per protocol. */
  readonly runs: number
  /** Steps of both protocols together. */
  readonly steps: number
  /** Undefined if sampling stopped before the protocols were set up. */
  readonly budgets: Budgets | undefined
  /** How many errors each node may report. */
  readonly errors: number
  readonly found?: { readonly run: number; readonly side: SideName }
  /** Absent if shrinking did not finish. */
  readonly divergence?: Divergence
}

type Batch = CompareAnswers['diverge']

const BATCH_RUNS = 200
const NO_STEP = 'vacuous: no run took a step, since nothing can happen at the start'

/** Compares one configuration after another, up to the first with a difference. */
export async function compareConfigs(pool: WorkerPool, plan: ComparisonPlan, stop: Stop): Promise<ComparedConfigs> {
  const compared = [await compareRuns(pool, plan, stop)]
  const omitted = [...plan.omitted]
  for (const config of plan.further.configs) {
    if (compared.at(-1)!.verdict === 'invalid') break
    const pair = { ...plan.pair, config }
    // After a stop, `compareRuns` starts nothing, and returns `unknown` with the reason.
    const asked = stop.reason() === undefined && (await answerTo({ pool, stop }, { type: 'comparable', pair }))
    if (asked && !asked.isComparable) omitted.push({ config, reason: 'different' })
    else compared.push(await compareRuns(pool, { ...plan, pair, runs: plan.further.runs }, stop))
  }
  const firstWith = (wanted: Verdict) => compared.find(({ verdict }) => verdict === wanted)
  return { decisive: firstWith('invalid') ?? firstWith('unknown') ?? compared[0]!, compared, omitted }
}

async function compareRuns(pool: WorkerPool, plan: ComparisonPlan, stop: Stop): Promise<Comparison> {
  const { pair, seed, depth } = plan
  const batches: Batch[] = []
  const begin = (start: number, left: number) => {
    const count = Math.min(BATCH_RUNS, left)
    return { count, batch: pool.run({ type: 'diverge', pair, request: { seed, start, count, depth } }) }
  }
  // Stop at the first batch with a divergence.
  const take = (batch: Batch) => batches.push(batch) > 0 && batch.found !== undefined
  const interrupted = await consumeBatches({ ...plan, begin, take }, stop)
  const sum = (of: (batch: Batch) => number) => batches.reduce((total, batch) => total + of(batch), 0)
  const found = batches.at(-1)?.found
  const common = {
    config: configName(pair),
    runsMax: plan.runs,
    runs: sum(({ runs }) => runs),
    steps: sum(({ steps }) => steps),
    budgets: batches[0]?.budgets,
    errors: plan.errorBudgetIn(pair.config),
  }
  if (found) {
    const request = { seed, depth, ...found }
    const shrunk = await answerTo({ pool, stop }, { type: 'divergence', pair, request }, SHRINK_GRACE)
    return { ...common, verdict: 'invalid', found, ...(shrunk && { divergence: withExplanation(shrunk, plan) }) }
  }
  const reason = interrupted ?? (common.steps === 0 ? NO_STEP : undefined)
  return reason === undefined ? { ...common, verdict: 'valid' } : { ...common, verdict: 'unknown', reason }
}

/** Stores the explanation in both traces, so that each is self-contained. */
function withExplanation(divergence: Divergence, { isReversed }: ComparisonPlan): Divergence {
  const explained = literalExplanation([divergenceSentence(isReversed ? withSidesSwapped(divergence) : divergence)])
  const { base, variant } = divergence
  return { ...divergence, base: { ...base, ...explained }, variant: { ...variant, ...explained } }
}
