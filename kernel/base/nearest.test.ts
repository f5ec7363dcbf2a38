/** An unknown name gets a one-line suggestion, however many names exist. */
import { describe, expect, test } from 'vitest'
import { noSuchName, shownNames, suggestName } from './nearest.js'

const many = Array.from({ length: 40 }, (_, i) => `protocol-${i}`)

describe('an unknown name', () => {
  test.each([
    ['rfat', ['paxos', 'raft'], 'did you mean raft?'],
    ['Raft', ['raft'], 'did you mean raft?'],
    ['linear', ['sequential', 'linearizable'], 'did you mean linearizable?'],
    ['a leadr', ['causal', 'a leader is elected'], 'did you mean a leader is elected?'],
    ['raf', ['paxos', 'raft-lease', 'raft'], 'did you mean raft?'],
    ['specs/foo', ['specs/lossy-ping-pong', 'specs/paxos'], 'expected specs/lossy-ping-pong, specs/paxos'],
    ['sink', ['flink', 'idempotent-sink'], 'did you mean idempotent-sink?'],
    ['lock', ['clock', 'etcd-lock'], 'did you mean clock?'],
    // A suggestion must keep some of a short name.
    ['zz', ['kv', 'set'], 'expected kv, set'],
    ['x', [], 'expected none'],
    ['zzzzzz', [...many, 'zebra'], 'the nearest are zebra, protocol-0, protocol-1'],
  ])('%s among %j: %s', (got, known, answer) => {
    expect(suggestName(got, known)).toBe(answer)
  })

  test('is reported with its kind and its context', () => {
    const lookup = { where: 'of order', listedBy: 'faultline list order' }
    expect(noSuchName('config', 'wiling', ['willing'], lookup)).toBe(
      "no config 'wiling' of order: did you mean willing?",
    )
  })

  test('mentions the listing command if there are many names', () => {
    expect(noSuchName('protocol', 'protocl-7', many, { listedBy: 'faultline list' })).toBe(
      "no protocol 'protocl-7': did you mean protocol-7? (faultline list shows all)",
    )
  })
})

test('long lists are truncated, and state their length', () => {
  expect(shownNames(['a', 'b'])).toBe('a, b')
  expect(shownNames(many)).toBe(
    'protocol-0, protocol-1, protocol-2, protocol-3, protocol-4, protocol-5, protocol-6, …: 40 in all',
  )
})
