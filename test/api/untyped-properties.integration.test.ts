/** Properties from code that was never type-checked must not pass by mistake. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { always, everyStep, history, suite, vocabulary } from '../../index.js'
import { forEachNode, neverDecreases, writtenOnce } from '../../properties/kinds/index.js'
import type { Untyped } from '../steps/reference.js'

const { role, next, complete, protocol } = vocabulary<{ role: 'server'; operation: { f: 'add' } }>()
const counter = protocol({
  name: 'counter',
  roles: {
    server: role({
      init: () => Record({ n: 0 })(),
      invoke: { add: (state, { id }) => next(state.set('n', state.n + 1), complete(id, state.n)) },
    }),
  },
  cluster: () => ({ server: 1 }),
  configs: { only: {} },
  workload: () => [[{ f: 'add' }, { f: 'add' }]],
})
const QUIET = { workers: 1, database: false }
const commands = [
  (property: Untyped) => check(suite(counter, [property]), { ...QUIET, runs: 50 }),
  (property: Untyped) => exhaust(suite(counter, [property]), QUIET),
]

test.each([
  [{ verdict: 'unknown' }, "the verdict 'unknown' without a reason"],
  [{ verdict: 'invalid' }, "the verdict 'invalid' without a reason"],
  [{ verdict: 'violated', reason: 'twice' }, "the verdict 'violated'"],
  [false, 'false, which has no verdict'],
  [undefined, 'undefined, which has no verdict'],
  [Promise.resolve({ verdict: 'valid' }), 'a promise'],
])('a checker that returns %j is an error', async (result, got) => {
  const checker = { name: 'own', check: (events: unknown[]) => (events.length < 4 ? { verdict: 'valid' } : result) }
  for (const command of commands) await expect(command(history('h', checker as Untyped))).rejects.toThrow(`got ${got}`)
})

test.each([
  [writtenOnce, () => undefined],
  [neverDecreases, () => NaN],
])('a rule whose selector gives no value is vacuous (%#)', async (rule, selector) => {
  for (const command of commands)
    expect((await command(everyStep('s', (rule as Untyped)('server', selector)))).verdict).toBe('unknown')
})

test('a rule whose selector gives a value only later is tested', async () => {
  const rule = (neverDecreases as Untyped)('server', ({ n }: Untyped) => (n === 0 ? undefined : n))
  for (const command of commands) expect((await command(everyStep('s', rule))).verdict).toBe('valid')
})

test('a rule about states and one about steps cannot take the place of each other', () => {
  expect(() =>
    everyStep(
      's',
      (forEachNode as Untyped)('server', () => true),
    ),
  ).toThrow('pass it to always')
  expect(() => always('a', (writtenOnce as Untyped)('server', 'n'))).toThrow('pass it to everyStep')
})

test.each(['invalid', 'unknown'])('random runs show an own checker every prefix: %s', async (verdict) => {
  const judge = (events: Untyped[]) =>
    events.filter(({ type }) => type === 'ok').length === 1 ? { verdict, reason: 'one result' } : { verdict: 'valid' }
  const checked = suite(counter, [history('h', { name: 'own', check: judge } as Untyped)])
  expect((await check(checked, { ...QUIET, runs: 20, states: 0 })).verdict).toBe(verdict)
})

test('a `refuted` that gives false excuses nothing, and one that is async is an error', async () => {
  const resultWith = async (refuted: Untyped) =>
    check(suite(counter, [always('a', ({ nodes }: Untyped) => nodes.server[0].n < 2, { refuted })]), QUIET)
  for (const refuted of [() => false, { only: false }]) expect((await resultWith(refuted)).asExpected).toBe(false)
  await expect(resultWith(async () => undefined)).rejects.toThrow('got a promise')
})
