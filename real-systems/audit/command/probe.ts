/** Searches one audit question within one set of fault budgets: breadth first, symbolically, with random runs and with guided search. */

import {
  coveredSteps,
  type SearchReport,
  symbolicBudgetFor,
  symbolicSearchOf,
} from '../../../explore/exhaustive/index.js'
import { protocolChecker } from '../../../explore/exhaustive/model/index.js'
import { buildCounterexample, DEPTH_DEFAULT, Judge, PROOF_STATES, Schedules } from '../../../explore/index.js'
import { guidedSearch, replayPath } from '../../../explore/random/guided/index.js'
import {
  factsOfGuidedSearch,
  factsOfSearch,
  Ledger,
  type PhaseContext,
  runPhasesOrThrow,
  undecidedFacts,
} from '../../../explore/verdicts/ledger/index.js'
import { isHistoryProperty } from '../../../kernel/base/property-kinds/index.js'
import { findDraw } from '../../../kernel/draws/index.js'
import {
  type AnyProtocol,
  type Budgets,
  isShipped,
  markShipped,
  type Run,
  System,
  type SystemOptions,
} from '../../../kernel/index.js'
import { budgetsJson } from '../../../kernel/system/index.js'
import type { AnyProperty, Suite } from '../../../properties/kinds/index.js'
import type { Question } from '../index.js'
import { type AuditAnswer, undecided } from './answer.js'

const RANDOM_RUNS = 500
/** A guided step costs about as much as this many searched states, so both phases take a similar time. */
const STATES_PER_GUIDED_STEP = 40
const SEED = 1

type Search = ReturnType<typeof symbolicSearchOf>

export class BudgetProbe implements PhaseContext {
  readonly ledger = new Ledger()
  readonly #protocol: AnyProtocol
  readonly #property: AnyProperty
  readonly #guards: readonly AnyProperty[]
  readonly #options: SystemOptions
  #work: Pick<AuditAnswer, 'steps' | 'randomRuns' | 'guidedSteps' | 'declarations'> = { steps: 0, randomRuns: 0 }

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

  get isAnswered(): boolean {
    const { witness, stop, searched } = this.ledger.about(this.#property.name)
    return witness !== undefined || stop !== undefined || searched?.end === 'complete'
  }

  search(states: number): AuditAnswer {
    const search = protocolChecker(this.#protocol, [this.#property, ...this.#guards], {
      ...this.#searchOptions(),
      limits: { states },
    })
    if (this.question.needsSuccess) search.model.rows.skipFailedOperations()
    const guidedSteps = Math.max(this.question.guidedSteps ?? 0, Math.ceil(states / STATES_PER_GUIDED_STEP))
    try {
      // The judge of the first search saves recomputing its transitions.
      return this.#answerAfter([
        () => this.#searchBreadthFirst(search),
        () => this.#searchSymbolically(Math.min(search.report().distinct, PROOF_STATES)),
        () => this.#sample(search.model.judge),
        () => this.#guide(search.model.judge, guidedSteps),
      ])
    } finally {
      search.release()
    }
  }

  /** Looks for a violation in random runs alone, which cannot give a pass. */
  sample(): AuditAnswer {
    return this.#answerAfter([() => this.#sample(this.#newJudge())])
  }

  #answerAfter(phases: readonly (() => void)[]): AuditAnswer {
    const { ledger } = this
    runPhasesOrThrow(
      phases.map((run) => ({ run })),
      this,
    )
    const { witness, stop, searched, undecided: undecidedState } = ledger.about(this.#property.name)
    const { verdict, reason } = ledger.verdict(this.#property, null, 'searched')
    const { declarations, ...work } = this.#work
    if (witness !== undefined) {
      const trace = { ...witness.trace!, budgets: budgetsJson(this.budgets) }
      return { ...work, verdict, trace, steps: trace.steps.length, isComplete: false }
    }
    if (stop !== undefined) return undecided(reason!)
    const extent = {
      ...work,
      isComplete: searched?.end === 'complete',
      ...(undecidedState && { hasUndecidedState: true }),
    }
    const unreached = this.#guards.find(({ name }) => !ledger.hasWitness(name))
    if (unreached !== undefined && undecidedState === undefined)
      return { ...extent, verdict: 'unknown', reason: `no run with these settings reaches '${unreached.name}'` }
    return verdict === 'valid'
      ? { ...extent, verdict, declarations: declarations! }
      : { ...extent, verdict, reason: reason! }
  }

  #searchOptions() {
    const reductions = { obsolete: true }
    return { system: this.#options, until: this.#property.name, reductions, skipsProgress: true }
  }

  #newJudge(): Judge {
    return new Judge(new System(this.#protocol, this.#options))
  }

  #searchBreadthFirst(search: Search): void {
    const report = search.run(() => (this.shouldStop() ? 'stopped' : undefined))
    this.#work = { ...this.#work, steps: coveredSteps(report), declarations: report.declarations }
    this.#addSearch(search, report)
    if (report.end === 'stop') this.#addStop(this.ledger.verdict(this.#property, null, 'searched').reason ?? 'stopped')
  }

  #searchSymbolically(states: number): void {
    const search = symbolicSearchOf(this.#protocol, [this.#property, ...this.#guards], {
      ...this.#searchOptions(),
      budget: symbolicBudgetFor(states),
    })
    const report = search.run(() => (this.shouldStop() ? 'stopped' : undefined))
    search.release()
    this.#addSearch(search, report)
    if (this.ledger.holdsEverywhere(this.#property.name))
      this.#work = { ...this.#work, declarations: report.declarations }
  }

  #addSearch(search: Search, report: SearchReport): void {
    const [property, { shouldStop }] = [this.#property, this]
    const isViolated = report.findings.some((each) => each.property === property.name && each.length !== undefined)
    const trace = isViolated ? search.counterexample(property.name, { modelFile: null, shouldStop }) : undefined
    const facts = [
      ...factsOfSearch(property, report, { limit: report.distinct, trace }),
      ...this.#guards.flatMap((guard) => factsOfSearch(guard, report, { limit: report.distinct })),
    ]
    // A symbolic search supports a pass only if it finished, and could judge the property.
    const isIncomplete = (fact: (typeof facts)[number]): boolean =>
      fact.type === 'searched' && (fact.end !== 'complete' || fact.gap?.cause === 'undecided')
    this.ledger.add(...facts.filter((fact) => report.order !== 'symbolic' || !isIncomplete(fact)))
  }

  #addStop(reason: string): void {
    this.ledger.add({ type: 'stop', by: 'limit', reason })
  }

  #sample(judge: Judge): void {
    const [property, { shouldStop, ledger }] = [this.#property, this]
    const fails = (run: Run): boolean => {
      if (judge.failsAt(run, property) !== undefined) return true
      const result = isHistoryProperty(property) ? judge.verdict(property.checker, run.last) : undefined
      if (result?.verdict === 'unknown') ledger.add(...undecidedFacts(property, result.reason))
      return false
    }
    const schedules = new Schedules(() => judge.system, DEPTH_DEFAULT)
    const found = findDraw(schedules, { seed: SEED, count: RANDOM_RUNS }, fails)
    this.#work = { ...this.#work, randomRuns: found === undefined ? RANDOM_RUNS : found.index + 1 }
    if (found === undefined) return
    const run = found.index
    const options = { seed: SEED, run, modelFile: null, shouldStop }
    const trace = buildCounterexample(found.value, property, judge, options)
    ledger.add({ type: 'witness', property: property.name, source: 'run', verdict: 'invalid', origin: { run }, trace })
  }

  #guide(judge: Judge, steps: number): void {
    const [property, { shouldStop, ledger }] = [this.#property, this]
    const host = {
      judge,
      properties: [property],
      rebuild: (): void => {
        host.judge = this.#newJudge()
      },
    }
    // The step budgets of the questions were chosen for this strategy.
    const strategy = 'bursts' as const
    const request = { strategy, seed: SEED, steps, depth: DEPTH_DEFAULT, open: [property.name], until: [] }
    const result = guidedSearch(host, request, { shouldStop })
    this.#work = { ...this.#work, guidedSteps: result.steps }
    if (result.end === 'stopped') this.#addStop('stopped')
    const options = { seed: SEED, run: null, modelFile: null, shouldStop }
    const shrink = (run: Run) => buildCounterexample(run, property, host.judge, options)
    for (const fact of factsOfGuidedSearch([property], request, result))
      ledger.add(fact.type === 'witness' ? { ...fact, trace: shrink(replayPath(host.judge.system, fact.path!)) } : fact)
  }
}
