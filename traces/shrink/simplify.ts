/**
 * Shrinks a run's scenario, largest steps first: the configuration, then clients and operations, then values. A smaller
 * scenario is accepted if the run, replayed in it, still fails.
 */
import { Run, type System } from '../../kernel/index.js'
import { continueWith, type LabelledEvent, labelsOf, type Matching } from '../follow/index.js'
import { ShrinkBudget } from './budget.js'
import { failingWithout } from './needs.js'
import {
  type JsonWorkload,
  type OperationFreedom,
  type Scenario,
  type ScenarioCandidate,
  translateLabels,
  withOtherClients,
  withoutOperation,
  withoutUnusedOperations,
  withSmallerConfigs,
  withSmallerValue,
} from './scenario.js'
import { type FailsAt, type ShrinkOptions, shrinkRun, untilFailure } from './shrink.js'
import { renamedScenarios } from './symmetry.js'

export interface FailingSystem {
  readonly system: System
  readonly failsAt: FailsAt
}

export interface ScenarioChanges {
  /** Builds the system for a scenario, or returns `undefined` if the scenario is inconsistent. */
  readonly systemFor: (scenario: Scenario) => FailingSystem | undefined
  /** Returns slightly smaller configurations with the same expectation for the property. */
  readonly simplerConfigs: (config: object) => readonly object[]
  readonly operations: OperationFreedom
}

export interface Simplified {
  readonly failing: FailingSystem
  readonly run: Run
  /** Whether this very run was checked to have no removable event. False if shrinking stopped early. */
  readonly isMinimal: boolean
}

type BudgetedOptions = ShrinkOptions & { readonly budget: ShrinkBudget }

/** Maximum number of scenarios tried. Each needs a new system with cold caches. */
const SCENARIOS_MAX = 400
const LONG_RUN_STEPS = 25
const MATCHINGS: readonly Matching[] = ['same', 'content', 'oldest', 'newest']

/** Shrinks a failing run, then alternates between shrinking its scenario and the run. Deterministic. */
export function shrinkWithScenario(
  found: Run,
  failing: FailingSystem,
  scenarioChanges: ScenarioChanges,
  given: ShrinkOptions = {},
): Simplified {
  const options = { budget: new ShrinkBudget(), ...given }
  const search = new ScenarioSearch({ failing, run: found, isMinimal: false }, scenarioChanges, options)
  search.dropOperationsIfLong()
  search.shrink()
  while (search.best.isMinimal && search.simplify()) search.shrink()
  return verifyMinimal(search.best, options)
}

/** Verifies that every event is necessary, and shrinks further if the earlier passes missed one. */
function verifyMinimal({ failing, run, isMinimal }: Simplified, options: ShrinkOptions): Simplified {
  if (!isMinimal) return { failing, run, isMinimal }
  const shorter = failingWithout(run, failing.failsAt, options)
  if (!shorter) return { failing, run, isMinimal: false }
  const failingRun = shorter.find((candidate) => candidate !== null)
  return failingRun
    ? verifyMinimal({ failing, ...shrinkRun(failingRun, failing.failsAt, options) }, options)
    : { failing, run, isMinimal }
}

class ScenarioSearch {
  #scenariosTried = 0
  /** The original workload, from which smaller values are drawn. */
  readonly #pool: JsonWorkload

  constructor(
    public best: Simplified,
    readonly scenarioChanges: ScenarioChanges,
    readonly options: BudgetedOptions,
  ) {
    this.#pool = best.failing.system.cluster.workload ?? []
  }

  shrink(): void {
    const { failing, run } = this.best
    this.best = { failing, ...shrinkRun(run, failing.failsAt, this.options) }
  }

  /**
   * A run that must finish every operation stays long until some are dropped. The expensive passes grow with its length and with the
   * number of enabled events, so they wait for that.
   */
  dropOperationsIfLong(): void {
    const { failing, run } = this.best
    if (run.length <= LONG_RUN_STEPS || !['optional', 'independent'].includes(this.scenarioChanges.operations)) return
    const quick = shrinkRun(run, failing.failsAt, { ...this.options, isQuick: true })
    if (quick.run.length <= LONG_RUN_STEPS) return
    this.best = { failing, ...quick }
    this.#simplify()
  }

  /** Shrinks the scenario to a fixpoint. Returns whether it changed. */
  simplify(): boolean {
    const { system } = this.best.failing
    this.#simplify()
    return this.best.failing.system !== system
  }

  #simplify(): void {
    while (this.#acceptFirst(this.#smallerConfigs())) {}
    const { operations } = this.scenarioChanges
    if (operations === 'as they are') return
    // Removing an operation changes which others are invoked, so restart after each success.
    for (;;) {
      if (this.#acceptFirst(withoutUnusedOperations(...this.#current()))) continue
      if (operations === 'begun') return
      if (this.#acceptFirst(withoutOperation(...this.#current()))) continue
      if (operations === 'optional') return
      if (this.#acceptFirst(withOtherClients(...this.#current()))) continue
      if (this.#acceptFirst(withSmallerValue(...this.#current(), this.#pool))) continue
      if (!this.#acceptFirst(renamedScenarios(...this.#current()))) return
    }
  }

  #current(): [System, readonly LabelledEvent[]] {
    return [this.best.run.system, labelsOf(this.best.run)]
  }

  *#smallerConfigs(): IterableIterator<ScenarioCandidate> {
    const [system, labels] = this.#current()
    for (const scenario of withSmallerConfigs(system, this.scenarioChanges.simplerConfigs(system.cluster.config))) {
      const target = this.#systemFor(scenario)
      if (!target) continue
      for (const moved of translateLabels(target.system, system, labels)) yield { scenario, labels: moved }
    }
  }

  /** Accepts the first candidate that still fails. Returns `false` if there is none or the budget is spent. */
  #acceptFirst(candidates: Iterable<ScenarioCandidate>): boolean {
    for (const { scenario, labels } of candidates) {
      const { shouldStop, budget } = this.options
      if (shouldStop?.() || budget.isSpent('removal') || this.#scenariosTried >= SCENARIOS_MAX) return false
      const failing = this.#systemFor(scenario)
      const failingRun = failing && this.#replayFailing(failing, labels)
      if (!failingRun) continue
      // A long run is shrunk again only once its scenario has settled, which `shrinkWithScenario` always does.
      this.best =
        failingRun.length > LONG_RUN_STEPS
          ? { failing, run: failingRun, isMinimal: true }
          : { failing, ...shrinkRun(failingRun, failing.failsAt, { ...this.options, isQuick: true }) }
      return this.best.isMinimal
    }
    return false
  }

  /**
   * Replays the labels in another system and returns the run if it fails. It has at most as many steps and faults as
   * the labels.
   */
  #replayFailing(failing: FailingSystem, labels: readonly LabelledEvent[]): Run | undefined {
    for (const matching of MATCHINGS) {
      const candidate = continueWith(new Run(failing.system), labels, matching)
      this.options.budget.spendOn('removal', candidate)
      const failingRun = untilFailure(candidate, failing.failsAt)
      if (failingRun) return failingRun
    }
    return undefined
  }

  #systems = new Map<string, FailingSystem | undefined>()

  #systemFor(scenario: Scenario): FailingSystem | undefined {
    const key = JSON.stringify([scenario.config, scenario.workload])
    if (!this.#systems.has(key)) {
      this.#scenariosTried++
      this.#systems.set(key, this.scenarioChanges.systemFor(scenario))
    }
    return this.#systems.get(key)
  }
}
