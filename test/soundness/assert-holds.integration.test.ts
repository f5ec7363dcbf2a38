/** `assertHolds` passes nothing that was not judged, and a real failure does not shrink to an undecided run. */
import * as fc from 'fast-check'
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { type CheckResult, type HistoryChecker, isolation } from '../../checkers/index.js'
import { assertHolds, runOf, schedules, Violation } from '../../index.js'
import { drawValues } from '../../kernel/draws/index.js'
import { type OpId, type Run, type ViewOf, vocabulary } from '../../kernel/index.js'
import { between, choose } from '../../kernel/machine/index.js'
import { always, finallyHolds, history, refines } from '../../properties/kinds/index.js'
import { HUGE, pairMachine } from '../choices/machines.js'
import { runDetails } from '../searches/run-details.js'
import { type TickingView, ticking, ticksOf } from './ticking.js'

const { role, next, send, complete, setTimer, protocol } = vocabulary<{
  role: 'front' | 'store'
  message: { type: 'add'; id: OpId } | { type: 'added'; id: OpId; total: number }
  operation: { f: 'txn'; value: readonly (readonly ['r' | 'w', 'x', number | null])[] }
  timer: 'expire'
}>()
const Store = Record({ total: 0, isExpired: false })

/** What a transaction wrote is known only from its reply. */
const counter = protocol({
  name: 'counter',
  roles: {
    front: role({
      init: () => Store(),
      invoke: { txn: (state, { id }) => next(state, send('store', { type: 'add', id })) },
      receive: {
        added: (state, { id, total }) =>
          next(
            state,
            complete(id, [
              ['r', 'x', total - 1 || null],
              ['w', 'x', total],
            ]),
          ),
      },
    }),
    store: role({
      init: () => Store(),
      receive: {
        add: (state, { id }) =>
          next(state.set('total', state.total + 1), send('front', { type: 'added', id, total: state.total + 1 })),
      },
    }),
  },
  cluster: () => ({ front: 1, store: 1 }),
  configs: { default: {} },
  workload: () =>
    [1, 2, 3].map(
      () =>
        [
          {
            f: 'txn',
            value: [
              ['r', 'x', null],
              ['w', 'x', null],
            ],
          },
        ] as const,
    ),
})
type View = ViewOf<typeof counter>

type Runs = Parameters<typeof fc.property<[Run]>>[0]
const outcomeOf = (runs: unknown, predicate: (run: Run) => void, parameters: fc.Parameters<[Run]> = {}) =>
  runDetails(fc.property(runs as Runs, predicate), { seed: 1, ...parameters })
const messageOf = ({ errorInstance }: { errorInstance: unknown }) => (errorInstance as Error | null)?.message

describe('a history', () => {
  const serializable = history<View>('serializable', isolation('serializable'))

  test('that a lost reply leaves undecided fails, also when its path is replayed', async () => {
    const outcome = (path?: string) =>
      outcomeOf(
        schedules(counter, { faults: { loss: 1 } }),
        (run) => assertHolds(run, serializable),
        path ? { path } : {},
      )
    const found = await outcome()
    expect(messageOf(found)).toMatch(/^the verdict on 'serializable' is unknown: .*never answered/)
    expect(found.errorInstance).not.toBeInstanceOf(Violation)
    expect(found.numShrinks).toBeGreaterThan(0)
    expect(await outcome(found.counterexamplePath!)).toMatchObject({ failed: true, numRuns: 1 })
  })

  test.each([3, 5, 7, 200])('that only awaits a reply passes, in runs of up to %i steps', async (depth) => {
    expect((await outcomeOf(schedules(counter, { depth }), (run) => assertHolds(run, serializable))).failed).toBe(false)
  })

  const checkerOf = (verdictOf: (replies: number) => CheckResult['verdict']): HistoryChecker => ({
    name: 'replies',
    check(events) {
      const verdict = verdictOf(events.filter(({ type }) => type === 'ok').length)
      return (verdict === 'valid' ? { verdict } : { verdict, reason: 'because', anomalies: [] }) as CheckResult
    },
  })
  const undecidedAt = (...counts: number[]) =>
    history<View>(
      'undecided',
      checkerOf((replies) => (counts.includes(replies) ? 'unknown' : 'valid')),
    )
  const belowThree = always<View>('below three', ({ nodes }) => nodes.store[0]!.total < 3)

  test("fails if the user's checker cannot decide one of its prefixes", async () => {
    expect(messageOf(await outcomeOf(schedules(counter), (run) => assertHolds(run, undecidedAt(1))))).toMatch(
      /unknown: because/,
    )
  })

  const undecided = undecidedAt(0)
  test.each<[string, (run: Run) => void]>([
    ['before', (run) => assertHolds(run, belowThree, undecided)],
    ['after', (run) => assertHolds(run, undecided, belowThree)],
    [
      'in an earlier call than',
      (run) => {
        assertHolds(run, belowThree)
        assertHolds(run, undecided)
      },
    ],
  ])('a violation %s an undecided property is reported, and shrinks to a violation', async (_, predicate) => {
    const runs = schedules(counter)
    const { errorInstance, counterexample } = await outcomeOf(runs, predicate)
    expect(errorInstance).toBeInstanceOf(Violation)
    expect(counterexample![0].length).toBe(6)
    // The failure excuses neither its own counterexample nor a later test of the same runs.
    expect(() => assertHolds(counterexample![0], undecided)).toThrow(/is unknown/)
    expect(messageOf(await outcomeOf(runs, (run) => assertHolds(run, undecided)))).toMatch(/is unknown/)
  })

  test("the failure of the test's own assertion does not shrink to an undecided run either", async () => {
    const { errorInstance } = await outcomeOf(
      schedules(counter, { faults: { loss: 1 } }),
      (run) => {
        if (run.length === 9) throw new Error('own')
        assertHolds(run, serializable)
      },
      { examples: [[drawValues(schedules(counter), { seed: 1, count: 1 })[0] as Run]] },
    )
    expect(errorInstance).toEqual(new Error('own'))
  })
})

test('a step that cannot be compared with a wide action fails as unknown', async () => {
  const wide = pairMachine({ Set: ({ x }) => choose('guess', between(1, HUGE)) === 777_777_777 && { x: x + 1 } })
  const property = refines(wide, (view: TickingView) => ({ x: ticksOf(view), y: 0 }))
  expect(messageOf(await outcomeOf(schedules(ticking(1, 1)), (run) => assertHolds(run, property)))).toMatch(
    /is unknown: .*too many outcomes/,
  )
})

describe('a finallyHolds', () => {
  const endsWith = (holds: (ticks: number) => boolean) =>
    finallyHolds<TickingView>('ends', (view) => holds(ticksOf(view)))
  const failureOf = async (model: ReturnType<typeof ticking>, holds: (ticks: number) => boolean, depth = 200) =>
    messageOf(await outcomeOf(schedules(model, { depth }), (run) => assertHolds(run, endsWith(holds)), { numRuns: 5 }))

  test('that never holds fails, although the bound keeps every run from the end', async () => {
    expect(await failureOf(ticking(3, 1), (ticks) => ticks > 3)).toMatch(/^\n✗ VIOLATED: ends/)
  })

  test.each([
    ['the bound', ticking(3, 1), 200],
    ['the depth', ticking(3, 5), 1],
  ])('that holds until %s ends every run is judged at the real end', async (_, model, depth) => {
    expect(await failureOf(model, (ticks) => ticks < 3, depth)).toMatch(
      /^No run becomes quiescent.*VIOLATED: ends.*ticks = 3/s,
    )
    expect(await failureOf(model, (ticks) => ticks <= 3, depth)).toBeUndefined()
  })

  test('that is false only at an end too distant to draw is unknown', async () => {
    expect(await failureOf(ticking(2_000, 1), (ticks) => ticks < 2_000)).toMatch(/is unknown: no run becomes quiescent/)
    expect(await failureOf(ticking(2_000, 2_000), (ticks) => ticks < 2_000)).toMatch(
      /is unknown: no run becomes quiescent/,
    )
    expect(await failureOf(ticking(2_000, 1), (ticks) => ticks <= 2_000)).toBeUndefined()
  })

  test('passes beside a heartbeat that never stops, unless that makes it false for good', async () => {
    expect(await failureOf(ticking(Infinity, 1), (ticks) => ticks >= 0)).toBeUndefined()
    expect(await failureOf(ticking(Infinity, 1, 3), (ticks) => ticks <= 3)).toBeUndefined()
    expect(await failureOf(ticking(Infinity, 1, 3), (ticks) => ticks < 3)).toMatch(/VIOLATED: ends/)
  })

  /** A lease expires at its second timeout, which the bound excludes. Meanwhile the nodes exchange `hops` replies. */
  const leasing = (hops: number) =>
    protocol({
      name: 'leasing',
      roles: {
        front: role({
          init: () => next(Store(), send('store', { type: 'add', id: '' as OpId }), setTimer('expire')),
          receive: { added: (state, { id }) => next(state, send('store', { type: 'add', id })) },
          timeout: {
            expire: (state) =>
              state.total === 0 ? next(state.set('total', 1), setTimer('expire')) : next(state.set('isExpired', true)),
          },
        }),
        store: role({
          init: () => Store(),
          receive: {
            add: (state, { id }) =>
              next(
                state.set('total', state.total + 1),
                ...(state.total < hops ? [send('front', { type: 'added', id, total: 0 })] : []),
              ),
          },
        }),
      },
      cluster: () => ({ front: 1, store: 1 }),
      configs: { default: {} },
      workload: () => [],
      faults: { crash: 1 },
      bounds: { timeout: 1 },
    })

  test.each([1, 200])('that some runs judge may rely on the bound, at depth %i too', async (depth) => {
    const model = leasing(2)
    // Only a crash of the front ends its timer within the bound.
    const unexpired = finallyHolds<ViewOf<typeof model>>('unexpired', ({ nodes }) => !nodes.front[0]!.isExpired)
    expect(
      messageOf(await outcomeOf(schedules(model, { depth }), (run) => assertHolds(run, unexpired))),
    ).toBeUndefined()
  })
})

test('a machine in place of a protocol gets a message', () => {
  const machine = pairMachine({})
  expect(() => schedules(machine)).toThrow(/^expected a protocol, got the machine 'pair': test it with testSuite/)
  expect(() => runOf(machine, [])).toThrow(/^expected a protocol, got the machine 'pair'/)
  expect(() => schedules({ name: 'odd', definition: null })).toThrow(/^expected a protocol, such as/)
})
