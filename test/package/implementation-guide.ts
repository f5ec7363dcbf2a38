/** Follows the first check of docs/real-code/implementations.md with the installed package. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import type { Installation } from './async-guide.js'

const VITEST_FILE = `import { testSuite } from 'faultline/vitest'
import { commitSuite } from './commit.check.js'
testSuite(commitSuite, { runs: 100, states: 500 })`

export async function followImplementationGuide({ app, sh }: Pick<Installation, 'app' | 'sh'>): Promise<void> {
  const folder = join(app, 'implementation')
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  async function outputOf(cwd: string, command: string, exitCode: number): Promise<string> {
    const { code, stdout, stderr } = await sh(cwd, command)
    expect(code, `${command}\n${stdout}${stderr}`).toBe(exitCode)
    return stdout + stderr
  }

  await outputOf(app, 'cp -r node_modules/faultline/examples/implementation .', 0)
  const faultline = (words: string, exitCode: number) => outputOf(app, `npx faultline ${words} --workers 1`, exitCode)
  const file = 'implementation/commit.check.ts'
  const buggy = await faultline(
    `check ${file} --config buggy --runs 100 --states 500 --no-database --out implementation/traces`,
    1,
  )
  expect(buggy).toContain('recovery: no vote on disk')
  expect(await faultline(`exhaust ${file} --config fixed --no-database`, 0)).toContain('every reachable state')
  expect(await faultline(`mutate ${file}`, 254)).toContain('runs an implementation')

  writeFileSync(join(folder, 'commit.test.ts'), VITEST_FILE)
  const tested = await outputOf(app, 'npx vitest run implementation/commit --reporter verbose', 1)
  expect(tested).toContain('recovery: no vote on disk')
  expect(tested).toMatch(/× .*buggy.*no participant commits while another aborts/)
  expect(tested).not.toMatch(/× .*fixed/)
  const fixed = await outputOf(app, 'npx vitest run implementation/commit --reporter verbose -t fixed:', 0)
  expect(fixed).toMatch(/✓ .*fixed.*no participant commits while another aborts/)
}
