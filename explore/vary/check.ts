/** Checks one generated scenario with random runs, and shrinks a failing one with fast-check. */

import { type BudgetName, prerequisitesOf } from '../../kernel/base/events/index.js'
import { stringifyThrown } from '../../kernel/base/index.js'
import { drawValues, findDraw } from '../../kernel/draws/index.js'
import type { DiagnosticReport } from '../../kernel/guards/index.js'
import { ModelError } from '../../kernel/index.js'
import { type Expectation, expectationIn, requiredOutcome } from '../../properties/internal.js'
import { type AnyProperty, isLiveness, propertiesFor } from '../../properties/kinds/index.js'
import { silentLists } from '../../properties/kinds/name-lists/index.js'
import { describeModelError } from '../../traces/index.js'
import type { Activity } from '../judging/coverage/activity.js'
import type { PropertyVerdict } from '../judging/results.js'
import { PropertyFindings } from '../random/sample/conclude.js'
import { Sampler } from '../random/sample/sampler.js'
import { factsOfUnexercised, Ledger, randomRuns, runPhasesOrThrow } from '../verdicts/ledger/index.js'
import { findUnexercised, type Unexercised } from '../verdicts/unexercised/index.js'
import type { Scheduler } from '../walks/schedulers/index.js'
import { type DrawnScenario, Scenarios } from './arbitrary.js'
import type { GeneratedScenario, ScenarioSpace } from './space.js'

/** Identifies a scenario and its runs. The result depends on nothing else. */
export interface ScenarioRequest {
  readonly seed: number
  /** The number of the scenario under the seed, from 0. */
  readonly index: number
  readonly runs: number
  readonly depth: number
}

export interface ScenarioResult extends DrawnScenario {
  readonly seed: number
  readonly runs: number
  readonly steps: number
  /** One verdict per applicable property. Empty if the scenario was rejected or the model threw. */
  readonly verdicts: readonly PropertyVerdict[]
  /** What the runs did, left out and assumed. Absent if there were no runs. */
  readonly activity?: Activity | undefined
  readonly unexercised?: readonly Unexercised[]
  readonly diagnostics?: DiagnosticReport
  readonly rejection?: string
  /** The error that the model or the suite threw in an accepted scenario. */
  readonly error?: string
  /** Why the scenario could not be checked, if it needs a tool that is not installed. */
  readonly missingTool?: string
}

export interface ShrunkScenario {
  readonly result: ScenarioResult
  readonly shrinks: number
}

/** A smaller scenario can make a violation rarer, so a shrink candidate gets this many times the runs. */
const SHRINK_RUNS_FACTOR = 3
const SHRINK_BATCH_RUNS = 50
/** Bounds the cost of shrinking, since every candidate that passes takes all its runs. */
const CANDIDATES_MAX = 400

export const isUnexpected = ({ verdict, expected }: PropertyVerdict): boolean =>
  verdict === 'invalid' && expected === 'holds'

export const hasFailed = ({ verdicts, error }: ScenarioResult): boolean =>
  error !== undefined || verdicts.some(isUnexpected)

/** Repeated scenarios get different schedules. */
const runSeed = ({ seed, index }: ScenarioRequest): number => (seed + index) | 0

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : stringifyThrown(error))

export class ScenarioChecker {
  readonly #scenarios: Scenarios

  constructor(
    private readonly space: ScenarioSpace,
    private readonly scheduler?: Scheduler,
  ) {
    this.#scenarios = new Scenarios(space)
  }

  /** Throws `ModelError` if an arbitrary, an expectation or a remedy of the suite throws during generation. */
  check(request: ScenarioRequest): ScenarioResult {
    const { seed, index } = request
    let drawn: DrawnScenario
    try {
      drawn = drawValues(this.#scenarios, { seed, start: index, count: 1 })[0]!
    } catch (error) {
      throw new ModelError(this.space.protocol.name, `cannot generate scenario ${index}: ${messageOf(error)}`)
    }
    return this.#sample(drawn, request, request.runs, () => true)
  }

  /**
   * Shrinks a scenario that violates `property`, or in which the model throws if `property` is undefined. A candidate
   * fails only if the property is still expected to hold in it. Returns `undefined` if stopped before the first check.
   */
  shrink(request: ScenarioRequest, property: string | undefined, shouldStop = () => false): ShrunkScenario | undefined {
    const longer = { ...request, runs: request.runs * SHRINK_RUNS_FACTOR }
    const isWanted = ({ name }: AnyProperty, expected: Expectation | null): boolean =>
      property === undefined || (name === property && expected === 'holds')
    const tried = new Set<string>()
    let smallest: ScenarioResult | undefined
    const fails = (drawn: DrawnScenario): boolean => {
      const key = JSON.stringify(drawn.scenario)
      if (tried.has(key) || tried.size >= CANDIDATES_MAX || shouldStop()) return false
      tried.add(key)
      const result = this.#sample(drawn, longer, SHRINK_BATCH_RUNS, isWanted)
      const isFailure = property === undefined ? result.error !== undefined : result.verdicts.some(isUnexpected)
      if (isFailure) smallest = result
      return isFailure
    }
    const shrunk = findDraw(this.#scenarios, { seed: request.seed, start: request.index, count: 1 }, fails)?.shrink(
      fails,
    )
    return shrunk && { result: smallest!, shrinks: shrunk.shrinks }
  }

  #sample(
    drawn: DrawnScenario,
    request: ScenarioRequest,
    batchRuns: number,
    isWanted: (property: AnyProperty, expected: Expectation | null) => boolean,
  ): ScenarioResult {
    const { scenario } = drawn
    const seed = runSeed(request)
    const empty = { ...drawn, seed, runs: 0, steps: 0, verdicts: [] }
    const rejection = this.space.rejectionOf(scenario)
    // A rejected configuration may hold functions, which cannot leave a worker thread.
    if (rejection !== undefined) return { ...empty, scenario: JSON.parse(JSON.stringify(scenario)), rejection }
    try {
      const expectations = new Map(this.#expectations(scenario).filter((entry) => isWanted(...entry)))
      const properties = [...expectations.keys()]
      if (properties.length === 0) return empty
      const findings = new PropertyFindings(properties)
      const sampler = new Sampler(this.space.protocol, properties, scenario, this.scheduler)
      const ledger = new Ledger()
      const verdicts = () => properties.map((each) => ledger.verdict(each, expectations.get(each)!))
      let unexercised: Unexercised[] = []
      const listUnexercised = (): void => {
        unexercised = this.#unexercised(scenario, findings)
        ledger.add(...factsOfUnexercised(verdicts(), unexercised))
      }
      const phases = [randomRuns({ ...request, seed, batchRuns }), { run: listUnexercised }]
      runPhasesOrThrow(phases, { ledger, sampler, findings })
      const observed = { activity: findings.activity, unexercised, diagnostics: findings.diagnostics.toReport() }
      return { ...empty, runs: findings.runs, steps: findings.steps, verdicts: verdicts(), ...observed }
    } catch (error) {
      if (error instanceof ModelError && error.missingTool !== undefined)
        return { ...empty, missingTool: error.missingTool }
      return {
        ...empty,
        runs: request.runs,
        error: error instanceof ModelError ? describeModelError(error) : messageOf(error),
      }
    }
  }

  /**
   * Ignores the drawn budget of a fault that needs another one. Drawing it beside a crash budget of 0 is no mistake, and
   * drawing 0 must not hide that the protocol's own budget cannot be used.
   */
  #unexercised(scenario: GeneratedScenario, { activity, runs }: PropertyFindings): Unexercised[] {
    const independent = Object.entries(scenario.faults ?? {}).filter(
      ([name]) => prerequisitesOf(name as BudgetName).length === 0,
    )
    const faults = { ...Object.fromEntries(independent), ...this.space.pins.faults }
    return findUnexercised(
      this.space.protocol,
      { ...scenario, faults },
      activity && { activity, isComplete: false, runs },
    )
  }

  /** The applicable safety properties, with their expectations for the unmodified protocol. */
  #expectations({ config }: GeneratedScenario): (readonly [AnyProperty, Expectation | null])[] {
    const { suite, properties, pins } = this.space
    return propertiesFor(suite, config)
      .filter((property) => properties.includes(property) && !isLiveness(property))
      .map((property) => {
        const expected = expectationIn(suite, property, config, pins.faults)
        // A violation that a list of names cannot speak of fails no scenario. The tally makes it `unknown`.
        return [property, silentLists(expected).length > 0 ? null : requiredOutcome(expected)]
      })
  }
}
