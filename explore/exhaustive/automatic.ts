/**
 * Chooses the search. Breadth-first search goes first, because it ends small models soonest and its counterexamples are
 * shortest. If it hits its state limit, symbolic search follows.
 */
import {
  isHistoryProperty,
  isLiveness,
  isQuiescenceProperty,
  isReachability,
  isStepProperty,
} from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, ModelError } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'
import type { ShortestOptions } from '../judging/results.js'
import { type SearchError, toSearchError } from '../judging/search-error.js'
import type { SearchLimits } from './explicit/breadth-first.js'
import type { OutlineSource } from './explicit/outline/index.js'
import type { SearchReport } from './explicit/search-report.js'
import type { ProtocolSearchOptions } from './model/protocol-instance.js'
import { searchOf, symbolicSearchOf } from './sound-search.js'
import type { SymbolicBudget, SymbolicOptions } from './symbolic/index.js'

type Search = ReturnType<typeof symbolicSearchOf>
type Finding = SearchReport['findings'][number]

export interface AutomaticOptions
  extends Omit<SymbolicOptions, 'budget'>,
    Pick<ProtocolSearchOptions, 'searchWorkers' | 'wideWorkMax'> {
  /** State limit of the first breadth-first search. */
  readonly states: number
  /** See `SearchLimits`. */
  readonly extendedStates?: number | undefined
  readonly callsMax?: number | undefined
  /** Without a budget, symbolic search goes on while it compresses, and is otherwise followed by a breadth-first one. */
  readonly hasBudget: boolean
  /** With a budget: end with the breadth-first search. */
  readonly skipsSymbolic?: boolean
}

/** The symbolic budget, per state of the breadth-first limit. */
const WORK_PER_STATE = 20
/** Diagrams start out larger than their states. Of those that end up compact, none was seen to need more than this. */
const EXCESS_VERTICES_PER_STATE = 0.5
const EXCESS_VERTICES_WITHOUT_BUDGET = 1_000_000

export const symbolicBudgetFor = (states: number): SymbolicBudget => ({
  work: states * WORK_PER_STATE,
  excessVertices: states * EXCESS_VERTICES_PER_STATE,
})

const hasRun = ({ length, isStalled }: Finding): boolean => length !== undefined || isStalled === true

export class AutomaticSearch {
  /** The first breadth-first search, until a longer one replaces it. */
  #explicit: Search
  #symbolic: Search | undefined
  /** The search whose report counts. The other one contributes only the runs that it found. */
  #main: Search
  /** A model error that ended the symbolic search after the breadth-first one had found a violation. */
  #error: SearchError | undefined

  /** Throws `ModelError` if the model cannot be set up. */
  constructor(
    readonly protocol: AnyProtocol,
    readonly properties: readonly AnyProperty[],
    readonly options: AutomaticOptions,
  ) {
    // Symbolic search cannot judge these, so there is nothing to choose.
    const needsTransitions = (each: AnyProperty) =>
      isLiveness(each) || (isStepProperty(each) && each.step.form === 'general')
    const isLimited = options.hasBudget || !properties.some(needsTransitions)
    const { states, extendedStates, callsMax } = options
    const limits = { states, ...(extendedStates && { extendedStates }), ...(callsMax && { callsMax }) }
    this.#explicit = this.#breadthFirst(isLimited ? { ...limits, isExact: !options.hasBudget } : {})
    this.#main = this.#explicit
  }

  get unaccountedBytes(): number {
    return this.#main.unaccountedBytes
  }

  /** The report of the breadth-first search alone. */
  get explicitReport(): SearchReport {
    return this.#explicit.report()
  }

  /** See `ModelChecker.run`. */
  run(shouldStop: () => string | undefined = () => undefined): SearchReport {
    const { options } = this
    const first = this.#explicit.run(shouldStop)
    if (first.end !== 'states' || options.skipsSymbolic) return first
    try {
      if (!this.#isDecided(first) && this.#runSymbolic(shouldStop)) return this.report()
    } catch (error) {
      if (!(error instanceof ModelError) || !first.findings.some((each, i) => this.#isViolation(each, i))) throw error
      this.#error = { ...toSearchError(error), error: error.message }
    }
    this.#main = this.#explicit
    if (options.hasBudget || this.#error !== undefined) return this.report()
    this.#explicit.release()
    this.#explicit = this.#breadthFirst({})
    this.#main = this.#explicit
    this.#explicit.run(shouldStop)
    return this.report()
  }

  report(): SearchReport {
    const [explicit, symbolic] = [this.#explicit.report(), this.#symbolic?.report()]
    if (symbolic === undefined) return explicit
    const main = this.#main === this.#explicit ? explicit : symbolic
    const findings = main.findings.map((own, i) => {
      const found = [explicit.findings[i]!, symbolic.findings[i]!]
      // A state that either search could not judge stays undecided. Of other kinds, a search means that it cannot judge any.
      const isOfState = isHistoryProperty(this.properties[i]!) || isQuiescenceProperty(this.properties[i]!)
      const undecided = isOfState && (own.undecided ?? found.find((each) => each.undecided !== undefined)?.undecided)
      const fallback = undecided ? { ...own, undecided } : own
      return found.find(({ length }) => length !== undefined) ?? found.find(hasRun) ?? fallback
    })
    return { ...main, findings, ...this.#error }
  }

  /** Whether the run of this property is from the symbolic search, and so is not known to be shortest. */
  isSymbolicRun(name: string): boolean {
    const [explicit, symbolic] = [this.#explicit, this.#symbolic].map((search) =>
      search?.report().findings.find(({ property }) => property === name),
    )
    return explicit!.length === undefined && (symbolic?.length !== undefined || !hasRun(explicit!))
  }

  counterexample(name: string, options: ShortestOptions): Trace {
    return (this.isSymbolicRun(name) ? this.#symbolic! : this.#explicit).counterexample(name, options)
  }

  outlineSource(): OutlineSource | undefined {
    return this.#main.outlineSource()
  }

  release(): void {
    this.#explicit.release()
    this.#symbolic?.release()
  }

  #breadthFirst(limits: SearchLimits): Search {
    return searchOf(this.protocol, this.properties, { ...this.options, order: 'breadth-first', limits })
  }

  /** Whether a search that hit its limit has nevertheless found the violation or stall that it was to end at. */
  #isDecided({ findings }: SearchReport): boolean {
    const { untilDecided, until, searchesPast = [] } = this.options
    if (untilDecided) return findings.every(hasRun)
    if (until !== undefined) return findings.some((finding) => finding.property === until && hasRun(finding))
    const violated = this.properties.filter((_, i) => this.#isViolation(findings[i]!, i))
    return violated.some(({ name }) => !searchesPast.includes(name) || findings.every(hasRun))
  }

  #isViolation(finding: Finding, position: number): boolean {
    return hasRun(finding) && (!isReachability(this.properties[position]!) || finding.threw !== undefined)
  }

  /** Returns whether its result stands. */
  #runSymbolic(shouldStop: () => string | undefined): boolean {
    const { states, hasBudget } = this.options
    const budget: SymbolicBudget = hasBudget
      ? symbolicBudgetFor(states)
      : { work: Infinity, excessVertices: EXCESS_VERTICES_WITHOUT_BUDGET }
    this.#symbolic = symbolicSearchOf(this.protocol, this.properties, { ...this.options, budget })
    this.#main = this.#symbolic
    let interruption: string | undefined
    const { end, error, findings } = this.#symbolic.run(() => {
      interruption = shouldStop()
      return interruption
    })
    // An interrupted search with a budget still has the result of its breadth-first search to show.
    const leavesSteps = findings.some(
      (each, i) => isStepProperty(this.properties[i]!) && each.undecided !== undefined && !hasRun(each),
    )
    const isSettled = end !== 'stop' && (hasBudget || end !== 'complete' || !leavesSteps)
    const stands = isSettled || error !== undefined || (interruption !== undefined && !hasBudget)
    if (!stands) this.#symbolic.release()
    return stands
  }
}
