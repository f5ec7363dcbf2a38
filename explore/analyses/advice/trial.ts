/** The evidence about one configuration that a recheck gathers. Its work is cached, so that several properties share it. */
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { AnyProtocol, SystemOptions } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/index.js'
import { coveredSteps, type SearchLimits, type SearchReport, searchOf } from '../../exhaustive/index.js'
import { PropertyFindings } from '../../random/sample/conclude.js'
import { Sampler } from '../../random/sample/sampler.js'
import {
  factsOfSearch,
  Ledger,
  type LedgerVerdict,
  randomRuns,
  runPhasesOrThrow,
  type SamplingContext,
} from '../../verdicts/ledger/index.js'
import type { RecheckBound } from './result.js'

/** Run counts are multiples of this, so that results do not depend on the order of the queries. */
export const TRIAL_BATCH_RUNS = 100

export interface TrialOptions {
  readonly system: SystemOptions
  readonly seed: number
  /** Maximum length of a random run, in steps. */
  readonly depth: number
  /** Properties that later queries may refer to. They are evaluated together. */
  readonly wanted: readonly AnyProperty[]
  /** Further properties that are evaluated in every random run, but not in searches. */
  readonly watched: readonly AnyProperty[]
  readonly shouldStop: () => boolean
}

/** Aborts a recheck that was asked to stop, or ran out of memory. */
export class RecheckStopped extends Error {}

const STOPPED = 'the check was stopped'

export class Trial implements SamplingContext {
  readonly ledger = new Ledger()
  readonly sampler: Sampler
  readonly findings: PropertyFindings
  #firstBatchSteps: number | undefined
  readonly #reports = new Map<string, SearchReport>()

  /** Throws `ModelError` if the protocol cannot be set up. */
  constructor(
    readonly protocol: AnyProtocol,
    properties: readonly AnyProperty[],
    readonly options: TrialOptions,
  ) {
    const sampled = properties.filter((property) => !isLiveness(property))
    this.sampler = new Sampler(protocol, sampled, options.system)
    this.findings = new PropertyFindings(sampled)
  }

  /**
   * Returns the index of the first of `runs` runs that violates the property, or reaches it if it is a `sometimes`.
   * Safety properties outside `wanted` and `watched` are evaluated in the first batch only.
   */
  findRun(property: AnyProperty, runs: number): number | undefined {
    const { findings, ledger } = this
    const { wanted, watched } = this.options
    if (!findings.properties.includes(property)) return undefined
    this.firstBatchSteps()
    const firstRun = (): number | undefined => ledger.about(property.name).witness?.origin.run
    const isEvaluated = (each: AnyProperty): boolean =>
      isReachability(each) || wanted.includes(each) || watched.includes(each)
    this.#sample(runs, (each) => firstRun() === undefined && isEvaluated(each))
    const run = firstRun()
    return run !== undefined && run < runs ? run : undefined
  }

  /** The steps of the first batch of runs, which it makes if need be. */
  firstBatchSteps(): number {
    if (this.#firstBatchSteps === undefined) this.#sample(TRIAL_BATCH_RUNS, () => true)
    this.#firstBatchSteps ??= this.findings.steps
    return this.#firstBatchSteps
  }

  /** Continues the runs up to this total, while an open property is selected. */
  #sample(runs: number, isSelected: (property: AnyProperty) => boolean): void {
    const { seed, depth, shouldStop } = this.options
    const select = (open: readonly string[]): string[] => {
      const selected = this.findings.properties.filter((each) => open.includes(each.name) && isSelected(each))
      if (selected.length > 0 && shouldStop()) throw new RecheckStopped(STOPPED)
      return selected.map(({ name }) => name)
    }
    runPhasesOrThrow([randomRuns({ seed, depth, runs, batchRuns: TRIAL_BATCH_RUNS, select })], this)
  }

  sampledVerdict(property: AnyProperty): LedgerVerdict {
    return this.ledger.verdict(property, null, 'sampled')
  }

  search(property: AnyProperty, limits: SearchLimits): { verdict: LedgerVerdict; bound: RecheckBound } {
    if (!this.#reports.has(keyOf(property, limits)))
      runPhasesOrThrow([{ run: () => this.#searchWithoutReductions(property, limits) }], this)
    const report = this.#reports.get(keyOf(property, limits))!
    const verdict = this.ledger.verdict(property, null, 'searched')
    const bound = { complete: report.end === 'complete', states: report.distinct, steps: coveredSteps(report) }
    return { verdict, bound: verdict.upTo === undefined ? bound : { ...bound, upTo: verdict.upTo } }
  }

  /** A declaration such as `obsolete` may be wrong for the patched configuration. */
  #searchWithoutReductions(property: AnyProperty, limits: SearchLimits): void {
    const { system, wanted, shouldStop } = this.options
    const others = isLiveness(property) ? [] : wanted.filter(({ name }) => this.findings.open.includes(name))
    const together = [...new Set([property, ...others])]
    const search = searchOf(this.protocol, together, { system, limits, untilDecided: true })
    const report = search.run(() => (shouldStop() ? STOPPED : undefined))
    search.release()
    if (report.end === 'stop') throw new RecheckStopped(report.reason)
    for (const each of together) {
      this.#reports.set(keyOf(each, limits), report)
      this.ledger.add(...factsOfSearch(each, report, { limit: report.distinct }))
    }
  }
}

const keyOf = ({ name }: AnyProperty, limits: SearchLimits): string => JSON.stringify([name, limits])
