/** Lemmas in `check` and `exhaust`: the search goes on to the contract, and the result carries a waiver. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check } from '../../api/check.js'
import { exhaust } from '../../api/exhaust.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { always, type Property, type Suite, sometimes, suite } from '../../properties/kinds/index.js'

const { role, next, complete, protocol, variant } = vocabulary<{ role: 'server'; operation: { f: 'add' } }>()
const Server = Record({ total: 0 })
const counter = protocol({
  name: 'counter',
  roles: {
    server: role({
      init: () => Server(),
      invoke: { add: (state, { id }) => next(state.set('total', state.total + 1), complete(id)) },
    }),
  },
  configs: { default: {} },
  cluster: () => ({ server: 1 }),
  workload: () => [[{ f: 'add' }, { f: 'add' }, { f: 'add' }, { f: 'add' }]],
})
type View = ViewOf<typeof counter>
const total = ({ nodes }: View): number => nodes.server[0]!.total

const inherited = suite(counter, [
  always<View>("the total isn't 6", (view) => total(view) !== 6, { lemma: true }),
  always<View>('below 8', (view) => total(view) < 8, { lemma: true, title: 'the total is small' }),
  always<View>('below 10', (view) => total(view) < 10),
  sometimes<View>('exactly 1', (view) => total(view) === 1, { lemma: true }),
  sometimes<View>('positive', (view) => total(view) > 0, { lemma: true }),
]).properties as unknown as Property<View>[]

const adding = (amount: number) =>
  variant(counter, `adds-${amount}`, {
    server: { invoke: { add: (state, { id }) => next(state.set('total', state.total + amount), complete(id)) } },
  })

describe.each([
  // The runs are too short, so the search must find the violations.
  ['check', (given: Suite, bail = false) => check(given, { runs: 100, depth: 1, guided: 0, bail })],
  ['exhaust', (given: Suite, bail = false) => exhaust(given, { bail })],
  ['symbolic exhaust', (given: Suite, bail = false) => exhaust(given, { search: 'symbolic', bail })],
])('%s', (_, run) => {
  test('proves the contract past the lemmas, and its waiver makes the suite pass', async () => {
    const { verdict, onlyLemmas } = await run(suite(adding(2), inherited))
    expect(verdict).toBe('invalid')
    expect(onlyLemmas).toMatchObject({
      contract: { proved: 1, passed: 0, unknown: 0 },
      waivers: [{ lemmas: ["the total isn't 6", 'below 8'] }],
    })
    const options = new Function(`return { ${onlyLemmas!.waivers[0]!.code} }`)()
    const waived = await run(suite(adding(2), inherited, options))
    expect(waived.verdict).toBe('valid')
    expect(JSON.stringify(waived)).toContain("lemma 'exactly 1' is no longer reached")
  })

  test('finds a violation of the contract behind those of lemmas', async () => {
    const { traces, onlyLemmas } = await run(suite(adding(3), inherited))
    expect(traces.map(({ property }) => property.name)).toContain('below 10')
    expect(onlyLemmas).toBeUndefined()
  })

  test('offers no waiver after bailing out before the contract', async () => {
    const { verdict, onlyLemmas } = await run(suite(adding(3), inherited), true)
    expect([verdict, onlyLemmas]).toEqual(['invalid', undefined])
  })

  test('does not pass a model that reaches nothing', async () => {
    expect((await run(suite(adding(-1), inherited))).verdict).not.toBe('valid')
  })
})

test('a new waiver keeps the entries that the suite has', async () => {
  const { onlyLemmas } = await exhaust(suite(adding(2), inherited, { waived: { 'the total is small': 'it doubles' } }))
  expect(onlyLemmas!.waivers[0]!.code).toContain("'below 8': 'it doubles',")
})

test.each([
  [{ 'below 10': 'no' }, /part of the contract/],
  [{ 'below 9': 'no' }, /expected a lemma/],
  [{ 'below 8': '' }, /expected a reason/],
  [['below 8'], /expected waived to be/],
])('refuses the waiver %j', (waived, message) => {
  expect(() => suite(counter, inherited, { waived: waived as never })).toThrow(message)
})

test('a waiver skips the planted bugs of its lemma', () => {
  const variants = [
    { variant: adding(2), caughtBy: 'below 8' },
    { variant: adding(3), caughtBy: 'below 10' },
  ]
  const made = suite(counter, inherited, { variants, waived: { 'below 8': 'too strict' } })
  expect(made.variants.map(({ caughtBy }) => caughtBy)).toEqual(['below 10'])
})
