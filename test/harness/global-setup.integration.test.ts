/** Tests the global setup by running Vitest in a child process. */
import { expect, test } from 'vitest'
import { REPOSITORY, vitest } from '../cli/docs-project.js'

const FILE = 'test/harness/slowest-files.test.ts'

test('a run fails if its filter selects no test', async () => {
  const { code, stderr } = await vitest(REPOSITORY, FILE, '-t', 'no test has this name')
  expect(stderr).toContain('every test was skipped')
  expect(code).toBe(1)
})
