import { expect, test } from 'vitest'
import { type History, readTransactions } from './history/index.js'
import '../api/vitest.js'
import { historyMatchers, linearizable, register } from './index.js'

expect.extend(historyMatchers)

const txn = (process: number, ...steps: readonly (readonly [string, string, number | null])[]): History => [
  { process, type: 'invoke', f: 'txn', value: steps.map(([f, key, value]) => [f, key, f === 'r' ? null : value]) },
  { process, type: 'ok', f: 'txn', value: steps },
]
const skew = [...txn(0, ['r', 'x', null], ['w', 'y', 1]), ...txn(1, ['r', 'y', null], ['w', 'x', 1])]

test('matches the isolation level of a history, and explains a failure', () => {
  expect(skew).toBeIsolated('snapshot-isolation')
  expect(skew).not.toBeIsolated('serializable')
  expect(() => expect(skew).toBeIsolated('serializable')).toThrow(
    /expected the history to be serializable, which it is not: [\s\S]*write-skew[\s\S]*T1 comes before T2[\s\S]*T2 comes before T1/,
  )
  expect(() => expect(skew).not.toBeIsolated('snapshot-isolation')).toThrow('expected the history not to be')
})

test('accepts recorded transactions', () => {
  expect(readTransactions('w 0 1\n=====\nr 0 1\n')).toBeIsolated('causal')
})

test('accepts any checker', () => {
  const stale: History = [
    { process: 0, type: 'invoke', f: 'write', value: 1 },
    { process: 0, type: 'ok', f: 'write', value: 1 },
    { process: 0, type: 'invoke', f: 'read' },
    { process: 0, type: 'ok', f: 'read', value: null },
  ]
  expect([...stale.slice(2), ...stale.slice(0, 2)]).toSatisfyChecker(linearizable(register()))
  expect(() => expect(stale).toSatisfyChecker(linearizable(register()))).toThrow('which it is not')
})

test('a history that could not have failed fails both the matcher and its negation', () => {
  const blind = txn(0, ['w', 'x', 1])
  expect(() => expect(blind).toBeIsolated('serializable')).toThrow('vacuous: no committed transaction read')
  expect(() => expect(blind).not.toBeIsolated('serializable')).toThrow('vacuous')
  const acceptsAll = { name: 'anything', check: () => ({ verdict: 'valid' }) as const }
  expect(() => expect(blind.slice(0, 1)).toSatisfyChecker(acceptsAll)).toThrow('vacuous: no operation succeeded')
})

test('unknown fails both the matcher and its negation', () => {
  const cut = { shouldStop: () => true }
  // Concurrent transactions with repeated values force a search.
  const transactions = (
    [
      [
        ['r', 'x', 1],
        ['w', 'y', 1],
      ],
      [['w', 'x', 1]],
      [['w', 'x', 1]],
      [['w', 'x', 2]],
      [
        ['r', 'y', 1],
        ['w', 'x', 2],
      ],
      [['r', 'x', 2]],
    ] as const
  ).map((steps, process) => txn(process, ...steps))
  const history = [...transactions.map(([invoked]) => invoked), ...transactions.map(([, completed]) => completed)]
  expect(() => expect(history).toBeIsolated('serializable', cut)).toThrow('expected to know')
  expect(() => expect(history).not.toBeIsolated('serializable', cut)).toThrow('expected to know')
})
