/** `history` on valid, invalid and malformed files. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { contract } from '../contract.js'
import { expectRefused, faultline, fileWith, folder, quickly } from '../run.js'

type Event = Readonly<Record<string, unknown>>
const lines = (...events: readonly Event[]): string => events.map((event) => `${JSON.stringify(event)}\n`).join('')
const call = (process: number, f: string, result: Event, argument: Event = {}): Event[] => [
  { process, type: 'invoke', f, ...argument },
  { process, type: 'ok', f, ...result },
]
const GOOD = lines(...call(0, 'write', { value: 3 }, { value: 3 }), ...call(1, 'read', { value: 3 }))
const STALE = lines(...call(0, 'write', { value: 3 }, { value: 3 }), ...call(1, 'read', { value: null }))

/** Too many concurrent operations for a search to finish. The last read returns a value that was never written. */
function hard(n: number): string {
  const numbers = Array.from({ length: n }, (_, i) => i)
  return lines(
    ...numbers.map((i) => ({ process: i, type: 'invoke', f: 'write', value: i % 4 })),
    ...numbers.map((i) => ({ process: n + i, type: 'invoke', f: 'cas', value: [i % 5, (i * 7) % 5] })),
    ...numbers.map((i) => ({ process: n + i, type: 'ok', f: 'cas', value: [i % 5, (i * 7) % 5] })),
    { process: 2 * n, type: 'invoke', f: 'read' },
    { process: 2 * n, type: 'ok', f: 'read', value: 9 },
  )
}

test('the verdicts on the files determine the exit code, and are printed in argument order', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'good.jsonl'), GOOD)
  writeFileSync(join(cwd, 'stale.jsonl'), STALE)
  const [good, both] = await Promise.all([
    faultline('history good.jsonl --check linearizable', { cwd }),
    quickly('history stale.jsonl good.jsonl --check linearizable', { cwd }),
  ])
  expect(good).toMatchObject({ code: 0, stderr: '' })
  expect(good.stdout).toMatch(/^✓ good\.jsonl {2}linearizable {2}2 operations, jsonl as register, [\d.]+ ms\n$/)
  expect(both.code).toBe(1)
  expect(both.stdout).toMatch(/^✗ stale\.jsonl {2}not linearizable[\s\S]*\n✓ good\.jsonl/)
  expect(both.stdout).toMatch(/line \d/)
})

test('--initial and --nil change the meaning of a nil read', async () => {
  const file = fileWith(STALE, 'stale.jsonl')
  const nil = ['history', file, '--check', 'linearizable', '--nil']
  const [absent, wildcard] = await Promise.all([quickly([...nil, 'absent']), quickly([...nil, 'wildcard'])])
  expect([absent.code, wildcard.code]).toEqual([1, 2])
  // As a wildcard, the only read observes nothing.
  expect(wildcard.stdout).toContain('unknown: vacuous')
})

test('a search stopped by --time-limit is unknown, with the limit as its reason', async () => {
  const file = fileWith(hard(40), 'hard.jsonl')
  const args = [
    'history',
    file,
    '--check',
    'linearizable',
    '--model',
    'cas-register',
    '--time-limit',
    '500ms',
    '--json',
  ]
  const ended = await quickly(args)
  expect(ended).toMatchObject({ code: 2, stderr: '' })
  const { files } = contract<{ files: { reason: string }[] }>(ended, 'history')
  expect(files[0]!.reason).toMatch(/^time limit of 0\.5 s reached: /)
})

test('a malformed, cut off or empty history is refused with file, line and column', async () => {
  const cases: readonly (readonly [text: string, message: RegExp])[] = [
    ['', /h\.jsonl:1:1: expected a history, got an empty text/],
    [
      `${GOOD}${lines({ process: 1, type: 'ok', f: 'read' })}`,
      /h\.jsonl:5:1: expected an invocation of read by process 1/,
    ],
    [
      `${GOOD}${lines({ process: 1, type: 'invoke', f: 'pop' })}`,
      /expected --model <file\.ts>, a specification of your own/,
    ],
    [
      `${GOOD}${lines({ process: 1, type: 'invoke', f: 'pop' })}`,
      /for .*h\.jsonl: none that comes with Faultline has all of its operations \(write, read, pop\)/,
    ],
    [`${GOOD}{"value":${'['.repeat(100_000)}`, /h\.jsonl:5:510: expected values nested at most 500 deep/],
    ['what is this\n', /h\.jsonl:1:1: expected a history in a known format \(.*jsonl.*\), got "what is this"/],
  ]
  await Promise.all(
    cases.map(([text, message]) =>
      expectRefused(['history', fileWith(text, 'h.jsonl'), '--check', 'linearizable'], message),
    ),
  )
})

test('an unknown checker, specification, format or nil meaning gets a suggestion', async () => {
  const file = fileWith(GOOD, 'h.jsonl')
  const base = ['history', file, '--check']
  const cases: readonly (readonly [args: readonly string[], message: RegExp])[] = [
    [['linearisable'], /no checker 'linearisable' for --check: did you mean linearizable\?/],
    [['linearizable', '--model', 'regster'], /no specification 'regster': did you mean register\?/],
    [['linearizable', '--model', 'kv'], /h\.jsonl:1:1: expected an operation of kv .*, got "write"/],
    [['linearizable', '--format', 'jsnl'], /no format 'jsnl': did you mean jsonl\?/],
    [['linearizable', '--nil', 'abset'], /no meaning 'abset' of --nil: did you mean absent\?/],
  ]
  await Promise.all(cases.map(([args, message]) => expectRefused([...base, ...args], message)))
})

const LOOPS = `export const slow = {
  name: 'slow',
  initial: 0,
  operations: { write: { kind: 'write', step: () => { for (;;) {} } }, read: { kind: 'read', step: (state: number) => state } },
}
`

test('exceeding an engine limit is unknown, not an internal error', async () => {
  const cwd = folder()
  const step = "() => { throw new RangeError('Map maximum size exceeded') }"
  writeFileSync(join(cwd, 'large.ts'), LOOPS.replace('() => { for (;;) {} }', step))
  writeFileSync(join(cwd, 'good.jsonl'), GOOD)
  const ended = await quickly('history good.jsonl --check linearizable --model large.ts', { cwd })
  expect(ended).toMatchObject({ code: 2, stderr: '' })
  expect(ended.stdout).toContain('too large to be judged: Map maximum size exceeded')
})

test('a time limit stops a specification that never returns', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'slow.ts'), LOOPS)
  writeFileSync(join(cwd, 'good.jsonl'), GOOD)
  const ended = await faultline('history good.jsonl --check linearizable --model slow.ts --time-limit 3s --json', {
    cwd,
  })
  expect(ended).toMatchObject({ code: 2, stderr: '' })
  const { files } = contract<{ files: { reason: string; operations: number }[] }>(ended, 'history')
  expect(files).toMatchObject([{ reason: 'time limit of 3 s reached: the file was not judged to its end' }])
})

test('Ctrl-C prints partial results, even while a specification hangs', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'slow.ts'), LOOPS.replace('for (;;) {}', "console.log('stepping'); for (;;) {}"))
  writeFileSync(join(cwd, 'good.jsonl'), GOOD)
  const ended = await faultline('history good.jsonl --check linearizable --model slow.ts --json', {
    cwd,
    // The specification's output goes to standard error, and signals that the search has started.
    meanwhile: (child) => child.stderr!.once('data', () => child.kill('SIGINT')),
  })
  expect(ended.code).toBe(2)
  const { files } = contract<{ files: { reason: string; operations: number }[] }>(ended, 'history')
  expect(files).toMatchObject([{ operations: 2, reason: 'interrupted: the file was not judged to its end' }])
})

test('a file with a specification must export exactly one', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'none.ts'), 'export const a = 1')
  writeFileSync(join(cwd, 'good.jsonl'), GOOD)
  const base = 'history good.jsonl --check linearizable --model'
  await expectRefused(`${base} none.ts`, /expected none\.ts to export one sequential specification, got a \(write:/, {
    cwd,
  })
  await expectRefused(`${base} other.ts`, /expected a file with a sequential specification, got other\.ts/, { cwd })
})
