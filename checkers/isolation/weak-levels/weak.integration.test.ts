/** The weak levels against their definitions. */
import { describe, expect, test } from 'vitest'
import { minimise } from '../explanation/minimise.js'
import { implies, type LevelRule, ruleOf } from '../levels/levels.js'
import type { TransactionHistory } from '../observations/observations.js'
import { observe } from '../observations/observe.js'
import { compareWithReference } from '../reference/compare.js'
import { randomHistories } from '../reference/random-transactions.js'
import type { CausalAlgorithm } from './context.js'
import { decideWeakLevels, weakLevels } from './index.js'
import { asLists, laggingHistory } from './testing/lagging.js'
import { holdsNaively } from './testing/naive.js'

const HISTORIES = Number(process.env.FAULTLINE_ISOLATION_RUNS ?? 60)
const LONG = Math.ceil(HISTORIES / 10)

const shapes = [
  { type: 'register' },
  { type: 'list-append' },
  { type: 'register', keysMax: 2, transactionsMax: 6 },
] as const

test.each(['flow', 'clocks'] as const)(
  `agrees with the definitions on ${HISTORIES} histories each, by %s`,
  (way: CausalAlgorithm) => {
    const judged = compareWithReference({
      seed: process.env.FAULTLINE_ISOLATION_SEED ?? `weak ${way}`,
      histories: HISTORIES,
      levels: weakLevels,
      shapes,
      decide: (history, level, definition) => {
        const observations = observe(history)
        if (observations.flaws.some(({ refutes }) => implies(level, refutes))) return false
        const [decision] = decideWeakLevels(observations, [ruleOf(level, definition)], {}, way)
        return decision!.verdict === 'unknown' ? 'unknown' : decision!.verdict === 'valid'
      },
    })
    expect(judged).toHaveLength(2 * weakLevels.length)
    for (const each of judged) expect(each).toMatchObject({ judged: HISTORIES, unknown: 0 })
  },
)

test.each(['registers', 'lists'])('a few dozen transactions on %s agree with the naive implementation', (data) => {
  const verdicts = { valid: 0, invalid: 0 }
  for (let i = 0; i < 4 * HISTORIES; i += 1) {
    const shape = {
      transactions: 10 + (i % 50),
      sessions: [2, 3, 7, 20][i % 4]!,
      keys: [2, 3, 5, 9, 20][i % 5]!,
      lag: [0, 2, 5, 10, 20, 40][i % 6]!,
      stale: [0, 1, 2, 1, 4, 1, 0][i % 7]!,
    }
    const history = laggingHistory(`dozens ${i}`, shape)
    const observations = observe(data === 'lists' ? asLists(history) : history)
    for (const level of ['read-committed', 'read-atomic', 'causal'] as const) {
      for (const definition of ['adya', 'biswas-enea'] as const) {
        const rule = ruleOf(level, definition)
        const expected = holdsNaively(observations, rule) ? 'valid' : 'invalid'
        verdicts[expected] += 1
        for (const way of level === 'causal' ? (['flow', 'clocks'] as const) : (['flow'] as const)) {
          const { verdict } = decideWeakLevels(observations, [rule], {}, way)[0]!
          expect([i, rule, way, verdict]).toEqual([i, rule, way, expected])
        }
      }
    }
  }
  expect(verdicts.invalid).toBeGreaterThan(HISTORIES)
  expect(verdicts.valid).toBeGreaterThan(HISTORIES)
})

test('both causal algorithms give the same verdict on long histories', () => {
  const verdicts = { valid: 0, invalid: 0, unknown: 0 }
  for (let i = 0; i < HISTORIES; i += 1) {
    const transactions = i % 10 === 0 ? 3000 : 100 + 10 * (i % 60)
    const shape = {
      transactions,
      sessions: [3, 10, 30][i % 3]!,
      keys: [3, 30, 200][i % 4]! ?? 1000,
      lag: Math.floor(transactions / [100, 20, 4, 2][i % 4]!),
      stale: [0, 1, 0, 2, 5][i % 5]!,
    }
    const observations = observe(laggingHistory(`long ${i}`, shape))
    const [flow, clocks] = (['flow', 'clocks'] as const).map((way) => {
      return decideWeakLevels(observations, [ruleOf('causal', 'biswas-enea')], {}, way)[0]!.verdict
    })
    expect([i, flow]).toEqual([i, clocks])
    verdicts[flow!] += 1
  }
  expect(verdicts.invalid).toBeGreaterThan(HISTORIES / 10)
  expect(verdicts.valid).toBeGreaterThan(HISTORIES / 4)
})

test('ambiguous reads never cause a wrong verdict', () => {
  const judged = compareWithReference({
    seed: 'weak and repeated',
    histories: HISTORIES / 2,
    levels: weakLevels,
    shapes: [{ type: 'register', duplicates: true, transactionsMax: 4 }],
    decide: (history, level, definition) => {
      const observations = observe(history)
      if (observations.flaws.some(({ refutes }) => implies(level, refutes))) return false
      const { verdict } = decideWeakLevels(observations, [ruleOf(level, definition)], {})[0]!
      return verdict === 'unknown' ? 'unknown' : verdict === 'valid'
    },
  })
  for (const { judged: all, unknown } of judged) expect(unknown).toBeLessThan(all)
})

test('checking several levels at once gives the same verdicts as checking each alone', () => {
  const rules = weakLevels.flatMap((level) => [ruleOf(level, 'adya'), ruleOf(level, 'biswas-enea')])
  const differing = new Set<number>()
  for (let i = 0; i < LONG; i += 1) {
    const shape = { transactions: 60, sessions: 3, keys: 6, lag: [0, 20][i % 2]!, stale: i % 3 }
    const observations = observe(laggingHistory(`together ${i}`, shape))
    const together = decideWeakLevels(observations, rules, {})
    expect(together).toEqual(rules.map((rule) => decideWeakLevels(observations, [rule], {})[0]))
    differing.add(together.filter(({ verdict }) => verdict === 'valid').length)
  }
  expect(differing.size).toBeGreaterThan(1)
})

test('returns unknown when stopped', () => {
  const observations = observe(laggingHistory('stopped', { transactions: 60, sessions: 3, keys: 6, lag: 9, stale: 9 }))
  for (const level of weakLevels) {
    const decision = decideWeakLevels(observations, [ruleOf(level, 'adya')], { shouldStop: () => true })[0]!
    expect(decision).toEqual({
      verdict: 'unknown',
      reason: 'order inference was stopped before it finished',
    })
  }
})

describe('the nodes of a refutation suffice', () => {
  const refuted = (history: TransactionHistory, rule: LevelRule) => {
    const observations = observe(history)
    const isFlawed = observations.flaws.some(({ refutes }) => implies(rule.level, refutes))
    return isFlawed ? undefined : decideWeakLevels(observations, [rule], {})[0]!
  }
  const rules = weakLevels.flatMap((level) => [ruleOf(level, 'adya'), ruleOf(level, 'biswas-enea')])

  /** Checks that the core is invalid by itself, since shrinking starts from it. */
  const expectEnough = (history: TransactionHistory, rule: LevelRule): number | undefined => {
    const decision = refuted(history, rule)
    if (decision?.verdict !== 'invalid') return undefined
    const { transactionOf } = observe(history)
    let isFirst = true
    minimise(
      history,
      decision.nodes.map((node) => transactionOf[node]!),
      (part) => {
        if (isFirst)
          expect([rule, decision.nodes, refuted(part, rule)?.verdict]).toEqual([rule, decision.nodes, 'invalid'])
        isFirst = false
        return false
      },
      () => !isFirst,
    )
    expect(isFirst).toBe(false)
    return decision.nodes.length
  }

  test.each(shapes)('for %o', (shape) => {
    const histories = randomHistories('nodes', { ...shape, flawPercent: 0 })
    let judged = 0
    for (let i = 0; i < 4 * HISTORIES; i += 1) {
      const history = histories.next().value
      for (const rule of rules) if (expectEnough(history, rule) !== undefined) judged += 1
    }
    expect(judged).toBeGreaterThan(HISTORIES / 2)
  })

  test('and number at most seven in long histories', () => {
    const sizes: number[] = []
    for (let i = 0; i < LONG; i += 1) {
      const shape = { transactions: 400, sessions: 5, keys: [10, 100][i % 2]!, lag: 20, stale: 12 }
      const history = laggingHistory(`nodes ${i}`, shape)
      for (const rule of rules) sizes.push(...[expectEnough(history, rule)].filter((size) => size !== undefined))
    }
    expect(sizes.length).toBeGreaterThan(LONG / 2)
    expect(Math.max(...sizes)).toBeLessThanOrEqual(7)
  })
})
