/** A property in the suite option `repaired` must hold, although the base is expected to violate it. */
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { propertyTestName } from '../../api/vitest-names.js'
import { always, type Suite, suite } from '../../properties/index.js'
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
