/** Runs the examples that are scripts with tsx, as their headers say. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createLinkedProject, REPOSITORY, tool } from '../test/cli/docs-project.js'
import { faultline, folder } from '../test/cli/run.js'

const tsx = (...args: string[]) => tool(REPOSITORY, 'tsx/dist/cli.mjs', args)

async function expectBugAndProof(cwd: string): Promise<void> {
  const { code, stdout, stderr } = await tool(cwd, 'tsx/dist/cli.mjs', ['examples/library-script.ts'])
  expect(code, stderr).toBe(0)
  expect(stdout).toContain("VIOLATED: no write of an earlier holder lands after a later holder's")
  expect(stdout).toMatch(/^With fencing tokens: valid, \d+ states$/m)
}

test('library-script.ts draws the bug of the lock service, and proves the fix', async () => {
  const cwd = createLinkedProject()
  for (const file of ['examples/library-script.ts', 'examples/lock-service.ts'])
    cpSync(join(REPOSITORY, file), join(cwd, file))
  await expectBugAndProof(cwd)
})

test('it also runs in a checkout, where tsx compiles all our sources', { tags: ['long'] }, () =>
  expectBugAndProof(REPOSITORY),
)

test('record-http-store.ts writes a history that is not linearizable', async () => {
  const cwd = folder()
  const recorded = await tsx('examples/record-http-store.ts', join(cwd, 'run.jsonl'))
  expect(recorded.code, recorded.stderr).toBe(0)
  const checked = await faultline('history run.jsonl --check linearizable --model kv --initial null', { cwd })
  expect(checked.code, checked.stderr).toBe(1)
})
