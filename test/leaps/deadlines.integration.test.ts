/** What the searches beyond the horizon decide: a late `sometimes`, an expiry between stored times, and a distant deadline. */
import { List, Record, Set } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { always, sometimes, suite } from '../../properties/kinds/index.js'
import { formatTrace, parseTrace, type Trace } from '../../traces/index.js'

const DAY_MS = 86_400_000
const QUICK = { workers: 1, runs: 20, database: false } as const
const COMMANDS = [
  ['check', async (subject: unknown) => (await check(subject as never, QUICK)).targets[0]!],
  ['exhaust', (subject: unknown) => exhaust(subject as never, { workers: 1, database: false })],
] as const

const Store = Record({ until: 0, isRefused: false, log: List<number>() })

/** A client logs in, and then uses its session. With `logsEachTick`, the store does work for each tick that has passed. */
function sessions(ttl: number, logsEachTick = false) {
  const { role, next, complete, protocol } = vocabulary<{ role: 'store'; operation: { f: 'login' } | { f: 'use' } }>()
  const store = role({
    init: () => Store(),
    invoke: {
      login: (state, { id }, { now }) =>
        next(state.merge({ until: now + ttl, log: List(Array(logsEachTick ? now : 0).keys()) }), complete(id)),
      use: (state, { id }, { now }) => next(state.set('isRefused', now >= state.until), complete(id)),
    },
  })
  return protocol({
    name: 'sessions',
    roles: { store },
    cluster: () => ({ store: 1 }),
    configs: { only: {} },
    workload: () => [[{ f: 'login' }, { f: 'use' }]],
    clock: { horizon: 2 },
  })
}
type View = ViewOf<ReturnType<typeof sessions>>

const refused = (options = {}) => sometimes<View>('refused', ({ nodes }) => nodes.store[0]!.isRefused, options)
const impossible = (options = {}) => sometimes<View>('impossible', ({ nodes }) => nodes.store[0]!.until < 0, options)
const ordered = (options = {}) => always<View>('ordered', ({ nodes }) => nodes.store[0]!.until >= 0, options)

describe.each(COMMANDS)('in %s, a sometimes', (command, run) => {
  test.each([20, 30 * DAY_MS])('is reached after a deadline at tick %i', async (ttl) => {
    expect(await run(suite(sessions(ttl), [ordered(), refused()]))).toMatchObject({ verdict: 'valid', proved: true })
  })

  test('is reached at a late time that is no deadline', async () => {
    const late = sometimes<View>('late', ({ time }) => time > 5_000)
    expect((await run(suite(sessions(0), [late]))).verdict).toBe('valid')
  })

  test('that stays unreached is unknown, and names the deadline', async () => {
    const { properties } = await run(suite(sessions(3_600), [impossible()]))
    expect(properties[0]).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('deadline lies at tick 3600'),
    })
  })

  test('that stays unreached without any deadline is unreachable', async () => {
    const { properties } = await run(suite(sessions(0), [impossible()]))
    expect(properties[0]).toMatchObject(
      command === 'check' ? { reason: expect.stringContaining('never reaches it') } : { verdict: 'invalid' },
    )
  })

  test('that is declared unreachable must stay so after the deadline', async () => {
    const options = { refuted: { only: 'it cannot happen' } }
    expect((await run(suite(sessions(3_600), [impossible(options)]))).asExpected).toBe(true)
    expect((await run(suite(sessions(3_600), [refused(options)]))).asExpected).toBe(false)
  })
})

describe('a distant deadline', () => {
  const neverRefused = always<View>('never refused', ({ nodes }) => !nodes.store[0]!.isRefused)

  test.each([30 * DAY_MS, 1_800_000_000_000])('at tick %i is reached, and its trace replays', async (ttl) => {
    const subject = suite(sessions(ttl), [neverRefused])
    const trace = parseTrace(formatTrace((await check(subject, QUICK)).traces[0] as Trace), 'sessions.json') as Trace
    expect(trace.steps.map(({ time }) => time)).toEqual([0, ttl, ttl])
    expect((await replay(trace, { suite: subject })).verdict).toBe('invalid')
    expect((await check(suite(sessions(ttl), [ordered()]), QUICK)).verdict).toBe('valid')
  })

  test.each(COMMANDS)(
    'that a slow handler hides prevents a pass of %s, until time has larger units',
    async (_, run) => {
      const { properties } = await run(suite(sessions(30 * DAY_MS, true), [ordered()]))
      expect(properties[0]).toMatchObject({
        verdict: 'unknown',
        reason: expect.stringMatching(/deadline at tick 2592000000, because store.invoke.login .* larger units/),
      })
      expect((await run(suite(sessions(30, true), [ordered()]))).verdict).toBe('valid')
    },
  )
})

/** A sink drops duplicates, and starts a new generation of ids after a period of event time. No handler has a deadline. */
function pipeline(period: number, forgets: boolean) {
  const { role, next, send, complete, protocol } = vocabulary<{
    role: 'source' | 'sink'
    message: { type: 'event'; id: number; at: number }
    operation: { f: 'emit' }
  }>()
  const Source = Record({ sent: 0 })
  const Sink = Record({ since: -1, current: Set<number>(), older: Set<number>(), total: 0 })
  const source = role({
    init: () => Source(),
    invoke: {
      emit: ({ sent }, { id }, { now }) =>
        next(Source({ sent: sent + 1 }), send('sink', { type: 'event', id: sent, at: now }), complete(id)),
    },
  })
  const sink = role({
    init: () => Sink(),
    receive: {
      event(state, { id, at }) {
        const { current, older, total } = state
        if (current.has(id) || older.has(id)) return next(state)
        const since = state.since < 0 ? at : state.since
        if (at - since < period) return next(Sink({ since, current: current.add(id), older, total: total + 1 }))
        const kept = forgets ? current : older.union(current)
        return next(Sink({ since: at, current: Set.of(id), older: kept, total: total + 1 }))
      },
    },
  })
  const model = protocol({
    name: 'pipeline',
    roles: { source, sink },
    cluster: () => ({ source: 1, sink: 1 }),
    configs: { only: {} },
    workload: () => [[{ f: 'emit' }, { f: 'emit' }, { f: 'emit' }]],
    clock: { horizon: 1 },
    faults: { duplication: 1 },
  })
  const once = always<ViewOf<typeof model>>('once', ({ nodes }) => nodes.sink[0]!.total <= nodes.source[0]!.sent)
  return suite(model, [once])
}

test('two expiries of a year between stored times are found, and a sink that never forgets passes', async () => {
  const verdictOf = async (forgets: boolean) =>
    (await exhaust(pipeline(365 * DAY_MS, forgets), { workers: 1, database: false })).verdict
  expect([await verdictOf(true), await verdictOf(false)]).toEqual(['invalid', 'valid'])
})
