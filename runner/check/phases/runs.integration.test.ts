/** Merging batches into an outcome: in run order, independent of the workers, and up to the step limit. */
import { expect, test } from 'vitest'
import { Sampler } from '../../../explore/index.js'
import { catalogue } from '../../../properties/index.js'
import { randomSource } from '../../../test/protocols/runs.js'
import { protocolIn } from '../../loading/find-protocol.js'
import { allTargets, type Target } from '../../loading/targets.js'
import type { Job } from '../../workers/messages.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import type { SamplingPlan } from '../sampling-plan.js'
import { TargetCheck } from '../target-check.js'
import { sampleRuns } from './runs.js'

const suites = new Map(catalogue.map((suite) => [suite.protocol.name, suite]))
const never = { reason: () => undefined, promise: new Promise<string>(() => {}) }
const DEPTH = 200

/** A fake pool that assigns jobs to random samplers, with random delays. Samplers keep their tables between batches. */
function pool(target: Target, size: number, seed: number): WorkerPool {
  const protocol = protocolIn(suites, target.reference)
  const workers = Array.from(
    { length: size },
    () => new Sampler(protocol, target.properties, { config: target.config }),
  )
  const { nextInt } = randomSource(seed)
  const answer = async (job: Job): Promise<unknown> => {
    for (let wait = nextInt(0, 5); wait > 0; wait--) await Promise.resolve()
    if (job.type === 'batch') return workers[nextInt(0, size - 1)]!.batch(job.request)
    return job.type === 'budgets' ? workers[0]!.system.cluster.budgets : undefined
  }
  return { run: answer, finishEarly: () => {} } as unknown as WorkerPool
}

const options = (change: Partial<SamplingPlan>): SamplingPlan => ({
  seed: 1,
  start: 0,
  runs: 4000,
  depth: DEPTH,
  scheduler: 'uniform',
  stepsMax: undefined,
  restrictionStates: 0,
  firstRound: undefined,
  goal: { stopsAt: 'limits', makesAllRuns: true, isSurvey: false, drawsExpected: true },
  faults: undefined,
  proofStates: 0,
  searchStates: 0,
  livenessStates: { initial: 0, max: 0 },
  window: 1,
  ...change,
})

const everyTarget = await allTargets()
const targetNamed = (name: string): Target => everyTarget.find((target) => target.name === name)!

const sampleTarget = (pool: WorkerPool, target: Target, plan: SamplingPlan, stop: Stop) =>
  new TargetCheck({ pool, target, plan, stop }, { opening: [], round: [sampleRuns], closing: [] }).run()

async function outcome(target: Target, change: Partial<SamplingPlan>, workers = 1, seed = 1) {
  const sampled = await sampleTarget(
    pool(target, workers, seed),
    target,
    options({ ...change, window: workers }),
    never,
  )
  const { seconds: _, memoHitRate: __, ...rest } = sampled
  return rest
}

test('sampling ends with the batch that reaches the step limit, for any number of workers', async () => {
  const target = targetNamed('two-phase-commit')
  const [whole, limited] = [await outcome(target, {}), await outcome(target, { stepsMax: 20_000 })]
  expect(whole).toMatchObject({ runs: 4000, stepsMax: undefined })
  expect(limited.stepsMax).toBe(20_000)
  expect(limited.runs % 500).toBe(0)
  expect(limited.steps).toBeGreaterThanOrEqual(20_000)
  // One batch fewer stays below the limit.
  expect((await outcome(target, { runs: limited.runs - 500 })).steps).toBeLessThan(20_000)
  for (const [workers, seed] of [
    [2, 5],
    [3, 6],
  ])
    expect(await outcome(target, { stepsMax: 20_000 }, workers, seed)).toEqual(limited)
})

test('a bail ends with the violating run, for any number of workers', async () => {
  const bug = { ...targetNamed('two-phase-commit/impatient-participant'), caughtBy: null }
  const bailed = await outcome(bug, { goal: { ...options({}).goal, stopsAt: 'violation' } })
  const violations = ({ properties }: typeof bailed) =>
    properties.flatMap(({ verdict, run }) => (verdict === 'invalid' ? run! : []))
  expect(bailed.runs).toBe(Math.min(...violations(await outcome(bug, { runs: 500 }))) + 1)
  expect(await outcome(bug, { goal: { ...options({}).goal, stopsAt: 'violation' } }, 3, 5)).toEqual(bailed)
})

test('a stop within the last batch is no pass', async () => {
  const target = targetNamed('two-phase-commit')
  const sampler = new Sampler(target.protocol, target.properties, { config: target.config })
  let polls = 0
  const stop = { ...never, reason: () => (polls > 9 ? 'interrupted' : undefined) }
  const run = async (job: Job) => (job.type === 'batch' ? sampler.batch(job.request, () => ++polls > 9) : undefined)
  const stopped = await sampleTarget({ run } as unknown as WorkerPool, target, options({ runs: 100 }), stop)
  expect(stopped).toMatchObject({ runs: 10, verdict: 'unknown', interrupted: 'interrupted' })
})

test('the step limit does not apply to a planted bug', async () => {
  const bug = targetNamed('two-phase-commit/impatient-participant')
  // The property that would catch it is left out.
  const uncaught = { ...bug, properties: bug.properties.filter(({ kind }) => kind === 'finally') }
  expect(uncaught.properties).not.toEqual([])
  expect(await outcome(uncaught, { runs: 1500, stepsMax: 100 })).toMatchObject({ runs: 1500, stepsMax: undefined })
})

test('coverage is the same with one worker and with three that finish out of order', async () => {
  const store = targetNamed('quorum-store')
  const target = { ...store, properties: store.properties.filter(({ name }) => name === 'a version names one value') }
  const { coverage } = await outcome(target, { runs: 1600 })
  expect(coverage!.states).toMatchObject({ estimate: true })
  for (const seed of [1, 2]) expect((await outcome(target, { runs: 1600 }, 3, seed)).coverage).toEqual(coverage)
})
