/** Scripts in `check` and `exhaust`: how they are judged, what they find, and what they leave alone. */
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { assert } from '../../index.js'
import { always, machineSuite, script, sometimes, suite } from '../../properties/kinds/index.js'
import { lastLineOf } from '../api/last-line.js'
import { alwaysCharging, chargedAtMost, charges, type House, house, payments, type View } from './models.js'

const RETRY = { type: 'timeout', node: 'shop' } as const
const twice = (options = {}) =>
  script<View>('charged twice', [RETRY, { until: (view) => charges(view) === 2 }], options)
const retries = script<View>('three retries', [RETRY, RETRY, RETRY])
const paid = sometimes<View>('paid', ({ nodes }) => nodes.shop[0]!.isPaid)

/** Too little for any other search to find anything. */
const STARVED = { runs: 1, depth: 1, states: 8, guided: 0, database: false } as const
const CAREFUL = { config: 'careful', database: false } as const

const propertyOf = <P extends { name: string }>(properties: readonly P[], name: string): P =>
  properties.find((each) => each.name === name)!

describe('a script is judged like a sometimes', () => {
  const checks = suite(payments, [chargedAtMost(9), twice()], { worlds: false })

  test('by check', async () => {
    const { targets, verdict, traces } = await check(checks, { database: false })
    expect(targets.map(({ properties }) => propertyOf(properties, 'charged twice'))).toMatchObject([
      { kind: 'script', verdict: 'valid' },
      { verdict: 'invalid', failedLine: 2, reason: expect.stringMatching(/^line 2 is impossible/) },
    ])
    expect(verdict).toBe('invalid')
    expect(traces).toMatchObject([{ origin: { script: 'impossible' }, steps: [{ event: RETRY }] }])
    expect(await replay(JSON.parse(JSON.stringify(traces[0])), { suite: checks })).toMatchObject({ failsAt: null })
  })

  test.each(['breadth-first', 'depth-first', 'symbolic'] as const)('by exhaust, %s', async (search) => {
    const verdictIn = async (config: string) =>
      propertyOf((await exhaust(checks, { config, search, database: false })).properties, 'charged twice')
    expect(await verdictIn('careless')).toMatchObject({ verdict: 'valid', reachedIn: 3 })
    expect(await verdictIn('careful')).toMatchObject({
      verdict: 'invalid',
      failedLine: 2,
      pendingTimers: ['retry at shop'],
    })
  })

  test('with an expectation, which only a proof meets', async () => {
    const expecting = suite(payments, [chargedAtMost(9), twice({ refuted: { careful: 'the bank deduplicates' } })])
    expect((await check(expecting, CAREFUL)).asExpected).toBe(true)
    expect((await check(expecting, { ...CAREFUL, states: 1 })).asExpected).toBe(null)
    const wrong = suite(payments, [twice({ refuted: { careless: 'wishful thinking' } })])
    expect((await check(wrong, { config: 'careless', database: false })).asExpected).toBe(false)
  })

  test('only in the configurations that it names', async () => {
    const named = suite(payments, [chargedAtMost(9), twice({ only: ['careless'] })], {
      exhaustive: { small: { config: 'careless', fields: { timeouts: 0 } } },
    })
    const names = ({ properties }: { properties: readonly { name: string }[] }) => properties.map(({ name }) => name)
    expect(names((await check(named, CAREFUL)).targets[0]!)).toEqual(['charged at most 9'])
    expect(names((await check(named, { config: { timeouts: 0 }, database: false })).targets[0]!)).toHaveLength(1)
    const reduced = await exhaust(named, { database: false })
    expect(names(reduced)).toEqual(['charged at most 9'])
    expect(reduced.unexercised).toContainEqual(expect.objectContaining({ names: ['charged twice'] }))
    expect((await exhaust(named, { show: 'charged twice' })).traces).toMatchObject([{ origin: { script: 'followed' } }])
  })

  test('for a machine', async () => {
    const crowd = script<House>('a crowd', [{ action: 'Open' }, { until: ({ visitors }) => visitors === 3 }])
    const burglar = script<House>('a burglar', [{ action: 'Open(back)' }, { action: 'Enter' }])
    const both = machineSuite(house, [crowd, burglar])
    const expected = [{ verdict: 'valid' }, { verdict: 'invalid', failedLine: 2 }]
    expect((await check(both, { database: false })).targets[0]!.properties).toMatchObject(expected)
    const { properties, traces } = await exhaust(both)
    expect(properties).toMatchObject(expected)
    expect(await replay(traces[0]!, { suite: both })).toMatchObject({ failsAt: null })
  })

  test('but is never impossible if a condition remembers its calls', async () => {
    let calls = 0
    const counting = script<View>('impure', [{ until: (view) => charges(view) >= 0 && ++calls > 50 }])
    const outcome = await check(suite(payments, [counting]), CAREFUL).then(
      ({ verdict }) => verdict,
      ({ name }) => name,
    )
    expect(['unknown', 'ModelError']).toContain(outcome)
  })

  test('in the last line of the report', async () => {
    expect(await lastLineOf(checks, { config: 'careful' })).toBe(
      "Failed: payments (careful) cannot follow 'charged twice'.",
    )
  })
})

describe('the search goes on from a script', () => {
  const careless = { ...STARVED, config: 'careless' }

  test('along it, and the counterexample needs no script', async () => {
    const bare = suite(payments, [chargedAtMost(1)])
    expect((await check(bare, careless)).verdict).not.toBe('invalid')
    const { targets, traces } = await check(suite(payments, [chargedAtMost(1), twice()]), careless)
    expect(targets[0]!.properties[0]).toMatchObject({ verdict: 'invalid', fromScript: 'charged twice' })
    expect(await replay(traces[0]!, { suite: bare })).toMatchObject({ verdict: 'invalid', failsAt: 3 })
  })

  test('along the lines before one that fails', async () => {
    const stuck = script<View>('stuck', [RETRY, { until: (view) => charges(view) === 2 }, { type: 'heal' }])
    const { targets } = await check(suite(payments, [chargedAtMost(1), stuck]), careless)
    expect(targets[0]!.properties[0]).toMatchObject({ verdict: 'invalid', fromScript: 'stuck' })
  })

  test('beyond its end, also if only the property is selected', async () => {
    const checks = suite(payments, [chargedAtMost(3), retries])
    const options = { ...careless, depth: 6, property: 'charged at most 3' }
    expect((await check(checks, options)).verdict).not.toBe('invalid')
    const { targets } = await check(checks, { ...options, guided: 3_000 })
    expect(targets[0]!.properties).toMatchObject([{ verdict: 'invalid', fromScript: 'three retries' }])
  })

  test('in exhaust, if that ends at a limit', async () => {
    const result = await exhaust(suite(payments, [chargedAtMost(3), retries]), { depth: 2, database: false })
    expect(result.properties[0]).toMatchObject({ fromScript: 'three retries', counterexample: { length: 7 } })
  })

  test('to a planted bug', async () => {
    const checks = suite(payments, [chargedAtMost(1), twice({ only: ['careful'] })], {
      variants: [{ variant: alwaysCharging(), caughtBy: 'charged at most 1', config: 'careful' }],
    })
    const { targets } = await check(checks, STARVED)
    expect(targets.at(-1)).toMatchObject({ asExpected: true, properties: [{ fromScript: 'charged twice' }] })
  })

  test('to a failed assertion', async () => {
    const checks = suite(
      alwaysCharging((earlier) => assert(earlier === 0, 'charged once')),
      [chargedAtMost(9), twice()],
    )
    const violation = { name: 'assertions hold', verdict: 'invalid' }
    expect((await check(checks, careless)).targets[0]!.properties[0]).toMatchObject(violation)
    expect((await exhaust(checks, { depth: 1, database: false })).properties[0]).toMatchObject(violation)
  })

  test('of a machine', async () => {
    const opened = script<House>('opened', [{ action: 'Open(front)' }, { action: 'Enter' }])
    const checks = machineSuite(house, [always<House>('room left', ({ visitors }) => visitors < 3), opened])
    const { targets } = await check(checks, { ...STARVED, depth: 2, guided: 50 })
    expect(targets[0]!.properties[0]).toMatchObject({ verdict: 'invalid', fromScript: 'opened' })
  })
})

describe('a script changes no other result', () => {
  const others = [chargedAtMost(9), paid]
  const scripts = [twice(), retries, script<View>('too late', [{ type: 'tick' }, { type: 'tick' }])]
  const VOLATILE = ['seconds', 'memoHitRate', 'peakMemoryBytes', 'verdict', 'asExpected', 'counterexample', 'traces']
  const withoutScripts = (result: { readonly properties: readonly { readonly kind: string }[] }) => ({
    ...Object.fromEntries(Object.entries(result).filter(([field]) => !VOLATILE.includes(field))),
    properties: result.properties.filter(({ kind }) => kind !== 'script'),
  })

  test.each([{}, { quick: true }, { bail: true }, { runs: 50, states: 40, guided: 100 }])(
    'in check %j',
    async (flags) => {
      const targetsOf = async (properties: typeof others) =>
        (await check(suite(payments, properties), { database: false, ...flags })).targets.map(withoutScripts)
      expect(await targetsOf([...scripts, ...others])).toEqual(await targetsOf(others))
    },
  )

  test.each([{}, { states: 40 }])('in exhaust %j', async (flags) => {
    const resultOf = async (properties: typeof others) =>
      withoutScripts(await exhaust(suite(payments, properties), { ...CAREFUL, ...flags }))
    expect(await resultOf([...scripts, ...others])).toEqual(await resultOf(others))
  })

  test('and takes no part in generated scenarios', async () => {
    const options = { vary: true, scenarios: 3, runs: 5, database: false }
    expect((await check(suite(payments, [...scripts, ...others], { worlds: false }), options)).verdict).toBe('valid')
  })
})
