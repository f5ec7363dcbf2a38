/**
 * Executes a check, in this order: it replays the saved failures, makes the first search of each suite, and then runs rounds in which
 * every unfinished target gets more work. The searches beyond the declared scope (`beyond/`) have their turns in between. The order
 * puts what is likeliest to show a bug before what only a pass needs.
 */

import type { Suite } from '../../properties/kinds/index.js'
import { configName, isGeneral, type Target } from '../loading/targets.js'
import type { RunProgress } from '../options/types.js'
import { warn } from '../platform/environment.js'
import type { JobRunner } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { StageTurn } from './beyond/policy.js'
import { BeyondScope } from './beyond/stage.js'
import type { DetailSelector, ViolationsSoFar } from './early-violations.js'
import { searchSuites } from './first-search/run.js'
import { endsCheck, endsSuite } from './goal.js'
import type { CheckPlan } from './plan.js'
import { plannedTargets } from './planned-targets.js'
import { ProgressCounter } from './progress-counter.js'
import { countsTowardsVerdict } from './report-context.js'
import { type Rerun, rerunSaved } from './saved-failures/rerun.js'
import { failsAgain, updateAfterCheck, updateBeforeCheck } from './saved-failures/update.js'
import { type CheckSession, ScheduledTarget } from './scheduled-target.js'
import { skippedOutcome } from './skipped.js'
import type { RoundResult } from './target-check.js'
import type { TargetOutcome } from './target-outcome.js'
import type { WorldContext } from './worlds/findings.js'

type ViolationsListener = (violations: ViolationsSoFar) => void

/**
 * Returns the outcomes in the order of the targets, and then those of the generated worlds and raised bounds that did not pass. Targets run concurrently, but their violations reach `onViolations` in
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
  const targets: ScheduledTarget[] = []
  const session: CheckSession = {
    pool,
    stop,
    checkPlan,
    progress: new ProgressCounter(planned.length, onProgress),
    selectDetails,
    reportsEarly: onViolations !== undefined,
    saved,
    targets,
    firstOutcomes: new Map(),
    lemmaRounds: new Set(),
  }
  targets.push(...planned.map((each, position) => new ScheduledTarget(session, each, position)))

  const runRoundOf = (due: readonly ScheduledTarget[]) => giveRound(session, due, onViolations)
  const beyond = new BeyondScope(checkPlan, planned, worldContextOf(session, selectDetails))
  const goBeyond = async (turn: StageTurn, suites?: readonly Suite[]): Promise<void> => {
    const outcomes = targets.flatMap(({ result }) => result?.outcome ?? [])
    await beyond.take(turn, outcomes, suites)
    for (const { firstConfig, findings } of beyond.searches)
      if (findings.failure !== undefined) skipEnded(session, { ...findings.failure, target: firstConfig }, targets)
  }
  /** Returns the suites whose search has found nothing, and has ended in this way. */
  const searchFirst = async (suites: readonly Suite[], end: 'paused' | 'spent'): Promise<Suite[]> => {
    const due = planned.filter(({ target }, i) => suites.includes(target.suite) && targets[i]!.skippedBy === undefined)
    const unfailed: Suite[] = []
    for await (const first of searchSuites(session, due, end === 'paused' ? beyond.pausing : [])) {
      session.firstOutcomes.set(first.suite, first)
      if (first.end === end && first.findings.size === 0) unfailed.push(first.suite)
      await runRoundOf(targets.filter(({ target }) => target === first.leader))
      if (!targets.some(({ isOpen }) => isOpen)) break
    }
    return unfailed
  }

  // A target that is known to fail has its first round at once, which shows the violation without any search.
  const failing = targets.filter(({ target }) => target.caughtBy === null && failsAgain(saved.get(target)))
  await runRoundOf(failing)
  if (checkPlan.usesDatabase) await goBeyond('saved')
  const suites = targets.map(({ target }) => target.suite)
  // A search that ends before its pause has small configurations, whose rounds cost less than the worlds.
  const paused = await searchFirst(
    suites.filter((suite) => !failing.some(({ target }) => target.suite === suite)),
    'paused',
  )
  await goBeyond('pause', paused)
  await goBeyond('first search', await searchFirst(paused, 'spent'))
  const ordered = inOrderOfRounds(targets)
  await runRoundOf(ordered.filter(({ result }) => result === undefined))
  await goBeyond('first round')
  await runRoundOf(ordered)
  await goBeyond('second round')
  while (targets.some(({ isOpen }) => isOpen)) await runRoundOf(ordered)
  await goBeyond('last round')

  const outcomes = targets.map(finalOutcomeOf)
  const further = await beyond.results(outcomes)
  throwUnlessReported([...beyond.addTo(outcomes), ...further], checkPlan)
  const updated = planned.map(({ target, plan }, i) =>
    updateAfterCheck(outcomes[i]!, saved.get(target) ?? [], { plan, isStopped: stop.reason() !== undefined }),
  )
  return [...beyond.addTo(updated), ...further]
}

/** By default, every violation gets its source code and advice. */
export const worldContextOf = (
  { pool, stop }: JobRunner,
  selectDetails: DetailSelector = () => ({ hasAdvice: () => true, hasCode: () => true }),
): WorldContext => ({
  pool,
  stop,
  async checkWorld(target, sampling, usesDatabase) {
    const alone = { groups: [{ targets: [target], isWholeSuite: false }], sampling, isOverview: false, usesDatabase }
    return (await checkTargets(pool, { ...alone, isOneWorld: true }, stop, () => {}, selectDetails))[0]!
  },
})

/** A general configuration is the likeliest to show a bug that the first search does not look for, so it goes first. */
function inOrderOfRounds(targets: readonly ScheduledTarget[]): ScheduledTarget[] {
  const isFirst = ({ target }: ScheduledTarget): boolean => target.caughtBy === null && isGeneral(target)
  return [...targets.filter(isFirst), ...targets.filter((each) => !isFirst(each))]
}

/** Gives one round to each of these targets that is still open. */
async function giveRound(
  session: CheckSession,
  among: readonly ScheduledTarget[],
  onViolations?: ViolationsListener,
): Promise<void> {
  const due = among.filter(({ isOpen }) => isOpen)
  redivideShares(session)
  markFailedModels(session)
  await runRound(session, due, onViolations)
  const failed = due.find(({ result }) => result?.outcome.error)
  // The others may take long, and the user may prefer to stop them.
  if (failed !== undefined && session.targets.some(({ isOpen }) => isOpen)) warn(errorNotice(failed.result!.outcome))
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
 * Marks the configurations whose model has broken its contract in another configuration. If that has not ended the
 * suite, they get only their first round and the work that flags ask for.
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
 * Accepts the results in order. If one ends the work of later targets, those that are running are abandoned, so that
 * the outcome is the same as if they had never started.
 */
async function runRound(
  session: CheckSession,
  entries: readonly ScheduledTarget[],
  onViolations: ViolationsListener = () => {},
): Promise<void> {
  const results = new Map<ScheduledTarget, Promise<RoundResult>>()
  const startNext = (): void => {
    const entry = entries.find((each) => each.isOpen && !results.has(each))
    if (entry === undefined) return
    const result = entry.nextRound()
    results.set(entry, result)
    const proceed = (finished: RoundResult): void => {
      if (entry.skippedBy === undefined) skipEnded(session, finished.outcome, entries.slice(entries.indexOf(entry) + 1))
      startNext()
    }
    // The loop below throws the error.
    result.then(proceed, () => {})
  }
  for (let i = 0; i < session.pool.size; i++) startNext()
  for (const entry of entries) {
    const result = results.get(entry)
    if (entry.skippedBy === undefined) {
      entry.result = await entry.queue.releaseDuring(result!, onViolations)
      skipEnded(session, entry.result.outcome, session.targets)
    }
    // An abandoned round may be waiting for its turn, and must end to free its place for the next target.
    else if (result !== undefined) entry.queue.releaseDuring(result, () => {}).catch(() => {})
  }
}

/** Skips those of `candidates` whose work this result ends. A target that was named by itself is not part of a suite's check. */
function skipEnded(
  { checkPlan }: CheckSession,
  { target, properties }: TargetOutcome,
  candidates: readonly ScheduledTarget[],
): void {
  const { goal } = checkPlan.sampling
  const open = candidates.filter(({ isOpen }) => isOpen)
  if (endsCheck(goal, properties)) for (const each of open) each.skippedBy = 'bail'
  if (!endsSuite(goal, target, properties)) return
  const group = checkPlan.groups.find(({ targets }) => targets.includes(target))!
  for (const each of open)
    if (each.target.suite === target.suite && group.targets.includes(each.target)) each.skippedBy = 'skipped'
}

const finalOutcomeOf = ({ target, result, skippedBy }: ScheduledTarget): TargetOutcome =>
  skippedBy === undefined ? result!.outcome : skippedOutcome(target, result?.outcome, skippedBy)

/** Throws the first error, unless there is a report to be made in any case, which then includes it. That of a world needs one. */
function throwUnlessReported(outcomes: readonly TargetOutcome[], checkPlan: CheckPlan): void {
  const failed = outcomes.findIndex(({ error, target }) => error !== undefined && !target.isWorld)
  const hasViolation = ({ target, counterexamples, verdict, error }: TargetOutcome, position: number): boolean =>
    (position <= failed || countsTowardsVerdict(target, checkPlan)) &&
    (counterexamples.size > 0 || (error === undefined && verdict === 'invalid'))
  if (failed >= 0 && checkPlan.checkFiles === undefined && !outcomes.some(hasViolation)) throw outcomes[failed]!.error
}
