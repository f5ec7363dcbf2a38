/** The job that searches past the deadlines beyond a clock's horizon, for `check` and `exhaust`. */

import { type DeadlineRequest, type PastDeadlines, searchPastDeadlines } from '../../explore/bounded/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { isReachability, isSafety } from '../../kernel/base/property-kinds/index.js'
import { isShipped, predicateOf } from '../../kernel/index.js'
import { buildCluster } from '../../kernel/system/index.js'
import { workloadCountOf } from '../../kernel/system/workload/index.js'
import type { AnyProperty } from '../../properties/index.js'
import { isLimitedToHorizon } from '../../properties/internal.js'
import { needsComparison } from '../counterexamples/inherited.js'
import { isUntouchedCopy } from '../loading/copies.js'
import type { FaultBudgets } from '../loading/fault-budgets.js'
import { expected, type Target } from '../loading/targets.js'
import { loadWireTarget, type WireTarget, wireTarget } from '../loading/wire-target.js'
import { reportPhase } from '../platform/activity/index.js'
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

/** Each later search gets a multiple of the states of the proof before it, within these limits. `min` is for each listed workload. */
const STATES = { perProvedState: 8, min: 30_000, max: 500_000 }
/** The steps of random runs around the deadlines: for each run of the check, and in all. */
const STEPS = { perRun: 200, max: 20_000 }

/** Whether the property is searched beyond the horizon. A program has its horizon built in, and our own tests search the catalogue. */
export function isJudgedPastHorizon(target: Target, property: AnyProperty): boolean {
  const { protocol } = target
  const { clock, runtime } = protocol.definition
  if (clock === undefined || runtime !== undefined || !(isSafety(property) || isReachability(property))) return false
  return !(isShipped(protocol) && isShipped(predicateOf(property))) && countsPastHorizon(target, property)
}

/** Whether a violation beyond the horizon counts. The base of a changed model is compared only within it. */
export function countsPastHorizon(target: Target, property: AnyProperty): boolean {
  if (target.caughtBy !== null) return property.name === target.caughtBy
  const isLimited = isLimitedToHorizon(property) && expected(target, property) === 'holds'
  return !needsComparison(target, property.name) && !isLimited
}

const workloadsOf = ({ protocol, config, workload }: Target): number =>
  workloadCountOf(buildCluster(protocol, { config, ...(workload && { workload }) }))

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

/**
 * Judges the passes again, also the vacuous ones, which a later step may test, and each `sometimes` that is not reached.
 * Returns `undefined` if there is nothing to search, or the job was stopped. Throws the error of a handler that fails.
 */
export async function runPastDeadlines(
  pool: WorkerPool,
  { target, faults, verdicts, search: { states, deadlines }, limits, seed }: DeclaredWork,
  stop: Stop,
): Promise<PastDeadlines | undefined> {
  const open = verdicts.filter(({ kind, verdict, cause }) =>
    isReachability({ kind }) ? verdict !== 'valid' : verdict === 'valid' || cause === 'vacuous',
  )
  const isOpen = ({ name }: AnyProperty): boolean => open.some((each) => each.name === name)
  const properties = target.properties.filter((each) => isOpen(each) && isJudgedPastHorizon(target, each))
  if (properties.length === 0 || stop.reason() !== undefined) return undefined
  // It is the shipped protocol under another name.
  if (isUntouchedCopy(target.suite, target.reference.file)) return undefined
  reportPhase({ name: 'search past deadlines' })
  const wanted = Math.max(
    STATES.min * workloadsOf(target),
    deadlines === undefined ? 0 : STATES.perProvedState * states,
  )
  const request = {
    deadlines,
    states: Math.min(wanted, STATES.max, limits.states),
    steps: Math.min(STEPS.max, STEPS.perRun * limits.runs),
    seed,
    searchesPast: properties.flatMap((each) => (each.lemma || expected(target, each) !== 'holds' ? each.name : [])),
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
