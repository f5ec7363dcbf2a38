/** An exception in a step is a counterexample, which nothing excuses. A mistake in the use of Faultline stays an error. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, drawTrace, exhaust, mutate, replay } from '../../api/index.js'
import { assertAsExpected } from '../../api/vitest-assertions.js'
import { always, assert, finallyHolds, ModelError, suite, type ViewOf, vocabulary } from '../../index.js'
import { ANY, between, choose, each, oneOf, variables } from '../../kernel/machine/index.js'
import { machineSuite } from '../../properties/kinds/index.js'
import { CHECK_OPTIONS } from '../../runner/check/index.js'
import { summariseCheck } from '../../runner/check/summary.js'
import { withDefaults } from '../../runner/options/library-call.js'
import { checkInProcess } from '../api/check-in-process.js'

const { role, next, send, setTimer, protocol, variant } = vocabulary<{
  role: 'sender' | 'counter'
  message: { type: 'add'; amount: number }
  timer: 'audit'
}>()
const Counter = Record({ total: 0 })
type Counter = ReturnType<typeof Counter>
type OnAdd = (state: Counter, amount: number, context: { readonly now: number }) => void

const add =
  (onAdd: OnAdd) =>
  (state: Counter, { amount }: { readonly amount: number }, context: object) => {
    onAdd(state, amount, context as never)
    return next(state.set('total', state.total + amount))
  }
const sender = role({
  init: () => next(Counter(), ...[5, 70, 300].map((amount) => send('counter', { type: 'add', amount }))),
})
const counting = (onAdd: OnAdd = () => {}, more: object = {}) =>
  protocol({
    name: 'counting',
    roles: { sender, counter: role({ init: () => Counter(), receive: { add: add(onAdd) }, ...more }) },
    cluster: () => ({ sender: 1, counter: 1 }),
    configs: { one: {} },
    workload: () => [],
  })

type View = ViewOf<ReturnType<typeof counting>>
const isBounded = always<View>('is bounded', ({ nodes }) => nodes.counter[0]!.total <= 375)
const afterSeventy: OnAdd = ({ total }, amount) => {
  if (total === 70 && amount === 5) (null as unknown as Counter).get('total')
}
const FEW = { runs: 30, workers: 1 }
const THROWN = { name: 'no exceptions', verdict: 'invalid', expected: 'holds' }

describe('in a handler', () => {
  test('it is shrunk, drawn with its values and its line, and replayed until it is fixed', async () => {
    const failing = suite(counting(afterSeventy), [isBounded])
    const checked = await check(failing, FEW)
    expect(checked.targets[0]!.properties).toMatchObject([THROWN, { verdict: 'unknown' }])
    for (const { traces } of [checked, await exhaust(failing, { workers: 1 })]) {
      const trace = traces[0]!
      expect(drawTrace(trace)).toMatch(
        /counter threw in step 2: TypeError.*test\.ts:\d+\).*0→70.*amount 5.*exception thrown/s,
      )
      expect(await replay(trace, { suite: failing })).toMatchObject({ verdict: 'invalid', failsAt: 2 })
      expect(await replay(trace, { suite: suite(counting(), [isBounded]) })).toMatchObject({ verdict: 'valid' })
    }
  })

  test('it is the result of replaying the trace of another property', async () => {
    const isSmall = always<View>('is small', ({ nodes }) => nodes.counter[0]!.total < 300)
    const { traces } = await exhaust(suite(counting(), [isSmall]), { workers: 1 })
    const throwing = suite(
      counting(() => JSON.parse('{')),
      [isSmall],
    )
    expect(await replay(traces[0]!, { suite: throwing })).toMatchObject({ verdict: 'invalid', property: THROWN.name })
  })

  test('it is found in a later firing of a timer, which the test of quiescence meets first', async () => {
    const audit = (state: Counter) => (state.total < 375 ? next(state, setTimer('audit')) : JSON.parse('{'))
    const audited = counting(undefined, { init: () => next(Counter(), setTimer('audit')), timeout: { audit } })
    const ends = finallyHolds<View>('ends', ({ nodes }) => nodes.counter[0]!.total === 375)
    expect((await check(suite(audited, [ends]), FEW)).targets[0]!.properties[0]).toMatchObject(THROWN)
  })

  test.each<[string, OnAdd, string]>([
    ['reads a clock that the protocol lacks', (_, __, { now }) => void now, 'declare a `clock`'],
    ['is impure', () => void Math.random(), 'Math.random'],
    ['changes its input', (_, __, context) => void Object.assign(context, { self: 1 }), 'changed its input'],
  ])('one that %s is an error', async (_, onAdd, message) => {
    await expect(exhaust(suite(counting(onAdd), [isBounded]), { workers: 1 })).rejects.toThrow(message)
  })

  test("it stays an error in init, and beside the suite's own property of that name", async () => {
    const unborn = counting(undefined, { init: () => JSON.parse('{') })
    await expect(check(suite(unborn, [isBounded]), FEW)).rejects.toThrow(ModelError)
    const own = { ...isBounded, name: THROWN.name }
    await expect(check(suite(counting(afterSeventy), [own]), FEW)).rejects.toThrow(ModelError)
  })
})

describe('it is not excused', () => {
  const planted = (onAdd: OnAdd, caughtBy: string) => {
    const base = counting()
    const bug = variant(base, 'bug', { counter: { receive: { add: add(onAdd) } } })
    return suite(base, [isBounded], { variants: [{ variant: bug, caughtBy }] })
  }
  const asserting: OnAdd = ({ total }) => assert(total < 300)

  test.each([
    ['throws', afterSeventy, false],
    ['fails an assertion', asserting, true],
  ])('a planted bug that should fail an assertion, and %s', async (_, onAdd, isCaught) => {
    const { targets, verdict } = await check(planted(onAdd, 'assertions hold'), FEW)
    expect([targets[1]!.asExpected, verdict]).toEqual([isCaught, isCaught ? 'valid' : 'invalid'])
  })

  test('by the expected violation of a property, whose Vitest test shows it', async () => {
    const known = always<View>('is zero', ({ nodes }) => nodes.counter[0]!.total === 0, { refuted: { one: 'it adds' } })
    const { outcomes, context } = await checkInProcess(suite(counting(afterSeventy), [known]), { runs: 30 })
    expect(summariseCheck(outcomes, { ...context, expected: true } as never, false).exitCode).toBe(1)
    await expect(assertAsExpected(outcomes[0]!, known.name, withDefaults(CHECK_OPTIONS, FEW))).rejects.toThrow(
      /VIOLATED: no exceptions.*0→70/s,
    )
  })

  test('as the violation that kills a mutant', async () => {
    const fragile = counting(undefined, {
      receive: {
        add: (state: Counter, { amount }: { readonly amount: number }) =>
          amount > 0
            ? next(state.set('total', state.total + amount), send('counter', { type: 'add', amount: 0 }))
            : next(state.total === 0 ? JSON.parse('{') : state),
      },
    })
    const { mutants } = await mutate(suite(fragile, [isBounded]), { workers: 1, only: 'skip total' })
    expect(mutants.map(({ status }) => status)).toEqual(['crash'])
  })
})

describe('in an action', () => {
  const { machine } = variables(() => ({ count: oneOf(0, 1, 2), flags: each(['a', 'b'], oneOf(0, 1)) }))
  const counterSuite = (finish: () => object) =>
    machineSuite(
      machine({
        name: 'counter',
        configs: { one: {} },
        init: () => ({ count: 0, flags: ANY }),
        actions: () => ({
          Add: ({ count }) => count === 0 && { count: 1 },
          Finish: ({ count }) => count === 1 && { count: 2, ...finish() },
        }),
      }),
      [always('is natural', ({ count }) => count >= 0)],
    )

  test.each([
    [
      'after a choice',
      () => (choose('amount', between(1, 9)) === 7 ? JSON.parse('{') : {}),
      /choosing\s+amount\s+=\s+7/,
    ],
    ['in the value of a key', () => ({ flags: () => JSON.parse('{') }), /SyntaxError/],
  ])('it is a counterexample %s', async (_, finish, words) => {
    const failing = counterSuite(finish)
    for (const { traces } of [await check(failing, FEW), await exhaust(failing, { workers: 1 })]) {
      expect(drawTrace(traces[0]!)).toMatch(/threw in step 2.*2 Finish +exception thrown/s)
      expect(drawTrace(traces[0]!)).toMatch(words)
      expect(await replay(traces[0]!, { suite: failing })).toMatchObject({ verdict: 'invalid', failsAt: 2 })
      expect(await replay(traces[0]!, { suite: counterSuite(() => ({})) })).toMatchObject({ verdict: 'valid' })
    }
  })

  test('a misuse of choose is an error', async () => {
    const misused = counterSuite(() => choose([1] as never, []))
    await expect(exhaust(misused, { workers: 1 })).rejects.toThrow('expected a label first')
  })
})
