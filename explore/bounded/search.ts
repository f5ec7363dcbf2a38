/** Searches the requested configuration and, if that decides nothing, its restrictions. The result is deterministic. */
import { isHistoryProperty, isReachability, isStepProperty } from '../../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  catchModelError,
  ModelError,
  modelKind,
  type Run,
  replayEnabled,
  replayExactly,
  System,
  type SystemOptions,
} from '../../kernel/index.js'
import { ReductionError } from '../../kernel/system/index.js'
import { expectationIn, expectedReason } from '../../properties/internal.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import { scheduleOfTrace } from '../../traces/follow/index.js'
import { replayTrace, systemOf, type Trace } from '../../traces/index.js'
import { shrunkTrace } from '../counterexamples/counterexample.js'
import { AutomaticSearch } from '../exhaustive/automatic.js'
import { reductionsFor } from '../exhaustive/declared.js'
import { coveredSteps, exhaustVerdictOf } from '../exhaustive/explicit/conclude.js'
import type { ComponentGrowth } from '../exhaustive/explicit/growth.js'
import type { Reductions } from '../exhaustive/explicit/reduction/index.js'
import type { SearchReport } from '../exhaustive/explicit/search-report.js'
import { searchOf } from '../exhaustive/sound-search.js'
import { confirmViolation } from '../following/confirm.js'
import { Judge } from '../judging/judge.js'
import { pathOf } from '../random/guided/index.js'
import { factsOfSearch, type LedgerFact, undecidedFacts } from '../verdicts/ledger/index.js'
import { hasEndlessTimers } from '../walks/background.js'
import { type Restriction, restrictedOptions, restrictionsOf } from './restrictions.js'

interface SearchExtent {
  readonly states: number
  readonly isComplete: boolean
  /** Every state within this many steps was checked. */
  readonly steps: number
}

export interface RequestedSearch
  extends SearchExtent,
    Pick<
      SearchReport,
      | 'order'
      | 'declarations'
      | 'error'
      | 'failedAssertion'
      | 'diagnostics'
      | 'activity'
      | 'deadlines'
      | 'freeTimerStates'
      | 'isTooWideForAnySearch'
    > {
  /** The properties that hold, non-vacuously, in all checked states. */
  readonly holding: readonly string[]
  /** The handlers, or the actions of a machine, that never ran. */
  readonly handlersNever: readonly string[]
  /** Set if the breadth-first search hit its limit while its levels were still growing fast. */
  readonly isGrowing?: true
  /** The part of the state that was still growing in a deep search that hit its limit. Such a search may never end. */
  readonly unbounded?: ComponentGrowth
  /** Set if the search spent its budget on fewer states than its limit, because they were large or took many calls. */
  readonly isCostly?: true
}

export interface RestrictedSearch extends SearchExtent {
  readonly restriction: Restriction
  /** Properties that only the restriction was found to violate, such as a `finally` that awaits an omitted operation. */
  readonly unconfirmed: readonly string[]
}

/** Survives structured cloning. */
export interface BoundedSearch {
  readonly requested: RequestedSearch
  readonly restricted: readonly RestrictedSearch[]
  /** Each of their traces was run in the requested configuration. */
  readonly facts: readonly LedgerFact[]
}

interface BoundedOptions {
  /** State limit of the breadth-first search of the requested configuration. The symbolic budget is proportional to it. */
  readonly states: number
  /** A higher limit for that search, which applies while its states are cheap. Default: none. */
  readonly extendedStates?: number | undefined
  /** The most calls of the user's code in that search. Default: no limit. */
  readonly callsMax?: number | undefined
  /** State limit of all restrictions together; 0 skips them. Default: `states`. */
  readonly restrictionStates?: number
  /** Default: false. */
  readonly skipsSymbolic?: boolean
  /** The names of the properties at whose violation the search ends. Default: all. */
  readonly until?: readonly string[]
  readonly modelFile: string | null
  readonly shouldStop?: () => boolean
}

/** Minimum budget that is worth a search. */
const STATES_MIN = 50
/** A restriction needs about this many states to get deeper than random runs do, so a small budget goes to the first ones. */
const RESTRICTION_STATES_MIN = 200_000
/** A breadth-first search that is known to end in a proof may have this many times the usual states. */
const CERTAIN_PROOF_FACTOR = 10
/** In a larger cluster, comparing the permutations of each state costs more than it saves. */
const SYMMETRIC_NODES_MAX = 6

/** A search whose levels grow by less than this factor is near its widest one, and so is likely to end. */
const SLOW_GROWTH = 1.25
/** Few bounded designs still have new values, or more messages in flight, after this many steps. */
const UNBOUNDED_STEPS_MIN = 100

/** Returns `undefined` if the budget is too small, or if the suite exempts every property from search. */
export function searchBounded(
  suite: Suite,
  protocol: AnyProtocol,
  properties: readonly AnyProperty[],
  given: SystemOptions & { readonly config: string | object },
  {
    states,
    extendedStates,
    callsMax,
    restrictionStates = states,
    skipsSymbolic = false,
    until = properties.map(({ name }) => name),
    modelFile,
    shouldStop = () => false,
  }: BoundedOptions,
): BoundedSearch | undefined {
  const declared = suite.exhaustive.find(({ name }) => name === given.config)
  const judged = properties.filter(({ name }) => !declared?.without?.includes(name))
  if (states < STATES_MIN || judged.length === 0) return undefined
  const limits = { states, extendedStates, callsMax, restrictionStates }
  const options = { ...limits, skipsSymbolic, until, modelFile, shouldStop }
  const searcher = new Searcher(protocol, given, options)
  const expectationOf = (property: AnyProperty) => expectationIn(suite, property, given.config, given.faults)
  // An expected violation must not keep the other properties from being proved.
  const untilDecided = judged.some((each) => expectedReason(expectationOf(each)) !== undefined)
  const reductions = reductionsFor(judged, declared)
  const first = searcher.searchRequested(judged, reductions, untilDecided)
  const promised = properties.filter((each) => !isReachability(each) && expectationOf(each).type === 'holds')
  const unjudged = promised.filter(
    (each) =>
      !judged.includes(each) ||
      (first.order === 'symbolic' && isStepProperty(each) && !first.holding.includes(each.name)),
  )
  const requested = searcher.completeProof(first, unjudged, { ...reductions, symmetry: false })
  const isOpen = !requested.isComplete && !searcher.isDecided(judged) && modelKind(protocol).hasFaults
  const restricted =
    isOpen && restrictionStates > 0 ? searcher.searchRestrictions(judged.filter((each) => !isReachability(each))) : []
  return { requested, restricted, facts: searcher.facts }
}

/** Keeps what the later phases of a check need to know about a search for `properties`. */
export function requestedSearchOf(report: SearchReport, properties: readonly AnyProperty[]): RequestedSearch {
  const { order, declarations, diagnostics, activity, error, failedAssertion } = report
  const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined))
  return {
    ...{ order, declarations, ...extentOf(report) },
    ...{ ...(diagnostics && { diagnostics }), ...(activity && { activity }), ...(error && { error }) },
    ...(failedAssertion && { failedAssertion }),
    ...(report.isTooWideForAnySearch && { isTooWideForAnySearch: true }),
    ...(report.deadlines && { deadlines: report.deadlines }),
    ...(report.freeTimerStates !== undefined && { freeTimerStates: report.freeTimerStates }),
    holding: verdicts.flatMap(({ name, verdict, length, probedStates }) =>
      verdict === 'valid' && length === undefined && !probedStates ? [name] : [],
    ),
    handlersNever: report.never.handlersNever,
    ...(report.end === 'states' && isGrowingFast(report) && { isGrowing: true }),
    ...(isUnbounded(report) && { unbounded: report.fastest! }),
  }
}

class Searcher {
  readonly facts: LedgerFact[] = []
  /** Of the requested configuration. */
  readonly #judge: Judge
  readonly #poll = (): string | undefined => (this.options.shouldStop() ? 'stopped' : undefined)

  constructor(
    readonly protocol: AnyProtocol,
    readonly given: SystemOptions,
    readonly options: Required<BoundedOptions>,
  ) {
    this.#judge = new Judge(new System(protocol, given))
  }

  hasCounterexample({ name }: AnyProperty): boolean {
    return this.facts.some((fact) => fact.property === name && 'trace' in fact && fact.trace !== undefined)
  }

  isDecided(properties: readonly AnyProperty[]): boolean {
    return properties.some((each) => this.hasCounterexample(each) && this.options.until.includes(each.name))
  }

  /** Searches again for the properties that a complete search left out or could not judge, now that the number of states is known. */
  completeProof(first: RequestedSearch, unjudged: readonly AnyProperty[], reductions: Reductions): RequestedSearch {
    const states = this.options.states * CERTAIN_PROOF_FACTOR
    if (!first.isComplete || unjudged.length === 0 || first.states > states || this.options.shouldStop()) return first
    const second = this.searchRequested(unjudged, reductions, true, { states, skipsSymbolic: true })
    const { error, failedAssertion } = second
    // A declaration is assumed if either search assumed it.
    const assumed = second.declarations.filter(({ status }) => status === 'assumed')
    const declarations = [
      ...first.declarations.filter(({ name }) => !assumed.some((each) => each.name === name)),
      ...assumed,
    ]
    return {
      ...first,
      ...(error && { error }),
      ...(failedAssertion && { failedAssertion }),
      ...(second.isComplete && { declarations, holding: [...first.holding, ...second.holding] }),
    }
  }

  searchRequested(
    properties: readonly AnyProperty[],
    reductions: Reductions,
    untilDecided: boolean,
    limits: Pick<BoundedOptions, 'states' | 'extendedStates' | 'skipsSymbolic'> = this.options,
  ): RequestedSearch {
    const { states, skipsSymbolic = false } = limits
    // The extension is for a proof, and does not count the idle probe of each further state.
    const extendedStates =
      limits.extendedStates && !hasEndlessTimers(this.#judge.system) ? limits.extendedStates : undefined
    const options = {
      system: this.given,
      states,
      extendedStates,
      callsMax: this.options.callsMax,
      wideWorkMax: states,
      hasBudget: true,
      findsDeadlines: true,
      skipsSymbolic,
      reductions,
      untilDecided,
    }
    const searchesPast = properties.map(({ name }) => name).filter((name) => !this.options.until.includes(name))
    const search = new AutomaticSearch(this.protocol, properties, { ...options, searchesPast })
    try {
      const report = search.run(this.#poll)
      const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined))
      for (const [i, { name, verdict, length }] of verdicts.entries()) {
        const isViolated = verdict === 'invalid' && length !== undefined
        const isStalled = length === undefined && report.findings[i]!.isStalled
        let trace = isViolated || isStalled ? search.counterexample(name, this.options) : undefined
        let unshrunk: Run | undefined
        if (isViolated && trace!.lasso === undefined && search.isSymbolicRun(name)) {
          const { run, stuckAt } = replayExactly(this.#judge.system, scheduleOfTrace(trace!))
          // The run out of a stall may exceed the bound on timeouts. Its trace says so, and is already shrunk.
          if (stuckAt === undefined) unshrunk = run
        }
        if (unshrunk !== undefined) trace = this.#shrink(properties[i]!, unshrunk)
        for (const fact of factsOfSearch(properties[i]!, report, { limit: states, trace }))
          this.facts.push(fact.type === 'witness' && unshrunk ? { ...fact, path: pathOf(unshrunk) } : fact)
      }
      const steps = coveredSteps(search.explicitReport)
      const isCostly = report.end === 'states' && report.distinct < states && options.callsMax === undefined
      return { ...requestedSearchOf(report, properties), steps, ...(isCostly && { isCostly }) }
    } finally {
      search.release()
    }
  }

  /** Stops after the first restriction with a confirmed violation. */
  searchRestrictions(properties: readonly AnyProperty[]): RestrictedSearch[] {
    const { system } = this.#judge
    const restrictions = properties.length === 0 ? [] : restrictionsOf(system)
    const symmetry = system.cluster.nodes.filter(({ definition }) => definition.symmetric).length <= SYMMETRIC_NODES_MAX
    const searched: RestrictedSearch[] = []
    // The restrictions share a second budget. A small one is doubled, up to what one restriction needs.
    const { restrictionStates } = this.options
    let left = Math.max(restrictionStates, Math.min(2 * restrictionStates, RESTRICTION_STATES_MIN))
    for (const [i, restriction] of restrictions.entries()) {
      if (left < STATES_MIN || this.isDecided(properties) || this.options.shouldStop()) break
      const states = Math.min(left, Math.max(RESTRICTION_STATES_MIN, Math.floor(left / (restrictions.length - i))))
      const attempt = (reductions: Reductions) =>
        catchModelError(() => this.#searchRestriction(restriction, properties, reductions, states))
      const reduced = attempt({ obsolete: true, symmetry })
      const result = reduced instanceof ReductionError ? attempt({}) : reduced
      // Throws the error again if the requested configuration has it too.
      if (result instanceof ModelError) replayEnabled(system, result.schedule)
      else searched.push(result)
      // A search whose states were costly has spent its budget on fewer.
      const isSpent = result instanceof ModelError || (!result.isComplete && result.unconfirmed.length === 0)
      left -= Math.max(isSpent ? states : 0, result instanceof ModelError ? 0 : result.states)
    }
    return searched
  }

  #searchRestriction(
    restriction: Restriction,
    properties: readonly AnyProperty[],
    reductions: Reductions,
    states: number,
  ): RestrictedSearch {
    const options = restrictedOptions(this.#judge.system, this.given, restriction)
    // A violation that is not confirmed must not end the search for the others.
    const search = searchOf(this.protocol, properties, {
      ...options,
      reductions,
      limits: { states },
      wideWorkMax: states,
      untilDecided: true,
    })
    try {
      const report = search.run(this.#poll)
      // Throws if the assertion fails in the requested configuration too.
      if (report.failedAssertion) replayEnabled(this.#judge.system, report.failedAssertion.schedule)
      const unconfirmed: string[] = []
      for (const [i, property] of properties.entries()) {
        const { length, undecided } = report.findings[i]!
        // A history of a restriction is one of the configuration, but its quiescent states need not be.
        if (isHistoryProperty(property)) this.facts.push(...undecidedFacts(property, undecided))
        if (length === undefined || this.hasCounterexample(property)) continue
        const trace = search.counterexample(property.name, this.options)
        const run = confirmViolation(replayTrace(trace, systemOf(trace, this.protocol)), property, this.#judge)
        if (run === undefined) unconfirmed.push(property.name)
        else this.#addViolation(property, run)
      }
      return { restriction, ...extentOf(report), unconfirmed }
    } finally {
      search.release()
    }
  }

  #addViolation(property: AnyProperty, run: Run): void {
    const trace = this.#shrink(property, run)
    const origin = { searchedSteps: trace.steps.length }
    this.facts.push({
      type: 'witness',
      property: property.name,
      source: 'search',
      verdict: 'invalid',
      origin,
      trace,
      path: pathOf(run),
    })
  }

  /** A run that is not known to be shortest is minimised like a random one. */
  #shrink(property: AnyProperty, run: Run): Trace {
    const { states: proofStates, modelFile, shouldStop } = this.options
    const origin = { seed: null, run: null, steps: run.length }
    return shrunkTrace(run, property, this.#judge, { origin, modelFile, proofStates, shouldStop })
  }
}

/** The last level is left out, because the limit cut it. */
function isGrowingFast({ statesPerDepth }: SearchReport): boolean {
  const [earlier = 0, later = 1] = [statesPerDepth.at(-4), statesPerDepth.at(-2)]
  return later > earlier * SLOW_GROWTH ** 2
}

const isUnbounded = (report: SearchReport): boolean =>
  report.end === 'states' &&
  report.fastest !== undefined &&
  !report.fastest.settled &&
  coveredSteps(report) >= UNBOUNDED_STEPS_MIN

const extentOf = (report: SearchReport): SearchExtent => ({
  states: report.distinct,
  isComplete: report.end === 'complete',
  steps: coveredSteps(report),
})
