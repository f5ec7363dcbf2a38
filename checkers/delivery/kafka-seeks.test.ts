import { expect, test } from 'vitest'
import { type History, readHistory, writeEdn, writeJsonLines } from '../history/index.js'
import { check, history } from './testing/build-history.js'

const OFFSETS = [0, 1, 2]
const poll = (process: number, offsets: readonly number[]) => ({
  f: 'poll',
  value: [['poll']],
  result: [['poll', { a: offsets.map((offset) => [offset, `m${offset}`]) }]],
  process,
})
const delivered = history(
  ...OFFSETS.map((offset) => ({
    f: 'send',
    value: [['send', 'a', `m${offset}`]],
    result: [['send', 'a', [offset, `m${offset}`]]],
  })),
  poll(1, OFFSETS),
)

/** A consumer that seeks to the beginning, and polls these offsets. */
const replay = (process: number, ...polls: readonly (readonly number[])[]): History => [
  ...history({ f: 'assign', value: ['a'], process }).map((event) => ({ ...event, seekToBeginning: true as const })),
  ...history(...polls.map((offsets) => poll(process, offsets))),
]

test.each<[string, History, string, string[]]>([
  ['finds every message', replay(2, [], [0, 1], [2], []), 'valid', []],
  ['stops while it still gets messages', replay(2, [0]), 'valid', []],
  ['finds nothing, but a later one finds everything', [...replay(2, []), ...replay(3, OFFSETS)], 'valid', []],
  ['never polls', replay(2), 'unknown', []],
  ['fails to poll', [...replay(2), ...history({ ...poll(2, []), end: 'fail' })], 'unknown', []],
  ['never polls, but another one does', [...replay(2), ...replay(3, OFFSETS)], 'valid', []],
  ['finds nothing', replay(2, [], []), 'unknown', []],
  ['misses a prefix', replay(2, [1, 2], []), 'unknown', []],
  ['misses the tail', replay(2, [0], []), 'invalid', ['vanished']],
  ['misses the middle', replay(2, [0, 2]), 'invalid', ['skipped']],
  ['misses a prefix that a later one finds', [...replay(2, [1, 2]), ...replay(3, OFFSETS)], 'invalid', ['skipped']],
])('a consumer that seeks to the beginning and %s', (_, events, verdict, what) => {
  expect(check('kafka', [...delivered, ...events])).toMatchObject({ verdict, what })
})

test('without a seek, a consumer may start at the end', () => {
  const events = replay(2, []).map(({ seekToBeginning: _, ...event }) => event)
  expect(check('kafka', [...delivered, ...events]).verdict).toBe('valid')
})

test('every format of events keeps the seek', () => {
  const events = replay(2)
  const jepsenJson = writeJsonLines(events).replaceAll('seekToBeginning', 'seek-to-beginning?')
  const csv = 'process,type,f,value,seek-to-beginning?\n2,invoke,assign,"[""a""]",true\n2,ok,assign,"[""a""]",true\n'
  for (const text of [writeJsonLines(events), jepsenJson, writeEdn(events), csv])
    expect(readHistory(text).history).toEqual(events)
})

test('a replay may not skip a message between polls, even if other consumers subscribe', () => {
  const subscribed = [...delivered, ...history({ f: 'subscribe', value: ['a'], process: 3 })]
  expect(check('kafka', [...subscribed, ...replay(2, [0], [2], [])]).what).toEqual(['skipped'])
  expect(check('kafka', [...subscribed, ...replay(1, [0], [1, 2], [])]).verdict).toBe('valid')
})
