/** Vitest notices an edit of a simulated program, although the suite only names its file. */
import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createLinkedProject, REPOSITORY, tool } from '../../../test/cli/docs-project.js'
import { run } from '../../../test/cli/run.js'

test.each([
  ['async', 'booking.ts', 'booking.test.ts'],
  ['postgres', 'schema.sql', 'shop.test.ts'],
])(
  'in the starter %s, --changed selects the test after an edit of %s, and only then',
  { tags: ['long'] },
  async (starter, file, selected) => {
    const cwd = createLinkedProject()
    cpSync(join(REPOSITORY, 'cli/init/template', starter), cwd, { recursive: true })
    writeFileSync(join(cwd, '.gitignore'), 'node_modules')
    const git = (args: string) => execFileSync('git', args.split(' '), { cwd, stdio: 'ignore' })
    for (const args of ['init', 'add .', '-c user.name=a -c user.email=a@example.com commit -m start']) git(args)
    const listAfterEditing = async (name: string): Promise<string> => {
      appendFileSync(join(cwd, name), '\n')
      return (await tool(cwd, 'vitest/vitest.mjs', ['list', '--filesOnly', '--changed'])).stdout
    }
    expect(await listAfterEditing('README.md')).not.toContain(selected)
    expect(await listAfterEditing(file)).toContain(selected)
  },
)

test('watch mode reruns a test that knows nothing of the files of its program', async () => {
  const cwd = createLinkedProject()
  const write = (name: string, text: string) => writeFileSync(join(cwd, name), text)
  write('answer.ts', 'export const answer = 1')
  write('app.ts', "import { answer } from './answer.js'\nexport const app = () => ({ run: async () => answer })")
  write(
    'app.test.ts',
    `import { always, suite } from 'faultline'
    import { exhaust } from 'faultline/api'
    import { simulation } from 'faultline/simulation'
    import { expect, test } from 'vitest'
    const app = simulation({ name: 'app', file: 'app.ts', cluster: { app: 1 }, workload: [[{ f: 'run' }]] })
    const checks = suite(app, [always('not 2', ({ history }) => history.every(({ value }) => value !== 2))])
    test('holds', { timeout: 0 }, async () => expect((await exhaust(checks)).verdict).toBe('valid'))`,
  )
  const { stdout } = await run(process.execPath, [join(REPOSITORY, 'node_modules/vitest/vitest.mjs'), 'watch'], {
    cwd,
    env: { NO_COLOR: '1' },
    meanwhile: (child) =>
      child.stdout!.on('data', (text: string) => {
        if (text.includes('Waiting for file changes')) write('answer.ts', 'export const answer = 2')
        if (text.includes('Watching for file changes')) child.kill()
      }),
  })
  expect(stdout).toMatch(/1 passed.*RERUN +answer\.ts.*1 failed/s)
})
