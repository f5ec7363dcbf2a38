/** Liveness in `check`. No finite run violates it, so a bounded search without reductions looks for fair cycles. */

import type { Activity } from '../../explore/coverage/index.js'
import { describeLimitHit, type SearchReport } from '../../explore/exhaust/index.js'
import { toModel } from '../../explore/model/index.js'
import { Diagnostics } from '../../kernel/guards/index.js'
import { type AnyProperty, isLiveness } from '../../properties/index.js'
import { exhaustiveProperties, exhaustiveSystem } from '../../properties/internal.js'
import { type Trace, traceProperty } from '../../traces/index.js'
import { searchErrorOf } from '../counterexamples/assertions.js'
import { boundedSearchPlan } from '../exhaust/plan.js'
import { type ExhaustOutcome, exhaustTarget } from '../exhaust/search.js'
import { expected, type Target } from '../loading/targets.js'
import { wireTarget } from '../loading/wire-target.js'
import { awaitJob } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SamplingPlan } from './budgets.js'
import type { CheckedProperty } from './result.js'
import { concludeTarget, hasWitness, type TargetOutcome, toError } from './target-outcome.js'

/** Factor by which the state limit grows while a property is undecided. */
const STATE_LIMIT_GROWTH = 8

/**
 * Adds a verdict for every liveness property of the target. One that was not searched is `unknown`.
 * The violations of an `earlier` round stand, and so do all its verdicts if its search was complete.
 */
export async function checkLiveness(
  pool: WorkerPool,
  safety: TargetOutcome,
  plan: SamplingPlan,
  stop: Stop,
  earlier?: TargetOutcome,
): Promise<TargetOutcome> {
  const begin = performance.now()
  const search = new LivenessSearch(pool, safety.target, plan, stop)
  search.diagnostics.merge(safety.diagnostics)
  if (earlier !== undefined) search.resume(earlier)
  const error = safety.error ?? (await search.run().then(() => undefined, toError))
  return concludeTarget({
    ...safety,
    properties: [...safety.properties, ...search.verdicts()],
    counterexamples: new Map([...safety.counterexamples, ...search.counterexamples]),
    diagnostics: search.diagnostics.toReport(),
    livenessActivity: search.activity,
    isLivenessComplete: search.isComplete,
    unfinishedLiveness: search.unfinished(),
    unconfirmedLiveness: search.unconfirmed,
    seconds: safety.seconds + (performance.now() - begin) / 1000,
    ...(error && { error }),
  })
}

const hasConstraint = ({ protocol }: Target): boolean => toModel(protocol).hasConstraint

class LivenessSearch {
  readonly counterexamples = new Map<string, Trace>()
  readonly diagnostics = new Diagnostics()
  readonly unconfirmed: { readonly property: string; readonly config: string }[] = []
  /** Of the largest search of the configuration itself. */
  activity: Activity | undefined
  isComplete = false
  readonly #verdicts = new Map<string, CheckedProperty>()
  readonly #truncated = new Set<string>()
  readonly #properties: readonly AnyProperty[]

  constructor(
    private readonly pool: WorkerPool,
    private readonly target: Target,
    private readonly plan: SamplingPlan,
    private readonly stop: Stop,
  ) {
    this.#properties = target.notSampled ?? []
  }

  resume({ properties, counterexamples, livenessActivity, isLivenessComplete = false }: TargetOutcome): void {
    this.activity = livenessActivity
    this.isComplete = isLivenessComplete
    for (const property of properties) {
      if (!isLiveness(property) || !(isLivenessComplete || hasWitness(property))) continue
      this.#verdicts.set(property.name, property)
      const trace = counterexamples.get(property.name)
      if (trace !== undefined) this.counterexamples.set(property.name, trace)
    }
  }

  async run(): Promise<void> {
    const { initial, max } = this.plan.livenessStates
    let open = this.#properties.filter(({ name }) => !this.#verdicts.has(name))
    for (let states = initial; ; states = Math.min(max, states * STATE_LIMIT_GROWTH)) {
      const outcome = await this.#search(this.target, open, states)
      if (outcome === undefined) return
      this.diagnostics.merge(outcome.report?.diagnostics)
      this.activity = outcome.report?.activity ?? this.activity
      this.isComplete = outcome.report?.end === 'complete'
      for (const property of outcome.properties) this.#record(property, outcome)
      if (outcome.report?.error !== undefined) throw searchErrorOf(outcome.report)
      if (outcome.report?.end !== 'states') return
      await this.#searchDeclared(open, states)
      open = open.filter(({ name }) => {
        const { verdict, cause } = this.#verdicts.get(name) ?? {}
        return verdict === 'unknown' && cause !== 'no-progress'
      })
      if (states >= max) return
    }
  }

  verdicts(): CheckedProperty[] {
    return this.#properties.map(
      (property) =>
        this.#verdicts.get(property.name) ?? {
          ...traceProperty(property),
          expected: expected(this.target, property),
          verdict: 'unknown',
          cause: this.stop.reason() === undefined ? 'undecided' : 'interrupted',
          reason: this.#skipReason(property) ?? 'not checked',
        },
    )
  }

  unfinished(): string[] {
    const isDisabled = this.plan.livenessStates.max === 0 && !hasConstraint(this.target)
    return this.#properties.map(({ name }) => name).filter((name) => isDisabled || this.#truncated.has(name))
  }

  #skipReason({ name }: AnyProperty): string | undefined {
    const { caughtBy } = this.target
    if (this.plan.livenessStates.max === 0)
      return 'not checked: liveness needs a search, which --states 0 and --path disable'
    if (hasConstraint(this.target))
      return "not checked: the machine's constraint hides steps that liveness may depend on"
    if (this.plan.untilCaught && caughtBy !== null && caughtBy !== name)
      return 'not checked: another property must catch this planted bug'
    return this.stop.reason()
  }

  async #search(target: Target, wanted: readonly AnyProperty[], states: number): Promise<ExhaustOutcome | undefined> {
    const properties = wanted.filter((property) => this.#skipReason(property) === undefined)
    if (properties.length === 0) return undefined
    const plan = boundedSearchPlan({ ...target, properties }, this.plan.faults, states)
    return exhaustTarget(this.pool, plan, this.stop, () => {})
  }

  /** The suite's smaller versions of the configuration are searched deeper within the same limit. Only confirmed violations carry over. */
  async #searchDeclared(open: readonly AnyProperty[], states: number): Promise<void> {
    const { suite, protocol, config } = this.target
    const bug = suite.variants.find((variant) => variant.protocol === protocol)
    for (const exhaustive of [...(bug?.exhaustive ?? []), ...(suite.exhaustive ?? [])]) {
      if (exhaustive.config !== config || exhaustive.name === config || exhaustive.large) continue
      const smaller = { ...this.target, exhaustive, config: exhaustiveSystem(protocol, exhaustive).config }
      const properties = exhaustiveProperties(suite, exhaustive).filter(
        (property) =>
          open.includes(property) &&
          !this.counterexamples.has(property.name) &&
          expected(smaller, property) === expected(this.target, property),
      )
      const outcome = await this.#search(smaller, properties, states)
      for (const property of outcome?.properties ?? []) {
        const trace = outcome!.counterexamples.get(property.name)
        if (property.verdict !== 'invalid' || trace === undefined) continue
        if (await this.#confirm(trace)) this.#record(property, outcome!)
        else this.unconfirmed.push({ property: property.name, config: exhaustive.name })
      }
    }
  }

  async #confirm(trace: Trace): Promise<boolean> {
    const target = { ...wireTarget(this.target, this.plan.faults), properties: [trace.property.name] }
    const result = await awaitJob(this.pool, this.pool.run({ type: 'confirm', target, trace }), this.stop)
    return 'answer' in result && result.answer
  }

  #record({ length, ...property }: ExhaustOutcome['properties'][number], outcome: ExhaustOutcome): void {
    const { name } = property
    const trace = outcome.counterexamples.get(name)
    if (trace !== undefined) this.counterexamples.set(name, trace)
    if (length === undefined && outcome.report?.end === 'states') this.#truncated.add(name)
    else this.#truncated.delete(name)
    if (length !== undefined) this.#verdicts.set(name, { ...property, searchedSteps: trace?.steps.length ?? length })
    else if (property.verdict === 'valid' && outcome.report?.end === 'states')
      this.#verdicts.set(name, truncate(property, outcome.report))
    else this.#verdicts.set(name, property)
  }
}

/** A search that hit its state limit always states the limit, and cannot show that an expected violation is absent. */
function truncate({ upTo, ...property }: CheckedProperty, report: SearchReport): CheckedProperty {
  const bounds = upTo ?? describeLimitHit(report).replace(/^up to /, '')
  return property.expected === 'refuted'
    ? {
        ...property,
        verdict: 'unknown',
        cause: 'limit',
        reason: `no violation up to ${bounds}; --states raises the limit`,
      }
    : { ...property, upTo: bounds }
}
