/** Time leaps: what the searches with leaps find, what they leave alone, and how their runs are stored and shown. */
import { List, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { searchOf } from '../../explore/exhaustive/index.js'
import { type AnyProtocol, type Clock, type ViewOf, vocabulary, vocabularyOf } from '../../kernel/index.js'
import { TIME_MAX } from '../../kernel/system/time/index.js'
import { multiLeader } from '../../models/multi-leader/index.js'
import { propertiesOf } from '../../properties/index.js'
import { always, finallyHolds, script, suite } from '../../properties/kinds/index.js'
import { exportTrace } from '../../traces/export/index.js'
import { formatTrace, parseTrace, renderTrace, type Trace } from '../../traces/index.js'
import { PLAIN_RENDERING } from '../../traces/render/render.js'
import { lastLineOf } from '../api/last-line.js'
import { breadthFirst } from '../reference/breadth-first.js'
import { Reference } from '../reference/implementation.js'
import { canonical, type ReferenceState } from '../reference/state.js'

const WEEK = 604_800_000
const QUICK = { workers: 1, runs: 20, database: false } as const

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'gateway' | 'ledger'
  message: { type: 'charge'; at: number }
  timer: 'send' | 'expire'
}>()
const Ledger = Record({ charges: 0, seenAt: 0, isHeld: false, windows: List<number>() })
type LedgerState = ReturnType<typeof Ledger>
type OnCharge = (state: LedgerState, at: number, now: number) => LedgerState

/** A gateway sends a stamped charge twice. */
function payments(onCharge: OnCharge, clock: Clock = { horizon: 2 }) {
  const gateway = role({
    init: () => next(Record({})(), setTimer('send')),
    timeout: { send: (state, { now }) => next(state, send('ledger', { type: 'charge', at: now }), setTimer('send')) },
  })
  const ledger = role({
    init: () => Ledger(),
    receive: { charge: (state, { at }, context) => next(onCharge(state, at, context.now)) },
  })
  return protocol({
    name: 'payments',
    roles: { gateway, ledger },
    cluster: () => ({ gateway: 1, ledger: 1 }),
    configs: { only: {} },
    workload: () => [],
    clock,
    bounds: { timeout: 2 },
  })
}
type View = ViewOf<ReturnType<typeof payments>>

const chargedOnce = (options = {}) =>
  always<View>('charged once', ({ nodes }) => nodes.ledger[0]!.charges <= 1, options)
const charged = (state: LedgerState, seenAt: number): LedgerState => state.merge({ charges: state.charges + 1, seenAt })

/** The key expires by the stamps of the charges, so no handler has a deadline. */
const expiring =
  (life: number): OnCharge =>
  (state, at) =>
    state.charges > 0 && at - state.seenAt < life ? state : charged(state, at)

/** The key is ignored in a window. `isHeld` changes for good at its start, which makes that a deadline. */
const withGap =
  (from: number, until: number): OnCharge =>
  (state, _, now) =>
    state.charges === 0 || (now >= from && now < until) ? charged(state, 0) : state.set('isHeld', now >= from)

const ticksOf = (trace: unknown) => (trace as Trace).steps.flatMap(({ event }) => (event.type === 'tick' ? event : []))

describe('random leaps', () => {
  test.each([24, 3_600, WEEK])('find two stored times that are %i ticks apart, and no more', async (life) => {
    const { traces } = await check(suite(payments(expiring(life)), [chargedOnce()]), QUICK)
    expect(ticksOf(traces[0])).toEqual([{ type: 'tick', by: life }])
  })

  test('do not blame a key that never expires', async () => {
    const { targets } = await check(suite(payments(expiring(Infinity)), [chargedOnce()]), QUICK)
    expect(targets[0]).toMatchObject({ verdict: 'valid', proofLimits: { lastTick: 2, searchedTick: 100_000_000_000 } })
  })

  test('keep the messages of a synchronous network on time', async () => {
    const stale: OnCharge = (state, at, now) => state.set('charges', now - at > 100 ? 2 : 1)
    const verdictWith = async (synchronous: boolean) =>
      (await check(suite(payments(stale, { horizon: 2, synchronous }), [chargedOnce()]), QUICK)).verdict
    expect([await verdictWith(true), await verdictWith(false)]).toEqual(['valid', 'invalid'])
  })

  test('end early, and say so, if a handler adds something for each tick', async () => {
    const catchingUp: OnCharge = (state, at) => state.merge({ charges: 1, windows: List(Array(at).keys()) })
    const subject = suite(payments(catchingUp), [chargedOnce()])
    const { targets } = await check(subject, QUICK)
    expect(targets[0]).toMatchObject({ verdict: 'valid', proofLimits: { slowHandler: 'ledger.receive.charge' } })
    expect(await lastLineOf(subject, QUICK)).toMatch(/Later times were searched in part, and only up to tick \d+\.$/)
  })
})

describe('a search around the deadlines', () => {
  test.each([3_600, WEEK])('finds a window of one tick at tick %i', async (from) => {
    const verdictOf = async (until: number) =>
      (await exhaust(suite(payments(withGap(from, until)), [chargedOnce()]), { workers: 1 })).verdict
    expect([await verdictOf(from + 1), await verdictOf(from)]).toEqual(['invalid', 'valid'])
  })

  test('finds a deadline that arises between two others', async () => {
    const lapsing: OnCharge = (state, _, now) => {
      if (state.charges === 0)
        return now < 30_000 ? state.set('isHeld', false) : now < 40_000 ? charged(state, now) : state
      return now - state.seenAt === 5_000 ? charged(state, now) : state.set('isHeld', now - state.seenAt >= 5_000)
    }
    const withWeek: OnCharge = (state, at, now) =>
      at === 0 ? state.set('isHeld', now >= WEEK) : lapsing(state, at, now)
    expect((await exhaust(suite(payments(withWeek), [chargedOnce()]), { workers: 1 })).verdict).toBe('invalid')
  })

  test('visits the states that the reference has with the same leap', () => {
    const model = payments(expiring(20), { horizon: 40, synchronous: true }) as AnyProtocol
    const reference = new Reference(model)
    const successorsOf = (state: ReferenceState): ReferenceState[] =>
      reference
        .successors(state)
        .map((after) => (state.time === 2 && after.time === 3 ? reference.leap(state, 36)! : after))
    const { distinct } = breadthFirst(reference.initial, successorsOf, (state) => canonical(state, false))
    const search = searchOf(model, [always('anything', () => true)], { system: { leaps: [[2, 36]] } })
    expect(search.run()).toMatchObject({ end: 'complete', distinct })
    search.release()
  })
})

describe('a finally that waits for a deadline', () => {
  function holds(ticks: number, releases: boolean) {
    const ledger = role({
      init: () => next(Ledger({ isHeld: true }), setTimer('expire')),
      timeout: {
        expire: (state, { now }) =>
          now < ticks ? next(state, setTimer('expire')) : next(state.merge({ isHeld: !releases, charges: 1 })),
      },
    })
    const model = protocol({
      name: 'holds',
      roles: { gateway: role({ init: () => Record({})() }), ledger },
      cluster: () => ({ gateway: 1, ledger: 1 }),
      configs: { only: {} },
      workload: () => [],
      clock: { horizon: 2 },
    })
    return suite(model, [finallyHolds<View>('released', ({ nodes }) => !nodes.ledger[0]!.isHeld)])
  }

  test('is judged after a week', async () => {
    expect((await check(holds(WEEK, true), QUICK)).verdict).toBe('valid')
    expect((await check(holds(WEEK, false), QUICK)).verdict).toBe('invalid')
  })

  test('is judged after a year, when the time no longer fits into 32 bits', async () => {
    expect((await check(holds(52 * WEEK, true), QUICK)).verdict).toBe('valid')
    expect((await check(holds(52 * WEEK, false), QUICK)).verdict).toBe('invalid')
  })
})

describe('a run that leaps', () => {
  const subject = suite(payments(expiring(3_600)), [chargedOnce()])
  const found = async (): Promise<Trace> => (await check(subject, QUICK)).traces[0] as Trace

  test('is stored, replayed, drawn and exported', async () => {
    const trace = parseTrace(formatTrace(await found()), 'payments.json') as Trace
    expect(trace.minimality).toBe('1-minimal')
    expect((await replay(trace, { suite: subject })).verdict).toBe('invalid')
    expect(renderTrace(trace, PLAIN_RENDERING)).toContain('3,600 ticks pass: time 0→3600')
    for (const format of ['mermaid', 'itf', 'shiviz', 'svg', 'markdown'] as const)
      expect(exportTrace(trace, format).text, format).toContain('3,600 ticks pass')
    // A Jepsen history needs an operation.
    const steps = trace.steps.with(0, {
      ...trace.steps[0]!,
      client: [{ client: 0, type: 'invoke', f: 'pay' }] as never,
    })
    expect(exportTrace({ ...trace, steps }, 'jepsen-edn').text).toMatch(/:f :tick.*3600/)
  })

  test('is refused if its times do not add up', async () => {
    const edited = formatTrace(await found()).replace(/"by": ?3600/, '"by": 3599')
    expect(() => parseTrace(edited, 'payments.json')).toThrow(/expected time 3599/)
  })
})

describe('a script', () => {
  const SEND = { type: 'timeout', node: 'gateway' } as const
  const DELIVER = { type: 'deliver' } as const
  const story = (by: number) => script<View>('late retry', [SEND, DELIVER, { type: 'tick', by }, SEND, DELIVER])
  /** No other search finds a window of one tick between two stored times. */
  const model = payments((state, at) =>
    state.charges === 0 || at - state.seenAt === WEEK ? charged(state, at) : state,
  )
  const verdictsOf = async (...properties: never[]) =>
    (await check(suite(model, properties), QUICK)).targets[0]!.properties.map(({ verdict }) => verdict)

  test('leaps beyond the horizon, where a proved property is judged again', async () => {
    const subject = suite(model, [chargedOnce(), story(WEEK)])
    const { traces } = await check(subject, QUICK)
    expect(ticksOf(traces[0])).toEqual([{ type: 'tick', by: WEEK }])
    expect((await replay(traces[0] as never, { suite: subject })).verdict).toBe('invalid')
    expect(await verdictsOf(chargedOnce() as never, story(WEEK - 1) as never)).toEqual(['valid', 'valid'])
  })

  test('is unknown if it leaps beyond the last tick of any clock, and refused if it leaps by a fraction', async () => {
    expect(await verdictsOf(story(TIME_MAX + 1) as never)).toEqual(['unknown'])
    await expect(verdictsOf(story(0.5) as never)).rejects.toThrow(/positive whole number of ticks, got 0.5/)
  })
})

test('a property with a shipped expectation is judged beyond the horizon of a variant', async () => {
  const words = vocabularyOf(multiLeader)
  const dropping = words.variant(multiLeader, 'drops-old-changes', (original) => ({
    leader: {
      receive: {
        change: (state, message, context) =>
          context.now - message.revision.clock > 8
            ? words.next(state)
            : original.leader.receive.change(state, message, context),
      },
    },
  }))
  const subject = suite(dropping, propertiesOf(multiLeader, 'all leaders that are up hold the same'))
  expect((await check(subject, { ...QUICK, config: 'siblings-three' })).asExpected).toBe(false)
})

test('a remedy that only moves the deadline is not recommended', async () => {
  const ledger = role({
    init: () => Ledger(),
    receive: {
      charge: (state, { at }, { config }) =>
        next(expiring((config as { life: number }).life || Infinity)(state, at, 0)),
    },
  })
  const { definition } = payments(expiring(0))
  const model = protocol({
    ...definition,
    roles: { ...definition.roles, ledger },
    configs: { only: { life: 3_600 } },
  } as never)
  const { targets } = await check(
    suite(model, [chargedOnce({ remedies: [{ life: 7_200 }, { life: 0 }] })] as never),
    QUICK,
  )
  expect(targets[0]!.properties[0]!.advice).toMatchObject({
    remedy: { patch: { life: 0 } },
    rejected: [{ patch: { life: 7_200 }, outcome: 'violated' }],
  })
})

test.each([
  [35, 'invalid'],
  [36, 'valid'],
])(
  'a swap that is accepted with %i of 48 hours left, and so needs two long delays in turn, is %s',
  async (hours, verdict) => {
    const HOUR = 3_600
    const words = vocabulary<{
      role: 'first' | 'second'
      message: { type: 'offer' | 'lock'; until: number }
      timer: 'start' | 'claim' | 'refund'
    }>()
    const Lock = Record({ status: 'none', until: 0, claimedAt: -1 })
    const refund = (state: ReturnType<typeof Lock>, { now }: { now: number }) =>
      now >= state.until ? words.next(state.set('status', 'over')) : words.next(state, words.setTimer('refund'))
    const first = words.role({
      init: () => words.next(Lock(), words.setTimer('start')),
      timeout: {
        refund,
        start: (state, { now }) =>
          words.next(
            state.merge({ status: 'locked', until: now + 48 * HOUR }),
            words.send('second', { type: 'offer', until: now + 48 * HOUR }),
            words.setTimer('refund'),
          ),
      },
    })
    const second = words.role({
      init: () => Lock(),
      receive: {
        offer: (state, { until }, { now }) =>
          words.next(
            state,
            ...(until - now > hours * HOUR ? [words.send('second', { type: 'lock', until: now + 24 * HOUR })] : []),
          ),
        lock: (state, { until }) =>
          words.next(state.merge({ status: 'locked', until }), words.setTimer('claim'), words.setTimer('refund')),
      },
      timeout: {
        refund,
        claim: (state, { now }) => words.next(now < state.until ? state.set('claimedAt', now) : state),
      },
    })
    const swap = words.protocol({
      name: 'swap',
      roles: { first, second },
      cluster: () => ({ first: 1, second: 1 }),
      configs: { only: {} },
      workload: () => [],
      clock: { horizon: 3 },
      bounds: { timeout: 5 },
    })
    const leavesTime = always<ViewOf<typeof swap>>(
      'a claim leaves twelve hours',
      ({ nodes }) => nodes.second[0]!.claimedAt < 0 || nodes.first[0]!.until - nodes.second[0]!.claimedAt >= 12 * HOUR,
    )
    expect((await exhaust(suite(swap, [leavesTime]), { workers: 1, database: false })).verdict).toBe(verdict)
  },
)

test.each([
  [240, 'invalid'],
  [300, 'valid'],
])('a nightly job with a window of 300 seconds and a guard of %i is %s', async (guard, verdict) => {
  const [DAY, OPENS, CLOSES] = [86_400, 7_200, 7_500]
  const words = vocabulary<{ role: 'job'; message: never; timer: 'poll' }>()
  const Job = Record({ ranAt: -DAY, ranTwice: false, hasPolled: false })
  const job = words.role({
    init: () => words.next(Job(), words.setTimer('poll')),
    timeout: {
      poll(state, { now }) {
        const isDue = now % DAY >= OPENS && now % DAY < CLOSES && now - state.ranAt >= guard
        const ran = isDue ? state.merge({ ranAt: now, ranTwice: now - state.ranAt < DAY / 2 }) : state
        return words.next(ran.set('hasPolled', true), words.setTimer('poll'))
      },
    },
  })
  const nightly = words.protocol({
    name: 'nightly',
    roles: { job },
    cluster: () => ({ job: 1 }),
    configs: { only: {} },
    workload: () => [],
    clock: { horizon: 3 },
    bounds: { timeout: 3 },
  })
  const once = always<ViewOf<typeof nightly>>('runs once a night', ({ nodes }) => !nodes.job[0]!.ranTwice)
  expect((await exhaust(suite(nightly, [once]), { workers: 1, database: false })).verdict).toBe(verdict)
})
