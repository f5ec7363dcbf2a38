/** Executes a check: saved failures, then the first search of each suite, then rounds in which every unfinished target gets more work. */

import type { BatchResult } from '../../explore/index.js'
import { addCode } from '../causes/add-code.js'
import { addAdvice } from '../counterexamples/advice.js'
import { configName, isGeneral, type Target } from '../loading/targets.js'
import type { RunProgress } from '../options/types.js'
import { warn } from '../platform/environment.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { withBackgroundBudgets } from './background-budgets.js'
import { BAIL, breaksContract, hasUnexpectedViolation, unstartedOutcome } from './bail.js'
import type { DetailSelector, ViolationsSoFar } from './early-violations.js'
import { type FirstOutcome, searchSuites } from './first-search/run.js'
import type { GuidedListener } from './guided/searches.js'
import { type CheckPlan, isListedGroup } from './plan.js'
import { countsTowardsVerdict } from './report-context.js'
import { recheckBudgetOf, type SamplingPlan } from './sampling-plan.js'
import { type Rerun, rerunSaved } from './saved-failures/rerun.js'
import { storeUnshrunkRuns, updateAfterCheck, updateBeforeCheck } from './saved-failures/update.js'
import { type RoundResult, TargetCheck } from './target-check.js'
import { type TargetOutcome, withFacts } from './target-outcome.js'
import { ViolationQueue } from './violation-queue.js'

export interface PlannedTarget {
  readonly target: Target
  readonly plan: SamplingPlan
}

export function plannedTargets(checkPlan: CheckPlan): PlannedTarget[] {
  return checkPlan.groups.flatMap((group) => {
    const { targets, isWholeSuite, shareOf, sampling = checkPlan.sampling, planted = sampling } = group
    const sharing = targets.filter(({ caughtBy }) => caughtBy === null)
    return targets.map((target) => {
      if (target.caughtBy === null) return { target, plan: shareOf?.(target, sharing) ?? sampling }
      // Unless a planted bug is named for a full report, catching it is enough.
      return { target, plan: isWholeSuite || planted.expectationsOnly ? { ...planted, untilCaught: true } : planted }
    })
  })
}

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
  onViolations?: (violations: ViolationsSoFar) => void,
): Promise<TargetOutcome[]> {
  const { usesDatabase, shardFindings } = checkPlan
  const planned = plannedTargets(checkPlan)
  const saved = usesDatabase ? await rerunSaved(pool, planned, stop) : new Map<Target, Rerun[]>()
  updateBeforeCheck([...saved.values()].flat())
  const progress = new ProgressCounter(planned.length, onProgress)
  const listed = checkPlan.groups.flatMap((group) => (isListedGroup(group, checkPlan) ? group.targets : []))
  const hasLemmaRound = new Set<Target['suite']>()
  const firstOutcomes = new Map<Target['suite'], FirstOutcome>()
  const entries: Entry[] = planned.map(({ target, plan }, position): Entry => {
    const advise = async <Found extends ViolationsSoFar>(found: Found, onCode?: (found: Found) => void) => {
      const { hasAdvice, hasCode } = selectDetails(found)
      const withCode = await addCode(pool, found, stop, hasCode)
      onCode?.(withCode)
      return addAdvice(pool, withCode, plan.faults, stop, hasAdvice, recheckBudgetOf(plan))
    }
    const queue = new ViolationQueue(plan, advise)
    // Targets run concurrently. Each asks only once the earlier ones have finished the round, so that the answer does
    // not depend on the number of workers.
    const isFoundElsewhere = (property: string): Promise<boolean> =>
      queue
        .awaitTurn()
        .then(() => entries.some((other) => other.target !== target && showsViolation(other, target, property)))
    const claimLemmaRound = async (): Promise<boolean> => {
      await queue.awaitTurn()
      const isSettled = hasLemmaRound.has(target.suite) || entries.some((other) => breaksContractOf(target, other))
      hasLemmaRound.add(target.suite)
      return !isSettled
    }
    const inputs = {
      isFoundElsewhere,
      claimLemmaRound,
      showsPropertyOnce: checkPlan.isTextOnly === true && listed.includes(target),
      // A stored run yields no trace, so it is used only if the report draws no expected violation. The overview stores
      // none, because nobody is editing the catalogue, and a merge uses none, because it must repeat the jobs of its
      // shards.
      storesWitnesses: usesDatabase && plan.expectationsOnly === true && !checkPlan.isOverview && !shardFindings,
      ...{ pool, target, stop, reruns: saved.get(target), shardFindings: shardFindings?.get(position) },
      onBatch: progress.addBatch,
      onGuided: progress.guidedListener(),
      onViolations: onViolations && ((found: ViolationsSoFar) => queue.add(found)),
    }
    let check: TargetCheck | undefined
    let own: SamplingPlan | undefined
    let followsFirstSearch: boolean | undefined
    const nextRound = async (share = plan, hasModelFailed = false): Promise<RoundResult> => {
      const first = target.caughtBy === null ? firstOutcomes.get(target.suite) : undefined
      // A first search that ended at a finding has done its job only if the finding was confirmed.
      followsFirstSearch ??= first !== undefined && (first.isSpent || hasModelFailed)
      own ??= await withBackgroundBudgets(pool, target, plan, stop)
      // A target whose budgets were scaled to the cost of its simulation keeps them, even if its share grows.
      const budgets = { ...(check !== undefined && own === plan ? share : own), followsFirstSearch }
      check ??= new TargetCheck({ ...inputs, plan: budgets, firstFindings: first?.findings.get(target) })
      const result = await check.nextRound(budgets, hasModelFailed)
      const { outcome, isFinished } = result
      if (usesDatabase && (isFinished || endsCheck(result))) await storeUnshrunkRuns(pool, outcome, budgets, stop)
      const advised = { ...outcome, ...(queue.advice && { advice: queue.advice }) }
      if (!isFinished) return { ...result, outcome: advised }
      const final = await advise(advised)
      progress.addFinished()
      return { ...result, outcome: final }
    }
    return { target, queue, nextRound }
  })
  const endsCheck = ({ outcome }: RoundResult): boolean =>
    checkPlan.sampling.bail === true && hasUnexpectedViolation(outcome.properties)
  /** Returns whether the check is over. */
  const giveRound = async (due: readonly Entry[]): Promise<boolean> => {
    redivideBudgets(checkPlan, entries)
    markFailedModels(checkPlan, entries)
    if (await runRound(due, pool.size, endsCheck, onViolations)) return true
    const failed = due.find(({ result }) => result!.outcome.error)
    // The others may take long, and the user may prefer to stop them.
    if (failed !== undefined && entries.some(isUnfinished)) warn(errorNotice(failed.result!.outcome))
    return !entries.some(isUnfinished)
  }
  let isOver = false
  // The configuration in which a first search found something has its first round at once, which confirms and shows the finding.
  for await (const first of searchSuites(pool, planned, saved, stop, progress.start)) {
    firstOutcomes.set(first.suite, first)
    const leading = entries.filter(({ target }) => target === first.leader)
    isOver = leading.length > 0 && (await giveRound(leading))
    if (isOver) break
  }
  const ordered = inOrderOfRounds(entries)
  isOver ||= await giveRound(ordered.filter(({ result }) => result === undefined))
  while (!isOver) isOver = await giveRound(ordered.filter(isUnfinished))
  const outcomes = entries.map(({ target, result }) =>
    result === undefined
      ? unstartedOutcome(target)
      : result.isFinished
        ? result.outcome
        : withFacts(result.outcome, BAIL),
  )
  const failed = outcomes.findIndex(({ error }) => error !== undefined)
  const hasViolation = ({ target, counterexamples, verdict, error }: TargetOutcome, position: number): boolean =>
    (position <= failed || countsTowardsVerdict(target, checkPlan)) &&
    (counterexamples.size > 0 || (error === undefined && verdict === 'invalid'))
  if (failed >= 0 && checkPlan.checkFiles === undefined && !outcomes.some(hasViolation)) throw outcomes[failed]!.error
  return outcomes.map((outcome, i) => updateAfterCheck(outcome, saved.get(planned[i]!.target) ?? []))
}

/** A general configuration is the likeliest to show a bug that the first search does not look for, so it goes first. */
function inOrderOfRounds(items: readonly Entry[]): Entry[] {
  const isFirst = ({ target }: Entry): boolean => target.caughtBy === null && isGeneral(target)
  return [...items.filter(isFirst), ...items.filter((each) => !isFirst(each))]
}

const errorNotice = ({ target, error }: TargetOutcome): string =>
  `${target.name} (${configName(target)}) ended with an error, and the check continues with the others: ${error!.message.split('\n')[0]}`

interface Entry {
  readonly target: Target
  readonly queue: ViolationQueue
  readonly nextRound: (share?: SamplingPlan, hasModelFailed?: boolean) => Promise<RoundResult>
  /** Its budgets for the next round, if it shares them. */
  share?: SamplingPlan | undefined
  /** Whether another configuration of its model broke a promise in an earlier round. */
  hasModelFailed?: boolean
  /** Of the last round that was accepted. */
  result?: RoundResult
}

const showsViolation = ({ target, result }: Entry, { suite }: Target, property: string): boolean =>
  target.suite === suite &&
  result?.outcome.counterexamples.has(property) === true &&
  hasUnexpectedViolation(result.outcome.properties.filter(({ name }) => name === property))

const breaksContractOf = ({ suite }: Target, { target, result }: Entry): boolean =>
  target.suite === suite && target.caughtBy === null && breaksContract(result?.outcome.properties ?? [])

const isUnfinished = ({ result }: Entry): boolean => result?.isFinished !== true

/** An unused share goes to the other configurations of its file. This happens only between rounds, so it is deterministic. */
function redivideBudgets({ groups }: CheckPlan, entries: readonly Entry[]): void {
  const holders = entries.filter(({ result }) => result?.leavesShare !== true)
  for (const { targets, shareOf } of groups) {
    const sharing = holders.filter(({ target }) => target.caughtBy === null && targets.includes(target))
    const configs = sharing.map(({ target }) => target)
    for (const entry of sharing) entry.share = shareOf?.(entry.target, configs)
  }
}

/**
 * Marks the configurations whose model has broken its contract in another configuration. They get less work, because
 * the user will change the model next, and their results will then be out of date.
 */
function markFailedModels({ groups }: CheckPlan, entries: readonly Entry[]): void {
  for (const { targets } of groups) {
    const configs = entries.filter(({ target }) => target.caughtBy === null && targets.includes(target))
    const failed = configs.filter(({ result }) => result !== undefined && breaksContract(result.outcome.properties))
    for (const entry of configs)
      entry.hasModelFailed = failed.some((other) => other !== entry && other.target.suite === entry.target.suite)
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
  onViolations: (violations: ViolationsSoFar) => void = () => {},
): Promise<boolean> {
  const results: Promise<RoundResult>[] = []
  let isOver = false
  const startNext = (): void => {
    const entry = entries[results.length]
    if (isOver || entry === undefined) return
    const result = entry.nextRound(entry.share, entry.hasModelFailed)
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
      entry.result = await entry.queue.releaseDuring(results[i]!, onViolations)
      if (endsCheck(entry.result)) return true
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

  /** Reports that nothing is done yet, so that a display can show the phase before the first run. */
  readonly start = (): void => this.#update({})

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
