/** Compares every level with its definition, on random histories with predicate reads, inserts and deletes. */
import { expect, test } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import { checkHistory } from './check.js'
import { decideLevel } from './judge.js'
import { implies, isolationLevels, ruleOf } from './levels/levels.js'
import { observe, withoutAmbiguousReads } from './observations/index.js'
import { holdsByVersionSets } from './reference/by-version-sets.js'
import { ReferenceRandom } from './reference/drafts.js'
import { DEFINITIONS } from './reference/levels.js'
import { randomRowHistory, withRepeatedRows } from './reference/random-rows.js'
import { hasCommittedWitness, hasSerialWitness } from './version-order/index.js'

const HISTORIES = Number(process.env.FAULTLINE_ISOLATION_RUNS ?? tries(1_000, 30_000))

function* histories(seed: string, count: number) {
  const random = new ReferenceRandom(seed)
  for (let i = 0; i < count; i += 1) yield randomRowHistory(random)
}

test(`every level agrees with the version sets of ${HISTORIES} histories`, () => {
  const separated = new Set<string>()
  for (const history of histories('rows', HISTORIES)) {
    const seen = observe(history)
    for (const definition of DEFINITIONS) {
      const holds = isolationLevels.map((level) => holdsByVersionSets(history, level, definition))
      for (const [i, level] of isolationLevels.entries()) {
        if (level === 'read-committed' && definition === 'biswas-enea') continue
        const { verdict } = decideLevel(seen, ruleOf(level, definition), {})
        if (verdict === 'unknown' || (verdict === 'valid') !== holds[i])
          expect.fail(`${level} (${definition}) is ${verdict}: ${JSON.stringify(history)}`)
        for (const [j, other] of isolationLevels.entries())
          if (definition === 'adya' && holds[i] && !holds[j]) separated.add(`${level} ${other}`)
      }
    }
  }
  // The hierarchy claims no implication that a history refutes.
  for (const a of isolationLevels)
    for (const b of isolationLevels) if (implies(a, b)) expect(separated).not.toContain(`${a} ${b}`)
  expect([...separated]).toEqual(
    expect.arrayContaining([
      'read-uncommitted read-committed',
      'read-committed read-atomic',
      'read-atomic causal',
      'causal snapshot-isolation',
      'repeatable-read read-atomic',
      'snapshot-isolation repeatable-read',
      'snapshot-isolation serializable',
      'serializable strict-serializable',
    ]),
  )
})

test('the lattice agrees too, and proves each violation', () => {
  for (const history of histories('lattice', HISTORIES / 4))
    for (const { level, verdict, result } of checkHistory(history, 'all').levels) {
      const context = `${level}: ${JSON.stringify(history)}`
      expect(verdict, context).toBe(holdsByVersionSets(history, level, 'adya') ? 'valid' : 'invalid')
      if (result?.verdict === 'invalid')
        expect(result.evidence?.contradiction ?? result.evidence?.flaw, context).toBeDefined()
    }
})

test('the lattice agrees on queries that return a row twice', () => {
  const random = new ReferenceRandom('copies')
  let duplicates = 0
  for (const original of histories('repeated', HISTORIES / 4)) {
    const history = withRepeatedRows(original, random)
    const { levels, anomalies } = checkHistory(history, 'all')
    if (anomalies.some(({ name }) => name === 'duplicate-rows')) duplicates += 1
    for (const { level, verdict } of levels)
      expect(verdict, `${level}: ${JSON.stringify(history)}`).toBe(
        holdsByVersionSets(history, level, 'adya') ? 'valid' : 'invalid',
      )
  }
  expect(duplicates).toBeGreaterThan(20)
})

test('monotonic read committed is decided by its neighbours, and unknown between them', () => {
  const verdicts = new Set<string>()
  for (const history of histories('monotonic', HISTORIES / 2)) {
    if (!observe(history).hasPredicates) continue
    const [weaker, stronger] = (['read-committed', 'read-atomic'] as const).map((level) =>
      holdsByVersionSets(history, level, 'biswas-enea'),
    )
    const { verdict } = checkHistory(history, 'read-committed', { definition: 'biswas-enea' })
    expect(verdict).toBe(stronger ? 'valid' : weaker ? 'unknown' : 'invalid')
    verdicts.add(verdict)
  }
  expect(verdicts.size).toBe(3)
})

test('the shortcuts for large histories never contradict the definitions', () => {
  let [witnesses, refutations] = [0, 0]
  for (const history of histories('shortcuts', HISTORIES)) {
    const seen = observe(history)
    if (seen.flaws.length > 0 || seen.candidates.size === 0) continue
    if (hasSerialWitness(seen)) {
      witnesses += 1
      expect(holdsByVersionSets(history, 'strict-serializable', 'adya'), JSON.stringify(history)).toBe(true)
    }
    expect(hasCommittedWitness(seen), JSON.stringify(history)).toBe(
      holdsByVersionSets(history, 'read-committed', 'adya'),
    )
    const relaxed = withoutAmbiguousReads(seen)
    for (const level of isolationLevels) {
      if (decideLevel(relaxed, ruleOf(level, 'adya'), {}).verdict !== 'invalid' || level === 'repeatable-read') continue
      refutations += 1
      expect(holdsByVersionSets(history, level, 'adya'), JSON.stringify(history)).toBe(false)
    }
  }
  expect(Math.min(witnesses, refutations)).toBeGreaterThan(20)
})

test('hiding the writes of indeterminate transactions never reverses a verdict', () => {
  const verdicts = new Set<string>()
  for (const history of histories('hidden', HISTORIES)) {
    if (!observe(history).hasPredicates || history.transactions.every(({ status }) => status !== 'unknown')) continue
    const transactions = history.transactions.map((transaction) => {
      if (transaction.status !== 'unknown') return transaction
      const accesses = transaction.accesses.filter(({ type, key }) => type !== 'write' || key === 2)
      return { ...transaction, accesses, unknownWrites: [['keys', 0, 1] as const] }
    })
    // Without real time, as in the definitions of these levels, any transaction may have seen the hidden writes.
    const seen = observe({ ...history, transactions, realTime: false })
    for (const level of ['read-committed', 'snapshot-isolation', 'repeatable-read', 'serializable'] as const) {
      const { verdict } = decideLevel(seen, ruleOf(level, 'adya'), {})
      verdicts.add(verdict)
      if (verdict !== 'valid' && verdict !== 'unknown') expect(holdsByVersionSets(history, level, 'adya')).toBe(false)
      if (verdict === 'valid') expect(holdsByVersionSets({ ...history, transactions }, level, 'adya')).toBe(true)
    }
  }
  expect([...verdicts]).toEqual(expect.arrayContaining(['valid', 'invalid', 'unknown']))
})
