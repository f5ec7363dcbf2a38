/** The horizon ends a search, but not time: waiting for a later deadline is no violation of `finally`, and hides none. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { stallTrace } from '../../explore/liveness/progress/index.js'
import { type AnyProtocol, replayEnabled, System, type ViewOf, vocabulary } from '../../kernel/index.js'
import { type AnyProperty, finallyHolds, suite } from '../../properties/kinds/index.js'
import { formatTrace, parseTrace, recordTrace } from '../../traces/index.js'

const { role, next, send, setTimer, complete, protocol } = vocabulary<{
  role: 'server'
  message: { type: 'release' }
  timer: 'expire' | 'poll' | { type: 'stage'; due: number; isLast: boolean }
  operation: { f: 'acquire' }
}>()
const Server = Record({ isHeld: false, until: 0, isExpired: false })

const WAITS = {
  timer: () => [setTimer('expire')],
  'timer beside a poll': () => [setTimer('expire'), setTimer('poll')],
  'chain of timers': (due: number) => [setTimer({ type: 'stage', due, isLast: false })],
  'kept message': () => [send('server', { type: 'release' })],
  'poll alone': () => [setTimer('poll')],
}

function lease(wait: keyof typeof WAITS, { ticks = 1, frees = true, settings = {} } = {}) {
  const expired = next(Server({ isHeld: !frees, isExpired: true }))
  const server = role({
    init: () => Server(),
    invoke: {
      acquire: (_, { id }, { now }) =>
        next(Server({ isHeld: true, until: now + ticks }), ...WAITS[wait](now + ticks), complete(id)),
    },
    receive: { release: (state, _, { now }) => (now < state.until ? next(state) : expired) },
    timeout: {
      expire: (state, { now }) => (now < state.until ? next(state, setTimer('expire')) : expired),
      poll: (state, { now }) => (now < 0 ? expired : next(state, setTimer('poll'))),
      stage(state, timer, { now }) {
        if (now < timer.due) return next(state, setTimer(timer))
        return timer.isLast ? expired : next(state, setTimer({ type: 'stage', due: now + 1, isLast: true }))
      },
    },
  })
  const model = protocol({
    name: 'lease',
    roles: { server },
    cluster: () => ({ server: 1 }),
    configs: { only: {} },
    workload: () => [[{ f: 'acquire' }]],
    clock: { horizon: 2 },
    network: wait === 'kept message' ? { ignored: 'kept' } : {},
    ...settings,
  })
  return suite(model, [finallyHolds<ViewOf<typeof model>>('freed', ({ nodes }) => !nodes.server[0]!.isHeld)])
}

/** The distinct verdicts of the runs alone, of `check` and of each search. The cause stands for an unknown one. */
async function outcomesOf(subject: ReturnType<typeof lease>): Promise<string[]> {
  const properties = []
  for (const options of [{ states: 0, guided: 0 }, { guided: 100 }])
    properties.push((await check(subject, { runs: 20, depth: 20, ...options })).targets[0]!.properties[0]!)
  for (const search of ['breadth-first', 'depth-first', 'symbolic'] as const)
    properties.push((await exhaust(subject, { search, workers: 1 })).properties[0]!)
  return [...new Set(properties.map(({ verdict, cause }) => cause ?? verdict))]
}

const YEAR_MS = 365 * 86_400_000

describe('a lease that is freed', () => {
  test.each(['timer', 'timer beside a poll', 'chain of timers', 'kept message'] as const)(
    'passes with a %s',
    async (wait) => {
      expect(await outcomesOf(lease(wait))).toEqual(['valid'])
    },
  )

  test('passes with a clock that jumps, and few timeouts', async () => {
    const settings = { faults: { clock: 1 }, bounds: { timeout: 2 } }
    expect(await outcomesOf(lease('timer', { settings }))).toEqual(['valid'])
  })

  test('is judged past the horizon if every deadline lies there', async () => {
    // Random runs alone do not go past the horizon.
    expect(await outcomesOf(lease('timer', { ticks: 4 }))).toEqual(['vacuous', 'valid'])
    expect(await outcomesOf(lease('timer', { ticks: 4, frees: false }))).toEqual(['invalid'])
  })

  test('is judged around a far deadline, which is no proof for exhaust', async () => {
    expect(await outcomesOf(lease('timer', { ticks: 600 }))).toEqual(['vacuous', 'valid'])
  })

  test('is judged around a deadline of a year in milliseconds', async () => {
    const subject = lease('timer', { ticks: YEAR_MS })
    expect(await outcomesOf(subject)).toEqual(['vacuous', 'valid'])
    expect(await outcomesOf(lease('timer', { ticks: YEAR_MS, frees: false }))).toEqual(['invalid'])
    expect((await exhaust(subject, { workers: 1 })).properties[0]!.reason).toContain('raise the horizon')
  })

  test('does not prolong a quick check if only the search past deadlines can judge it', async () => {
    const { targets } = await check(lease('timer', { ticks: YEAR_MS }), { quick: true, depth: 20 })
    expect(targets[0]).toMatchObject({ runs: 100, properties: [{ verdict: 'valid' }] })
  })
})

describe('a lease that is never freed', () => {
  test('is a violation beside a poll that only reads the clock', async () => {
    expect(await outcomesOf(lease('poll alone'))).toEqual(['invalid'])
  })

  test.each(['timer', 'kept message'] as const)('is followed past the horizon with a %s', async (wait) => {
    const subject = lease(wait, { ticks: 4, frees: false })
    expect(await outcomesOf(subject)).toEqual(['invalid'])
    const trace = parseTrace(formatTrace((await exhaust(subject, { workers: 1 })).traces[0] as never), 'lease.json')
    expect(trace.steps.at(-1)!.time).toBe(4)
    expect((await replay(trace, { suite: subject })).verdict).toBe('invalid')
  })
})

test.each([true, false])('a trace that stops at the horizon fails unless waiting helps (%s)', async (frees) => {
  const subject = lease('timer', { frees })
  const run = replayEnabled(new System(subject.protocol as AnyProtocol), [
    { type: 'tick' },
    { type: 'tick' },
    { type: 'invoke', client: 'client1', node: 'server', operation: { f: 'acquire' } },
  ])
  const trace = recordTrace(run, {
    modelFile: null,
    property: { name: 'freed', kind: 'finally' },
    minimality: 'shortest',
    origin: { seed: null, run: null, steps: 3 },
    why: [],
  })
  expect((await replay(trace, { suite: subject })).verdict === 'invalid').toBe(!frees)
})

test('a lease that renews itself forever is not blamed on messages', () => {
  const renew = (now: number) => next(Server({ isHeld: true, until: now + 1 }), setTimer('expire'))
  const server = role({
    init: () => Server(),
    invoke: { acquire: (_state, _operation, { now }) => renew(now) },
    timeout: { expire: (_, { now }) => renew(now) },
  })
  const subject = lease('timer', { settings: { roles: { server } } })
  const start = replayEnabled(new System(subject.protocol as AnyProtocol), [])
  const options = { modelFile: null, seed: null, run: null, keepsStem: true }
  const { why } = stallTrace(start, subject.properties[0] as AnyProperty, options)
  expect(why[0]).toContain("beyond the clock's horizon")
})
