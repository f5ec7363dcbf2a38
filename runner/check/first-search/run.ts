/**
 * Requests the first search of each suite (see `explore/random/first/`). Without it, every configuration would go through all of
 * its phases before the next one began, and a bug that shows only in a late configuration would wait for the proofs of the others.
 */
import type { FirstSearchResult } from '../../../explore/random/first/index.js'
import type { PathStep } from '../../../explore/random/guided/index.js'
import { modelKind } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { hasFileToCopy } from '../../loading/fresh-copy.js'
import { isGeneral, type Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import { logVerbose } from '../../platform/verbose.js'
import { awaitJob, type JobRunner, SHRINK_GRACE } from '../../workers/deadline.js'
import { mayHaveBug } from '../beyond/policy.js'
import { PHASE_BUDGETS } from '../budgets.js'
import { decisiveAmong } from '../goal.js'
import { promisedProperties } from '../phases/runs.js'
import { configurationsBySuite, type PlannedTarget } from '../planned-targets.js'
import type { ProgressCounter } from '../progress-counter.js'

export interface FirstOutcome {
  readonly suite: Suite
  /** The runs that it found, by target. They are not confirmed yet. */
  readonly findings: ReadonlyMap<Target, readonly (readonly PathStep[])[]>
  /** The target of the finding that ended the search. */
  readonly leader: Target | undefined
  readonly end: FirstSearchResult['end']
}

/** The work grows with the number of configurations, up to the plan's limit. This is about what a quick guided search of one costs. */
const WORK_PER_CONFIGURATION = 8_000
/** The first search makes most of its findings within this much work. The first worlds then find more for their cost than its rest does. */
const WORK_BEFORE_PAUSE = 20_000

/**
 * Yields the outcomes in the order of the suites. A further search starts only when the caller asks for the next outcome, so a
 * worker is free to show a finding at once. The search of a suite in `pausing` may pause, and a later call then resumes it.
 */
export async function* searchSuites(
  { pool, stop, progress }: JobRunner & { readonly progress: ProgressCounter },
  planned: readonly PlannedTarget[],
  pausing: readonly Suite[],
): AsyncGenerator<FirstOutcome> {
  const waiting = configurationsBySuite(planned).filter(getsFirstSearch)
  const running: Promise<FirstOutcome | undefined>[] = []
  while (waiting.length + running.length > 0) {
    for (const configurations of waiting.splice(0, pool.size - running.length)) {
      const pauseAt = pausing.includes(configurations[0]!.target.suite) ? WORK_BEFORE_PAUSE : undefined
      running.push(searchSuite({ pool, stop }, configurations, pauseAt))
      progress.start()
    }
    const outcome = await running.shift()
    if (outcome !== undefined) yield outcome
  }
}

/** A single configuration waits for no other. */
const getsFirstSearch = (configurations: readonly PlannedTarget[]): boolean =>
  configurations.length > 1 &&
  configurations.every(({ plan }) => plan.firstSearchWork !== undefined) &&
  configurations.some(({ target }) => canBeSearchedFirst(target))

function canBeSearchedFirst(target: Target): boolean {
  const { protocol, reference } = target
  // The rollouts schedule messages, and count on handlers that are cheap to call.
  const isPureProtocol = modelKind(protocol).hasNetwork && protocol.definition.runtime === undefined
  return isPureProtocol && hasFileToCopy(reference) && mayHaveBug(target)
}

/** Resolves with `undefined` if there was no search. The check then goes on as if none had been planned. */
async function searchSuite(
  { pool, stop }: JobRunner,
  planned: readonly PlannedTarget[],
  pauseAt: number | undefined,
): Promise<FirstOutcome | undefined> {
  const { target, plan } = planned[0]!
  if (stop.reason() !== undefined) return undefined
  const work = Math.min(plan.firstSearchWork!, WORK_PER_CONFIGURATION * planned.length)
  const announce = (done: number): void => reportPhase({ name: `first search of ${target.name}`, done, total: work })
  const configurations = planned.map(({ target: each, plan: { faults } }) => ({
    target: wireTarget({ ...each, properties: promisedProperties({ target: each }), copy: 'kept' }, faults),
    isGeneral: isGeneral(each),
  }))
  const until = [...new Set(planned.flatMap((each) => decisiveAmong(plan.goal, each.target)))]
  const pastLemma = plan.goal.stopsAt === 'violation' && { workPastLemma: PHASE_BUDGETS.pastLemma.default }
  const request = { seed: plan.seed, depth: plan.depth, work, until, ...pastLemma }
  announce(0)
  // The phases that follow load the same model, and report whatever is wrong with it.
  const job = pool.run({ type: 'firstSearch', configurations, request, pauseAt }, announce).catch((error: unknown) => {
    logVerbose(() => `no first search of ${target.name}: ${error}`)
    return null
  })
  const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
  if (!('answer' in result) || result.answer === null) return undefined
  const { end, work: spent } = result.answer
  logVerbose(() => `the first search of ${target.name} ended as ${end} after ${spent} units of work`)
  const found = result.answer.findings.map(({ index, path }) => ({ target: planned[index]!.target, path }))
  const findings = new Map<Target, (readonly PathStep[])[]>()
  for (const each of found) findings.getOrInsertComputed(each.target, () => []).push(each.path)
  return { suite: target.suite, findings, leader: end === 'found' ? found.at(-1)!.target : undefined, end }
}
