/** The fix that an error message of `history`, `convert` or `show` suggests must work. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectRefused, folder, quickly } from '../run.js'

const called = (f: string, value: unknown) =>
  ['invoke', 'ok'].map((type) => `${JSON.stringify({ process: 0, type, f, value })}\n`).join('')

const SWAP = `import { type SequentialSpecification } from 'faultline/checkers'
export const cell: SequentialSpecification<number> = {
  name: 'cell', initial: 0, operations: { swap: { kind: 'write', observes: () => true, step: (_, { input }) => Number(input) } },
}
`
const files = {
  'run.jsonl': called('write', 1) + called('read', 1),
  'swap.jsonl': called('swap', 1),
  'add.jsonl': called('add', 1),
  'sessions.txt': 'w 1 1\n-----\nr 1 1\n',
  'swap.ts': SWAP.replace(/^import.*\n/, '').replace(/: Seq[^=]*/, ' '),
}

test.each<readonly [args: string, message: RegExp, fixed: string]>([
  [
    'history swap.jsonl',
    /expected --model <file\.ts>, .* all of its operations \(swap\)/,
    'history swap.jsonl --model swap.ts',
  ],
  ['history add.jsonl', /expected --model \(counter, set\) for add\.jsonl/, 'history add.jsonl --model counter'],
  ['history run.jsonl --format edn', /\(it looks like jsonl: leave out --format\)/, 'history run.jsonl'],
  [
    'history run.jsonl --check serializable',
    /--check linearizable for operations\)/,
    'history run.jsonl --check linearizable',
  ],
  [
    'history run.jsonl --check PL-CS',
    /between read-committed and parallel-snapshot-isolation/,
    'history sessions.txt --check PL-2',
  ],
  [
    'history sessions.txt --check linearizable',
    /expected --check all, or a level of isolation/,
    'history sessions.txt --check all',
  ],
  [
    'history sessions.txt --check bank',
    /sessions\.txt:1:1: .*--check all judges them/,
    'history sessions.txt --check all',
  ],
  ['history convert sessions.txt --to edn', /`faultline history sessions\.txt` judges them/, 'history sessions.txt'],
  [
    'history convert run.jsonl --to edn --pairs',
    /run\.jsonl:1:1: .*\(leave out --pairs\)/,
    'history convert run.jsonl --to edn',
  ],
  ['show run.jsonl', /which is a history \(jsonl\): `faultline history run\.jsonl`/, 'history run.jsonl'],
])('%s', async (args, message, fixed) => {
  const cwd = folder()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  await expectRefused(args, message, { cwd })
  // add.jsonl has no read, which would reveal its model, so it is vacuous.
  expect(await quickly(fixed, { cwd })).toMatchObject({ code: fixed.includes('add.jsonl') ? 2 : 0 })
})

test("accepts other tools' names for levels, and notes results that are not checked", async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'sessions.txt'), files['sessions.txt'])
  const put = { process: 0, f: 'put', key: 'x' }
  const events = [
    { ...put, type: 'invoke', value: 1 },
    { ...put, type: 'ok', value: 'before' },
  ]
  writeFileSync(join(cwd, 'put.jsonl'), events.map((event) => `${JSON.stringify(event)}\n`).join(''))
  const [level, results] = [
    await quickly('history sessions.txt --check PL-3', { cwd }),
    await quickly('history put.jsonl', { cwd }),
  ]
  expect(level.stdout).toMatch(/ {2}serializable {2}[\s\S]*note: PL-3 is judged as serializable/)
  expect(results.stdout).toContain('note: results of put are not judged, such as "before" in line 2')
})
