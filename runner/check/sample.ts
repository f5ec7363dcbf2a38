/** Checks the safety properties of a target: random runs, shrinking, then a bounded search. Independent of the pool's size. */

import type { BoundedSearch } from '../../explore/bounded/index.js'
import {
  type BatchRequest,
  type BatchResult,
  PropertyFindings,
  type PropertyVerdict,
  verdictOf,
} from '../../explore/index.js'
import { toModel } from '../../explore/model/index.js'
import { type Budgets, modelKind } from '../../kernel/index.js'
import { levelsAmong } from '../../properties/lattices/index.js'
import type { Trace } from '../../traces/index.js'
import { needsComparison } from '../counterexamples/inherited.js'
import { expected, type Target } from '../loading/targets.js'
import { type WireTarget, wireTarget } from '../loading/wire-target.js'
import { awaitJob, consumeBatches, SHRINK_GRACE } from '../workers/deadline.js'
import type { CounterexampleRequest } from '../workers/messages.js'
import { WorkerLost, type WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { BAIL_REASON } from './bail.js'
import {
  isSettledBy,
  mergeSearch,
  searchOpenProperties,
  withEarlierSearch,
  withoutSearchedHandlers,
} from './bounded.js'
import type { SamplingPlan } from './budgets.js'
import { RunViolations, type ViolationListener } from './early-violations.js'
import type { Round } from './rounds.js'
import { type Attempt, concludeTarget, hasWitness, type TargetOutcome, toError } from './target-outcome.js'

export const BATCH_RUNS = 500
/** The first batches end at these runs. Most bugs show early, and a violation is reported when its batch ends. */
const FIRST_BATCH_ENDS = [20, 100]
/** Smaller batches limit the runs beyond the overview's step budget, and beyond the one that catches a planted bug. */
const BATCH_RUNS_OVERVIEW = 50
/** Time for a batch to finish its current run after a stop. */
const BATCH_FINISH_MS = 1_000

interface Sampling {
  readonly pool: WorkerPool
  readonly target: Target
  readonly wire: WireTarget
  readonly plan: SamplingPlan
  readonly stop: Stop
}

/** Runs a plan as a single round. Errors of the model are returned in the outcome, not thrown. */
export const sampleTarget = (
  pool: WorkerPool,
  target: Target,
  plan: SamplingPlan,
  stop: Stop,
  onBatch: (batch: BatchResult) => void,
): Promise<TargetOutcome> => new TargetSampler(pool, target, plan, stop, onBatch).sample({ ...plan, isLast: true })

/** Keeps the runs and searches of one target from round to round. */
export class TargetSampler {
  readonly #sampling: Sampling
  readonly #findings: PropertyFindings
  readonly #shrink: ReturnType<typeof violationShrinker>
  readonly #early: RunViolations | undefined
  #budgets: Promise<Budgets | undefined> | undefined
  #searched: BoundedSearch | undefined

  constructor(
    pool: WorkerPool,
    target: Target,
    plan: SamplingPlan,
    stop: Stop,
    private readonly onBatch: (batch: BatchResult) => void = () => {},
    onViolations?: ViolationListener,
  ) {
    this.#sampling = { pool, target, wire: wireTarget(target, plan.faults, plan.scheduler), plan, stop }
    this.#findings = new PropertyFindings(target.properties)
    this.#shrink = violationShrinker(this.#sampling)
    const shrink = async (found: PropertyVerdict) => (await this.#shrink(found, 1)).value
    this.#early = onViolations && new RunViolations(target, plan, shrink, onViolations)
  }

  /**
   * Returns the result of all rounds so far. `decided` names the properties that earlier rounds have a witness for, and is absent
   * in the first. Errors of the model are returned in the outcome, not thrown.
   */
  async sample(round: Round, decided?: readonly string[]): Promise<TargetOutcome> {
    const begin = performance.now()
    const [findings, sampling] = [this.#findings, { ...this.#sampling, plan: round }]
    const { pool, target, wire, stop } = sampling
    // Even if the runs are finished, the searches of this round are not.
    const stoppedBefore = decided && stop.reason()
    const setUp = this.#setUp()
    // Otherwise a second worker would load the model, and keep it in memory.
    if (round.window === 1) await setUp
    const runs = await runBatches(sampling, findings, decided ?? [], (batch) => {
      this.onBatch(batch)
      this.#early?.observe(findings)
    })
    await this.#early?.reported
    const hasBailed = shouldBail(sampling, findings)
    const interrupted = hasBailed ? BAIL_REASON : (runs.interrupted ?? stoppedBefore)
    const { terms } = modelKind(target.protocol)
    const sampled = target.properties.map((property) =>
      verdictOf(property, findings, expected(target, property), interrupted, terms),
    )
    const isFinal = round.isLast || runs.error !== undefined
    const violated = selectForShrinking(isFinal ? sampling : onlyUnexpected(sampling), sampled)
    const undecided = sampled.filter(({ name }) => !decided?.includes(name))
    const open = runs.error === undefined && !hasBailed && !isSettledBy(this.#searched, undecided) ? undecided : []
    const startSearch = () => searchOpenProperties(pool, target, wire, round, stop, open)
    // The first job gets the worker that ran the last batch. The search of a simulation gains most from its cached steps.
    const isSearchFirst = target.protocol.definition.runtime !== undefined && violated.length < round.window
    const earlySearch = isSearchFirst ? startSearch() : undefined
    const [shrunk, search] = await Promise.all([this.#shrinkAll(violated), earlySearch ?? startSearch()])
    const error = runs.error ?? shrunk.error ?? search.error
    this.#searched = withEarlierSearch(search.value, this.#searched)
    const searched = this.#searched
    const isFoundByRun = (name: string): boolean => sampled.some((each) => each.name === name && hasWitness(each))
    const searchTraces = [...(searched?.counterexamples ?? [])].filter(([name]) => !isFoundByRun(name))
    const { handlerCalls, lookups } = findings
    const { report } = findings.coverage
    return concludeTarget({
      target,
      budgets: await setUp,
      runs: findings.runs,
      steps: findings.steps,
      diagnostics: findings.diagnostics.toReport(),
      activity: findings.activity,
      stepsMax: stepsMaxOf(target, round),
      coverage: report && withoutSearchedHandlers(toModel(target.protocol).coverage(report), searched),
      seconds: (performance.now() - begin) / 1000,
      memoHitRate: lookups === 0 ? 0 : 1 - Math.min(1, handlerCalls / lookups),
      properties: mergeSearch(sampled, searched),
      ...(searched && { searched }),
      counterexamples: new Map([...shrunk.value, ...searchTraces]),
      interrupted,
      ...(error && { error }),
      ...(runs.error && { errorSource: { run: runs.nextRun } }),
    })
  }

  /** Shrinks the expected violations of a check that ends before its last round. */
  async withCounterexamples(outcome: TargetOutcome): Promise<TargetOutcome> {
    const isPending = ({ name, run }: PropertyVerdict): boolean =>
      run !== undefined && !isLivenessOf(outcome, name) && !outcome.counterexamples.has(name)
    const { value, error } = await this.#shrinkAll(
      selectForShrinking(this.#sampling, outcome.properties).filter(isPending),
    )
    const counterexamples = new Map([...outcome.counterexamples, ...value])
    return concludeTarget({ ...(error && { error }), ...outcome, counterexamples })
  }

  #setUp(): Promise<Budgets | undefined> {
    const { pool, wire, stop } = this.#sampling
    // The first batch or search reports the same error.
    this.#budgets ??= pool.run({ type: 'budgets', target: wire }).catch(() => undefined)
    return awaitJob(pool, this.#budgets, stop).then((result) => ('answer' in result ? result.answer : undefined))
  }

  async #shrinkAll(violated: readonly PropertyVerdict[]): Promise<Attempt<unknown> & { value: Map<string, Trace> }> {
    // Workers that have nothing to shrink help with the proofs of minimality.
    const workers = Math.max(1, Math.floor(this.#sampling.plan.window / violated.length))
    const shrunk = await Promise.all(violated.map((violation) => this.#shrink(violation, workers)))
    const traces = shrunk.flatMap(({ value }, i) => (value === undefined ? [] : [[violated[i]!.name, value] as const]))
    return { value: new Map(traces), error: shrunk.find(({ error }) => error !== undefined)?.error }
  }
}

const isLivenessOf = ({ target }: TargetOutcome, name: string): boolean =>
  target.notSampled?.some((property) => property.name === name) === true

/** Expected violations are shrunk last, since `--bail` may end the check before their report. */
const onlyUnexpected = (sampling: Sampling): Sampling => ({
  ...sampling,
  plan: { ...sampling.plan, expectationsOnly: true },
})

/** The properties whose violation ends the check. */
const bailingProperties = ({ target, plan }: Sampling): string[] =>
  plan.bail === true
    ? target.properties.flatMap((each) =>
        each.kind !== 'sometimes' && expected(target, each) === 'holds' ? each.name : [],
      )
    : []

const shouldBail = (sampling: Sampling, findings: PropertyFindings): boolean =>
  bailingProperties(sampling).some((name) => findings.of(name).run !== undefined)

/**
 * The runs that a target gets even if all its properties are decided: a handler may still throw, or an assertion fail. A target that
 * promises a safety property needs none, since it has failed once that is decided.
 */
export function runsMin(target: Target, { untilCaught }: SamplingPlan): number {
  const isPromised = (property: Target['properties'][number]): boolean =>
    property.kind !== 'sometimes' && expected(target, property) === 'holds'
  if (target.caughtBy !== null || target.properties.some(isPromised)) return 0
  return untilCaught ? BATCH_RUNS_OVERVIEW : BATCH_RUNS
}

const stepsMaxOf = ({ caughtBy }: Target, { stepsMax }: SamplingPlan): number | undefined =>
  caughtBy === null ? stepsMax : undefined

/** The end of the batch that starts at `next`. It does not depend on the first run of a shard, whose batches a merge reuses. */
function batchEnd(next: number, { untilCaught, batchRuns = Infinity }: SamplingPlan): number {
  const size = untilCaught ? BATCH_RUNS_OVERVIEW : BATCH_RUNS
  const first = FIRST_BATCH_ENDS.find((end) => end > next) ?? Infinity
  return Math.min(first, (Math.floor(next / size) + 1) * size, next + batchRuns)
}

/** Adds the remaining runs of a round to `findings`, in the order of the runs, whatever order the batches finish in. */
async function runBatches(
  sampling: Sampling,
  findings: PropertyFindings,
  decided: readonly string[],
  onBatch: (batch: BatchResult) => void,
): Promise<{ interrupted: string | undefined; error: Error | undefined; nextRun: number }> {
  const { target, plan, stop } = sampling
  const { seed, depth, untilCaught, window } = plan
  const [start, runs] = [plan.start + findings.runs, plan.runs - findings.runs]
  const stepsMax = stepsMaxOf(target, plan) ?? Infinity
  // The step limit does not apply while one of these lacks its witness, or a pass would be vacuous.
  const awaited = target.properties
    .filter((property) => property.kind === 'sometimes' || expected(target, property) === 'refuted')
    .map(({ name }) => name)
  const isVacuous = (name: string): boolean => findings.of(name).nonVacuousRuns === 0
  // Nothing is expected of the other properties of a planted bug.
  const only = plan.expectationsOnly && untilCaught ? target.caughtBy : null
  const openNames = (): string[] => findings.open.filter((name) => !decided.includes(name) && (only ?? name) === name)
  const isDone = (open = openNames()): boolean =>
    (open.length === 0 && findings.runs >= runsMin(target, plan)) ||
    shouldBail(sampling, findings) ||
    (findings.steps >= stepsMax && !open.some((name) => awaited.includes(name) || isVacuous(name))) ||
    (untilCaught && target.caughtBy !== null && !open.includes(target.caughtBy))
  if (findings.runs > 0 && isDone()) return { interrupted: undefined, error: undefined, nextRun: start }
  const until = plan.bail && !plan.finishesBatches ? { until: bailingProperties(sampling) } : {}
  const begin = (next: number, left: number) => {
    const count = Math.min(left, plan.finishesBatches ? BATCH_RUNS : batchEnd(next, plan) - next)
    const { statesBelow } = findings.coverage
    const hint = statesBelow === undefined ? {} : { statesBelow }
    const request = { seed, start: next, count, depth, open: openNames(), ...hint, ...until }
    return { count, batch: runBatch(sampling, request).then((attempt) => ({ ...attempt, start: next })) }
  }
  let error: Error | undefined
  let nextRun = start
  let hasGap = false
  const take = (batch: Attempt<BatchResult> & { readonly start: number }): boolean => {
    nextRun = batch.start + (batch.value?.runs ?? 0)
    hasGap ||= batch.value?.isStopped === true
    if (batch.value !== undefined) {
      findings.add(batch.value)
      onBatch(batch.value)
    }
    error = batch.error
    return error !== undefined || isDone()
  }
  const stopped = await consumeBatches({ start, runs, window, begin, take, finishMs: BATCH_FINISH_MS }, stop)
  return { interrupted: stopped ?? (hasGap ? stop.reason() : undefined), error, nextRun }
}

async function runBatch({ pool, wire }: Sampling, request: BatchRequest): Promise<Attempt<BatchResult>> {
  let value: BatchResult | undefined
  try {
    value = await pool.run({ type: 'batch', target: wire, request }, (partial) => {
      value = partial
    })
    return { value }
  } catch (error) {
    if (error instanceof WorkerLost) throw error
    return { value, error: toError(error) }
  }
}

/** Skips violations that the report will not show. */
function selectForShrinking({ target, plan }: Sampling, properties: readonly PropertyVerdict[]): PropertyVerdict[] {
  // A simulated wait that may never end is also `no-progress`, but has no run.
  const violated = properties.filter(
    ({ verdict, cause, run }) => verdict === 'invalid' || (cause === 'no-progress' && run !== undefined),
  )
  if (plan.expectationsOnly)
    return violated.filter(({ name, expected }) => expected === 'holds' || needsComparison(target, name))
  if (!plan.untilCaught) return violated
  if (target.caughtBy !== null) return violated.filter(({ name }) => name === target.caughtBy)
  // A run that refutes a level also refutes the stronger ones.
  const levels = levelsAmong(properties).filter((level) => violated.includes(level) && level.expected === 'refuted')
  return violated.filter((property) => !levels.slice(1).includes(property) || needsComparison(target, property.name))
}

/** Returns a function that shrinks the violation of a random run, once for each property and run. */
function violationShrinker(sampling: Sampling) {
  const started = new Map<string, Promise<Attempt<Trace>>>()
  return ({ name, run }: PropertyVerdict, workers: number): Promise<Attempt<Trace>> => {
    const key = `${run} ${name}`
    if (!started.has(key))
      started.set(key, shrinkViolation(sampling, { property: name, seed: sampling.plan.seed, run: run! }, workers))
    return started.get(key)!
  }
}

/** Yields no trace if shrinking runs out of memory or time before its first result. */
export async function shrinkViolation(
  { pool, wire, plan: { depth, proofStates }, stop }: Omit<Sampling, 'target'>,
  violation: Pick<CounterexampleRequest, 'property' | 'seed' | 'run'>,
  workers: number,
): Promise<Attempt<Trace>> {
  const request = { ...violation, depth, proofStates, workers }
  let unproved: Trace | undefined
  const job = pool.run({ type: 'counterexample', target: wire, request }, (trace) => {
    unproved = trace
  })
  try {
    const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
    return { value: 'answer' in result ? result.answer : unproved }
  } catch (error) {
    return { value: unproved, error: toError(error) }
  }
}
