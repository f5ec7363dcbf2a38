/** Runs the examples that are scripts with tsx, as their headers say. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { REPOSITORY, tool } from '../test/cli/docs-project.js'
import { faultline, folder } from '../test/cli/run.js'

const tsx = (...args: string[]) => tool(REPOSITORY, 'tsx/dist/cli.mjs', args)

test('library-script.ts draws the bug of the lock service, and proves the fix', async () => {
  const { code, stdout, stderr } = await tsx('examples/library-script.ts')
  expect(code, stderr).toBe(0)
  expect(stdout).toContain("VIOLATED: no write of an earlier holder lands after a later holder's")
  expect(stdout).toMatch(/^With fencing tokens: valid, \d+ states$/m)
})

test('record-http-store.ts writes a history that is not linearizable', async () => {
  const cwd = folder()
  const recorded = await tsx('examples/record-http-store.ts', join(cwd, 'run.jsonl'))
  expect(recorded.code, recorded.stderr).toBe(0)
  const checked = await faultline('history run.jsonl --check linearizable --model kv --initial null', { cwd })
  expect(checked.code, checked.stderr).toBe(1)
})
