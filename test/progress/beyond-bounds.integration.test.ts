/** What a probe meets beyond the bound on timeouts: errors, dead ends, flapping and new timers. */
import { always, finallyHolds, suite, vocabulary } from 'faultline'
import { check, drawTrace, exhaust, replay } from 'faultline/api'
import { eventually, eventuallyAlways } from 'faultline/properties'
import { List, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { formatTrace, parseTrace } from '../../traces/index.js'

// biome-ignore lint/suspicious/noExplicitAny: the cases differ in their timers, roles and configurations
type Loose = any
const { role, next, send, setTimer, complete, protocol } = vocabulary<Loose>()
const Sender = Record({ isDone: false, n: 1 })
const upload = send('store', { type: 'upload' })
const again = setTimer('retry')
const numbered = (seq: Loose) => setTimer({ type: 'retry', seq })
const isDone = ({ nodes }: Loose) => nodes.sender[0].isDone
const FEW = { runs: 100, guided: 0, workers: 1 }

/** A sender uploads once, and then does what `timeout` says. */
const uploads = (timeout: Loose, timers = [again], settings = {}, initial: Loose = Sender()): Loose =>
  protocol({
    name: 'uploads',
    roles: {
      sender: role({
        init: () => next(initial, upload, ...timers),
        receive: { stored: (state) => next(state.set('isDone', true)) },
        timeout,
      }),
      store: role({
        init: () => Sender(),
        receive: { upload: (state) => next(state, send('sender', { type: 'stored' })) },
      }),
    },
    cluster: () => ({ sender: 1, store: 1 }),
    configs: { only: { resends: false } },
    workload: () => [],
    faults: { loss: 1 },
    bounds: { timeout: 2 },
    ...settings,
  })

const untilDone = (retry: Loose) => ({
  retry: (state: Loose, ...rest: Loose[]) => (state.isDone ? next(state) : retry(state, ...rest)),
})
const count = (state: Loose) => state.set('n', state.n + 1)
const finishes = (model: Loose) =>
  suite(model, [finallyHolds<Loose>('done', isDone), eventually<Loose>('done at last', isDone)])

async function verdictsOf(subject: Loose) {
  const checked = (await check(subject, FEW)).targets[0]!.properties
  const searched = (await exhaust(subject, { all: true, workers: 1 })).properties
  return [...checked, ...searched]
}

describe('a probe that ends in a model error supports no pass', () => {
  const throwsLate = (state: Loose) => {
    if (state.n > 6) throw new Error('out of patience')
    return next(count(state), again)
  }
  test.each([
    ['an overflow', (state: Loose) => next(state.set('n', 3 * state.n), again), 'got Infinity'],
    ['an exception', throwsLate, 'out of patience'],
  ])('%s', async (_, retry, cause) => {
    const verdicts = await verdictsOf(finishes(uploads(untilDone(retry))))
    expect(verdicts).toMatchObject(Array(4).fill({ cause: 'no-progress', reason: expect.stringContaining(cause) }))
  })
})

test.each([
  ['uncapped backoff', untilDone((state: Loose) => next(state.set('n', 3 * state.n), upload, again)), [again]],
  [
    'a resend after 10,000 timeouts',
    untilDone((state: Loose) => next(count(state), again, ...(state.n > 10_000 ? [upload] : []))),
    [again],
  ],
  [
    'a resend after 50 numbered timers',
    untilDone((state: Loose, { seq }: Loose) =>
      next(state.set('n', seq), numbered(seq + 1), ...(seq > 50 ? [upload] : [])),
    ),
    [numbered(0)],
  ],
  [
    'a numbered timer that never stops',
    { retry: (state: Loose, { seq }: Loose) => next(state, numbered(seq + 1), ...(state.isDone ? [] : [upload])) },
    [numbered(0)],
  ],
])('a correct protocol passes: %s', async (_, timeout, timers) => {
  expect(await verdictsOf(finishes(uploads(timeout, timers)))).toMatchObject(Array(4).fill({ verdict: 'valid' }))
})

describe('giving up beyond the bound on timeouts', () => {
  const givesUp = untilDone((state: Loose, { config }: Loose) =>
    state.n > 6 ? next(state) : next(count(state), again, ...(config.resends ? [upload] : [])),
  )

  test('is a violation whose run says so, and replays', async () => {
    const subject = suite(uploads(givesUp), [finallyHolds<Loose>('done', isDone)])
    for (const { verdict, traces } of [
      await check(subject, FEW),
      await exhaust(subject),
      await exhaust(subject, { search: 'symbolic' }),
    ]) {
      expect(verdict).toBe('invalid')
      expect(traces[0]!.why.join(' ')).toContain('exceeds the bound timeout ≤ 2')
      const saved = parseTrace(formatTrace(traces[0]!), 'saved.json')
      expect(await replay(saved, { suite: subject })).toMatchObject({ verdict: 'invalid' })
    }
  })

  test('is no fix, unless the attempts resend', async () => {
    const timeout = untilDone((state: Loose, context: Loose) =>
      context.config.retries ? givesUp.retry(state, context) : next(state),
    )
    const remedies: Loose = [{ retries: true }, { retries: true, resends: true }]
    const model = uploads(timeout, [again], { configs: { only: { retries: false, resends: false } } })
    const { properties } = await exhaust(suite(model, [finallyHolds<Loose>('done', isDone, { remedies })]))
    expect(properties[0]!.advice).toMatchObject({ remedy: { patch: remedies[1] }, rejected: [{ outcome: 'violated' }] })
  })
})

test.each([
  [1_000, 'valid'],
  [Infinity, 'no-progress'],
])(
  'a sender that logs each attempt, and resends after %d, is followed while its log is short',
  async (wait, outcome) => {
    const Logger = Record({ isDone: false, log: List<string>() })
    let longest = 0
    const retry = (state: Loose) => {
      longest = Math.max(longest, state.log.size)
      return state.log.size < wait
        ? next(state.set('log', state.log.push('failed')), again)
        : next(state, upload, again)
    }
    const model = uploads(untilDone(retry), [again], {}, Logger())
    const { properties } = await exhaust(finishes(model), { all: true, workers: 1, search: 'breadth-first' })
    expect(properties.map(({ verdict, cause }) => cause ?? verdict)).toEqual([outcome, outcome])
    expect(longest).toBeLessThan(1_500)
  },
)

describe('eventuallyAlways needs a continuation that stays satisfied', () => {
  const flips = (period: Loose) => (state: Loose) => next(count(state).set('isDone', state.n % period !== 0), again)
  const beat = (state: Loose) => next(state, setTimer('beat'))
  const withBeat = [again, setTimer('beat')]
  test.each([
    ['flapping with a counter', { retry: flips(2) }, [again], 'no-progress'],
    ['slow flapping', { retry: flips(100) }, [again], 'no-progress'],
    ['flapping beside a harmless timer', { retry: flips(5), beat }, withBeat, 'no-progress'],
    [
      'flapping that ends',
      { retry: (state: Loose) => (state.n < 30 ? flips(2)(state) : next(count(state).set('isDone', true), again)) },
      [again],
      'vacuous',
    ],
    [
      'a numbered heartbeat',
      { retry: (state: Loose, { seq }: Loose) => next(state.set('n', seq), numbered(seq + 1)) },
      [numbered(0)],
      'vacuous',
    ],
  ])('%s', async (_, timeout, timers, outcome) => {
    const stable = eventuallyAlways<Loose>('stable', isDone)
    const { properties } = await exhaust(suite(uploads(timeout, timers, { faults: {} }), [stable]))
    // Every behaviour of these protocols ends at the bound, so without a stall the result is vacuous.
    expect(properties[0]!.cause).toBe(outcome)
  })
})

test('a permanent partition that stands in for the goal is noted', async () => {
  const model = uploads(
    untilDone((state: Loose) => next(state, upload, again)),
    [again],
    { faults: { partition: 1, heal: 0 } },
  )
  const result = await check(suite(model, [finallyHolds<Loose>('done', isDone)]), FEW)
  expect(result.verdict).toBe('valid')
  expect(JSON.stringify(result)).toContain('not checked during a partition, which heal: 0 makes permanent')
})

describe("a property's own functions throw", () => {
  const model = uploads({ retry: (state: Loose) => next(state) })
  const broken = () => {
    throw new Error('no such node')
  }

  test.each([always, finallyHolds, eventually])('explain: the violation is shown with a warning (%#)', async (kind) => {
    const { verdict, traces } = await check(suite(model, [kind('done', isDone, { explain: broken })]), FEW)
    expect(verdict).toBe('invalid')
    expect(drawTrace(traces[0]!)).toContain("the explain function of 'done' threw: no such node")
  })

  test.each(['only', 'refuted'])('%s: the error names it', async (option) => {
    const checking = async () => check(suite(model, [always<Loose>('done', isDone, { [option]: broken })]), FEW)
    await expect(checking()).rejects.toThrow(`property 'done': its function \`${option}\` threw: no such node`)
  })
})

test('operations beyond the depth limit are blamed on it', async () => {
  const counter = role({
    init: () => Sender(),
    invoke: { add: (state: Loose, { id }: Loose) => next(count(state), complete(id)) },
  })
  const model = uploads({}, [], {
    roles: { counter },
    cluster: () => ({ counter: 1 }),
    workload: () => [Array(9).fill({ f: 'add' })],
    faults: {},
    bounds: {},
  })
  const result = await check(suite(model, [always<Loose>('positive', ({ nodes }: Loose) => nodes.counter[0].n > 0)]), {
    ...FEW,
    depth: 4,
    states: 0,
  })
  expect(JSON.stringify(result)).toContain('every run ended at the depth limit')
})
