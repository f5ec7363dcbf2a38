/** Laws of `check` as a whole, on generated models: its phases, rounds, shards and targets must combine without losing a finding. */
import * as fc from 'fast-check'
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { always, finallyHolds, history, ModelError, type OpId, type Suite, suite, vocabulary } from '../../index.js'
import type { CheckInputs } from '../../runner/check/check-state.js'
import { CHECK_OPTIONS, checkPlan, type TargetOutcome } from '../../runner/check/index.js'
import { shardFindingsOf } from '../../runner/check/phases/shards.js'
import { isTargetProved } from '../../runner/check/proof.js'
import type { SamplingPlan } from '../../runner/check/sampling-plan.js'
import { TargetCheck } from '../../runner/check/target-check.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import { withDefaults } from '../../runner/options/library-call.js'
import { withEnvironment } from '../../runner/platform/environment.js'
import { type JobInterceptor, WorkerLost } from '../../runner/workers/pool.js'
import { partsOfShard } from '../../sharding/shards/assignment.js'
import { NO_PATHS } from '../../sharding/shards/codec.js'
import { JobRecorder, replayJobs } from '../../sharding/shards/job-log.js'
import { tries } from '../harness/thorough.js'
import { randomProtocols } from '../protocols/random.js'

/** What happens after this many right digits. The deeper, the fewer of the phases find it. */
interface Depths {
  readonly violation: number
  readonly undecided: number
  readonly error: number
}

const NEVER = 99
const CODE = [1, 3, 0, 2, 2, 1, 3, 3, 0, 1, 2, 0]
const { role, next, choose, setTimer, complete, protocol } = vocabulary<{
  role: 'safe'
  config: Depths
  timer: 'turn'
  operation: { f: 'open' }
}>()
const Safe = Record({ matched: 0, op: '' as OpId })

const safe = role({
  init: () => Safe(),
  invoke: { open: (state, { id }) => next(state.set('op', id), setTimer('turn')) },
  timeout: {
    turn: (state, { config }) => {
      if (state.matched === config.error) throw new ModelError('safe', 'jammed')
      const result = state.matched === config.violation ? 'wrong' : state.matched === config.undecided ? 'odd' : 'shut'
      const turn = (digit: number) =>
        CODE[state.matched] === digit
          ? next(state.set('matched', state.matched + 1), setTimer('turn'))
          : next(state, complete(state.op, result))
      return choose({ zero: turn(0), one: turn(1), two: turn(2), three: turn(3) })
    },
  },
})

const checkerOf = (wrong: unknown, odd: unknown) =>
  ({
    name: 'gives-up',
    check: (events: readonly { value?: unknown }[]) =>
      events.some(({ value }) => value === wrong)
        ? { verdict: 'invalid', reason: 'a wrong result' }
        : events.some(({ value }) => value === odd)
          ? { verdict: 'unknown', reason: 'too hard to decide' }
          : { verdict: 'valid' },
  }) as never

function locks(...configs: Depths[]): Suite {
  const lock = protocol({
    name: 'lock',
    roles: { safe },
    cluster: () => ({ safe: 1 }),
    configs: Object.fromEntries(configs.map((config, i) => [`c${i}`, config])),
    workload: () => [[{ f: 'open' }]],
  })
  return suite(lock, [history('consistent', checkerOf('wrong', 'odd'))]) as never
}

const depth = fc.oneof(fc.constant(NEVER), fc.integer({ min: 1, max: CODE.length }))
const withoutError = fc.record({ violation: depth, undecided: depth, error: fc.constant(NEVER) })
const budgets = fc.record({
  runs: fc.integer({ min: 1, max: 1_500 }),
  states: fc.constantFrom(0, 50, 3_000),
  guided: fc.constantFrom(0, 100, 3_000),
})
const runsOf = (count: number) => ({ numRuns: tries(count, 10 * count), seed: 1, endOnFailure: true })

/** Checks the first configuration, with changes to its plan. */
function checkWith(
  checked: Suite,
  flags: object,
  inputsOf: (inputs: CheckInputs) => CheckInputs | undefined = (inputs) => inputs,
  intercept?: JobInterceptor,
  onWarning?: (message: string) => void,
): Promise<TargetOutcome | undefined> {
  return withEnvironment({ inProcess: true, inMemory: { suite: checked, file: null }, onWarning }, () =>
    createModelPool(1).use(async (pool) => {
      if (intercept) pool.intercept(intercept)
      const given = withDefaults(CHECK_OPTIONS, { ...flags, config: 'c0', database: false })
      const { groups, sampling: plan } = await checkPlan(['lock'], given)
      const stop = { reason: () => undefined, promise: new Promise<string>(() => {}) }
      const inputs = inputsOf({ pool, target: groups[0]!.targets[0]!, plan, stop })
      return inputs && new TargetCheck(inputs).run()
    }),
  )
}

const withPlan = (changes: Partial<SamplingPlan>) => (inputs: CheckInputs) => ({
  ...inputs,
  plan: { ...inputs.plan, ...changes },
})

/** A vacuous pass is left out, since more work may turn it into a real one. */
const findingOf = (outcome: TargetOutcome | undefined): string => {
  const { verdict, cause } = outcome!.properties[0]!
  return verdict === 'invalid' ? 'violation' : cause === 'undecided' ? 'undecided' : 'none'
}

const FINDINGS = ['none', 'undecided', 'violation']

test('more budget never removes a violation or an undecided state', async () => {
  const seen = new Set<string>()
  const law = fc.property(withoutError, budgets, budgets, async (depths, small, more) => {
    const large = {
      runs: small.runs + more.runs,
      states: small.states + more.states,
      guided: small.guided + more.guided,
    }
    const before = findingOf(await checkWith(locks(depths), small))
    const after = findingOf(await checkWith(locks(depths), large))
    expect(FINDINGS.indexOf(after)).toBeGreaterThanOrEqual(FINDINGS.indexOf(before))
    seen.add(before)
  })
  await fc.assert(law, runsOf(40))
  expect([...seen].sort()).toEqual(FINDINGS)
})

test('a violation behind an undecided state is shrunk, and not called shortest', async () => {
  const flags = { runs: 275, states: 50, guided: 100 }
  const outcome = await checkWith(locks({ violation: 4, undecided: 3, error: NEVER }), flags)
  expect(findingOf(outcome)).toBe('violation')
  expect(outcome!.counterexamples.get('consistent')!.minimality).toBe('1-minimal')
})

test('any division into rounds gives one verdict', async () => {
  const seen = new Set<string>()
  const size = fc.integer({ min: 1, max: 300 })
  const firstRound = fc.record({ runs: size, states: size, guidedSteps: size })
  const law = fc.property(
    withoutError,
    budgets,
    firstRound,
    fc.boolean(),
    async (depths, flags, first, makesAllRuns) => {
      const whole = await checkWith(locks(depths), flags, withPlan({ firstRound: undefined }))
      const stopsAt = makesAllRuns ? 'limits' : 'broken-contract'
      const goal = { stopsAt, makesAllRuns, isSurvey: false, drawsExpected: true } as const
      const divided = await checkWith(locks(depths), flags, withPlan({ firstRound: first, goal }))
      expect([divided!.verdict, findingOf(divided)]).toEqual([whole!.verdict, findingOf(whole)])
      seen.add(findingOf(whole))
    },
  )
  await fc.assert(law, runsOf(40))
  expect([...seen].sort()).toEqual(FINDINGS)
})

test('any division into shards gives one verdict', async () => {
  const law = fc.property(withoutError, budgets, fc.integer({ min: 2, max: 4 }), async (depths, given, count) => {
    const [checked, flags] = [locks(depths), { ...given, runs: given.runs + 500 }]
    const recorders = Array.from({ length: count }, () => new JobRecorder(NO_PATHS))
    const facts = []
    for (const [i, recorder] of recorders.entries()) {
      const partOf = (inputs: CheckInputs) => {
        const [part] = partsOfShard([inputs], { index: i + 1, count })
        return part && { ...inputs, plan: part.plan }
      }
      const outcome = await checkWith(checked, flags, partOf, recorder.intercept)
      facts.push(...(outcome ? shardFindingsOf(outcome).facts : []))
    }
    const shardFindings = { seconds: 0, error: undefined, facts }
    const logs = recorders.map(({ log }) => log)
    const replay = replayJobs(logs, NO_PATHS, () => {})
    const merged = await checkWith(checked, flags, (inputs) => ({ ...inputs, shardFindings }), replay)
    const whole = await checkWith(checked, flags)
    expect([merged!.verdict, findingOf(merged)]).toEqual([whole!.verdict, findingOf(whole)])
  })
  await fc.assert(law, runsOf(20))
})

test('after a complete search, check passes nothing that exhaust does not', async () => {
  const seen = new Set<string>()
  const value = fc.nat(3)
  const law = fc.property(randomProtocols, value, value, fc.integer({ min: 1, max: 3 }), async (model, a, b, runs) => {
    const lacks = (field: string, n: number) => (view: { nodes: { right: { [field: string]: number }[] } }) =>
      view.nodes.right[0]![field] !== n
    for (const property of [
      always('n', lacks('n', a) as never),
      finallyHolds('kept', lacks('kept', b) as never),
      history('consistent', checkerOf('never', a)),
    ]) {
      const checked = suite(model as never, [property] as never)
      const [target] = (await check(checked, { runs: 100 * runs, depth: 3, workers: 1, database: false })).targets
      if (target!.search?.settings.at(-1)?.complete !== true) continue
      const { verdict } = (await exhaust(checked, { workers: 1, database: false })).properties[0]!
      if (verdict !== 'valid') expect(target!.verdict, property.name).not.toBe('valid')
      seen.add(verdict)
    }
  })
  await fc.assert(law, runsOf(12))
  expect([...seen]).toEqual(expect.arrayContaining(['unknown', 'valid']))
})

test('an error in one target hides no violation in another', async () => {
  const erring = fc.record({ violation: fc.constant(NEVER), undecided: depth, error: fc.nat(CODE.length) })
  const violating = fc.record({ violation: fc.nat(CODE.length), undecided: depth, error: fc.constant(NEVER) })
  const configs = fc
    .tuple(erring, violating, fc.oneof(erring, withoutError))
    .chain((all) => fc.shuffledSubarray(all, { minLength: all.length }))
  const goals = fc.constantFrom<{ bail?: true; runs?: number }>({}, { bail: true }, { runs: 10_000 })
  const law = fc.property(configs, goals, async (all, goal) => {
    const { verdict, targets } = await check(locks(...all), { ...goal, workers: 1, database: false })
    expect(verdict).toBe('invalid')
    // Otherwise the violation ends the work on the other targets.
    if (goal.runs !== undefined)
      expect(targets.map(({ error }) => error !== undefined)).toEqual(all.map(({ error }) => error !== NEVER))
  })
  await fc.assert(law, runsOf(20))
})

test('scenarios that pass do not hide one with an undecided state', async () => {
  const clean = { violation: NEVER, undecided: NEVER, error: NEVER }
  const options = { vary: true, scenarios: 12, runs: 100, workers: 1 }
  const { verdict, varied } = await check(locks(clean, { ...clean, undecided: 1 }), options)
  expect([verdict, varied![0]!.properties[0]!.held > 0]).toEqual(['unknown', true])
})

describe('a worker that is lost', () => {
  const correct = locks({ violation: NEVER, undecided: NEVER, error: NEVER })
  const losing =
    (type: string): JobInterceptor =>
    (job, execute) =>
      job.type === type ? Promise.reject(new WorkerLost('out of memory')) : execute()
  const FLAGS = { runs: 100, states: 3_000, guided: 0 }

  test('in the direct runs prevents a pass', async () => {
    const outcome = await checkWith(correct, FLAGS, undefined, losing('direct'))
    expect(outcome!.properties).toMatchObject([{ verdict: 'unknown', cause: 'interrupted', reason: 'out of memory' }])
  })

  test('in the bounded search cuts the check short, with a warning', async () => {
    const warnings: string[] = []
    const whole = await checkWith(correct, FLAGS)
    const cut = await checkWith(correct, FLAGS, undefined, losing('bounded'), (message) => warnings.push(message))
    expect([whole!, cut!].map(isTargetProved)).toEqual([true, false])
    expect([whole!.isCutShort, cut!.isCutShort]).toEqual([undefined, true])
    expect(warnings).toContain('the search after the random runs did not finish: out of memory')
  })
})
