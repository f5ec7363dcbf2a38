/** A property in the suite option `repaired` must hold, although the base is expected to violate it. */
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { propertyTestName } from '../../api/vitest-names.js'
import type { ViewOf } from '../../kernel/index.js'
import { always, type Suite, suite } from '../../properties/kinds/index.js'
import { ToyState, toy, toyWords } from '../protocols/minimal.js'
import { base, keepsAcknowledged, storedValueOf, type View, words } from './one-put.js'

const { variant, next, send } = words
const isSmall = always<View>('small', (view) => storedValueOf(view) <= 100, {
  title: 'the value is small',
  refuted: ({ value }) => (value > 100 ? 'the store has no limit' : undefined),
})
const inherited = suite(base, [always<View>('durable', keepsAcknowledged), isSmall]).properties as never
const REPAIRED = { repaired: ['small'] }

const cappedAt = (limit: number, original = base) =>
  variant(original, `capped-at-${limit}`, {
    store: {
      receive: {
        put: (state, { from, value }) =>
          next(state.set('value', Math.min(value, limit)), send(from, { type: 'stored' })),
      },
    },
  })

const EFFORT = { runs: 20, guided: 0, workers: 1 }
const isAsExpected = async (subject: Suite) => (await check(subject, EFFORT)).asExpected

test('a failed repair is excused without the option, and fails with it', async () => {
  expect(await isAsExpected(suite(cappedAt(101), inherited))).toBe(true)
  expect(await isAsExpected(suite(cappedAt(101), inherited, REPAIRED))).toBe(false)
  expect(await isAsExpected(suite(cappedAt(101), inherited, { repaired: ['the value is small'] }))).toBe(false)
})

test.each([{ config: 'large' }, { config: '{"value":200}' }, { config: 'large', faults: { loss: 1 } }, {}])(
  'exhaust tells a failed repair from a working one with %j',
  async (options) => {
    const resultAt = (limit: number) => exhaust(suite(cappedAt(limit), inherited, REPAIRED), { ...options, workers: 1 })
    expect(await resultAt(101)).toMatchObject({ verdict: 'invalid', asExpected: false })
    expect(await resultAt(100)).toMatchObject({ verdict: 'valid', asExpected: true, change: { gained: ['small'] } })
  },
)

test('a working repair passes, and its test says that the property holds', async () => {
  const working = suite(cappedAt(100), inherited, REPAIRED)
  expect(await isAsExpected(working)).toBe(true)
  expect(propertyTestName(working, working.properties[1]!, 'large')).toBe("large: 'the value is small' holds")
})

describe('a variant of the repaired design', () => {
  const design = cappedAt(100)
  const { properties } = suite(design, inherited, REPAIRED)
  const broken = cappedAt(101, design)

  test('keeps the promise, from whichever suite it takes the property', async () => {
    expect(await isAsExpected(suite(broken, properties as never))).toBe(false)
    expect(await isAsExpected(suite(broken, inherited))).toBe(false)
  })

  test('may repeat the promise, or give it up', async () => {
    expect(await isAsExpected(suite(cappedAt(99, design), properties as never, REPAIRED))).toBe(true)
    expect(await isAsExpected(suite(broken, inherited, { acceptedAnomalies: { small: 'one more fits' } }))).toBe(true)
  })
})

describe('a variant whose suite is declared before that of the repaired design', () => {
  function declaredFirst(limit: number, options = {}): Suite {
    const design = cappedAt(100)
    const early = suite(cappedAt(limit, design), inherited, options)
    suite(design, inherited, REPAIRED)
    return early
  }

  test('keeps the promise too, unless it gives it up', async () => {
    expect(await isAsExpected(declaredFirst(101))).toBe(false)
    expect(await isAsExpected(declaredFirst(99))).toBe(true)
    expect(await isAsExpected(declaredFirst(101, { acceptedAnomalies: { small: 'one more fits' } }))).toBe(true)
    expect(await exhaust(declaredFirst(101), { workers: 1 })).toMatchObject({ verdict: 'invalid', config: 'large' })
  })

  test('keeps it if both list the same declaration, but not with an expectation of its own', async () => {
    const declare = () =>
      always<View>('small', (view) => storedValueOf(view) <= 100, { refuted: { large: 'the store has no limit' } })
    const [design, shared] = [cappedAt(100), declare()]
    const [same, own] = [shared, declare()].map((property) => suite(cappedAt(101, design), [property]))
    suite(design, [shared], REPAIRED)
    expect(await isAsExpected(same!)).toBe(false)
    expect(await isAsExpected(own!)).toBe(true)
  })
})

describe('a search that hits its limit', () => {
  /**
   * The store counts ticks without end. The base passes 5 after as many steps, and the design stops there if `limit` is 5.
   * A design that `isWide` has two outcomes of each tick, which multiplies its states.
   */
  function counting(limit: number, isWide = false): Suite {
    const tick = (max: number) => (state: ToyState) =>
      toyWords.next(
        state.merge({ count: Math.min(state.count + 1, max), kept: `${state.kept}.` }),
        toyWords.setTimer('tick'),
      )
    const init = () => toyWords.next(ToyState(), toyWords.setTimer('tick'))
    const counter = toy({ init, timeout: { tick: tick(Infinity) } }, { bounds: { timeout: 100 } })
    const { properties } = suite(counter, [
      always<ViewOf<typeof counter>>('small', ({ nodes }) => nodes.node[0]!.count <= 5, {
        refuted: { only: 'it counts on' },
      }),
    ])
    const branch = (state: ToyState) =>
      toyWords.choose({ plain: tick(limit)(state), marked: tick(limit)(state.set('kept', `${state.kept}!`)) })
    const design = toyWords.variant(counter, 'capped', { node: { timeout: { tick: isWide ? branch : tick(limit) } } })
    return suite(design, properties as never, REPAIRED)
  }
  const searched = (limit: number, limits: object) =>
    exhaust(counting(limit), { config: 'only', ...limits, workers: 1 })

  test.each([{ states: 4 }, { depth: 4 }, { states: 4, search: 'depth-first' }])(
    'passes no repair before it would refute the base: %j',
    async (limits) => {
      for (const limit of [5, 50])
        expect((await searched(limit, limits)).properties).toMatchObject([
          { verdict: 'unknown', reason: expect.stringContaining('the repair is untested') },
        ])
    },
  )

  test('passes no repair whose added states keep the search shallower than the violation of the base', async () => {
    const { properties } = await exhaust(counting(50, true), { config: 'only', states: 10, workers: 1 })
    expect(properties).toMatchObject([
      { verdict: 'unknown', reason: expect.stringContaining('the repair is untested') },
    ])
  })

  test.each([{ states: 10 }, { depth: 6 }])('judges the repair once it would: %j', async (limits) => {
    expect(await searched(5, limits)).toMatchObject({ verdict: 'valid', complete: false })
    expect(await searched(50, limits)).toMatchObject({ verdict: 'invalid' })
  })
})

test.each([
  [{ repaired: ['smal'] }, /expected repaired to name properties, got 'smal'; did you mean .?small/],
  [{ repaired: ['durable'] }, /got 'durable', which must already hold .* These may be violated: small/],
  [{ ...REPAIRED, acceptedAnomalies: { small: 'why not' } }, /got 'small', which is also in acceptedAnomalies/],
  [{ repaired: { small: 'a limit' } }, /expected repaired to be \['name of a property'\], got /],
])('%j is refused', (options, message) => {
  expect(() => suite(cappedAt(100), inherited, options as never)).toThrow(message)
})

test('exhaust searches a promised repair where the base has the anomaly, although the change takes effect elsewhere', async () => {
  const doubled = variant(base, 'doubled', {
    store: {
      receive: { put: (state, { from, value }) => next(state.set('value', 2 * value), send(from, { type: 'stored' })) },
    },
  })
  expect(await exhaust(suite(doubled, inherited, REPAIRED), { workers: 1 })).toMatchObject({
    verdict: 'invalid',
    config: 'large',
    firstSearch: { config: 'calm', verdict: 'valid' },
  })
})
