/** `tolerance` through the library. Its rows and triggers are compared with exhaustive searches under the same budgets. */
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { finallyHolds, suite } from '../../index.js'
import { chargesOf, chargesOnce, type TillView, till, tillWith } from './till.js'

const OPTIONS = { tolerance: true, quick: true, database: false }
const NO_FAULTS = { crash: 0, restart: 0, duplication: 0, unsent: 0 }

test('each row has the verdict of a search with its faults, and none changes that of the check', async () => {
  // The till forgets what it has seen, which matters only after a crash. The declared faults have none.
  const checked = suite(tillWith(['charges'], { faults: { duplication: 1 } }), [chargesOnce], { worlds: false })
  const { verdict, targets } = await check(checked, OPTIONS)
  expect(verdict).toBe('valid')
  const { rows } = targets[0]!.tolerance!.faults!
  expect(Object.fromEntries(rows.map(({ label, result }) => [label, result]))).toMatchObject({
    'no fault': 'proved',
    '1 crash with restart': 'violated',
    '2 crashes with restart': 'violated',
    '1 permanent crash': 'proved',
    '2 duplicated messages': 'proved',
    '1 of each that passed, none permanent': 'proved',
  })
  for (const { label, faults, result } of rows.filter(({ label }) => label.startsWith('1'))) {
    const searched = await exhaust(checked, { faults: { ...NO_FAULTS, ...faults }, database: false })
    expect(searched.verdict === 'invalid', label).toBe(result === 'violated')
  }
})

test('a property that is unknown stays so in each row that does not violate it', async () => {
  const charged = finallyHolds<TillView>('charges in the end', (view) => chargesOf(view) > 0)
  const checked = suite(tillWith(['charges'], { faults: {}, timeouts: 0 }), [chargesOnce, charged], { worlds: false })
  const { rows } = (await check(checked, OPTIONS)).targets[0]!.tolerance!.faults!
  const rowOf = (label: string) => rows.find((row) => row.label === label)
  expect(rowOf('1 lost message')).toMatchObject({ result: 'unknown', properties: ['charges in the end'] })
  expect(rowOf('1 permanent crash')).toMatchObject({ result: 'violated', properties: ['charges in the end'] })
})

test('the triggers of a failure are the smallest sets of faults and timers with which it occurs', async () => {
  const { targets } = await check(suite(tillWith(['charges']), [chargesOnce]), OPTIONS)
  const { failsWith, without } = targets[0]!.tolerance!.triggers!
  const setsOf = (sets: readonly { readonly ingredients: readonly string[] }[]) =>
    sets.map(({ ingredients }) => ingredients.toSorted().join()).sort()
  expect(setsOf(failsWith)).toEqual(['crash,duplication', 'crash,timer shop.retry'])
  expect(setsOf(without)).toEqual(['crash', 'duplication,timer shop.retry'])
  expect(without.map(({ search }) => search?.proved)).toEqual([true, true])
  expect(targets[0]!.tolerance!.faults).toBeUndefined()
})

test('a proof keeps its conditions, and a fault that cannot occur gets none', async () => {
  const diskless = suite(tillWith([], { faults: {}, timeouts: 0 }), [chargesOnce], { worlds: false })
  const { rows } = (await check(diskless, OPTIONS)).targets[0]!.tolerance!.faults!
  expect(rows[0]).toMatchObject({ result: 'proved', proofLimits: { unfiredTimers: ['shop.retry'] } })
  expect(rows.find(({ label }) => label === '1 wiped disk')).toMatchObject({ result: 'not exercised' })
})

test('there is no table unless it is asked for', async () => {
  const { targets } = await check(suite(till, [chargesOnce], { worlds: false }), { quick: true, database: false })
  expect(targets[0]!.tolerance).toBeUndefined()
})
