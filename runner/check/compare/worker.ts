/**
 * The part of `check --against` that runs in a worker: it loads both protocols, and answers the jobs that `run.ts`
 * sends.
 *
 * Finding a difference takes two requests, because many batches run at once and only the earliest finding is worth
 * shrinking. A `DivergeRequest` asks for a batch of random runs, each of which is replayed on the other protocol, and
 * its answer only identifies a run on which they differ. A `DivergenceRequest` then has that run repeated and shrunk.
 */

import { type Scheduler, schedulerNamed } from '../../../explore/index.js'
import { DivergenceSampler, type DivergeRequest, type DivergeResult } from '../../../explore/random/sample/index.js'
import { onReload } from '../../../kernel/base/index.js'
import type { Budgets } from '../../../kernel/index.js'
import { type Divergence, PairMismatch, type SideName } from '../../../traces/compare/index.js'
import { protocolIn } from '../../loading/find-protocol.js'
import { suitesOf } from '../../loading/targets.js'
import type { WirePair } from './plan.js'

/** Identifies the random run on which the protocols differed, so that any worker can repeat it. */
interface DivergenceRequest {
  readonly seed: number
  readonly run: number
  /** The protocol that made the run, `base` or `variant`. The other one replays it. */
  readonly side: SideName
  readonly depth: number
}

/**
 * `comparable` asks whether two protocols have the same nodes, clients and configuration; `diverge` searches for a run on
 * which they differ; `divergence` shrinks that run.
 */
export type CompareJob =
  | { readonly type: 'comparable'; readonly pair: WirePair }
  | { readonly type: 'diverge'; readonly pair: WirePair; readonly request: DivergeRequest }
  | { readonly type: 'divergence'; readonly pair: WirePair; readonly request: DivergenceRequest }

export interface CompareAnswers {
  comparable: { readonly isComparable: boolean }
  diverge: DivergeResult & { readonly budgets: Budgets }
  divergence: Divergence
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    compare: CompareJob
  }
  interface Answers extends CompareAnswers {}
}

export const isCompareJob = (job: { readonly type: string }): job is CompareJob =>
  job.type === 'comparable' || job.type === 'diverge' || job.type === 'divergence'

/** The sampler of the last pair, kept so that its later batches reuse the cached results of handlers. */
let cachedDiverger: { readonly key: string; readonly diverger: DivergenceSampler } | undefined
onReload(() => {
  cachedDiverger = undefined
})

/** `shouldStop` ends shrinking with the best result so far. */
export async function answerCompare(
  job: CompareJob,
  shouldStop: () => boolean,
): Promise<CompareAnswers[keyof CompareAnswers]> {
  if (job.type === 'comparable') return { isComparable: await isComparable(job.pair) }
  const diverger = await divergerOf(job.pair)
  if (job.type === 'diverge') return { ...diverger.batch(job.request), budgets: diverger.pair.base.cluster.budgets }
  const { seed, run: index, side, depth } = job.request
  const run = diverger.runAt(side, seed, index, depth)
  const modelFiles = { base: job.pair.base.file, variant: job.pair.variant.file }
  return diverger.divergence(run, { modelFiles, origin: { seed, run: index, steps: run.length } }, shouldStop)
}

async function isComparable(pair: WirePair): Promise<boolean> {
  try {
    await divergerOf(pair)
    return true
  } catch (error) {
    if (error instanceof PairMismatch) return false
    throw error
  }
}

async function divergerOf(pair: WirePair): Promise<DivergenceSampler> {
  const key = JSON.stringify(pair)
  if (cachedDiverger?.key === key) return cachedDiverger.diverger
  const { base, variant, config, faults, scheduler } = pair
  const protocols = {
    base: protocolIn(await suitesOf(base.file, base.suite), base),
    variant: protocolIn(await suitesOf(variant.file, variant.suite), variant),
  }
  const options = { config, ...(faults === undefined ? {} : { faults }) }
  const diverger = new DivergenceSampler(protocols, options, schedulerNamed(scheduler) as Scheduler)
  cachedDiverger = { key, diverger }
  return diverger
}
