/** Collects the steps of a changed model's runs and searches, and then compares each distinct one with the base. */
import { type AnyProtocol, type Budgets, catchModelError, type State, type System } from '../../../kernel/index.js'
import type { StepListener } from '../../judging/coverage/index.js'
import { StepComparison } from './step-comparison.js'
import { withheldIn, withheldInSearch } from './withheld-steps.js'

/** Survives structured cloning. */
export interface ComparedSteps {
  /** The budgets of the systems in which a step differed. */
  readonly differing: readonly Budgets[]
  /** Set if a stop left steps without a comparison. */
  readonly isStopped?: true
}

interface WatchOptions {
  readonly shouldStop: () => boolean
  /** Whether every system is compared. Otherwise the first difference ends the work. */
  readonly comparesAll: boolean
}

/** Random runs keep their system from one batch to the next. A variant of a variant may be compared with two bases. */
const comparisons = new WeakMap<System, Map<AnyProtocol, StepComparison>>()

/** The result depends only on the steps, and not on what earlier work has left in the caches. */
export class DifferenceFinder implements StepListener {
  readonly #differing: Budgets[] = []
  #isStopped = false
  #system: System | undefined
  #taken = new Set<number>()
  #isSearch = false

  constructor(
    private readonly protocol: AnyProtocol,
    private readonly base: AnyProtocol,
    private readonly options: WatchOptions,
  ) {}

  onStep(system: System, reaction: number): void {
    if (reaction >= 0 && this.#follows(system)) this.#taken.add(reaction)
  }

  onState(system: System, state: State): void {
    if (!this.#follows(system) || !system.cluster.keepsIgnored) return
    // An error of the model is for the check to report, if it gets there.
    catchModelError(() => {
      for (const reaction of withheldIn(system, state)) this.#taken.add(reaction)
    })
  }

  onSearch(system: System, taken: readonly number[]): void {
    if (!this.#follows(system)) return
    this.#taken = new Set(taken)
    this.#isSearch = true
  }

  finish(): ComparedSteps {
    this.#compareSystem()
    return { differing: this.#differing, ...(this.#isStopped && { isStopped: true }) }
  }

  /** Work uses one system after another. Each is compared when the next one appears, so that its tables can be freed. */
  #follows(system: System): boolean {
    if (system === this.#system) return true
    if (system.cluster.protocol.definition !== this.protocol.definition) return false
    this.#compareSystem()
    if (this.#differing.length === 0 || this.options.comparesAll) this.#system = system
    return this.#system !== undefined
  }

  #compareSystem(): void {
    const [system, taken] = [this.#system, [...this.#taken]]
    if (system === undefined) return
    const byBase = comparisons.getOrInsertComputed(system, () => new Map<AnyProtocol, StepComparison>())
    const comparison = byBase.getOrInsertComputed(this.base, () => new StepComparison(system, this.base))
    const ids = this.#isSearch ? [...taken, ...withheldInSearch(system, taken)] : taken
    const differs =
      ids.some((id) => comparison.isKnownToDiffer(id)) || comparison.differsIn(ids, this.options.shouldStop)
    if (differs) this.#differing.push(system.cluster.budgets)
    this.#isStopped ||= differs === undefined
    this.#system = undefined
    this.#taken = new Set()
    this.#isSearch = false
  }
}
