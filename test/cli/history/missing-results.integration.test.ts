/** A successful operation without a recorded result neither passes nor counts as one that found nothing. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, quickly } from '../run.js'

type Call = readonly [f: string, input: string, output: string, marks?: string]

const ednOf = (calls: readonly Call[]): string =>
  calls
    .flatMap(([f, input, output, marks = '']) => [
      `{:process 0, :type :invoke, :f :${f}, :value ${input} ${marks}}\n`,
      `{:process 0, :type :ok, :f :${f}, ${output && `:value ${output}`} ${marks}}\n`,
    ])
    .join('')

const textOf = (calls: readonly Call[]): string =>
  calls.map(([f, input, output]) => `0\t:invoke\t:${f}\t${input}\n0\t:ok\t:${f}\t${output}\n`).join('')

async function judge(calls: readonly Call[], target: string, text?: string) {
  const cwd = folder()
  writeFileSync(join(cwd, 'history.edn'), ednOf(calls))
  if (text !== undefined) writeFileSync(join(cwd, 'history.txt'), text)
  return quickly(`history ${target} --json`, { cwd })
}

const send = (offset: number): Call => ['send', `[[:send "k" ${offset}]]`, `[[:send "k" [${offset} ${offset}]]]`]
const poll = (...offsets: number[]): Call => [
  'poll',
  '[[:poll]]',
  `[[:poll {"k" [${offsets.map((offset) => `[${offset} ${offset}]`).join(' ')}]}]]`,
]
const UNRECORDED: Call = ['poll', '[[:poll]]', '[[:poll]]']
const SEEK: Call = ['assign', '["k"]', '["k"]', ':seek-to-beginning? true']
const SENT = [send(0), send(1), send(2)]
const ADDED: Call[] = [
  ['add', '1', '1'],
  ['read', 'nil', '[1]'],
  ['add', '2', '2'],
]
const DRAINED: Call[] = [
  ['enqueue', '1', '1'],
  ['drain', 'nil', 'nil'],
]
const finalReads = (...outputs: string[]): Call[] =>
  outputs.map((output, i) => ['read', 'nil', output, `:final? true, :node "n${i}"`])
const REMOVED: Call[] = [...ADDED, ['remove', '1', '1']]
const WRITTEN: Call = ['write', '1', '1']
const ofKey = (key: number, calls: readonly Call[]): Call[] =>
  calls.map(([f, input, output, marks = '']) => [f, input, output, `${marks} :key ${key}`])
const dequeues = (...outputs: string[]): Call[] => [
  ['enqueue', '1', '1'],
  ['enqueue', '2', '2'],
  ...outputs.map((output): Call => ['dequeue', 'nil', output]),
]

test.each<[string, string, Call[]]>([
  ['a final poll', 'kafka', [...SENT, poll(0), UNRECORDED]],
  ['a poll between two others', 'kafka', [...SENT, poll(0), UNRECORDED, poll(2)]],
  ['a poll after a seek', 'kafka', [...SENT, poll(0, 1, 2), SEEK, poll(0), UNRECORDED]],
  ['a poll of nil', 'kafka', [...SENT, poll(0, 1, 2), ['poll', '[[:poll]]', 'nil']]],
  ...['set', 'set-full', 'no-lost-updates', 'linearizable'].map((check): [string, string, Call[]] => [
    'a read of a set',
    check,
    [...ADDED, ['read', 'nil', '']],
  ]),
  ['a final-read', 'replicas-agree', [...ADDED, ['final-read', 'nil', '']]],
  ['an earlier read', 'set-full', [...ADDED, ['read', 'nil', 'nil'], ['read', 'nil', '[1 2]']]],
  ['a last read', 'set', [...ADDED, ['read', 'nil', 'nil']]],
  ['every final read of a set', 'replicas-agree', [...ADDED, ...finalReads('nil', 'nil')]],
  ['every final read of a set', 'no-resurrections', [...REMOVED, ...finalReads('nil', 'nil')]],
  ['every final read of a register', 'replicas-agree', [WRITTEN, ...finalReads('', '')]],
  ['one final read of a register', 'replicas-agree', [WRITTEN, ...finalReads('', '1')]],
  [
    'every final read of one key',
    'replicas-agree',
    [...ofKey(1, [WRITTEN]), ...ofKey(2, [WRITTEN, ...finalReads('1', '1')]), ...ofKey(1, finalReads('', ''))],
  ],
  ['a dequeue', 'total-queue', dequeues('1', '')],
  ['a dequeue', 'at-least-once', dequeues('1', '')],
  ['a drain', 'total-queue', DRAINED],
  ['a drain', 'at-least-once', DRAINED],
  [
    'an identifier',
    'unique-ids',
    [
      ['generate', 'nil', '1'],
      ['generate', 'nil', 'nil'],
    ],
  ],
  [
    'a final read',
    'pn-counter',
    [
      ['add', '1', '1'],
      ['read', 'nil', 'nil', ':final? true'],
    ],
  ],
  [
    'a transaction',
    'strict-serializable',
    [
      ['txn', '[[:append 1 1]]', '[[:append 1 1]]'],
      ['txn', '[[:r 1 nil]]', 'nil'],
    ],
  ],
])('%s without a result makes %s unknown', async (_, check, calls) => {
  const { code, stdout } = await judge(calls, `history.edn --check ${check}`)
  expect(code, stdout).toBe(2)
  expect(stdout).toContain('no recorded result')
})

test.each<[string, string, number, Call[]]>([
  ['a final read of nil found no element', 'set-full', 1, [...ADDED, ...finalReads('[1 2]', 'nil')]],
  ['a final read of nil found no element', 'replicas-agree', 1, [...ADDED, ...finalReads('[1 2]', 'nil')]],
  ['a final read of nil found no element', 'no-lost-updates', 1, [...ADDED, ...finalReads('nil', 'nil')]],
  ['an empty set is a result', 'no-resurrections', 0, [...REMOVED, ...finalReads('[]', 'nil')]],
  ['a register can hold nil', 'replicas-agree', 0, [WRITTEN, ...finalReads('nil', 'nil')]],
  ['the recorded reads differ', 'replicas-agree', 1, [WRITTEN, ...finalReads('1', 'nil', '')]],
  ['a dequeue of nil found nothing', 'total-queue', 1, dequeues('1', 'nil')],
  ['one dequeue cannot have taken two elements', 'total-queue', 1, dequeues('')],
  ['the recorded dequeues have every element', 'total-queue', 0, dequeues('', '1', '2', '')],
  ['the recorded dequeues have every element', 'exactly-once', 0, dequeues('', '1', '2', '')],
])('%s, so %s exits with %i', async (_, check, expected, calls) => {
  const { code, stdout } = await judge(calls, `history.edn --check ${check}`)
  expect(code, stdout).toBe(expected)
})

test('a violation among the recorded polls is still found', async () => {
  expect((await judge([...SENT, poll(0, 2), UNRECORDED], '.')).code).toBe(1)
})

const REREAD = [...SENT, poll(0, 1, 2), SEEK]

test.each([
  ['complete', '.', textOf([...REREAD, poll(0, 1, 2), poll()]), 0, '2 missing results were taken'],
  ['complete', 'history.edn', textOf([...REREAD, poll(0, 1, 2), poll()]), 0, '2 missing results were taken'],
  // Only history.edn has the mark of the seek, and only history.txt shows the loss.
  ['evidence of a loss', '.', textOf([...REREAD, poll(0), poll()]), 1, 'vanished'],
  ['truncated', '.', textOf([...REREAD, poll(0, 1, 2)]), 2, 'it has other operations'],
  ['of another run', '.', textOf([...SENT, poll(0), SEEK, poll(0, 1, 2), poll()]), 2, 'it has other operations'],
  ['malformed', '.', '0\t:invoke\t:send\t[[', 2, 'no missing result was taken'],
])('a history.txt that is %s decides the verdict of %s', async (_, target, text, code, evidence) => {
  const result = await judge([...REREAD, UNRECORDED, UNRECORDED], target, text)
  expect(result).toMatchObject({ code, stdout: expect.stringContaining(evidence) })
})
