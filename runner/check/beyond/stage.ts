/** Gives the generated worlds and the raised bounds of a check their turns, as `policy.ts` orders them. */
import type { AnyProperty, Suite } from '../../../properties/kinds/index.js'
import { expected } from '../../loading/targets.js'
import { withAssumptionsTried } from '../assuming/beyond-trial.js'
import { isMisjudged } from '../direct-runs.js'
import { breaksContract, endsCheck, type Goal, hasUnexpectedViolation } from '../goal.js'
import { hasMixedWorkload } from '../mixed-workload.js'
import type { CheckPlan } from '../plan.js'
import { configurationsBySuite, type PlannedTarget } from '../planned-targets.js'
import type { TargetOutcome } from '../target-outcome.js'
import { type FurtherSearch, hasChangedAnswer, isStall, type WorldContext } from '../worlds/findings.js'
import type { WorldsPlan } from '../worlds/plan.js'
import { BoundsSearch } from '../worlds/raised-search.js'
import { WorldSearch } from '../worlds/search.js'
import { BEYOND, type StageTurn } from './policy.js'

/** Whether the property cannot pass in this configuration, and no failure of it elsewhere would be reliable. */
const isDistrusted = (outcome: TargetOutcome, property: AnyProperty): boolean =>
  (isMisjudged(outcome.direct, property) || hasChangedAnswer(outcome, property)) &&
  expected(outcome.target, property) === 'holds'

/** Whether the outcome only has stalls of properties that `others` show to stall or to be violated, so that it adds nothing. */
const isKnownStall = ({ target, properties, error }: TargetOutcome, others: readonly TargetOutcome[]): boolean => {
  const own = others.filter((each) => each.target.suite === target.suite && each.target.caughtBy === null)
  const failed = own
    .flatMap((each) => each.properties)
    .filter((each) => isStall(each) || hasUnexpectedViolation([each]))
  const known = failed.filter(({ expected }) => expected === 'holds').map(({ name }) => name)
  return error === undefined && properties.every((each) => isStall(each) && known.includes(each.name))
}

export class BeyondScope {
  readonly searches: readonly FurtherSearch[]
  /** The suites whose first search pauses for worlds. That is of use only if a failure would end their check. */
  readonly pausing: readonly Suite[]
  readonly #goal: Goal
  readonly #context: WorldContext
  readonly #plan: WorldsPlan | undefined
  readonly #raisable: readonly PlannedTarget[]

  constructor({ worlds: plan, sampling }: CheckPlan, planned: readonly PlannedTarget[], context: WorldContext) {
    const raisable = plan === undefined ? [] : planned.filter(({ target }) => BEYOND.raisedBounds.appliesTo(target))
    const worlds = plan?.suites.map((configs) => new WorldSearch(configs, plan, context)) ?? []
    const bounds = configurationsBySuite(raisable).map((configs) => new BoundsSearch(configs, plan!, context))
    this.searches = [...worlds, ...bounds]
    this.pausing = sampling.goal.stopsAt === 'limits' ? [] : worlds.map(({ firstConfig }) => firstConfig.suite)
    this.#goal = sampling.goal
    this.#context = context
    this.#plan = plan
    this.#raisable = raisable
  }

  /**
   * `named` are the outcomes of the check's own targets so far. Only a suite that would pass is searched, or one that violates nothing
   * but lemmas. If `suites` are given, the others wait.
   */
  async take(turn: StageTurn, named: readonly TargetOutcome[], suites?: readonly Suite[]): Promise<void> {
    for (const search of this.searches) {
      const { policy, firstConfig, findings } = search
      if (!policy.turns.includes(turn) || suites?.includes(firstConfig.suite) === false) continue
      const all = [...named, ...this.searches.flatMap((each) => each.findings.failure ?? [])]
      if (all.some(({ properties }) => endsCheck(this.#goal, properties))) return
      const own = all.filter(({ target }) => target.suite === firstConfig.suite && target.caughtBy === null)
      if (own.some(({ properties, error }) => error !== undefined || breaksContract(properties))) continue
      if (own.some(({ properties }) => hasUnexpectedViolation(properties))) findings.stopCheckingLemmas()
      const further = this.searches.flatMap(
        (each) => (each.firstConfig.suite === firstConfig.suite && each.findings.reported) || [],
      )
      // Raised bounds have no watchdog, so they must not run the code that never ended in a world.
      if (further.some(({ world }) => world?.isUnfinished)) continue
      for (const outcome of [...own, ...further])
        findings.stopChecking(findings.stillChecked.filter((property) => isDistrusted(outcome, property)))
      await search.take(turn, own)
    }
  }

  /** Returns the checks that did not pass, after the trial of the assumptions that would rule them out. */
  async results(outcomes: readonly TargetOutcome[]): Promise<TargetOutcome[]> {
    const finished = { plan: this.#plan!, raisable: this.#raisable, outcomes }
    const results: TargetOutcome[] = []
    for (const { findings } of this.searches)
      if (findings.reported !== undefined && !this.#addsNothing(findings.reported, [...outcomes, ...results]))
        results.push(await withAssumptionsTried(findings.reported, finished, this.#context))
    return results
  }

  /** Beside a failure that counts, one with a mixed workload would only advise an option that the design fails with too. */
  #addsNothing(result: TargetOutcome, others: readonly TargetOutcome[]): boolean {
    const failures = [...others, ...this.searches.flatMap(({ findings }) => findings.failure ?? [])].filter(
      ({ target, properties }) =>
        target.suite === result.target.suite && target.caughtBy === null && breaksContract(properties),
    )
    return isKnownStall(result, others) || (hasMixedWorkload(result.target) && failures.length > 0)
  }

  /** Adds what the searches did to the outcomes of the check's own targets. */
  addTo(named: readonly TargetOutcome[]): TargetOutcome[] {
    return named.map((outcome) => this.searches.reduce((each, search) => search.addTo(each), outcome))
  }
}
