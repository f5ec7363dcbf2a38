/** Runs the guided searches of one target on the pool: one per strategy, or with `fuzz` a sequence of them until the time is up. */
import { countDistinct, mergeSketches, sketchOf } from '../../../explore/coverage/index.js'
import type { GuidedFinding, GuidedRequest, GuidedResult } from '../../../explore/guided/index.js'
import { Diagnostics } from '../../../kernel/guards/index.js'
import type { WireTarget } from '../../loading/wire-target.js'
import { awaitJob } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import { type ErrorSource, toError } from '../target-outcome.js'
import { type GuidedPlan, nthSearchPlan } from './plan.js'
import type { GuidedOutput } from './result.js'

export interface SeededFinding extends GuidedFinding, Pick<GuidedRequest, 'strategy' | 'seed'> {}

/** Receives the steps since the last call, and the cells so far. */
export type GuidedListener = (steps: number, cells: number) => void

/** Number of intervals at which `fuzz` records coverage. */
const GROWTH_POINTS = 8

export class GuidedSearches {
  /** By property. The search with the lowest index wins, so that timing does not choose between two findings. */
  readonly findings = new Map<string, SeededFinding & { readonly index: number }>()
  /** By property: the reason why its checker returned `unknown` on some history. */
  readonly undecided = new Map<string, string>()
  readonly diagnostics = new Diagnostics()
  error: Error | undefined
  errorSource: ErrorSource | undefined
  /** Cancellation flags of the running searches, by index. Shared memory, since a busy worker reads no messages. */
  readonly #running = new Map<number, Int32Array>()
  readonly #growth: { seconds: number; steps: number; cells: number }[] = []
  readonly #begin = Date.now()
  #cells = sketchOf([])
  #searches = 0
  #rollouts = 0
  #steps = 0
  #stopReason: string | undefined

  constructor(
    readonly pool: WorkerPool,
    readonly target: WireTarget,
    readonly request: Omit<GuidedRequest, 'strategy' | 'steps'>,
    readonly plan: GuidedPlan,
    readonly stop: Stop,
    readonly onProgress: GuidedListener,
  ) {}

  /** Errors of the model are left in `error`, not thrown. */
  async run(workers: number): Promise<GuidedOutput> {
    const { fuzzMs, strategies } = this.plan
    if (fuzzMs !== undefined)
      await Promise.all(Array.from({ length: workers }, () => this.#searchUntil(this.#begin + fuzzMs)))
    else while (this.#searches < strategies.length && this.#isOpen()) await this.#search(undefined)
    const { count, isEstimate } = countDistinct(this.#cells)
    const reason = this.#isDecided() ? undefined : this.#stopReason
    const end = this.#isDecided() ? 'decided' : fuzzMs === undefined ? 'budget' : 'time'
    return {
      ...(reason === undefined ? { end } : { end: 'stopped', reason }),
      searches: this.#searches,
      rollouts: this.#rollouts,
      steps: this.#steps,
      cells: { distinct: count, estimate: isEstimate },
      ...(fuzzMs !== undefined && { growth: [...this.#growth, this.#growthPoint()] }),
    }
  }

  async #searchUntil(deadline: number): Promise<void> {
    while (Date.now() < deadline && this.#isOpen()) await this.#search(deadline)
  }

  async #search(deadline: number | undefined): Promise<void> {
    const { pool, target, stop } = this
    const index = this.#searches++
    const request = { ...this.request, ...nthSearchPlan(index, this.request.seed, this.plan) }
    const cancel = new Int32Array(new SharedArrayBuffer(4))
    let counted = { steps: 0, rollouts: 0 }
    const merge = (result: GuidedResult): void => {
      if (!this.#running.has(index)) return
      this.#merge(index, request, result, counted)
      counted = result
    }
    this.#running.set(index, cancel)
    try {
      const result = await awaitJob(pool, pool.run({ type: 'guided', target, request, deadline, cancel }, merge), stop)
      if ('lost' in result) this.#stopReason ??= result.lost
      else {
        merge(result.answer)
        if (result.answer.end === 'stopped') this.#stopReason ??= stop.reason()
      }
    } catch (error) {
      this.error ??= toError(error)
      this.errorSource ??= { guided: { strategy: request.strategy, seed: request.seed, steps: request.steps } }
      this.#stopReason ??= 'an error in the model'
    }
    // Earlier searches run on after a finding, since they take precedence. Later ones are no longer needed.
    if (!this.#isOpen())
      for (const [other, flag] of this.#running)
        if (other >= index || this.#stopReason !== undefined) Atomics.store(flag, 0, 1)
    this.#running.delete(index)
  }

  #merge(
    index: number,
    { strategy, seed }: GuidedRequest,
    result: GuidedResult,
    counted: { steps: number; rollouts: number },
  ): void {
    for (const finding of result.findings)
      if (index < (this.findings.get(finding.property)?.index ?? Infinity))
        this.findings.set(finding.property, { ...finding, strategy, seed, index })
    for (const [property, reason] of result.undecided)
      if (!this.undecided.has(property)) this.undecided.set(property, reason)
    this.diagnostics.merge(result.diagnostics)
    this.#cells = mergeSketches(this.#cells, result.cells)
    this.#steps += result.steps - counted.steps
    this.#rollouts += result.rollouts - counted.rollouts
    const point = this.#growthPoint()
    const intervalOf = (seconds: number) =>
      Math.floor((seconds * 1000 * GROWTH_POINTS) / (this.plan.fuzzMs ?? Infinity))
    const interval = intervalOf(point.seconds)
    if (interval < GROWTH_POINTS && interval > intervalOf(this.#growth.at(-1)?.seconds ?? 0)) this.#growth.push(point)
    this.onProgress(result.steps - counted.steps, point.cells)
  }

  #growthPoint(): { seconds: number; steps: number; cells: number } {
    return { seconds: (Date.now() - this.#begin) / 1000, steps: this.#steps, cells: countDistinct(this.#cells).count }
  }

  #isOpen(): boolean {
    return this.#stopReason === undefined && !this.#isDecided()
  }

  #isDecided(): boolean {
    const isFound = (name: string): boolean => this.findings.has(name)
    return this.request.until.some(isFound) || this.request.open.every(isFound)
  }
}
