/** Searches one audit question within one set of fault budgets, breadth-first, with random runs and with guided search. */

import fc from 'fast-check'
import {
  coveredSteps,
  exhaustVerdictOf,
  type SearchReport,
  symbolicBudgetFor,
  symbolicSearchOf,
} from '../../../explore/exhaust/index.js'
import { guidedSearch, replayPath } from '../../../explore/guided/index.js'
import { buildCounterexample, DEPTH_DEFAULT, Judge, PROOF_STATES, Schedules } from '../../../explore/index.js'
import { type ProtocolChecker, protocolChecker } from '../../../explore/model/index.js'
import { withDefaultSettings } from '../../../kernel/base/index.js'
import {
  type AnyProtocol,
  type Budgets,
  isShipped,
  markShipped,
  System,
  type SystemOptions,
} from '../../../kernel/index.js'
import { budgetsJson } from '../../../kernel/system/index.js'
import type { AnyProperty, Suite } from '../../../properties/index.js'
import type { Trace } from '../../../traces/index.js'
import type { Question } from '../index.js'
import { type AuditAnswer, undecided } from './answer.js'

const RANDOM_RUNS = 500
/** A guided step costs about as much as this many searched states, so both phases take a similar time. */
const STATES_PER_GUIDED_STEP = 40
const SEED = 1

export class BudgetProbe {
  readonly #protocol: AnyProtocol
  readonly #property: AnyProperty
  readonly #guards: readonly AnyProperty[]
  readonly #options: SystemOptions

  constructor(
    { protocol, properties }: Suite,
    private readonly question: Question,
    private readonly budgets: Budgets,
    private readonly shouldStop: () => boolean,
  ) {
    const { property, reached, config } = question
    // Shrinking must not remove replicas: the counterexample has to show the audited configuration.
    this.#protocol = { ...protocol, definition: { ...protocol.definition, simpler: {} } }
    if (isShipped(protocol)) markShipped(this.#protocol)
    this.#property = properties.find(({ name }) => name === property)!
    this.#guards = properties.filter(({ name }) => name === reached)
    // If every crash may lose power, counting power losses separately would only duplicate states.
    const isRedundant = budgets.unsynced > 0 && budgets.unsynced >= budgets.crash
    // The test suite checks the purity of shipped handlers.
    this.#options = { config, checkPurity: false, faults: isRedundant ? { ...budgets, unsynced: Infinity } : budgets }
  }

  /** Searches breadth-first, then, if the state limit truncated that search, symbolically, with random runs and guided search. */
  search(states: number): AuditAnswer {
    const search = protocolChecker(this.#protocol, [this.#property, ...this.#guards], {
      system: this.#options,
      limits: { states },
      until: this.#property.name,
      reductions: { obsolete: true },
      skipsProgress: true,
    })
    if (this.question.needsSuccess) search.model.rows.skipFailedOperations()
    try {
      return this.#conclude(
        search,
        Math.max(this.question.guidedSteps ?? 0, Math.ceil(states / STATES_PER_GUIDED_STEP)),
      )
    } finally {
      search.release()
    }
  }

  /** Returns a violation if one of the random runs has it. A search's `judge` saves recomputing its transitions. */
  sample(judge = new Judge(new System(this.#protocol, this.#options))): AuditAnswer | undefined {
    const { shouldStop } = this
    const passes = () =>
      fc.property(
        new Schedules(() => judge.system, DEPTH_DEFAULT),
        (run) => judge.failsAt(run, this.#property) === undefined,
      )
    const details = withDefaultSettings(fc, () =>
      fc.check(passes(), { seed: SEED, numRuns: RANDOM_RUNS, endOnFailure: true }),
    )
    if (details.counterexample === null) return undefined
    const options = { seed: SEED, run: details.numRuns - 1, modelFile: null, shouldStop }
    return this.#violation(
      buildCounterexample(details.counterexample[0], this.#property, judge, options),
      details.numRuns,
    )
  }

  /** Returns the number of steps taken if it finds no violation. */
  #guide(judge: Judge, steps: number): AuditAnswer | number {
    const { shouldStop } = this
    const property = this.#property
    const host = {
      judge,
      properties: [property],
      rebuild: (): void => {
        host.judge = new Judge(new System(this.#protocol, this.#options))
      },
    }
    // The step budgets of the questions were chosen for this strategy.
    const strategy = 'bursts' as const
    const request = { strategy, seed: SEED, steps, depth: DEPTH_DEFAULT, open: [property.name], until: [] }
    const result = guidedSearch(host, request, { shouldStop })
    const [finding] = result.findings
    if (finding === undefined) {
      const reason = result.end === 'stopped' ? 'stopped' : result.undecided.get(property.name)
      return reason === undefined ? result.steps : undecided(reason)
    }
    const run = replayPath(host.judge.system, finding.path)
    const trace = buildCounterexample(run, property, host.judge, { seed: SEED, run: null, modelFile: null, shouldStop })
    return { ...this.#violation(trace, RANDOM_RUNS), guidedSteps: result.steps }
  }

  #conclude(search: ProtocolChecker, guidedBudget: number): AuditAnswer {
    const { shouldStop } = this
    const report = search.run(() => (shouldStop() ? 'stopped' : undefined))
    const verdictFor = (property: AnyProperty) => exhaustVerdictOf(property, report, null, undefined)
    const { verdict, reason = 'the search did not end' } = verdictFor(this.#property)
    if (verdict === 'invalid')
      return this.#violation(search.counterexample(this.#property.name, { modelFile: null, shouldStop }), 0)
    if (report.end === 'stop') return undecided(reason)
    const isComplete = report.end === 'complete'
    const symbolic = isComplete ? undefined : this.#searchSymbolically(report)
    if (symbolic !== undefined) return symbolic
    const violation = isComplete ? undefined : this.sample(search.model.judge)
    if (violation !== undefined) return violation
    const guided = isComplete ? 0 : this.#guide(search.model.judge, guidedBudget)
    if (typeof guided !== 'number') return guided
    const sampled = isComplete ? { randomRuns: 0 } : { randomRuns: RANDOM_RUNS, guidedSteps: guided }
    const coverage = { isComplete, steps: coveredSteps(report), ...sampled }
    const unreached = this.#guards.find((guard) => verdictFor(guard).verdict !== 'valid')
    if (unreached !== undefined)
      return { ...coverage, verdict: 'unknown', reason: `no run with these settings reaches '${unreached.name}'` }
    return verdict === 'valid'
      ? { ...coverage, verdict, declarations: report.declarations }
      : { ...coverage, verdict, reason }
  }

  /** Returns a violation or a proof, if symbolic search gets to one within its budget. */
  #searchSymbolically(truncated: SearchReport): AuditAnswer | undefined {
    const { shouldStop } = this
    const properties = [this.#property, ...this.#guards]
    const search = symbolicSearchOf(this.#protocol, properties, {
      system: this.#options,
      until: this.#property.name,
      reductions: { obsolete: true },
      skipsProgress: true,
      budget: symbolicBudgetFor(Math.min(truncated.distinct, PROOF_STATES)),
    })
    const report = search.run(() => (shouldStop() ? 'stopped' : undefined))
    search.release()
    const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined).verdict)
    if (verdicts[0] === 'invalid')
      return this.#violation(search.counterexample(this.#property.name, { modelFile: null, shouldStop }), 0)
    if (report.end !== 'complete' || verdicts.some((verdict) => verdict !== 'valid')) return undefined
    const { declarations } = report
    return { verdict: 'valid', isComplete: true, steps: coveredSteps(truncated), randomRuns: 0, declarations }
  }

  #violation(found: Trace, randomRuns: number): AuditAnswer {
    const trace = { ...found, budgets: budgetsJson(this.budgets) }
    return { verdict: 'invalid', trace, steps: trace.steps.length, isComplete: false, randomRuns }
  }
}
