/**
 * Reports violations while their target is still being checked. The reports follow the order of the batches and phases,
 * not of time, so they are the same for any number of workers.
 */
import { type PropertyFindings, type PropertyVerdict, verdictOf } from '../../explore/index.js'
import type { Trace } from '../../traces/index.js'
import { expected, type Target } from '../loading/targets.js'
import type { SamplingPlan } from './budgets.js'
import type { TargetOutcome } from './target-outcome.js'

/** The violations of a target so far. */
export interface ViolationsSoFar
  extends Pick<TargetOutcome, 'target' | 'properties' | 'counterexamples' | 'saved' | 'advice'> {
  /** Other violations by the same runs are still being shrunk, and follow in the next report. */
  readonly isPartial?: boolean
}

export type ViolationListener = (violations: ViolationsSoFar) => Promise<void>

/**
 * Selects the violations that a report will lead with whatever is found later: the unexpected ones or, once a planted
 * bug is caught, all of them. An expected violation waits, because an unexpected one would take its place.
 */
export function urgentViolations(
  { caughtBy }: Target,
  plan: SamplingPlan,
  properties: readonly PropertyVerdict[],
): PropertyVerdict[] {
  const violated = properties.filter(({ verdict, kind }) => verdict === 'invalid' && kind !== 'sometimes')
  if (caughtBy === null) return violated.filter((property) => property.expected === 'holds')
  const isShown = !plan.untilCaught && !plan.expectationsOnly && violated.some(({ name }) => name === caughtBy)
  return isShown ? violated : []
}

/** Shrinks and reports the violations of random runs, while the runs continue. */
export class RunViolations {
  /** Settles when everything observed so far is reported. */
  reported: Promise<void> = Promise.resolve()
  readonly #counterexamples = new Map<string, Trace>()
  #count = 0

  constructor(
    readonly target: Target,
    readonly plan: SamplingPlan,
    readonly shrink: (violation: PropertyVerdict) => Promise<Trace | undefined>,
    readonly listener: ViolationListener,
  ) {}

  /** Call it after each batch. */
  observe(findings: PropertyFindings): void {
    const { target } = this
    const properties = target.properties
      .filter(({ name }) => findings.of(name).run !== undefined)
      .map((property) => verdictOf(property, findings, expected(target, property), undefined))
    const urgent = urgentViolations(target, this.plan, properties)
    if (urgent.length === this.#count) return
    const catching = this.#count === 0 ? urgent.filter(({ name }) => name === target.caughtBy) : []
    this.#count = urgent.length
    if (catching.length > 0 && urgent.length > 1) this.#report(catching, true)
    this.#report(urgent, false)
  }

  #report(properties: readonly PropertyVerdict[], isPartial: boolean): void {
    this.reported = this.reported.then(async () => {
      const traces = await Promise.all(properties.map(this.shrink))
      for (const [i, trace] of traces.entries()) if (trace) this.#counterexamples.set(properties[i]!.name, trace)
      const counterexamples = new Map(this.#counterexamples)
      await this.listener({ target: this.target, properties, counterexamples, isPartial })
    })
    this.reported.catch(() => {}) // it is awaited after the last batch
  }
}
