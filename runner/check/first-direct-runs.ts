/**
 * Decides which targets of a check start with direct runs. Code that collects what it sees looks pure once it has seen
 * everything, so each property gets them before any search calls it, in the first target that has it. The other targets of the
 * suite start with them only if those runs raise a suspicion.
 */
import type { DirectReport } from '../../explore/analyses/direct/index.js'
import type { AnyProperty } from '../../properties/index.js'
import type { Target } from '../loading/targets.js'
import { allProperties } from './target-outcome.js'

type PendingReport = Promise<DirectReport | undefined>

const isSuspicious = (report: DirectReport | undefined): boolean =>
  report !== undefined && (report.mayRemember || report.doubts.length > 0 || report.divergent.length > 0)

export class FirstDirectRuns {
  /** The targets that have a property which no earlier target of their suite has. */
  readonly #leaders: Target[] = []
  readonly #reports = new Map<Target, PendingReport>()

  /** `targets` are all that need direct runs, in the order in which they start. */
  constructor(
    targets: readonly Target[],
    private readonly run: (target: Target) => PendingReport,
  ) {
    for (const target of targets) if (!this.#isCovered(target)) this.#leaders.push(target)
  }

  /** Returns nothing if the target may put its direct runs off. The answer does not depend on the order of the calls. */
  async open(target: Target): PendingReport {
    if (this.#leaders.includes(target)) return this.#reportOf(target)
    // A leader reports its own error.
    const suspicions = this.#leadersOf(target).map((leader) => this.#reportOf(leader).then(isSuspicious, () => true))
    return (await Promise.all(suspicions)).includes(true) ? this.#reportOf(target) : undefined
  }

  #isCovered(target: Target): boolean {
    const leaders = this.#leadersOf(target)
    const isCompared = (property: AnyProperty): boolean => leaders.some((each) => hasProperty(each, property))
    return leaders.length > 0 && allProperties(target).every(isCompared)
  }

  /** For each property of the target, the first leader that has it. */
  #leadersOf(target: Target): Target[] {
    const ofSuite = this.#leaders.filter(({ suite }) => suite === target.suite)
    const firstWith = (property: AnyProperty): Target[] =>
      ofSuite.filter((each) => hasProperty(each, property)).slice(0, 1)
    return [...new Set(allProperties(target).flatMap(firstWith))]
  }

  #reportOf(target: Target): PendingReport {
    if (!this.#reports.has(target)) this.#reports.set(target, this.run(target))
    return this.#reports.get(target)!
  }
}

const hasProperty = (target: Target, property: AnyProperty): boolean => allProperties(target).includes(property)
