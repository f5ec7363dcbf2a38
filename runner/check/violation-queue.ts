/** Passes on the early violations of concurrently checked targets, in the order of the targets. */
import type { RemedyAdvice } from '../../explore/analyses/advice/index.js'
import type { Trace } from '../../traces/index.js'
import { urgentViolations, type ViolationsSoFar } from './early-violations.js'
import type { SamplingPlan } from './sampling-plan.js'

/** The early violations of one target. They are held until all earlier targets have finished the round. */
export class ViolationQueue {
  /** The advice that the reported violations got. */
  advice: ReadonlyMap<string, RemedyAdvice> | undefined
  readonly #held: ViolationsSoFar[] = []
  #deliver: ((violations: ViolationsSoFar) => void) | undefined
  #count = 0
  readonly #waiting: (() => void)[] = []

  constructor(
    readonly plan: SamplingPlan,
    /** Passes the violations to `onCode` as soon as they lack only their advice. */
    readonly advise: (
      violations: ViolationsSoFar,
      onCode: (violations: ViolationsSoFar) => void,
    ) => Promise<ViolationsSoFar>,
  ) {}

  /** Ignores a report without a new urgent counterexample. */
  async add(found: ViolationsSoFar): Promise<void> {
    const urgent = new Set(urgentViolations(found.target, this.plan, found.properties).map(({ name }) => name))
    const counterexamples = new Map<string, Trace>([...found.counterexamples].filter(([name]) => urgent.has(name)))
    if (counterexamples.size <= this.#count) return
    this.#count = counterexamples.size
    const known = { ...found, counterexamples, ...(this.advice && { advice: this.advice }) }
    const advised = await this.advise(known, (withCode) => this.#send({ ...withCode, awaitsAdvice: true }))
    this.advice = advised.advice
    this.#send(advised)
  }

  #send(violations: ViolationsSoFar): void {
    if (this.#deliver) this.#deliver(violations)
    else this.#held.push(violations)
  }

  /** Resolves once all earlier targets have finished the round. */
  async awaitTurn(): Promise<void> {
    if (this.#deliver === undefined) await new Promise<void>((resolve) => this.#waiting.push(resolve))
  }

  /** Delivers the held reports, and each new one until `round` settles. */
  async releaseDuring<T>(round: Promise<T>, deliver: (violations: ViolationsSoFar) => void): Promise<T> {
    this.#deliver = deliver
    for (const violations of this.#held.splice(0)) deliver(violations)
    for (const resolve of this.#waiting.splice(0)) resolve()
    try {
      return await round
    } finally {
      this.#deliver = undefined
    }
  }
}
