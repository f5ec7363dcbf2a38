/**
 * Records the coverage of runs. The hot path only counts integer ids; names are resolved at the end of a batch, once
 * per distinct reaction.
 */
import { BUDGETS, type BudgetName, EVENT, KINDS } from '../../../kernel/base/events/index.js'
import { isQuiescent, kindOf, operandOf, type Run, type System } from '../../../kernel/index.js'
import { timeoutsSpentBy } from '../../../kernel/internal.js'
import { type Activity, activityOf } from './activity.js'
import { type BatchCoverage, type BudgetCount, ENDS, type End } from './batch.js'
import { SketchBuilder } from './distinct.js'
import { announceRun } from './judged-steps.js'
import { ReactionCoverage } from './reaction-coverage.js'
import { StateFingerprints } from './states.js'
import { IdTally } from './tally.js'

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

interface Budget {
  readonly name: BudgetName
  /** Event kinds that consume this budget. */
  readonly kinds: readonly number[]
  readonly count: Mutable<BudgetCount>
}

/** Caches live as long as the system; counters are reset for each batch. */
export class Recorder {
  readonly #fingerprints: StateFingerprints
  readonly #states = new SketchBuilder()
  readonly #initial: number
  readonly #reactionCoverage: ReactionCoverage
  readonly #reactionCounts = new IdTally()
  readonly #faultedLocals = new Set<number>()
  readonly #budgets: readonly Budget[]
  readonly #kinds = new Int32Array(KINDS.length)
  #ends: Mutable<BatchCoverage['ends']> = noEnds()
  #runs = 0

  constructor(readonly system: System) {
    this.#fingerprints = new StateFingerprints(system)
    this.#initial = this.#fingerprints.of(system.initial)
    this.#reactionCoverage = new ReactionCoverage(system, this.#fingerprints)
    const { budgets } = system.cluster
    const given = BUDGETS.filter((name) => budgets[name] > 0)
    this.#budgets = given.map((name) => ({
      name,
      kinds: KINDS.flatMap(({ kind, spends }) => (spends.includes(name) ? [kind] : [])),
      count: emptyBudgetCount(budgets[name]),
    }))
  }

  /** `depthMax` is the depth limit of the run. */
  add(run: Run, depthMax: number): void {
    const { states, choices, reactions } = run
    announceRun(run)
    const kinds = this.#kinds.fill(0)
    this.#states.add(this.#initial)
    for (let i = 0; i < choices.length; i++) {
      const { event } = choices[i]!
      const kind = kindOf(event)
      kinds[kind]!++
      if (reactions[i]! >= 0) this.#reactionCounts.add(reactions[i]!, 1)
      else if (KINDS[kind]!.of === 'node') this.#faultedLocals.add(states[i + 1]![operandOf(event)]!)
      this.#states.add(this.#fingerprints.of(states[i + 1]!))
    }
    if (this.system.freeTimers !== undefined) kinds[EVENT.timeout] = timeoutsSpentBy(run)
    this.#runs++
    this.#ends[this.#endOf(run, depthMax)]++
    for (let i = 0; i < this.#budgets.length; i++) countSpending(this.#budgets[i]!, kinds)
  }

  #endOf(run: Run, depthMax: number): End {
    if (isQuiescent(this.system, run.last)) return 'rest'
    const [steps, faults]: [number[], number[]] = [[], []]
    this.system.enabled(run.last, steps, faults)
    if (steps.length + faults.length === 0) return 'stuck'
    return run.length >= depthMax ? 'depth' : 'faultsLeft'
  }

  /** Coverage since the last `reset`. */
  coverage(): BatchCoverage {
    const budgets = Object.fromEntries(this.#budgets.map(({ name, count }) => [name, { ...count }]))
    return {
      runs: this.#runs,
      states: this.#states.sketch(),
      ...this.#reactionCoverage.of(this.#runs, this.#reactionCounts, this.#faultedLocals),
      budgets,
      ends: this.#ends,
    }
  }

  /** What occurred since the last `reset`. */
  activity(): Activity {
    const used = this.#budgets.flatMap(({ name, count }) => (count.runs > 0 ? [name] : []))
    return activityOf(this.system, this.#reactionCounts.ids, used)
  }

  /** Clears the counters. State fingerprints at or above `limit` will be ignored (see `thresholdOf`). */
  reset(limit?: number): void {
    this.#reactionCounts.reset()
    this.#faultedLocals.clear()
    this.#states.reset(limit)
    for (const { count } of this.#budgets) Object.assign(count, { runs: 0, events: 0, most: 0, spent: 0 })
    this.#ends = noEnds()
    this.#runs = 0
  }
}

const noEnds = (): Mutable<BatchCoverage['ends']> =>
  Object.fromEntries(ENDS.map((end) => [end, 0])) as Mutable<BatchCoverage['ends']>

const emptyBudgetCount = (limit: number): BudgetCount => ({
  limit: limit === Infinity ? null : limit,
  runs: 0,
  events: 0,
  most: 0,
  spent: 0,
})

function countSpending({ count, kinds }: Budget, eventsByKind: Int32Array): void {
  let events = 0
  for (let i = 0; i < kinds.length; i++) events += eventsByKind[kinds[i]!]!
  if (events === 0) return
  count.runs++
  count.events += events
  count.most = Math.max(count.most, events)
  if (events === count.limit) count.spent++
}
