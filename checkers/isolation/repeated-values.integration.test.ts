/** Long histories whose reads have many possible writers. */
import { expect, test } from 'vitest'
import { concurrentTransactions } from '../../tools/bench/concurrent-transactions.js'
import { readTransactions } from '../history/index.js'
import { checkHistory } from './check.js'
import { judgeLattice, type Lattice } from './lattice.js'
import { ruleOf } from './levels/index.js'
import { observe } from './observations/index.js'
import { layouts, Pruner, polygraphOf } from './polygraph/index.js'
import { decideBySearch } from './version-order/index.js'

/** Ten clients on four keys, with the values 1 and 2. */
function repeatedValues(transactions: number, isolation: 'serial' | 'snapshot', ending = '') {
  const unique = concurrentTransactions({ transactions, keys: 4, isolation })
  return readTransactions(unique.replace(/(\d+)\]/g, (_, value) => `${1 + (Number(value) % 2)}]`) + ending)
}

/** Two transactions that each find `value` in the key to which the other writes 1. */
const transactionsReading = (value: number | null): string =>
  ['xy', 'yx']
    .flatMap(([read, written]) => {
      const steps = [
        ['r', read, value],
        ['w', written, 1],
      ]
      return ['invoke', 'ok'].map((type) => `${JSON.stringify({ process: 0, type, value: steps })}\n`)
    })
    .join('')

test('a concurrent run of a serial store is replayed without an encoding', () => {
  expect(checkHistory(repeatedValues(3000, 'serial'), 'serializable')).toEqual({
    verdict: 'valid',
    algorithm: 'serial replay',
  })
})

test('a stronger level proves a weaker one whose own encoding is too large', () => {
  expect(checkHistory(repeatedValues(700, 'snapshot'), 'snapshot-isolation').verdict).toBe('valid')
})

test('past the memory limit the verdict is unknown, unless the unambiguous reads refute the level', () => {
  expect(checkHistory(repeatedValues(20_000, 'snapshot'), 'serializable')).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringContaining('memory limit'),
  })
  const { evidence } = checkHistory(repeatedValues(20_000, 'snapshot', transactionsReading(null)), 'serializable')
  expect(evidence?.anomaly).toBe('write-skew')
})

// The polygraph takes about 200 polls, so the last case stops in the encoder.
test.each([0, 1, 400])('a stop after %i polls ends an encoding before it reaches the memory limit', (polls) => {
  let asked = 0
  const seen = observe(repeatedValues(1500, 'snapshot'))
  expect(decideBySearch(seen, ruleOf('causal', 'adya'), { shouldStop: () => ++asked > polls })).toEqual({
    verdict: 'unknown',
    reason: 'the search was told to stop',
  })
  expect(asked).toBe(polls + 1)
})

test('read committed needs no encoding, unless a cycle of reads refutes it', () => {
  expect(checkHistory(repeatedValues(20_000, 'snapshot'), 'read-committed').verdict).toBe('valid')
  const circular = transactionsReading(1)
  expect(checkHistory(repeatedValues(300, 'snapshot', circular), 'read-committed').evidence?.anomaly).toBe('G1c')
})

test('the cheap levels are decided, explained and reported before the first long search', () => {
  const seen = observe(repeatedValues(1500, 'snapshot', transactionsReading(null)))
  const reported: Lattice[] = []
  let pollsAfterStop = 0
  const shouldStop = () => reported.at(-1)?.verdict === 'invalid' && ++pollsAfterStop > 100
  const lattice = judgeLattice(seen, 'adya', { shouldStop }, {}, (partial) => reported.push(partial))
  expect(reported[0]).toMatchObject({ verdict: 'unknown', strongest: ['read-committed'] })
  expect(lattice).toMatchObject({
    strongest: ['read-committed'],
    weakestFailing: ['strong-session-snapshot-isolation', 'repeatable-read'],
  })
  expect(lattice.levels.find(({ level }) => level === 'repeatable-read')?.result?.evidence?.anomaly).toBe('write-skew')
  expect(lattice.levels.find(({ level }) => level === 'causal')?.verdict).toBe('unknown')
  expect(reported.at(-1)).toEqual(lattice)
})

test('a stop at any poll leaves only verdicts of the complete check', () => {
  const text = transactionsReading(null)
  let total = 0
  const whole = checkHistory(repeatedValues(60, 'snapshot', text), 'all', { shouldStop: () => ++total < 0 })
  for (let polls = 0; polls < total; polls = Math.ceil(1.7 * polls + 1)) {
    let asked = 0
    const { levels } = checkHistory(repeatedValues(60, 'snapshot', text), 'all', { shouldStop: () => ++asked > polls })
    for (const [i, { verdict }] of levels.entries()) expect([whole.levels[i]!.verdict, 'unknown']).toContain(verdict)
  }
})

test('pruning polls while it filters the sources of reads', () => {
  const polygraph = polygraphOf(observe(repeatedValues(600, 'snapshot')), layouts.serializable!, 'real-time')
  const reads = polygraph.openReads
  const pruned = () => reads.filter(({ sources, candidates }) => sources !== candidates).length
  expect(new Pruner(polygraph, { shouldStop: () => pruned() > 0 }).run().type).toBe('unfinished')
  expect(pruned()).toBeLessThan(reads.length / 10)
})
