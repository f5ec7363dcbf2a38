/**
 * Runs one round's guided searches of a target on the workers, and adds what they find to the ledger. Normally the
 * strategies take turns, one at a time. With `fuzz`, several independent searches run at once until the time is up.
 *
 * `goals.open` names the properties to look for. The work ends when all of them have a witness, or any of `goals.until`
 * has.
 */

import type { GuidedRequest, GuidedResult } from '../../../explore/random/guided/index.js'
import { errorFact, factsOfGuidedSearch } from '../../../explore/verdicts/ledger/index.js'
import { count } from '../../../traces/render/index.js'
import type { WireTarget } from '../../loading/wire-target.js'
import { awaitJob } from '../../workers/deadline.js'
import type { CheckState } from '../check-state.js'
import { type GuidedPlan, nthSearchPlan, totalStepsOf, turnsOf } from './plan.js'
import type { GuidedProgress } from './progress.js'
import type { GuidedOutput } from './result.js'

/** Number of intervals at which `fuzz` records coverage. */
const GROWTH_POINTS = 8

export class GuidedSearches {
  /** Cancellation flags of the running searches, by index. Shared memory, since a busy worker reads no messages. */
  readonly #running = new Map<number, Int32Array>()
  readonly #growth: { seconds: number; steps: number; cells: number }[] = []
  readonly #begin = Date.now()
  #searches = 0
  #stopReason: string | undefined

  constructor(
    readonly state: CheckState,
    readonly target: WireTarget,
    readonly goals: Pick<GuidedRequest, 'open' | 'until'>,
    readonly plan: GuidedPlan,
    readonly progress: GuidedProgress,
  ) {}

  /** Adds the findings and errors to the ledger, and returns the work, including that of earlier rounds. */
  async run(): Promise<GuidedOutput> {
    const { fuzzMs } = this.plan
    if (fuzzMs === undefined) await this.#takeTurns()
    else
      await Promise.all(Array.from({ length: this.state.plan.window }, () => this.#searchUntil(this.#begin + fuzzMs)))
    const reason = this.#isDecided() ? undefined : this.#stopReason
    const end = this.#isDecided() ? 'decided' : fuzzMs === undefined ? 'budget' : 'time'
    return {
      ...(reason === undefined ? { end } : { end: 'stopped', reason }),
      ...this.progress.totals,
      ...(fuzzMs !== undefined && { growth: [...this.#growth, this.#growthPoint()] }),
    }
  }

  /**
   * A depth that was raised for a long workload does not apply here. A few very long rollouts would use up all the steps, and the
   * search would then miss the early bugs that it finds at the usual depth.
   */
  get #depth(): number {
    return this.state.inputs.plan.depth
  }

  async #takeTurns(): Promise<void> {
    const { plan, round, ledger } = this.state
    const mayGrow = !round.isLast && (this.plan.isShared === true || round.guided!.steps < plan.guided!.steps)
    const turns = turnsOf(this.plan)
    for (const turn of turns) {
      if (!this.#isOpen() || !this.progress.isDue(turn)) continue
      const { strategy, steps } = turn
      const open = this.goals.open.filter((name) => !ledger.hasWitness(name))
      // The worker keeps a search in memory only if a later turn, in this round or another, may resume it.
      const hasNextTurn = mayGrow || turns.some((later) => later.strategy === strategy && later.steps > steps)
      const request = { ...this.goals, open, strategy, steps, seed: plan.seed, depth: this.#depth }
      const result = await this.#search(request, undefined, hasNextTurn)
      if (result !== undefined) this.progress.endTurn(turn, result.coverage)
    }
  }

  async #searchUntil(deadline: number): Promise<void> {
    const [{ seed }, depth] = [this.state.plan, this.#depth]
    while (Date.now() < deadline && this.#isOpen())
      await this.#search({ ...this.goals, depth, ...nthSearchPlan(this.#searches, seed, this.plan) }, deadline, false)
  }

  async #search(
    request: GuidedRequest,
    deadline: number | undefined,
    hasNextTurn: boolean,
  ): Promise<GuidedResult | undefined> {
    const { target, state } = this
    const { pool, stop } = state.inputs
    const index = this.#searches++
    const cancel = new Int32Array(new SharedArrayBuffer(4))
    let latest: GuidedResult | undefined
    const merge = (result: GuidedResult): void => {
      if (!this.#running.has(index)) return
      this.#merge(index, request, result)
      latest = result
    }
    this.#running.set(index, cancel)
    this.#announce()
    try {
      const job = pool.run({ type: 'guided', target, request, deadline, cancel, hasNextTurn }, merge)
      const result = await awaitJob(pool, job, stop)
      if ('lost' in result) this.#stopReason ??= result.lost
      else {
        merge(result.answer)
        if (result.answer.end === 'stopped') this.#stopReason ??= stop.reason()
      }
    } catch (error) {
      const { strategy, seed, steps } = request
      state.ledger.add(errorFact(error, { source: 'guided', origin: { guided: { strategy, seed, steps } } }))
      this.#stopReason ??= 'an error in the model'
    }
    // After a finding, the searches that started later are cancelled. Earlier ones run on, because the ledger prefers
    // the finding of the earliest search, whichever worker is faster. After a stop or an error, all are cancelled.
    if (!this.#isOpen())
      for (const [other, flag] of this.#running)
        if (other >= index || this.#stopReason !== undefined) Atomics.store(flag, 0, 1)
    this.#running.delete(index)
    return latest
  }

  #merge(index: number, request: GuidedRequest, result: GuidedResult): void {
    const { ledger, evidence, diagnostics, inputs } = this.state
    const open = evidence.checked.filter(({ name }) => request.open.includes(name))
    for (const fact of factsOfGuidedSearch(open, request, result))
      ledger.add(fact.type === 'undecided' ? fact : { ...fact, searchIndex: index })
    diagnostics.merge(result.diagnostics)
    this.state.addFurtherBudgets(result.budgets)
    const addedSteps = this.progress.add(request, result)
    const point = this.#growthPoint()
    const intervalOf = (seconds: number) =>
      Math.floor((seconds * 1000 * GROWTH_POINTS) / (this.plan.fuzzMs ?? Infinity))
    const interval = intervalOf(point.seconds)
    if (interval < GROWTH_POINTS && interval > intervalOf(this.#growth.at(-1)?.seconds ?? 0)) this.#growth.push(point)
    this.#announce()
    inputs.onGuided?.(addedSteps, point.cells)
  }

  #announce(): void {
    const { steps: done, cells } = this.progress.totals
    if (this.plan.fuzzMs === undefined) this.state.announce('guided steps', { done, total: totalStepsOf(this.plan) })
    else this.state.announce(`fuzzing, ${count(cells.distinct, 'cell')}`)
  }

  #growthPoint(): { seconds: number; steps: number; cells: number } {
    const { steps, cells } = this.progress.totals
    return { seconds: (Date.now() - this.#begin) / 1000, steps, cells: cells.distinct }
  }

  #isOpen(): boolean {
    return this.#stopReason === undefined && !this.#isDecided()
  }

  #isDecided(): boolean {
    const isFound = (name: string): boolean => this.state.ledger.hasWitness(name)
    return this.goals.until.some(isFound) || this.goals.open.every(isFound)
  }
}
