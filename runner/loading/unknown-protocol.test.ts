import { expect, test } from 'vitest'
import { catalogue } from '../../properties/index.js'
import { unknownShippedProtocol } from './unknown-protocol.js'

const names = catalogue.map(({ protocol }) => protocol.name)
const linesFor = (word: string): string[] => unknownShippedProtocol(word, names, catalogue).message.split('\n')
const checksFor = (word: string): string[] =>
  linesFor(word).flatMap((line) => /faultline check (.*)/.exec(line)?.[1] ?? [])

test.each([
  ['write-skew', 'snapshot-isolation --config write-skew'],
  ['Write Skew', 'snapshot-isolation --config write-skew'],
  ['long-fork', 'commit-visibility --config long-fork'],
  ['read-skew', 'snapshot-isolation/reads-committed'],
  ['phantoms', 'snapshot-isolation/tracks-only-existing-rows'],
  ['lost-update', 'snapshot-isolation/last-committer-wins'],
  ['serializable', 'snapshot-isolation --config double-booking --property serializable'],
  ['serialisability', 'snapshot-isolation --config double-booking --property serializable'],
  ['causal-consistency', 'quorum-store --config majority --property causal'],
  ['G2-item', 'snapshot-isolation --config write-skew --property repeatable-read'],
])('%s leads to %s', (word, check) => {
  expect(checksFor(word)[0]).toBe(check)
})

test('a configuration that prevents an anomaly is not offered, although it has its name', () => {
  expect(checksFor('write-skew')).toEqual(['snapshot-isolation --config write-skew', 'bigquery --config write-skew'])
})

test('a level means the property, and not a configuration of that name', () => {
  expect(linesFor('serializable')[0]).toContain("a violation of 'serializable'")
  expect(checksFor('serializable').join()).not.toContain('etcd')
})

test('an anomaly that no suite mentions is not promised by the checks of its level', () => {
  expect(linesFor('phantom-read')[1]).toContain('may show any anomaly that it forbids')
  expect(linesFor('serializable').join()).not.toContain('may show')
})

test('a check selects the property whose reason has the words, if its configuration violates others too', () => {
  expect(checksFor('stale-read')[0]).toMatch(/^streaming-replication --config synchronous --property /)
})

test('the models that are left out are counted', () => {
  expect(linesFor('linearizable').slice(5)).toEqual([expect.stringMatching(/^ {2}and \d+ more /)])
})

test.each([
  ['snapshot-isolaton', 'did you mean snapshot-isolation?'],
  ['snapshot', 'did you mean snapshot-isolation?'],
  ['saga-pattern', 'did you mean order-saga?'],
  ['zzzzzz', 'the nearest are'],
  ['--', 'the nearest are'],
])('%s still gets the name of a protocol', (word, advice) => {
  expect(linesFor(word)).toEqual([expect.stringContaining(advice)])
})
