import { expect, test } from 'vitest'
import { catalogue } from '../../properties/index.js'
import { unknownShippedProtocol } from './unknown-protocol.js'

const names = catalogue.map(({ protocol }) => protocol.name)
const linesFor = (word: string): string[] => unknownShippedProtocol(word, names, catalogue).message.split('\n')
const checksFor = (word: string): string[] =>
  linesFor(word).flatMap((line) => /faultline check (.*)/.exec(line)?.[1] ?? [])

test.each([
  ['write-skew', 'snapshot-isolation --config write-skew --property serializable'],
  ['long-fork', 'commit-visibility --config long-fork --property prefix'],
  ['read-skew', 'citus --config concurrent-reader --property read-atomic'],
  ['phantoms', 'snapshot-isolation --config double-booking --property serializable'],
  ['lost-update', 'snapshot-isolation/last-committer-wins'],
  ['serializable', 'snapshot-isolation --config double-booking --property serializable'],
  ['serialisability', 'snapshot-isolation --config double-booking --property serializable'],
  ['causal-consistency', 'quorum-store --config majority --property causal'],
  ['G2-item', 'snapshot-isolation --config write-skew --property serializable'],
])('%s leads to %s', (word, check) => {
  expect(checksFor(word)[0]).toBe(check)
})

test('a configuration that prevents an anomaly is not offered, although it has its name', () => {
  const models = checksFor('write-skew').map((check) => check.split(' ')[0])
  expect(models).toEqual(['snapshot-isolation', 'bigquery', 'iceberg-catalog'])
})

test('a level means the property, and not a configuration of that name', () => {
  for (const check of checksFor('serializable')) expect(check).toMatch(/--property serializable$/)
  expect(checksFor('serializable').join()).not.toContain('etcd')
})

test('an anomaly that no suite mentions is not promised by the checks of its level', () => {
  expect(linesFor('G-single')[0]).toContain('may show any anomaly that it forbids')
  expect(linesFor('serializable').join()).not.toContain('may show')
})

test('a check selects the property whose reason has the words', () => {
  expect(checksFor('bloats')).toEqual([expect.stringMatching(/^standby-conflicts --config feedback --property /)])
  expect(checksFor('end-offset')[0]).toMatch(/^kafka-replication --config durable --property /)
})

test('the models that are left out are counted', () => {
  expect(linesFor('linearizable').slice(5)).toEqual([expect.stringMatching(/^ {2}and \d+ more /)])
})

test.each([
  ['snapshot-isolaton', 'did you mean snapshot-isolation?'],
  ['snapshot', 'did you mean snapshot-isolation?'],
  ['saga-pattern', 'did you mean order-saga?'],
  ['stale-raed', 'faultline list stale-read?'],
  ['zzzzzz', 'the nearest are'],
  ['--', 'the nearest are'],
])('%s gets the nearest name', (word, advice) => {
  expect(linesFor(word)).toEqual([expect.stringContaining(advice)])
})
