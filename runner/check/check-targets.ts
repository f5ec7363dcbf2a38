/** Executes a check: saved failures first, then rounds in which every unfinished target gets more work. */

import type { BatchResult } from '../../explore/index.js'
import { type AdviceFilter, addAdvice } from '../counterexamples/advice.js'
import type { Target } from '../loading/targets.js'
import type { RunProgress } from '../options/types.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { withBackgroundBudgets } from './background-budgets.js'
import { concludeBailed, hasUnexpectedViolation, unstartedOutcome } from './bail.js'
import type { SamplingPlan } from './budgets.js'
import type { ViolationsSoFar } from './early-violations.js'
import type { GuidedListener } from './guided/searches.js'
import type { CheckPlan } from './plan.js'
import { type Rerun, rerunSaved, updateDatabase } from './saved-failures/rerun.js'
import { withShardFindings } from './shard-findings.js'
import { type RoundResult, TargetCheck } from './target-check.js'
import { concludeTarget, type TargetOutcome, toError } from './target-outcome.js'
import { ViolationQueue } from './violation-queue.js'

export interface PlannedTarget {
  readonly target: Target
  readonly plan: SamplingPlan
}

export function plannedTargets(checkPlan: CheckPlan): PlannedTarget[] {
  return checkPlan.groups.flatMap(({ targets, isWholeSuite, sampling = checkPlan.sampling, planted = sampling }) =>
    targets.map((target) => {
      if (target.caughtBy === null) return { target, plan: sampling }
      // Unless a planted bug is named for a full report, catching it is enough.
      return { target, plan: isWholeSuite || planted.expectationsOnly ? { ...planted, untilCaught: true } : planted }
    }),
  )
}

/**
 * Returns the outcomes in the order of the targets. Targets run concurrently, but their violations reach `onViolations` in
 * the order of the rounds and then of the targets, so that the output does not depend on the number of workers.
 * A target's error is thrown once the targets before it have ended without a violation, or at once with `bail`. It is never thrown
 * in the check of a project, where it would hide the results of the other files.
 */
export async function checkTargets(
  pool: WorkerPool,
  checkPlan: CheckPlan,
  stop: Stop,
  onProgress: (progress: RunProgress) => void,
  showsAdvice: AdviceFilter<ViolationsSoFar>,
  onViolations?: (violations: ViolationsSoFar) => void,
): Promise<TargetOutcome[]> {
  const { usesDatabase, shardFindings, checkFiles } = checkPlan
  const planned = plannedTargets(checkPlan)
  const saved = usesDatabase ? await rerunSaved(pool, planned, stop) : new Map<Target, Rerun[]>()
  // Obsolete entries go first, because a new failure may be saved under the name of one.
  updateDatabase(saved.values())
  const progress = new ProgressCounter(planned.length, onProgress)
  const entries = planned.map(({ target, plan }, position): Entry => {
    const advise = <Found extends ViolationsSoFar>(found: Found) =>
      addAdvice(pool, found, plan.faults, stop, showsAdvice)
    // The final outcome asks for the advice again, and then records the error.
    const queue = new ViolationQueue(plan, (found) => advise(found).catch(() => found))
    const listeners = {
      onBatch: progress.addBatch,
      onGuided: progress.guidedListener(),
      onViolations: onViolations && ((found: ViolationsSoFar) => queue.add(found)),
    }
    let check: TargetCheck | undefined
    const nextRound = async (share = plan): Promise<RoundResult> => {
      // Scaled budgets are spent in one round.
      const budgets = check ? share : await withBackgroundBudgets(pool, target, plan, stop)
      check ??= new TargetCheck(pool, target, saved.get(target), budgets, stop, listeners)
      const { outcome, isFinished } = await check.nextRound(budgets)
      const advised = { ...outcome, ...(queue.advice && { advice: queue.advice }) }
      if (!isFinished) return { outcome: advised, isFinished }
      const merged = withShardFindings(advised, shardFindings?.get(position))
      const final = await advise(merged).catch((error: unknown) => concludeTarget({ error: toError(error), ...merged }))
      progress.addFinished()
      return { outcome: final, isFinished }
    }
    return { target, queue, nextRound }
  })
  let hasViolation = false
  /** The targets that may get more work. Those after a pending error wait, since only a violation would let them be reported. */
  const runnable = (): Entry[] => {
    const failed = hasViolation || checkFiles ? -1 : entries.findIndex(({ result }) => result?.outcome.error)
    const open = (failed < 0 ? entries : entries.slice(0, failed)).filter(isUnfinished)
    if (failed >= 0 && (open.length === 0 || checkPlan.sampling.bail)) throw entries[failed]!.result!.outcome.error
    return open
  }
  const accept = (entry: Entry, result: RoundResult): void => {
    const { properties, counterexamples, error } = result.outcome
    entry.result = result
    hasViolation ||= counterexamples.size > 0 || (!error && properties.some(({ verdict }) => verdict === 'invalid'))
    if (error !== undefined) runnable()
  }
  const endsCheck = ({ outcome }: RoundResult): boolean =>
    checkPlan.sampling.bail === true && hasUnexpectedViolation(outcome.properties)
  for (let open = entries; open.length > 0; open = runnable()) {
    redivideBudgets(checkPlan, entries.filter(isUnfinished))
    if (await runRound(open, pool.size, endsCheck, accept, onViolations)) break
  }
  return entries.map(({ target, result }) =>
    result === undefined
      ? unstartedOutcome(target)
      : result.isFinished
        ? result.outcome
        : concludeBailed(result.outcome),
  )
}

interface Entry {
  readonly target: Target
  readonly queue: ViolationQueue
  readonly nextRound: (share?: SamplingPlan) => Promise<RoundResult>
  /** Its budgets for the next round, if it shares them. */
  share?: SamplingPlan | undefined
  /** Of the last round that was accepted. */
  result?: RoundResult
}

const isUnfinished = ({ result }: Entry): boolean => result?.isFinished !== true

/** A finished configuration leaves its share to the others of its file. This happens only between rounds, so it is deterministic. */
function redivideBudgets({ groups }: CheckPlan, open: readonly Entry[]): void {
  for (const { targets, sharedBy } of groups) {
    const sharing = open.filter(({ target }) => target.caughtBy === null && targets.includes(target))
    const share = sharedBy?.(sharing.length)
    for (const entry of sharing) entry.share = share
  }
}

/**
 * Accepts the results in order, up to the first that ends the check, and returns whether there was one. Later targets may still
 * be running then. They are abandoned, and end with the pool.
 */
async function runRound(
  entries: readonly Entry[],
  workers: number,
  endsCheck: (result: RoundResult) => boolean,
  accept: (entry: Entry, result: RoundResult) => void,
  onViolations: (violations: ViolationsSoFar) => void = () => {},
): Promise<boolean> {
  const results: Promise<RoundResult>[] = []
  let isOver = false
  const startNext = (): void => {
    const entry = entries[results.length]
    if (isOver || entry === undefined) return
    const result = entry.nextRound(entry.share)
    results.push(result)
    const proceed = (finished: RoundResult): void => {
      isOver ||= endsCheck(finished)
      startNext()
    }
    // The loop below throws the error.
    result.then(proceed, () => {})
  }
  for (let i = 0; i < workers; i++) startNext()
  try {
    for (const [i, entry] of entries.entries()) {
      const result = await entry.queue.releaseDuring(results[i]!, onViolations)
      accept(entry, result)
      if (endsCheck(result)) return true
    }
    return false
  } finally {
    isOver = true
  }
}

class ProgressCounter {
  readonly #counts: { -readonly [Name in keyof RunProgress]: RunProgress[Name] }

  constructor(
    total: number,
    private readonly onProgress: (progress: RunProgress) => void,
  ) {
    this.#counts = { done: 0, total, runs: 0, steps: 0 }
  }

  readonly addBatch = ({ runs, steps }: BatchResult): void =>
    this.#update({ runs: this.#counts.runs! + runs, steps: this.#counts.steps! + steps })

  addFinished(): void {
    this.#update({ done: this.#counts.done + 1 })
  }

  /** Returns a listener for one target, whose cell count is cumulative. */
  guidedListener(): GuidedListener {
    let counted = 0
    return (steps, cells) => {
      const { guidedSteps = 0, cells: allCells = 0 } = this.#counts
      this.#update({ guidedSteps: guidedSteps + steps, cells: allCells + Math.max(0, cells - counted) })
      counted = Math.max(counted, cells)
    }
  }

  #update(changes: Partial<RunProgress>): void {
    this.onProgress({ ...Object.assign(this.#counts, changes) })
  }
}
