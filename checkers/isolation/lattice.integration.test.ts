import { expect, test } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import { checkHistory } from './check.js'
import { type Definition, implies, impliesForItems, isolationLevels } from './levels/levels.js'
import { parseTransactions } from './reference/notation.js'
import { randomHistories } from './reference/random-transactions.js'

const definitions: readonly Definition[] = ['adya', 'biswas-enea']
const shapes = [
  { type: 'register', realTime: true },
  { type: 'register', realTime: false, duplicates: true, transactionsMax: 4 },
  { type: 'list-append', realTime: true },
] as const

test('each level has the same verdict in the lattice as when checked alone', () => {
  for (const shape of shapes) {
    const histories = randomHistories('lattice', shape)
    for (let i = 0; i < tries(20, 60); i += 1) {
      const history = histories.next().value
      for (const definition of definitions) {
        const { levels, verdict } = checkHistory(history, 'all', { definition })
        for (const { level, verdict: within } of levels)
          expect([level, within]).toEqual([level, checkHistory({ ...history }, level, { definition }).verdict])
        expect(verdict).toBe(levels.every((each) => each.verdict === 'valid') ? 'valid' : 'invalid')
      }
    }
  }
})

test('reports the strongest valid and the weakest invalid levels', () => {
  const histories = randomHistories('border', { type: 'register', realTime: true })
  let borders = 0
  for (let i = 0; i < 60; i += 1) {
    const { levels, strongest, weakestFailing } = checkHistory(histories.next().value, 'all')
    for (const { level, verdict, because, impliedBy, result } of levels) {
      if (verdict === 'valid') expect(strongest.some((strong) => impliesForItems(strong, level))).toBe(true)
      else expect(weakestFailing.some((weak) => impliesForItems(level, weak))).toBe(true)
      if (verdict === 'invalid') expect(result === undefined).toBe(because !== undefined)
      if (because !== undefined) expect(weakestFailing).toContain(because)
      if (impliedBy !== undefined) expect(impliesForItems(impliedBy, level)).toBe(true)
    }
    if (strongest.length > 0 && weakestFailing.length > 0) borders += 1
  }
  expect(borders).toBeGreaterThan(10)
})

test('a stopped check keeps the levels already decided, with correct verdicts', () => {
  const histories = randomHistories('limit', { type: 'register', realTime: true, transactionsMax: 7 })
  let partly = 0
  for (let i = 0; i < 400; i += 1) {
    const history = histories.next().value
    const { levels, verdict } = checkHistory(history, 'all', { configurations: 1 })
    const verdicts = levels.map((each) => each.verdict)
    if (!verdicts.includes('unknown')) continue
    const whole = checkHistory(history, 'all').levels
    for (const [at, each] of levels.entries())
      if (each.verdict === 'unknown') expect(each.result).toMatchObject({ reason: expect.stringContaining('gave up') })
      else expect([each.level, each.verdict]).toEqual([each.level, whole[at]!.verdict])
    expect(verdict).toBe(verdicts.includes('invalid') ? 'invalid' : 'unknown')
    if (new Set(verdicts).size > 1) partly += 1
  }
  expect(partly).toBeGreaterThan(5)
})

test('implication between levels is antisymmetric', () => {
  for (const a of isolationLevels)
    for (const b of isolationLevels) if (a !== b) expect(implies(a, b) && implies(b, a)).toBe(false)
})

test('omits levels that the history cannot decide', () => {
  const levelsOf = (text: string, definition: Definition) =>
    checkHistory(parseTransactions(text), 'all', { definition }).levels.map(({ level }) => level)
  expect(levelsOf('s0: w x 1\ns1: r x 1', 'biswas-enea')).toEqual([
    'read-uncommitted',
    'read-committed',
    'read-atomic',
    'causal',
    'parallel-snapshot-isolation',
    'prefix',
    'snapshot-isolation',
    'serializable',
  ])
  expect(levelsOf('s0: w x 1\ns1: r x 1', 'adya')).toHaveLength(11)
})
