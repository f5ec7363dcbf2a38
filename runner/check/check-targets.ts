/**
 * Executes a check, in this order: it replays the saved failures, makes the first search of each suite, and then runs rounds in which
 * every unfinished target gets more work. The order puts what is likeliest to show a bug before what only a pass needs.
 */

import { configName, isGeneral, type Target } from '../loading/targets.js'
import type { RunProgress } from '../options/types.js'
import { warn } from '../platform/environment.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { BAIL, unstartedOutcome } from './bail.js'
import type { DetailSelector, ViolationsSoFar } from './early-violations.js'
import { type FirstOutcome, searchSuites } from './first-search/run.js'
import type { CheckPlan } from './plan.js'
import { plannedTargets } from './planned-targets.js'
import { ProgressCounter } from './progress-counter.js'
import { countsTowardsVerdict } from './report-context.js'
import { type Rerun, rerunSaved } from './saved-failures/rerun.js'
import { updateAfterCheck, updateBeforeCheck } from './saved-failures/update.js'
import { type CheckSession, endsCheck, ScheduledTarget } from './scheduled-target.js'
import type { RoundResult } from './target-check.js'
import { type TargetOutcome, withFacts } from './target-outcome.js'

type ViolationsListener = (violations: ViolationsSoFar) => void

/**
 * Returns the outcomes in the order of the targets. Targets run concurrently, but their violations reach `onViolations` in
 * the order of the rounds and then of the targets, so that the output does not depend on the number of workers.
 * An error ends only its own target. It is thrown at the end, unless that would hide a violation, or the other files of a project.
 */
export async function checkTargets(
  pool: WorkerPool,
  checkPlan: CheckPlan,
  stop: Stop,
  onProgress: (progress: RunProgress) => void,
  selectDetails: DetailSelector,
  onViolations?: ViolationsListener,
): Promise<TargetOutcome[]> {
  const planned = plannedTargets(checkPlan)
  const saved = checkPlan.usesDatabase ? await rerunSaved(pool, planned, stop) : new Map<Target, Rerun[]>()
  updateBeforeCheck([...saved.values()].flat())
  const progress = new ProgressCounter(planned.length, onProgress)
  const targets: ScheduledTarget[] = []
  const firstOutcomes = new Map<Target['suite'], FirstOutcome>()
  const reportsEarly = onViolations !== undefined
  const session = {
    pool,
    stop,
    checkPlan,
    progress,
    selectDetails,
    reportsEarly,
    saved,
    targets,
    firstOutcomes,
    lemmaRounds: new Set<Target['suite']>(),
  }
  targets.push(...planned.map((each, position) => new ScheduledTarget(session, each, position)))

  let isOver = false
  for await (const first of searchSuites(pool, planned, saved, stop, progress.start)) {
    firstOutcomes.set(first.suite, first)
    // The configuration in which the search found something has its first round at once, which confirms and shows the finding.
    const leading = targets.filter(({ target }) => target === first.leader)
    isOver = leading.length > 0 && (await giveRound(session, leading, onViolations))
    if (isOver) break
  }
  const ordered = inOrderOfRounds(targets)
  isOver ||= await giveRound(
    session,
    ordered.filter(({ result }) => result === undefined),
    onViolations,
  )
  while (!isOver)
    isOver = await giveRound(
      session,
      ordered.filter(({ isFinished }) => !isFinished),
      onViolations,
    )

  const outcomes = targets.map(finalOutcomeOf)
  throwUnlessReported(outcomes, checkPlan)
  return outcomes.map((outcome, i) => updateAfterCheck(outcome, saved.get(planned[i]!.target) ?? []))
}

/** A general configuration is the likeliest to show a bug that the first search does not look for, so it goes first. */
function inOrderOfRounds(targets: readonly ScheduledTarget[]): ScheduledTarget[] {
  const isFirst = ({ target }: ScheduledTarget): boolean => target.caughtBy === null && isGeneral(target)
  return [...targets.filter(isFirst), ...targets.filter((each) => !isFirst(each))]
}

/** Gives the targets in `due` one round each, and returns whether the check is over. */
async function giveRound(
  session: CheckSession,
  due: readonly ScheduledTarget[],
  onViolations?: ViolationsListener,
): Promise<boolean> {
  const { pool, checkPlan, targets } = session
  redivideShares(session)
  markFailedModels(session)
  if (await runRound(due, pool.size, (result) => endsCheck(checkPlan, result), onViolations)) return true
  if (targets.every(({ isFinished }) => isFinished)) return true
  const failed = due.find(({ result }) => result!.outcome.error)
  // The others may take long, and the user may prefer to stop them.
  if (failed !== undefined) warn(errorNotice(failed.result!.outcome))
  return false
}

const errorNotice = ({ target, error }: TargetOutcome): string =>
  `${target.name} (${configName(target)}) ended with an error, and the check continues with the others: ${error!.message.split('\n')[0]}`

/** An unused share goes to the other configurations of its file. This happens only between rounds, so it is deterministic. */
function redivideShares({ checkPlan, targets }: CheckSession): void {
  const holders = targets.filter(({ result }) => result?.leavesShare !== true)
  for (const group of checkPlan.groups) {
    const sharing = holders.filter(({ target }) => target.caughtBy === null && group.targets.includes(target))
    const configs = sharing.map(({ target }) => target)
    for (const each of sharing) each.share = group.shareOf?.(each.target, configs)
  }
}

/**
 * Marks the configurations whose model has broken its contract in another configuration. They get less work, because
 * the user will change the model next, and their results will then be out of date.
 */
function markFailedModels({ checkPlan, targets }: CheckSession): void {
  for (const group of checkPlan.groups) {
    const configs = targets.filter(({ target }) => target.caughtBy === null && group.targets.includes(target))
    const failed = configs.filter(({ hasFailed }) => hasFailed)
    for (const each of configs)
      each.hasModelFailed = failed.some((other) => other !== each && other.target.suite === each.target.suite)
  }
}

/**
 * Accepts the results in order, up to the first that ends the check, and returns whether there was one. Later targets may still
 * be running then. They are abandoned, and end with the pool.
 */
async function runRound(
  entries: readonly ScheduledTarget[],
  workers: number,
  isDecisive: (result: RoundResult) => boolean,
  onViolations: (violations: ViolationsSoFar) => void = () => {},
): Promise<boolean> {
  const results: Promise<RoundResult>[] = []
  let isOver = false
  const startNext = (): void => {
    const entry = entries[results.length]
    if (isOver || entry === undefined) return
    const result = entry.nextRound()
    results.push(result)
    const proceed = (finished: RoundResult): void => {
      isOver ||= isDecisive(finished)
      startNext()
    }
    // The loop below throws the error.
    result.then(proceed, () => {})
  }
  for (let i = 0; i < workers; i++) startNext()
  try {
    for (const [i, entry] of entries.entries()) {
      entry.result = await entry.queue.releaseDuring(results[i]!, onViolations)
      if (isDecisive(entry.result)) return true
    }
    return false
  } finally {
    isOver = true
  }
}

/** Only `--bail` leaves a target unfinished. Its passes then become `unknown`. */
function finalOutcomeOf({ target, result }: ScheduledTarget): TargetOutcome {
  if (result === undefined) return unstartedOutcome(target)
  return result.isFinished ? result.outcome : withFacts(result.outcome, BAIL)
}

/** Throws the first error, unless there is a report to be made in any case, which then includes it. */
function throwUnlessReported(outcomes: readonly TargetOutcome[], checkPlan: CheckPlan): void {
  const failed = outcomes.findIndex(({ error }) => error !== undefined)
  const hasViolation = ({ target, counterexamples, verdict, error }: TargetOutcome, position: number): boolean =>
    (position <= failed || countsTowardsVerdict(target, checkPlan)) &&
    (counterexamples.size > 0 || (error === undefined && verdict === 'invalid'))
  if (failed >= 0 && checkPlan.checkFiles === undefined && !outcomes.some(hasViolation)) throw outcomes[failed]!.error
}
