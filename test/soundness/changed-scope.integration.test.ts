/** Without a configuration, `exhaust` proves a variant only by a scope in which its change takes effect, if there is one. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { type ExhaustOptions, exhaust } from '../../api/index.js'
import { always, suite } from '../../properties/kinds/index.js'
import { base, keepsAcknowledged, storedValueOf, type View, words } from './one-put.js'

const { variant, next, send } = words
const isDurable = always<View>('durable', keepsAcknowledged)
const search = (changed: typeof base, options: ExhaustOptions = {}) =>
  exhaust(suite(changed, [isDurable]), { workers: 1, ...options })

const storing = (name: string, convert: (value: number) => number, original = base) =>
  variant(original, name, {
    store: {
      receive: {
        put: (state, { from, value }) => next(state.set('value', convert(value)), send(from, { type: 'stored' })),
      },
    },
  })

const inMemory = variant(base, 'in-memory', { store: { durable: [] } })
const capped = storing('capped', (value) => Math.min(value, 100))

describe.each(['breadth-first', 'depth-first', 'symbolic'] as const)('a %s search', (order) => {
  test('fails a bug that the default scope does not reach, and reports both scopes', async () => {
    expect(await search(inMemory, { search: order })).toMatchObject({
      verdict: 'invalid',
      config: 'crashing',
      firstSearch: { verdict: 'valid', config: 'calm' },
      traces: [{ property: { name: 'durable' } }],
    })
  })

  test('proves a correct change where it takes effect', async () => {
    expect(await search(capped, { search: order })).toMatchObject({ verdict: 'valid', proved: true, config: 'large' })
  })

  test('proves a refactoring in the default scope', async () => {
    const result = await search(storing('refactored', Math.abs), { search: order })
    expect(result).toMatchObject({ verdict: 'valid', proved: true, config: 'calm' })
    expect(result.firstSearch).toBeUndefined()
  })
})

test('a change that takes effect in the default scope gets one search', async () => {
  const result = await search(storing('doubled', (value) => 2 * value))
  expect([result.config, result.verdict, result.firstSearch]).toEqual(['calm', 'valid', undefined])
})

test('the scope that the user names is the only one', async () => {
  expect(await search(inMemory, { config: 'calm' })).toMatchObject({ verdict: 'valid', config: 'calm' })
})

test('budgets that the user gives apply to the other scopes too', async () => {
  expect(await search(inMemory, { faults: { crash: 0, restart: 0 } })).toMatchObject({ verdict: 'valid' })
})

test('a refactoring does not hide the change of the variant that it was made from', async () => {
  expect(await search(storing('refactored', Math.abs, inMemory))).toMatchObject({
    verdict: 'invalid',
    config: 'crashing',
  })
})

test('a handler that throws only elsewhere is no refactoring', async () => {
  const throwing = storing('throwing', (value) => {
    if (value > 100) throw new Error('too large')
    return value
  })
  expect(await search(throwing)).toMatchObject({
    verdict: 'invalid',
    config: 'large',
    traces: [{ property: { name: 'no exceptions' } }],
  })
})

test('the verdict is unknown if steps differ only where a violation is expected', async () => {
  const isSmall = always<View>('small', (view) => storedValueOf(view) < 10, { refuted: { large: 'it has no limit' } })
  const inherited = suite(base, [isDurable, isSmall]).properties as never
  expect(await exhaust(suite(capped, inherited), { workers: 1 })).toMatchObject({
    verdict: 'unknown',
    asExpected: null,
    proved: false,
    untestedChange: { type: 'config', config: 'large' },
  })
})

test('a limit that keeps the second search from the change gives no pass', async () => {
  expect(await search(inMemory, { depth: 2 })).toMatchObject({
    verdict: 'unknown',
    untestedChange: { config: 'crashing' },
  })
})

test('a search with a checkpoint is followed by a second one too', async () => {
  const checkpoint = mkdtempSync(join(tmpdir(), 'faultline-'))
  onTestFinished(() => rmSync(checkpoint, { recursive: true }))
  expect(await search(inMemory, { checkpoint })).toMatchObject({ verdict: 'invalid', config: 'crashing' })
})
