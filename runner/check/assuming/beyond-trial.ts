/**
 * Applies the law for advice (`law.ts`) to a failure in a generated world, or with raised bounds. A trial repeats the search that
 * found the failure, with its seed and its limits, so a check that follows the advice makes the same runs.
 */
import { isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import type { Statements } from '../../loading/statements.js'
import type { Target } from '../../loading/targets.js'
import { breaksContract } from '../goal.js'
import { hasMixedWorkload } from '../mixed-workload.js'
import type { PlannedTarget } from '../planned-targets.js'
import type { TargetOutcome } from '../target-outcome.js'
import { settingsOf } from '../worlds/exceeded-sizes.js'
import type { FurtherSearch, WorldContext } from '../worlds/findings.js'
import type { WorldsPlan } from '../worlds/plan.js'
import { BoundsSearch } from '../worlds/raised-search.js'
import { WorldSearch } from '../worlds/search.js'
import { type Need, type TrialAnswer, tryStatements } from './law.js'
import { needsOfDeadlock, needsOfRun, needsOfWorld } from './needs.js'
import { asTraceOfModel, changesRuns, inSuite, targetAssuming } from './trial-targets.js'
import { adviceToState, GIVING_UP_ADVICE, worldsOptionWith } from './wording.js'

/** The work of the check that found the failure. */
export interface FinishedSearch {
  readonly plan: WorldsPlan
  /** The configurations whose bounds may be raised, and their outcomes. */
  readonly raisable: readonly PlannedTarget[]
  readonly outcomes: readonly TargetOutcome[]
}

/** A search of worlds that finds nothing costs seconds. */
const REFINED_SEARCHES_MAX = 6

/** Returns the failure with its advice, or else the failure that survives that advice. */
export async function withAssumptionsTried(
  failure: TargetOutcome,
  finished: FinishedSearch,
  context: WorldContext,
): Promise<TargetOutcome> {
  const { target } = failure
  if (hasMixedWorkload(target)) return failure
  let lastFailure = failure
  let searches = 0
  const search = async (statements: Statements): Promise<TrialAnswer<TargetOutcome>> => {
    searches++
    const found = await repeatSearch(failure, statements, finished, context)
    if (context.stop.reason() !== undefined) return 'undecided'
    // A doubt about a workload is another matter, and gets its own advice.
    if (found === undefined || hasMixedWorkload(found.target)) return 'no failure'
    lastFailure = inModelOf(target, found, statements)
    return lastFailure
  }
  const { statements, survivor } = await tryStatements(failure, {
    needsOf,
    search,
    mayRefine: () => searches < REFINED_SEARCHES_MAX,
  })
  // A survivor that only leaves the verdict unknown must not take the place of a violation.
  if (survivor !== undefined) return severityOf(survivor) >= severityOf(failure) ? survivor : failure
  if (statements === undefined) return failure
  const advice = [
    ...(givesUp(failure, statements) ? [GIVING_UP_ADVICE] : []),
    ...adviceToState(target, statements, settingsOf(statements.related ? lastFailure : failure)),
  ]
  const { limits, related } = statements
  const option = limits !== undefined && related === undefined && { option: worldsOptionWith(target, limits) }
  return { ...failure, world: { ...failure.world!, advice, ...option } }
}

/** The cause of a failure that was not confirmed is seldom the size of its world. */
function needsOf(failure: TargetOutcome): Need[] {
  const [trace] = failure.counterexamples.values()
  if (trace === undefined) return failure.error === undefined ? [] : needsOfWorld(failure)
  return [...needsOfRun(failure.target, trace), ...needsOfWorld(failure), ...needsOfDeadlock(failure.target, trace)]
}

const severityOf = ({ properties, counterexamples, error }: TargetOutcome): number =>
  breaksContract(properties) || error !== undefined ? 2 : Math.min(1, counterexamples.size)

const givesUp = ({ counterexamples }: TargetOutcome, { limits }: Statements): boolean =>
  limits?.bounds !== undefined && counterexamples.values().some(({ property }) => isQuiescenceProperty(property))

async function repeatSearch(
  failure: TargetOutcome,
  statements: Statements,
  { plan, raisable, outcomes }: FinishedSearch,
  context: WorldContext,
): Promise<TargetOutcome | undefined> {
  const { suite, raised } = failure.target
  const assuming = (target: Target): Target => targetAssuming(target, statements)
  const run = async (search: FurtherSearch, named: readonly TargetOutcome[]): Promise<TargetOutcome | undefined> => {
    if (!failure.properties.some(({ lemma }) => lemma)) search.findings.stopCheckingLemmas()
    await search.take('second round', named)
    return search.findings.reported
  }
  if (raised === undefined) {
    const configs = plan.suites.find(([first]) => first!.suite === suite)!
    return run(new WorldSearch(configs.map(assuming), plan, context), [])
  }
  const own = raisable.filter(({ target }) => target.suite === suite)
  const configs = own.map((each) => ({ ...each, target: assuming(each.target) }))
  const named = own.flatMap(({ target }, i) =>
    outcomes
      .filter((outcome) => outcome.target === target)
      .map((outcome) => ({ ...outcome, target: configs[i]!.target })),
  )
  return run(new BoundsSearch(configs, plan, context), named)
}

/** Makes a failure of a trial one of the model as it is written. */
function inModelOf({ suite, reference }: Target, found: TargetOutcome, statements: Statements): TargetOutcome {
  const outcome = { ...found, target: inSuite(found.target, suite, reference) }
  if (!changesRuns(statements)) return outcome
  const counterexamples = new Map([...found.counterexamples].map(([name, trace]) => [name, asTraceOfModel(trace)]))
  return { ...outcome, counterexamples, world: { ...found.world!, path: undefined } }
}
