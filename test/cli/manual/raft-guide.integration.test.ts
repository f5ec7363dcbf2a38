/**
 * Follows the guide to Raft in one file.
 * @module-tag long
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { blocks, createProject, read } from '../docs-project.js'
import { LONG, quickly } from '../run.js'

const PAGE = 'docs/examples/raft.md'
const source = read('examples/raft.check.ts')
const [violation, proof, mutation] = blocks(PAGE, 'text')
const [exhaust, withFaults, mutate] = blocks(PAGE, 'sh').map((line) =>
  [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word).slice(2),
)

function runOn(text: string, words: readonly string[]) {
  const cwd = createProject(PAGE)
  writeFileSync(join(cwd, 'raft.check.ts'), text)
  return quickly([...words, '--workers', '1'], { cwd })
}

test('the example has at most 250 lines', () => {
  expect(source.split('\n').length).toBeLessThanOrEqual(250)
})

const [removed, added] = blocks(PAGE, 'diff')[0]!
  .split('\n')
  .map((line) => line.slice(1))

test.each([
  [
    'the optimisation loses an entry',
    source.replace(removed!, added!),
    exhaust,
    1,
    `${violation}20 steps, the shortest`,
  ],
  ['the fix is proved', source, exhaust, 0, proof],
  ['it is proved with faults', source, withFaults, 0, 'every reachable state'],
  ['a forgotten vote is caught', source, mutate, 0, mutation],
])(
  '%s',
  async (_, text, words, code, shown) => {
    const ended = await runOn(text, words!)
    expect(ended.code, ended.stderr).toBe(code)
    for (const line of shown!.trimEnd().split('\n')) expect(ended.stdout).toContain(line)
  },
  LONG.testMs,
)
