/** What a check does before it shows a counterexample, and what it spends afterwards: on a counter that overflows its limit. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check } from '../../api/index.js'
import { CounterexamplePrinter, unexpectedRuns } from '../../cli/text/counterexample-text.js'
import { styleOf } from '../../cli/text/style.js'
import { always, suite, type ViewOf, vocabulary } from '../../index.js'
import { counterexampleNotes } from '../../runner/check/counterexamples/index.js'
import { CHECK_OPTIONS } from '../../runner/check/options.js'
import { runCheck } from '../../runner/check/run.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import { withDefaults } from '../../runner/options/library-call.js'
import { withEnvironment } from '../../runner/platform/environment.js'
import { renderTrace, replayTrace, systemOf } from '../../traces/index.js'

const { role, next, choose, setTimer, protocol } = vocabulary<{
  role: 'counter'
  timer: 'tick'
  config: { failsAt: number; goesOn: boolean }
}>()
const Counter = Record({ count: 0 })

/** Its state space is infinite. Unless it always `goesOn`, each tick has a chance of one half to end the run. */
const counting = protocol({
  name: 'counting',
  roles: {
    counter: role({
      init: () => next(Counter(), setTimer('tick')),
      timeout: {
        tick(state, { config }) {
          const on = next(state.set('count', state.count + 1), setTimer('tick'))
          return config.goesOn ? on : choose({ on, off: next(Counter()) })
        },
      },
    }),
  },
  cluster: () => ({ counter: 1 }),
  configs: { three: { failsAt: 3, goesOn: true }, four: { failsAt: 4, goesOn: true } },
  workload: () => [],
})

const checks = suite(counting, [
  always<ViewOf<typeof counting>>('in range', ({ nodes, config }) => nodes.counter[0]!.count !== config.failsAt, {
    remedies: [{ failsAt: -1 }],
  }),
])

test('the steps are printed before their remedy is rechecked, and the advice then completes the diagram', async () => {
  const flags = withDefaults(CHECK_OPTIONS, { config: 'three', bail: true, database: false })
  const style = styleOf({ color: false })
  const printer = new CounterexamplePrinter(style)
  let text = ''
  let textBeforeRecheck: string | undefined
  const inMemory = { suite: checks as never, file: null }
  const { outcomes } = await withEnvironment({ inProcess: true, inMemory }, () =>
    createModelPool(1).use((pool) => {
      pool.intercept((job, execute) => {
        if (job.type === 'advice') textBeforeRecheck ??= text
        return execute()
      })
      return runCheck(['counting'], flags, pool, {
        onViolations(found) {
          const runs = unexpectedRuns(found)
          text += found.awaitsAdvice ? printer.steps(runs, found) : printer.diagram(runs, found)
        },
      })
    }),
  )
  expect(textBeforeRecheck).toMatch(/VIOLATED.*count 2→3/s)
  const [outcome] = outcomes
  const trace = outcome!.counterexamples.get('in range')!
  expect(text).toContain('Fix: Set failsAt=-1')
  expect(text).toBe(
    renderTrace(trace, style.render, counterexampleNotes(outcome!, trace, outcome!.advice!.get('in range'))),
  )
})

const boundOf = async (options: Parameters<typeof check>[1]) =>
  (await check(checks, { runs: 100, states: 0, ...options })).targets[0]!.properties[0]!.advice!.remedy!.bound

test.each([{ bail: true }, { quick: true }])(
  'with %o, a recheck makes fewer runs where they are long',
  async (effort) => {
    const [long, short] = [true, false].map((goesOn) => ({ ...effort, config: { failsAt: 2, goesOn } }))
    expect(await boundOf(long)).toMatchObject({ states: 2_000, sampled: { runs: 100 } })
    expect(await boundOf(short)).toMatchObject({ states: 2_000, sampled: { runs: 500 } })
  },
)

test('a quick recheck still rejects a remedy that only makes the violation too rare for its runs', async () => {
  const deep = suite(counting, [
    always<ViewOf<typeof counting>>('in range', ({ nodes, config }) => nodes.counter[0]!.count !== config.failsAt, {
      remedies: [{ failsAt: 14 }],
    }),
  ])
  const { targets } = await check(deep, { config: { failsAt: 2, goesOn: false }, bail: true })
  expect(targets[0]!.properties[0]!.advice).toMatchObject({ rejected: [{ outcome: 'violated' }] })
})

test('only the first violation of a property gets the search for a shorter run, and each has a shrunk trace', async () => {
  const { traces } = await check(checks, { runs: 100 })
  expect(traces.map(({ config, minimality, steps }) => [config.name, minimality, steps.length])).toEqual([
    ['three', 'shortest', 3],
    ['four', '1-minimal', 4],
  ])
  for (const trace of traces)
    expect(replayTrace(trace, systemOf(trace, counting as never)).length).toBe(trace.steps.length)
})

test('only a quick recheck that is inconclusive says how to go further', { tags: ['long'] }, async () => {
  const doubtful = suite(counting, [
    always<ViewOf<typeof counting>>('in range', ({ nodes, config }) => nodes.counter[0]!.count !== config.failsAt, {
      refuted: () => 'every counter overflows',
      remedies: [{ failsAt: -1 }],
    }),
  ])
  const adviceOf = async (bail: boolean) =>
    (await check(doubtful, { config: { failsAt: 2, goesOn: false }, runs: 100, bail })).targets[0]!.properties[0]!
      .advice!
  expect(await adviceOf(true)).toMatchObject({ status: 'unknown', text: expect.stringContaining('Without --bail') })
  expect(await adviceOf(false)).toMatchObject({ status: 'unknown', text: expect.not.stringContaining('--bail') })
})
