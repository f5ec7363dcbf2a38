/** `history --check` with session guarantees and Jepsen's workloads: verdicts, explanations and options. */
import { expect, test } from 'vitest'
import { expectRefused, fileWith, folder, quickly } from './run.js'

const lines = (...events: readonly object[]) => events.map((event) => `${JSON.stringify(event)}\n`).join('')
const call = (process: number, f: string, value: unknown, asked: unknown = null) => [
  { process, type: 'invoke', f, ...(asked === null ? {} : { value: asked }) },
  { process, type: 'ok', f, value },
]

test('a violated session guarantee cites the lines that violate it', async () => {
  const file = fileWith(lines(...call(0, 'write', 1, 1), ...call(0, 'read', null)), 'forgets.jsonl')
  const { code, stdout } = await quickly(['history', file, '--check', 'read-your-writes'], { cwd: folder() })
  expect(code).toBe(1)
  expect(stdout).toMatch(/^✗ \S+forgets\.jsonl {2}not read-your-writes {2}2 operations, jsonl, /)
  expect(stdout).toMatch(/line [1-4]/)
  const kept = await quickly(['history', file, '--check', 'monotonic-writes'], { cwd: folder() })
  expect([kept.code, kept.stdout.includes('vacuous')]).toEqual([2, true])
})

test('session guarantees also apply to transactions', async () => {
  const file = fileWith('w 1 1\n-----\nw 1 2\n-----\nr 1 1\n', 'sessions.txt')
  const judged = ['history', file, '--check', 'read-your-writes', '--json']
  // If the order of writes is unknown, the second may have taken effect first.
  const kept = await quickly(judged.slice(0, -1), { cwd: folder() })
  expect([kept.code, kept.stdout.includes('no such order preserves the order in which each')]).toEqual([0, true])
  const { code, stdout } = await quickly([...judged, '--options', '{"order":"issued"}'], { cwd: folder() })
  expect(code).toBe(1)
  expect(JSON.parse(stdout).files[0]).toMatchObject({ checker: 'read-your-writes', verdict: 'invalid' })
})

test('a lost element is named, and options change the check', async () => {
  const lost = fileWith(lines(...call(0, 'add', 1, 1), ...call(0, 'add', 2, 2), ...call(1, 'read', [2])), 'lost.jsonl')
  const set = await quickly(['history', lost, '--check', 'set'], { cwd: folder() })
  expect([set.code, /1 acknowledged element was not found by the final read: 1/.test(set.stdout)]).toEqual([1, true])
  const bank = fileWith(lines(...call(0, 'read', { a: -5, b: 15 }), ...call(0, 'read', { a: 5, b: 5 })), 'bank.jsonl')
  const strict = await quickly(['history', bank, '--check', 'bank'], { cwd: folder() })
  const lax = await quickly(['history', bank, '--check', 'bank', '--options', '{"negativeBalances":true}'], {
    cwd: folder(),
  })
  expect([strict.code, lax.code]).toEqual([1, 0])
})

test.each<[string, readonly string[], RegExp]>([
  [
    'an option that the checker does not have',
    ['bank', '--options', '{"negative":true}'],
    /no option 'negative' of bank: did you mean negativeBalances\?/,
  ],
  [
    'an option of the wrong kind',
    ['bank', '--options', '{"total":"much"}'],
    /expected total to be a number, got "much"/,
  ],
  ['options that are not an object', ['bank', '--options', '[]'], /expected --options as a JSON object/],
  [
    'options for a checker that has none',
    ['linearizable', '--options', '{}'],
    /expected no --options with --check linearizable/,
  ],
  ['operations that the checker does not know', ['unique-ids'], /h:1:1: expected/],
])('%s: refused', async (_, flags, message) => {
  const file = fileWith(lines(...call(0, 'read', { a: 1 })), 'h')
  await expectRefused(['history', file, '--check', ...flags], message)
})
