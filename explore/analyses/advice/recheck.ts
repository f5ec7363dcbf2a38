/**
 * Rechecks one remedy. It passes if it keeps the scenario, no violation is found, the system still makes progress, and the
 * same effort would have found the original violation.
 */
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { type AnyView, ModelError, System, type SystemOptions, toJson } from '../../../kernel/index.js'
import { type Expectation, expectationIn, nameOfConfig, requiredOutcome } from '../../../properties/internal.js'
import { type AnyProperty, propertiesFor, type Suite, sometimes } from '../../../properties/kinds/index.js'
import { lastTickOf, propertyTitle, systemOf, type Trace } from '../../../traces/index.js'
import { searchPastDeadlines } from '../../bounded/index.js'
import type { PropertyVerdict } from '../../judging/results.js'
import { diffConfig, isSameValue } from '../../vary/config-patches.js'
import { findScenarioChange } from '../rechecks/scenario.js'
import { TRIAL_BATCH_RUNS, Trial, trialConditionsOf } from '../rechecks/trial.js'
import { DEFAULT_RECHECK, type RecheckBudget } from './effort.js'
import type { ConfigPatch, RecheckBound, RejectedRemedy, RemedyRejection, VerifiedRemedy } from './result.js'

export interface FailingScenario extends SystemOptions {
  readonly config: string | object
}

interface RecheckOptions {
  /** Default: `DEFAULT_RECHECK`. */
  readonly budget?: RecheckBudget | undefined
  readonly shouldStop?: () => boolean
}

/** A remedy gets at least this multiple of the runs, or states, that it took to find the violation. */
const RUNS_MARGIN = 10
const STATES_MARGIN = 4
/** Runs after which a violation or a reachability guard counts as out of reach for sampling. */
const RUNS_PATIENCE = 5_000

/** The steps of the random runs around the deadlines of a patched configuration. */
const LATER_STEPS = 10_000

const VIOLATED: RemedyRejection = { outcome: 'violated', reason: 'still violated' }

export class Rechecker {
  readonly config: object
  readonly budget: RecheckBudget
  /** Built without budget overrides, which would hide a patch's change to the faults. */
  readonly #system: System
  readonly #progress: readonly AnyProperty[]
  readonly #trials = new Map<string, Trial>()

  /** `violated` lists every property that will be passed to `recheck`. */
  constructor(
    readonly suite: Suite,
    readonly scenario: FailingScenario,
    readonly violated: readonly AnyProperty[],
    readonly options: RecheckOptions = {},
  ) {
    this.#system = new System(suite.protocol, { config: scenario.config })
    this.config = this.#system.cluster.config
    this.budget = options.budget ?? DEFAULT_RECHECK
    this.#progress = buildProgressGuards(this.#system)
  }

  /** Builds the patched configuration, and rejects it if it changes the scenario. Throws `ModelError` if it is invalid. */
  apply(remedy: object): { readonly patch: ConfigPatch; readonly cluster: System['cluster'] } | RejectedRemedy {
    const { cluster } = new System(this.suite.protocol, { config: this.#patch(remedy) })
    const patch = diffConfig(this.config, cluster.config)
    const changed = findScenarioChange(this.#system.cluster, cluster)
    return changed === undefined
      ? { patch, cluster }
      : { patch, outcome: 'changes-scenario', reason: `it changes ${changed}` }
  }

  /** Throws `RecheckStopped`. */
  recheck(property: AnyProperty, trace: Trace, remedy: object): VerifiedRemedy | RejectedRemedy {
    try {
      const applied = this.apply(remedy)
      if ('outcome' in applied) return applied
      const { patch, cluster } = applied
      if (property.appliesTo?.(cluster.config) === false)
        return { patch, outcome: 'inconclusive', reason: 'the property does not apply there' }
      const config = cluster.configName ?? cluster.config
      const [before, after] = [this.#trial(this.scenario, trace), this.#trial({ ...this.scenario, config }, trace)]
      const bound = this.#findBound(property, trace, remedy, before, after)
      if ('outcome' in bound) return { patch, ...bound }
      if (this.#failsLater(property, trace, config)) return { patch, ...VIOLATED }
      const holding = propertiesFor(this.suite, this.scenario.config).filter(
        (each) => each !== property && this.#expectation(each, this.scenario.config) === 'holds',
      )
      const guards = holding.filter((each) => isReachability(each) && this.#expectation(each, config) === 'holds')
      const patience = Math.max(RUNS_MARGIN * TRIAL_BATCH_RUNS, this.#affordable(after, RUNS_PATIENCE))
      const lost = [...this.#progress, ...guards].find(
        (guard) => isHitEarly(before, guard) && after.findRun(guard, patience) === undefined,
      )
      if (lost !== undefined)
        return { patch, outcome: 'vacuous', reason: `vacuous, '${propertyTitle(lost)}' is no longer reached` }
      const kept = holding.filter((each) => !isReachability(each) && !isHitEarly(before, each))
      const broken = kept.filter((each) => this.#isBroken(each, config, after))
      const atRisk = kept.filter((each) => !broken.includes(each) && this.#expectation(each, config) === 'refuted')
      const costs = { breaks: broken.map(({ name }) => name), mayBreak: atRisk.map(({ name }) => name) }
      return { patch, config: toJson(config) as string | ConfigPatch, bound, ...costs }
    } catch (error) {
      if (!(error instanceof ModelError)) throw error
      return { patch: diffConfig(this.config, remedy), outcome: 'invalid', reason: error.message }
    }
  }

  /** Whether the suite itself declares the property refuted in the patched configuration. */
  isDeclaredRefuted(property: AnyProperty, remedy: object): boolean {
    return this.expectationWith(property, remedy) === 'refuted'
  }

  /** What the suite expects in the patched configuration, or `undefined` if it says nothing, or the patch is invalid. */
  expectationWith(property: AnyProperty, remedy: object): Expectation | undefined {
    try {
      return this.#expectation(property, this.#patch(remedy))
    } catch (error) {
      if (error instanceof ModelError) return undefined
      throw error
    }
  }

  #findBound(
    property: AnyProperty,
    trace: Trace,
    remedy: object,
    before: Trial,
    after: Trial,
  ): RecheckBound | RemedyRejection {
    const { usual, confirming, statesMax } = this.budget
    const isPredicted =
      this.#expectation(property, this.scenario.config) === 'refuted' &&
      this.#expectation(property, this.#patch(remedy)) === 'holds'
    const { runs: runsMin, states: statesMin } = isPredicted ? confirming : usual
    const isDoubtful = this.isDeclaredRefuted(property, remedy)
    const firstRuns = isDoubtful ? this.#affordable(after, RUNS_PATIENCE) : TRIAL_BATCH_RUNS
    const searchedStates = trace.origin.run === null ? (trace.searched?.states ?? 0) : 0
    const states = Math.max(statesMin, Math.min(statesMax, STATES_MARGIN * searchedStates))
    const { isViolated, searched } = after.recheck(property, { runs: firstRuns, limits: { states } })
    if (isViolated) return VIOLATED
    const { verdict, bound } = searched!
    if (bound.complete || verdict.cause === 'no-progress') return rejectUnlessValid(verdict) ?? bound
    if (isDoubtful) return { outcome: 'inconclusive', reason: 'the suite declares the property refuted there too' }
    if (isLiveness(property)) {
      const isShallow = bound.steps <= trace.steps.length
      const last = isShallow ? after.search(property, { states: statesMax }) : { verdict, bound }
      const coversLasso = last.bound.complete || last.bound.steps > trace.steps.length
      return rejectUnlessValid(last.verdict) ?? (coversLasso ? last.bound : tooShallowRejection(trace))
    }

    // Control experiment: random runs count as evidence only if they find the violation without the patch.
    const control = before.findRun(property, this.#affordable(before, RUNS_PATIENCE))
    const needed = RUNS_MARGIN * ((control ?? 0) + 1)
    const due = Math.max(this.#affordable(after, runsMin), Math.ceil(needed / TRIAL_BATCH_RUNS) * TRIAL_BATCH_RUNS)
    if (after.findRun(property, due) !== undefined) return VIOLATED
    const runs = Math.min(due, after.findings.runs)
    if (runs < needed) return { outcome: 'inconclusive', reason: 'its runs are too slow to make enough of them' }
    const sampled = {
      ...bound,
      sampled: { runs, depth: after.options.depth, ...(control === undefined ? {} : { unpatchedFailsAt: control }) },
    }
    const afterRuns = after.sampledVerdict(property)
    if (control !== undefined || afterRuns.cause === 'no-progress') return rejectUnlessValid(afterRuns) ?? sampled

    const depth = trace.steps.length
    const { config, budgets: faults, workload, isWorkloadReplaced } = systemOf(trace, this.suite.protocol).cluster
    if (!isWorkloadReplaced && isSameValue(config, this.config) && bound.steps >= depth)
      return rejectUnlessValid(verdict) ?? sampled
    const reduced = {
      config: { ...config, ...remedy },
      faults,
      ...(isWorkloadReplaced ? { workload: workload! } : {}),
    }
    const deep = this.#trial(reduced, trace).search(property, { depth, states: statesMax })
    const isDeepEnough = deep.bound.complete || deep.bound.steps >= depth
    return (
      rejectUnlessValid(deep.verdict) ??
      (isDeepEnough ? { ...sampled, counterexampleSteps: depth } : tooShallowRejection(trace))
    )
  }

  /** A remedy for a violation beyond the horizon may only have moved its deadline. */
  #failsLater(property: AnyProperty, trace: Trace, config: string | object): boolean {
    if ((lastTickOf(trace) ?? 0) <= (this.#system.cluster.declaredHorizon ?? Infinity)) return false
    const { shouldStop = () => false } = this.options
    const effort = { states: this.budget.usual.states, steps: LATER_STEPS, seed: trace.origin.seed ?? 1 }
    const options = { ...effort, until: [property.name], modelFile: null, shouldStop }
    return (
      searchPastDeadlines(this.suite.protocol, [property], { ...this.scenario, config }, options).witnesses.length > 0
    )
  }

  /** Whether a violation is observed with the patch. One that the suite predicts gets more runs. */
  #isBroken(property: AnyProperty, config: string | object, after: Trial): boolean {
    if (this.#expectation(property, config) !== 'refuted') return isHitEarly(after, property)
    const { runs, states } = this.budget.confirming
    if (isLiveness(property)) return after.search(property, { states }).verdict.verdict === 'invalid'
    return after.findRun(property, this.#affordable(after, runs)) !== undefined
  }

  /** As many of these runs as the budget of steps allows, in whole batches. */
  #affordable(trial: Trial, runs: number): number {
    const batches = Math.max(1, Math.floor(this.budget.steps / Math.max(1, trial.firstBatchSteps())))
    return Math.min(runs, batches * TRIAL_BATCH_RUNS)
  }

  /** Prefers a named configuration, which may have optional fields that the first configuration lacks. */
  #patch(remedy: object): string | object {
    const { protocol } = this.suite
    const patched = { ...this.config, ...remedy }
    const named = Object.entries(protocol.definition.configs).find(([, config]) => isSameValue(config, patched))
    return named?.[0] ?? nameOfConfig(protocol, patched) ?? patched
  }

  #expectation(property: AnyProperty, config: string | object): Expectation | undefined {
    const applies = propertiesFor(this.suite, config).includes(property)
    return applies ? (requiredOutcome(expectationIn(this.suite, property, config)) ?? undefined) : undefined
  }

  #trial(given: FailingScenario, trace: Trace): Trial {
    const { system, seed, depth } = trialConditionsOf(trace, given, this.#system.cluster.declaredHorizon ?? 0)
    const key = JSON.stringify([system, seed, depth])
    const known = this.#trials.get(key)
    if (known !== undefined) return known
    const { suite, violated, options } = this
    const applicable = propertiesFor(suite, system.config)
    // A list of names in `only` says where to check a property, not where it can be evaluated.
    const wanted = violated.filter((each) => each.appliesTo === undefined || applicable.includes(each))
    const properties = [...new Set([...applicable, ...wanted, ...this.#progress])]
    const watched = applicable.filter((each) => this.#expectation(each, system.config) === 'refuted')
    const { shouldStop = () => false } = options
    const trial = new Trial(suite.protocol, properties, { system, seed, depth, wanted, watched, shouldStop })
    this.#trials.set(key, trial)
    return trial
  }
}

const isHitEarly = (trial: Trial, property: AnyProperty): boolean =>
  trial.findRun(property, TRIAL_BATCH_RUNS) !== undefined

const tooShallowRejection = ({ steps }: Trace): RemedyRejection => ({
  outcome: 'inconclusive',
  reason: `the search did not reach the ${steps.length} steps of the counterexample`,
})

function rejectUnlessValid({ verdict, cause, reason = '' }: PropertyVerdict): RemedyRejection | undefined {
  if (verdict === 'valid') return undefined
  if (verdict === 'invalid') return VIOLATED
  return { outcome: cause === 'vacuous' ? 'vacuous' : 'inconclusive', reason }
}

/** One `sometimes` per operation exposes a vacuous remedy: a system that refuses every read never returns a stale one. */
function buildProgressGuards({ cluster: { clients } }: System): AnyProperty[] {
  const operations = clients
    .flat()
    .flatMap(({ options }) => options.filter(({ f }, i) => options.findIndex((each) => each.f === f) === i))
  return operations.map(({ id, f, client, position }) =>
    sometimes<AnyView>(`${f} ${id} succeeds`, ({ history }) => {
      // After an `info`, a client continues as process + number of clients. Histories list `info` events last.
      const own = history.filter(({ process }) => process % clients.length === client)
      const invocations = own.flatMap(({ type }, index) => (type === 'invoke' ? [index] : []))
      const invoked = invocations[position]
      return invoked !== undefined && own[invoked]!.f === f && own[invoked + 1]?.type === 'ok'
    }),
  )
}
