/** The job that searches past the deadlines beyond a clock's horizon, for `check` and `exhaust`. */
import { type DeadlineRequest, type PastDeadlines, searchPastDeadlines } from '../../explore/analyses/bounded/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { isSafety } from '../../kernel/base/property-kinds/index.js'
import { isShipped } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/index.js'
import { isUntouchedCopy } from '../loading/copies.js'
import type { FaultBudgets } from '../loading/fault-budgets.js'
import { expected, type Target } from '../loading/targets.js'
import { loadWireTarget, type WireTarget, wireTarget } from '../loading/wire-target.js'
import { awaitJob, SHRINK_GRACE } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'

interface DeadlineJob {
  readonly type: 'deadlines'
  readonly target: WireTarget
  readonly request: DeadlineRequest
}

declare module '../workers/messages.js' {
  interface CommandJobs {
    deadlines: DeadlineJob
  }
  interface Answers {
    deadlines: PastDeadlines
  }
}

/** Each later search gets a multiple of the states of the proof before it, within these limits. */
const STATES = { perProvedState: 2, min: 30_000, max: 500_000 }
/** The steps of random runs with each later horizon: for each run of the check, and in all. */
const STEPS = { perRun: 200, max: 40_000 }

/**
 * Whether a violation beyond the horizon counts. It does not where an expectation may rest on the horizon, as those of the
 * shipped protocols do. A program has its horizon built in.
 */
export function isJudgedPastHorizon(target: Target, property: AnyProperty): boolean {
  const { protocol, caughtBy } = target
  const { clock, runtime } = protocol.definition
  if (clock === undefined || runtime !== undefined || isShipped(protocol) || !isSafety(property)) return false
  if (caughtBy !== null) return property.name === caughtBy
  const { expectation, refuted = {}, refutedBecause } = property
  const isUnconditional = (expectation ?? refutedBecause) === undefined && Object.keys(refuted).length === 0
  return isUnconditional && expected(target, property) === 'holds'
}

interface DeclaredWork {
  readonly target: Target
  readonly faults: FaultBudgets
  readonly verdicts: readonly PropertyVerdict[]
  /** The search with the declared horizon. `deadlines` is present if it is complete. */
  readonly search: { readonly states: number; readonly deadlines?: readonly number[] | undefined }
  /** Its own limits, which no later search exceeds. */
  readonly limits: { readonly states: number; readonly runs: number }
  readonly seed: number
}

/** Judges the passes again. Returns `undefined` if there is nothing to search, or the job was stopped. Throws the error of a handler that fails. */
export async function runPastDeadlines(
  pool: WorkerPool,
  { target, faults, verdicts, search: { states, deadlines }, limits, seed }: DeclaredWork,
  stop: Stop,
): Promise<PastDeadlines | undefined> {
  const hasPassed = ({ name }: AnyProperty): boolean =>
    verdicts.some((each) => each.name === name && each.verdict === 'valid')
  const properties = target.properties.filter((each) => hasPassed(each) && isJudgedPastHorizon(target, each))
  if (properties.length === 0 || deadlines?.length === 0 || stop.reason() !== undefined) return undefined
  // It is the shipped protocol under another name.
  if (isUntouchedCopy(target.suite, target.reference.file)) return undefined
  const wanted = Math.max(STATES.min, deadlines === undefined ? 0 : STATES.perProvedState * states)
  const request = {
    deadlines,
    states: Math.min(wanted, STATES.max, limits.states),
    steps: Math.min(STEPS.max, STEPS.perRun * limits.runs),
    seed,
  }
  const job = pool.run({ type: 'deadlines', target: wireTarget({ ...target, properties }, faults), request })
  const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
  return 'answer' in result ? result.answer : undefined
}

export async function answerDeadlineJob(
  { target, request }: DeadlineJob,
  shouldStop: () => boolean,
): Promise<PastDeadlines> {
  const { protocol, properties, options } = await loadWireTarget(target)
  const modelFile = target.reference.file
  return searchPastDeadlines(protocol, properties, options, { ...request, modelFile, shouldStop })
}
