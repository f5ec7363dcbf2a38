/** Handles the jobs of `mutate`, in a worker thread or in the calling thread. */
import {
  applyMutant,
  compareOutcomes,
  type Mutant,
  type Mutator,
  mutatorOf,
  type OutcomeComparison,
  type QuiescentOutcome,
  withModelReplaced,
} from '../../explore/analyses/mutation/index.js'
import { catchModelError, ModelError, type SystemOptions } from '../../kernel/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import type { ProtocolReference } from '../loading/find-protocol.js'
import { suitesOf } from '../loading/targets.js'
import { type JobHandler, WorkerLost } from '../workers/executor.js'
import { withSearchLimits } from '../workers/search-limits.js'
import type { Stop } from '../workers/stop.js'
import { runWithWatchdog } from '../workers/watchdog.js'
import { runTrial, SEARCH_STATES, TIME_LIMIT_REASON, type TrialRequest, type TrialResult } from './trial.js'

export type MutationJob =
  | { readonly type: 'prepare' }
  | { readonly type: 'original'; readonly request: TrialRequest }
  | { readonly type: 'mutant'; readonly request: TrialRequest; readonly mutant: Mutant }
  | { readonly type: 'outcomes'; readonly config: string }
  | {
      readonly type: 'compare'
      readonly config: string
      readonly mutant: Mutant
      readonly known: readonly QuiescentOutcome[]
    }

export interface RecordedTrial extends TrialResult {
  /** The mutants that change the result of a handler call in this trial. All others would repeat it exactly. */
  readonly affected: readonly Mutant[]
  readonly volatile: readonly Mutant[]
  readonly uncalled: readonly string[]
  /** Handler calls: a measure of the trial's cost that does not depend on the machine. */
  readonly calls: number
}

export interface MutationAnswers {
  prepare: object
  original: RecordedTrial
  mutant: TrialResult
  /** See `ConfigBaseline`. */
  outcomes: { readonly outcomes: readonly QuiescentOutcome[] | undefined; readonly states: number }
  compare: OutcomeComparison
}

export interface MutationRequest {
  readonly reference: ProtocolReference
  readonly job: MutationJob
  /** The time limit of a single handler call. Set only for jobs in the calling thread, which cannot be terminated. */
  readonly callLimitMs?: number
}

/** A configuration within these limits is searched completely for every mutant. */
const SMALL_CONFIG = { states: SEARCH_STATES, calls: 20_000 }
/** The states of a machine are cheaper, and the default check searches more of them too. */
const SMALL_MACHINE = { states: 400_000, calls: 50_000 }
const SURVEY_LIMITS: Readonly<Record<Mutator['kind'], typeof SMALL_CONFIG>> = {
  protocol: SMALL_CONFIG,
  machine: SMALL_MACHINE,
}
/** Higher than the original's limits, because a mutant that omits a cleanup has more states. */
const MUTANT_LIMITS = { states: 5 * SMALL_CONFIG.states, calls: 5 * SMALL_CONFIG.calls }

/** The handler loads the suite once, so all of its jobs must refer to the same suite. */
export function createMutationHandler(): JobHandler {
  let suite: Suite | undefined
  return withSearchLimits(async (message, { shouldStop }) => {
    const { reference, job, callLimitMs } = (message as { readonly request: MutationRequest }).request
    suite ??= (await suitesOf(reference.file, reference.suite)).get(reference.suite)!
    const stop: Stop = { reason: () => (shouldStop() ? 'stopped' : undefined), promise: new Promise(() => {}) }
    return callLimitMs === undefined ? answer(suite, job, stop) : answerWithWatchdog(suite, job, stop, callLimitMs)
  })
}

/** The kernel reports an interrupted handler as a model error. This turns it into a timeout, so it is not taken for a crash. */
async function answerWithWatchdog(suite: Suite, job: MutationJob, stop: Stop, limitMs: number): Promise<object> {
  let timeout: unknown
  const protocol = mutatorOf(suite.protocol).wrapCode((handler) => (...args) => {
    if (timeout !== undefined) throw timeout
    try {
      return runWithWatchdog(() => handler(...args), Math.ceil(limitMs))
    } catch (error) {
      if ((error as { code?: string } | null)?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') timeout = error
      throw error
    }
  })
  const result = await answer(withModelReplaced(suite, protocol), job, stop)
  if (timeout !== undefined) throw new WorkerLost(TIME_LIMIT_REASON)
  return result
}

const systemOptions = (config: string): SystemOptions => ({
  config: config.startsWith('{') ? JSON.parse(config) : config,
})

async function answer(suite: Suite, job: MutationJob, stop: Stop): Promise<MutationAnswers[MutationJob['type']]> {
  const original = suite.protocol
  const mutator = mutatorOf(original)
  switch (job.type) {
    case 'prepare':
      return {}
    case 'original': {
      const recorder = mutator.record()
      const trial = await runTrial(suite, recorder.protocol, job.request, stop)
      const { calls, uncalled } = recorder
      const affected = recorder.mutants(trial.budgets ?? {})
      return { ...trial, affected, volatile: recorder.volatileMutants(), calls, uncalled }
    }
    case 'mutant':
      return runTrial(suite, applyMutant(original, job.mutant), job.request, stop)
    case 'outcomes': {
      // The trial that follows reports an error in the model.
      const found = catchModelError(() => mutator.survey(systemOptions(job.config), SURVEY_LIMITS[mutator.kind]))
      const small = found instanceof ModelError ? undefined : found
      return { outcomes: small?.outcomes, states: small?.states ?? Infinity }
    }
    case 'compare': {
      const pair = { original, mutant: applyMutant(original, job.mutant) }
      const found = catchModelError(() => compareOutcomes(pair, job.known, systemOptions(job.config), MUTANT_LIMITS))
      return found instanceof ModelError ? { kind: 'incomplete' } : found
    }
  }
}
