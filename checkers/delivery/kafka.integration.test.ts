import { describe, expect, test } from 'vitest'
import type { HistoryEvent, Value } from '../history/index.js'
import { TestRandom } from '../testing/random.js'
import { check, history, type OperationSketch } from './testing/build-history.js'

const send = (value: string, offset: number | null, more: Partial<OperationSketch> = {}): OperationSketch => ({
  f: 'send',
  value: [['send', 7, value]],
  result: [['send', 7, [offset, value]]],
  ...more,
})
const poll = (
  found: readonly (readonly [number | null, string])[],
  more: Partial<OperationSketch> = {},
): OperationSketch => ({
  f: 'poll',
  value: [['poll']],
  result: [['poll', { '7': found }]],
  process: 1,
  ...more,
})
const judged = (...operations: OperationSketch[]) => check('kafka', history(...operations))

describe('kafka', () => {
  test('accepts messages that are polled in the order sent, also with gaps in the offsets', () => {
    const { verdict, evidence } = judged(send('a', 0), send('b', 3), poll([[0, 'a']]), poll([[3, 'b']]), send('c', 4))
    expect(verdict).toBe('valid')
    expect(evidence!.counts).toEqual({ sent: 3, acknowledged: 3, polled: 2, unseen: 1 })
    expect(judged(send('a', 0))).toMatchObject({ verdict: 'valid', vacuous: 'no message was polled' })
  })

  test.each<[string, OperationSketch[], string]>([
    [
      'never-sent',
      [poll([[0, 'a']])],
      'poll([["poll"]])→[["poll", {"7":[[0,"a"]]}]] by client 1 (line 2) got "a" of partition 7 at offset 0, which was never sent.',
    ],
    ['never-sent', [send('a', 0, { end: 'fail' }), poll([[0, 'a']])], '(failed) (line 2) did not happen.'],
    ['moved', [send('a', 0), send('b', 1), poll([[0, 'b']])], 'contradicts it.'],
    ['moved', [send('a', 0), poll([[0, 'a']]), poll([[1, 'a']])], 'has "a" of partition 7 at offset 1'],
    [
      'lost',
      [send('a', 0), send('b', 1), poll([[1, 'b']])],
      'put "a" of partition 7 at offset 0, which was never polled',
    ],
    ['backwards', [send('a', 0), poll([[0, 'a']]), poll([[0, 'a']])], 'went back to "a" of partition 7 at offset 0'],
    ['backwards', [send('a', 5), send('b', 1)], 'went back to "b" of partition 7 at offset 1'],
    [
      'skipped',
      [
        send('a', 0),
        send('b', 1),
        send('c', 2),
        poll([[1, 'b']], { process: 2 }),
        poll([
          [0, 'a'],
          [2, 'c'],
        ]),
      ],
      'skipped "b" of partition 7 at offset 1',
    ],
  ])('detects %s', (what, operations, sentence) => {
    const result = judged(...operations)
    expect(result.what).toEqual([what])
    expect(result.explanation.join('\n')).toContain(sentence)
  })

  test('a transaction must not poll what it sends', () => {
    const steps: Value = [['send', 7, 'a'], ['poll']]
    const result: Value = [
      ['send', 7, [0, 'a']],
      ['poll', { '7': [[0, 'a']] }],
    ]
    expect(judged({ f: 'txn', value: steps, result }).what).toEqual(['uncommitted'])
  })

  test('a consumer may rewind after an assign, and at any time if it subscribes', () => {
    const polls = [poll([[0, 'a']]), poll([[0, 'a']])]
    const assign = (f: string): OperationSketch => ({ f, value: [7], process: 1 })
    expect(judged(send('a', 0), polls[0]!, assign('assign'), polls[1]!).verdict).toBe('valid')
    expect(judged(assign('subscribe'), send('a', 0), ...polls).verdict).toBe('valid')
  })

  test('an indeterminate poll may account for missing messages', () => {
    const operations = [send('a', 0), poll([], { end: 'info' }), send('b', 1), poll([[1, 'b']])]
    expect(judged(...operations)).toMatchObject({
      verdict: 'unknown',
      reason: '1 acknowledged message was not polled, unless by a poll with an unknown outcome',
    })
  })

  test('a poll that timed out before a message was sent does not account for it', () => {
    expect(judged(poll([], { end: 'info' }), send('a', 0), send('b', 1), poll([[1, 'b']])).what).toEqual(['lost'])
  })

  test('the end of a log is lost if a consumer stopped at an empty poll, and undecided if it stopped earlier', () => {
    const start = [send('a', 0), send('b', 1), poll([[0, 'a']])]
    expect(judged(...start, poll([])).what).toEqual(['unseen'])
    expect(judged(...start)).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('no consumer went on'),
    })
    expect(judged(...start, poll([]), poll([[1, 'b']])).verdict).toBe('valid')
    const assigned = (key: number): OperationSketch[] => [
      { f: 'assign', value: [key], process: 2 },
      poll([], { process: 2 }),
    ]
    expect(judged(send('a', 0), ...assigned(7)).what).toEqual(['unseen'])
    expect(judged(send('a', 0), ...assigned(8)).verdict).toBe('unknown')
  })

  test.each<[string, OperationSketch]>([
    ['an aborted transaction', poll([[1, 'b']], { f: 'txn', end: 'fail' })],
    ['assigning the same partition again', { f: 'assign', value: [7], process: 1 }],
  ])('%s does not move a consumer forward', (_, between) => {
    const log = [send('a', 0), send('b', 1), send('c', 2), poll([[1, 'b']], { process: 2 }), poll([[0, 'a']]), between]
    expect(judged(...log, poll([[2, 'c']])).what).toEqual(['skipped'])
    expect(judged(...log, poll([[1, 'b']]), poll([[2, 'c']])).verdict).toBe('valid')
  })

  test('an indeterminate transaction has committed all of its sends if one was polled', () => {
    const sends = (a: Value, b: Value): Value => [
      ['send', 8, a],
      ['send', 7, b],
    ]
    const torn = (recorded: Value, found: Value): HistoryEvent[] => [
      { process: 9, type: 'invoke', f: 'txn', value: sends('a', 'b') },
      { process: 9, type: 'info', f: 'txn', value: recorded },
      ...history(send('c', 1), poll([], { result: [['poll', { '7': [[1, 'c']], '8': found }]] })),
    ]
    const placed = sends([0, 'a'], [0, 'b'])
    expect(check('kafka', torn(placed, [[0, 'a']])).what).toEqual(['lost'])
    expect(check('kafka', torn(placed, [])).verdict).toBe('valid')
    expect(check('kafka', torn(sends('a', 'b'), [[0, 'a']])).verdict).toBe('unknown')
  })

  test.each([2, 3])('%i transactions cannot each poll a message of the next', (count) => {
    const events = (isClosed: boolean) => {
      const processes = [...Array(count).keys()]
      const polled = (i: number): Value => (i === 0 && !isClosed ? {} : { [(i + 1) % count]: [[0, 'm']] })
      return [
        ...processes.map(
          (i): HistoryEvent => ({ process: i, type: 'invoke', f: 'txn', value: [['send', i, 'm'], ['poll']] }),
        ),
        ...processes.map(
          (i): HistoryEvent => ({
            process: i,
            type: 'ok',
            f: 'txn',
            value: [
              ['send', i, [0, 'm']],
              ['poll', polled(i)],
            ],
          }),
        ),
      ]
    }
    expect(check('kafka', events(true)).evidence!.findings).toMatchObject([{ what: 'circular', count }])
    expect(check('kafka', events(false)).verdict).toBe('valid')
  })

  test('final polls that fail leave the end of the log undecided', () => {
    expect(judged(send('a', 0), poll([[0, 'a']]), send('b', 1), poll([], { end: 'fail' })).verdict).toBe('unknown')
  })

  test.each<[string, Value]>([
    [
      'never-sent',
      [
        [0, 'a'],
        [1, 'b'],
        [2, 'aborted'],
      ],
    ],
    ['moved', [[5, 'a']]],
    [
      'backwards',
      [
        [1, 'b'],
        [0, 'a'],
      ],
    ],
  ])('the polls of an aborted transaction are evidence of %s', (what, found) => {
    const log = history(
      send('a', 0),
      send('b', 1),
      send('aborted', 2, { end: 'fail' }),
      poll([
        [0, 'a'],
        [1, 'b'],
      ]),
    )
    const aborted: HistoryEvent[] = [
      { process: 9, type: 'invoke', f: 'txn', value: [['poll']] },
      { process: 9, type: 'fail', f: 'txn', value: [['poll', { '7': found }]] },
    ]
    expect(check('kafka', [...log, ...aborted]).what).toEqual([what])
  })

  test('rejects malformed steps', () => {
    expect(() => judged({ f: 'send', value: 5 })).toThrow('expected a list of steps ["send", key, value]')
    expect(() => judged({ f: 'poll', value: [['poll']], result: [['poll', { '7': [5] }]] })).toThrow('a pair [offset')
  })

  /** Simulates producers and consumers of a log, sometimes with one injected fault. */
  function run(seed: number): { readonly events: readonly HistoryEvent[]; readonly isGood: boolean } {
    const rng = new TestRandom(`kafka ${seed}`)
    const log: string[] = []
    const positions = [0, 0]
    const operations: OperationSketch[] = []
    const isGood = rng.chance(0.5)
    for (let i = 0; i < 30; i += 1) {
      const reader = rng.below(2)
      const from = positions[reader]!
      if (rng.chance(0.5)) operations.push(send(`m${i}`, log.push(`m${i}`) - 1))
      else if (from < log.length) {
        const to = from + 1 + rng.below(log.length - from)
        operations.push(
          poll(
            log.slice(from, to).map((value, at) => [from + at, value]),
            { process: 1 + reader },
          ),
        )
        positions[reader] = to
      }
    }
    const rest = log.slice(positions[0]).map((value, at) => [positions[0]! + at, value] as const)
    if (rest.length > 0) operations.push(poll(rest))
    const polls = operations.filter(({ f }) => f === 'poll')
    const last = polls.at(-1)
    if (isGood || last === undefined) return { events: history(...operations), isGood: true }
    const found = (last.result as unknown as [[string, { '7': [number, string][] }]])[0][1]['7']
    const mishap = rng.below(3)
    if (mishap === 0) found.push([log.length, 'nobody'])
    else if (mishap === 1) found.push(found[0]!)
    else found[0] = [found[0]![0] + 1000, found[0]![1]]
    return { events: history(...operations), isGood: false }
  }

  test('accepts random logs with in-order consumers, and rejects those with one injected fault', () => {
    const counts = { good: 0, bad: 0 }
    for (let seed = 0; seed < 300; seed += 1) {
      const { events, isGood } = run(seed)
      counts[isGood ? 'good' : 'bad'] += 1
      expect(check('kafka', events).verdict, `seed ${seed}`).toBe(isGood ? 'valid' : 'invalid')
    }
    expect(Math.min(counts.good, counts.bad)).toBeGreaterThan(50)
  })
})
