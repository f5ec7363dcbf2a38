/** An inherited expectation excuses only the violations that the original protocol has too, and requires none. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check } from '../../api/check.js'
import { exhaust } from '../../api/exhaust.js'
import { mutate } from '../../api/mutate.js'
import { type ViewOf, vocabulary, vocabularyOf } from '../../kernel/index.js'
import { wrapAllHandlers } from '../../kernel/internal.js'
import { catalogue } from '../../properties/index.js'
import {
  always,
  finallyHolds,
  propertiesFor,
  type Suite,
  script,
  sometimes,
  suite,
} from '../../properties/kinds/index.js'
import { oneIn, splitCases } from '../harness/long-cases.js'
import { lastLineOf } from './last-line.js'

interface Orders {
  role: 'shop' | 'bank'
  message: { type: 'charge' } | { type: 'audit' }
  config: { deduplicates: boolean }
  rules: { amount: number; auditLimit: number }
}
const { role, extend, next, send, protocol, variant } = vocabulary<Orders>()

const Bank = Record({ charged: 0, audits: 0 })
const bank = role({
  init: () => Bank(),
  receive: {
    charge: (state, _, { config, rules }) =>
      next(config.deduplicates && state.charged > 0 ? state : state.set('charged', state.charged + rules.amount)),
    audit: (state, _, { rules }) => next(state.set('audits', Math.min(state.audits + 1, rules.auditLimit))),
  },
})
const orders = protocol({
  name: 'orders',
  roles: {
    shop: role({ init: () => next(Record({})(), send('bank', { type: 'charge' }), send('bank', { type: 'audit' })) }),
    bank,
  },
  rules: { amount: 1, auditLimit: 1 },
  cluster: () => ({ shop: 1, bank: 1 }),
  configs: { naive: { deduplicates: false } },
  workload: () => [],
  faults: { duplication: 1 },
})
type View = ViewOf<typeof orders>
const chargedOnce = always<View>('charged once', ({ nodes }) => nodes.bank[0]!.charged <= 1, {
  refuted: ({ deduplicates }) => (deduplicates ? undefined : 'a duplicate is charged again'),
})
const original = suite(orders, [chargedOnce])
const reusing = (changed: typeof orders): Suite => suite(changed, original.properties as never)
const charging = (name: string, total: (charged: number) => number, base = orders) =>
  variant(base, name, { bank: { receive: { charge: (state) => next(state.update('charged', total)) } } })

const isChargedTwice = ({ nodes }: View): boolean => nodes.bank[0]!.charged === 2
const RULED_OUT = { refuted: { naive: 'a duplicate is ignored' } }

const otherAudit = variant(orders, 'other-audit', { rules: { auditLimit: 2 } })
const doubled = charging('doubled', (charged) => charged + 2)
const doubledRole = extend(bank, { receive: { charge: (state) => next(state.set('charged', 2)) } })
const rewritten = variant(orders, 'rewritten', {
  bank: {
    receive: {
      charge: (state, _, { config }) => next(state.set('charged', config.deduplicates ? 1 : state.charged + 1)),
    },
  },
})
const hardWired = charging('hard-wired', (charged) => charged + 1)

test.each<[string, Suite, string, boolean | null]>([
  ['a rule that the violation reads', reusing(variant(orders, 'double', { rules: { amount: 2 } })), 'lapsed', false],
  ['a rule that it does not read', reusing(otherAudit), 'applies', true],
  ['a handler with a bug', reusing(doubled), 'lapsed', false],
  ['a handler that keeps the anomaly', reusing(rewritten), 'applies', true],
  ['a handler that ignores the setting behind the excuse', reusing(hardWired), 'unknown', null],
  ['a handler that removes the anomaly', reusing(charging('fixed', () => 1)), 'not-violated', true],
  ['a bug in a variant of a variant', reusing(charging('both', (n) => n + 2, otherAudit)), 'lapsed', false],
  ['a bug in a suite of a suite', suite(doubled, reusing(otherAudit).properties as never), 'lapsed', false],
  ['a bug, with the property as it was declared', suite(doubled, [chargedOnce]), 'lapsed', false],
  ['a harmless handler, with the property as it was declared', suite(rewritten, [chargedOnce]), 'applies', true],
  ['a bug in a spread suite', { ...original, protocol: doubled as never }, 'lapsed', false],
  [
    'a whole role with a bug',
    reusing(protocol({ ...orders.definition, roles: { ...orders.definition.roles, bank: doubledRole } })),
    'lapsed',
    false,
  ],
  ['only the name', reusing(protocol({ ...orders.definition, name: 'renamed' })), 'applies', true],
])('replacing %s', async (_, changed, status, asExpected) => {
  const inherited = { from: 'orders', status, because: 'a duplicate is charged again' }
  const checked = await check(changed, { runs: 50 })
  expect(checked.targets[0]!.properties[0]!.inherited).toMatchObject(inherited)
  expect([checked.asExpected, (await exhaust(changed)).asExpected]).toEqual([asExpected, asExpected])
})

test.each([
  ['lapsed', doubled, false],
  ['applies', rewritten, true],
])('with bail, whose probe compares nothing, an expectation still ends as %s', async (status, changed, asExpected) => {
  const checked = await check(reusing(changed), { bail: true })
  expect(checked.targets[0]!.properties[0]!.inherited).toMatchObject({ status })
  expect(checked.asExpected).toBe(asExpected)
})

test('a new anomaly lists the replaced rules that its run reads', async () => {
  const both = reusing(variant(orders, 'both', { rules: { amount: 2, auditLimit: 2 } }))
  const checked = (await check(both, { runs: 50 })).targets[0]!
  for (const { properties } of [checked, await exhaust(both)])
    expect(properties[0]!.inherited).toMatchObject({ status: 'lapsed', rules: ['amount'] })
  for (const other of [charging('constant', () => 2, otherAudit), otherAudit])
    expect((await exhaust(reusing(other))).properties[0]!.inherited).not.toHaveProperty('rules')
})

test('an expectation that the variant states itself is its own, and must be met', async () => {
  const restated = original.properties.map((each) => ({ ...each, refuted: { naive: 'the fee is double' } }))
  const { targets, asExpected } = await check(suite(doubled, restated as never), { runs: 50 })
  expect([asExpected, targets[0]!.properties[0]!.because]).toEqual([true, 'the fee is double'])
  expect(targets[0]!.properties[0]).not.toHaveProperty('inherited')
  const fixed = charging('fixed', () => 1)
  expect((await check(suite(fixed, restated as never), { runs: 50 })).asExpected).toBe(false)
})

test('an accepted anomaly is permitted in every configuration, is not required, and is named in the last line', async () => {
  const accepting = (changed: typeof orders, acceptedAnomalies: object = { 'charged once': 'the fee is double' }) =>
    suite(changed, original.properties as never, { acceptedAnomalies } as never)
  const { targets, asExpected } = await check(accepting(doubled), { runs: 50 })
  expect([asExpected, targets[0]!.properties[0]!.because]).toEqual([true, 'accepted: the fee is double'])
  expect((await check(accepting(charging('fixed', () => 1)), { runs: 50 })).asExpected).toBe(true)
  const promised = { runs: 50, config: { deduplicates: true } }
  expect((await check(accepting(doubled, {}), promised)).asExpected).toBe(false)
  expect((await check(accepting(doubled), promised)).asExpected).toBe(true)
  expect(await lastLineOf(accepting(doubled), { runs: 50, expected: true })).toMatch(
    /^Passed, giving up 'charged once'/,
  )
  expect(() => accepting(doubled, { 'charged onse': 'a slip' })).toThrow('did you mean')
  expect(() => accepting(doubled, { 'charged once': '' })).toThrow('give a reason')
})

test('an accepted anomaly that is limited excuses no violation in another configuration', async () => {
  const safe = { config: { deduplicates: true } }
  const resultsWith = async (acceptance: unknown): Promise<(boolean | null)[]> => {
    const checks = suite(doubled, original.properties as never, {
      acceptedAnomalies: { 'charged once': acceptance as never },
    })
    return [
      (await check(checks, { runs: 50, config: 'naive' })).asExpected,
      (await check(checks, { runs: 50, ...safe })).asExpected,
    ]
  }
  expect(await resultsWith(({ deduplicates }: Orders['config']) => !deduplicates && 'the fee')).toEqual([true, false])
  expect(await resultsWith(({ deduplicates }: Orders['config']) => deduplicates && 'the fee')).toEqual([false, true])
  // A list of names says nothing about a configuration without one.
  expect(await resultsWith({ naive: 'the fee' })).toEqual([true, null])
  await expect(resultsWith({ niave: 'the fee' })).rejects.toThrow(/\(naive\) in acceptedAnomalies/)
  await expect(resultsWith({ naive: '' })).rejects.toThrow('give a reason')
  await expect(resultsWith({})).rejects.toThrow('give a reason')
})

test.each(['breadth-first', 'depth-first', 'symbolic', 'auto'] as const)(
  'exhaust goes on past an accepted anomaly: %s',
  async (search) => {
    const atMost = (limit: number, options = {}) =>
      always<View>(`at most ${limit}`, ({ nodes }) => nodes.bank[0]!.charged <= limit, options)
    const verdictsOf = async (checks: Suite, options = {}) =>
      (await exhaust(checks, { search, workers: 1, ...options })).properties.map(({ verdict }) => verdict)
    const accepting = (limit: number) =>
      suite(orders, [atMost(0), atMost(limit)], { acceptedAnomalies: { 'at most 0': 'there is a fee' } })
    expect(await verdictsOf(accepting(1))).toEqual(['invalid', 'invalid'])
    expect(await verdictsOf(accepting(2))).toEqual(['invalid', 'valid'])
    const expecting = suite(orders, [atMost(0, { refuted: { naive: 'there is a fee' } }), atMost(2)])
    expect(await verdictsOf(expecting)).toEqual(['invalid', 'valid'])
    if (search === 'breadth-first')
      expect(await verdictsOf(accepting(2), { bail: true })).toEqual(['invalid', 'unknown'])
  },
)

test.each([
  ['script', false, script<View>('twice', [{ type: 'duplicate' }, { until: isChargedTwice }], RULED_OUT)],
  ['sometimes', false, sometimes<View>('twice', isChargedTwice, RULED_OUT)],
  ['lemma', true, sometimes<View>('twice', isChargedTwice, { ...RULED_OUT, lemma: true })],
])('what a %s rules out may become possible in a variant: %s', async (_, isAllowed, story) => {
  const fixed = charging('fixed', () => 1)
  const { properties } = suite(fixed, [always<View>('no credit', ({ nodes }) => nodes.bank[0]!.charged >= 0), story])
  const resultsOf = async (total: (charged: number) => number, options = {}) => {
    const checks = suite(charging('changed', total, fixed), properties as never, options)
    return [(await check(checks, { runs: 20 })).asExpected, (await exhaust(checks, { workers: 1 })).asExpected]
  }
  expect(await resultsOf(() => 1)).toEqual([true, true])
  expect(await resultsOf((charged) => charged + 1)).toEqual([isAllowed, isAllowed])
  const acceptedAnomalies = { twice: 'the shop refunds it' }
  if (!isAllowed) expect(await resultsOf((charged) => charged + 1, { acceptedAnomalies })).toEqual([true, true])
})

test('a guarantee that is given up, here by its title, needs no verdict', async () => {
  const audited = sometimes<View>('audited', ({ nodes }) => nodes.bank[0]!.audits > 0, { title: 'an audit happens' })
  const { properties } = suite(orders, [always<View>('no credit', ({ nodes }) => nodes.bank[0]!.charged >= 0), audited])
  const unaudited = variant(orders, 'unaudited', { rules: { auditLimit: 0 } })
  const lastLineWith = (acceptedAnomalies: { [title: string]: string }) =>
    lastLineOf(suite(unaudited, properties as never, { acceptedAnomalies }), { runs: 20, states: 0, expected: true })
  expect(await lastLineWith({})).toMatch(/^Unknown/)
  expect(await lastLineWith({ 'an audit happens': 'there is none' })).toMatch(/^Passed.*giving up 'an audit happens'/)
})

test.each([
  ['with an added field stands for any of the base', { amount: 1 }, 'applies'],
  ['as the base sends it stands only for itself', {}, 'lapsed'],
])('the loss of a message %s', async (_, fields, status) => {
  const lossy = protocol({ ...orders.definition, faults: { loss: 1 } })
  const isCharged = finallyHolds<View>('charged', ({ nodes }) => nodes.bank[0]!.charged === 1, {
    refuted: { naive: 'a lost charge is not sent again' },
  })
  const words = vocabularyOf(lossy, { messages: { audit: { amount: 0 } } })
  const chargedByAudit = words.variant(lossy, 'charged-by-audit', {
    shop: { init: () => words.next(Record({})(), words.send('bank', { type: 'audit', ...fields })) },
    bank: { receive: { audit: (state) => words.next(state.set('charged', 1)) } },
  })
  const { targets } = await check(suite(chargedByAudit, suite(lossy, [isCharged]).properties as never), { runs: 50 })
  expect(targets[0]!.properties[0]!.inherited?.status).toBe(status)
})

test('the original must violate the property on the schedule, and not merely follow it', async () => {
  const ends = finallyHolds<View>('charged once in the end', ({ nodes }) => nodes.bank[0]!.charged === 1, {
    refuted: { naive: 'a duplicate is charged again' },
  })
  const ignoring = suite(
    charging('ignoring', () => 0),
    suite(orders, [ends]).properties as never,
  )
  expect((await check(ignoring, { runs: 50 })).targets[0]!.properties[0]!.inherited?.status).toBe('lapsed')
})

test.each([
  ['a second cause behind the known anomaly is reported', 2, 'lapsed'],
  ['equivalent code has no second cause', 0, 'applies'],
])('%s', async (_, fee, status) => {
  // The known anomaly takes two steps. The fee needs three: a charge and two audits.
  const auditing = variant(orders, 'auditing', {
    bank: {
      receive: {
        audit: (state) => next(state.merge({ audits: 1, charged: state.charged * (1 + fee * state.audits) })),
      },
    },
  })
  const { targets, asExpected } = await check(reusing(auditing), { runs: 50 })
  expect([targets[0]!.properties[0]!.inherited?.status, asExpected]).toEqual([status, status === 'applies'])
  expect((await exhaust(reusing(auditing))).asExpected).toBe(status === 'applies')
})

test('an inherited outcome that is unknown excuses no new violation', async () => {
  const unsure = suite(orders, [
    always<View>('charged once', ({ nodes }) => nodes.bank[0]!.charged <= 1, { refuted: () => null }),
  ])
  const options = { runs: 50, config: { deduplicates: true } }
  expect((await check(suite(doubled, unsure.properties as never), options)).asExpected).toBe(false)
})

test('generated scenarios do not pass on an inherited excuse', async () => {
  const { varied } = await check(reusing(doubled), { vary: true, scenarios: 1, config: 'naive', runs: 20 })
  expect(varied![0]!.properties[0]).toMatchObject({ status: 'unknown', reason: expect.stringContaining('inherited') })
})

test('mutate refuses a variant whose bug an inherited expectation covered, and accepts a known anomaly', async () => {
  expect((await mutate(reusing(doubled), { quick: true })).reason).toContain("'charged once' is violated")
  const kept = await mutate(reusing(rewritten), { quick: true })
  expect([kept.verdict, kept.counts.violation]).toEqual(['valid', 0])
})

const knownViolations = catalogue.flatMap((shipped) =>
  Object.keys(shipped.protocol.definition.configs)
    .flatMap((config) =>
      propertiesFor(shipped, config).flatMap(({ name, kind, refuted }) =>
        refuted?.[config] === undefined ? [] : [{ model: shipped.protocol.name, shipped, config, name, kind }],
      ),
    )
    .filter(({ kind }, i, all) => all.findIndex((each) => each.kind === kind) === i),
)

splitCases(knownViolations, oneIn(20), (cases) => {
  test.each(cases)('equivalent code inherits $name of $model in $config', async (known) => {
    const { shipped, config, name, model } = known
    const wrapped = wrapAllHandlers(
      shipped.protocol,
      (_, __, handler) =>
        (...args) =>
          handler(...args),
    )
    const { targets } = await check({ ...shipped, protocol: wrapped, variants: [] }, { config, property: name })
    expect(targets[0]!.properties[0]).toMatchObject({
      verdict: 'invalid',
      inherited: { from: model, status: 'applies' },
    })
  })
})
