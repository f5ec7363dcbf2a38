/** A simulation through the command line and Vitest, in processes of their own. */
import type { ChildProcess } from 'node:child_process'
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, onTestFinished, test, vi } from 'vitest'
import { modelFiles } from '../../../runner/loading/model-files.js'
import { createProject, REPOSITORY, vitest } from '../../../test/cli/docs-project.js'
import { faultline, LONG } from '../../../test/cli/run.js'

const PAGE = 'docs/real-code/simulation.md'
const TRACE = 'counter.racy.both-visits-count.json'
const SAGA = join(REPOSITORY, 'real-code/test/simulation/programs/saga.check.ts')

test(
  'the default check of the saga finds the double charge, with the line of each call',
  async () => {
    const { code, stdout } = await faultline(['check', SAGA, '--workers', '1', '--verbose'], LONG)
    expect(code).toBe(1)
    // The line may wrap at any space.
    expect(stdout.replace(/\n[\s┃║│╎]+/g, ' ')).toContain("at saga.ts:18: await ask(() => call('bank', 'charge', key))")
    expect(stdout).toMatch(/charged at most once +always +violated/)
    expect(stdout).toMatch(/no operation hangs +finally +cut short.*Checked +20 runs/s)
    expect(stdout).toMatch(/^note: .*shop draws random values/m)
  },
  LONG.testMs,
)

test('traces are equal on one and two workers, replay after lines have moved, and have a page', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const cwd = createProject(PAGE)
  for (const workers of [1, 2])
    await faultline(`check counter.check.ts --config racy --no-database --workers ${workers} --out by${workers}`, {
      cwd,
      ...LONG,
    })
  const [one, two] = ['by1', 'by2'].map((out) => readFileSync(join(cwd, out, TRACE), 'utf8'))
  expect(one).toBe(two)
  writeFileSync(join(cwd, 'counter.ts'), `\n${readFileSync(join(cwd, 'counter.ts'), 'utf8')}`)
  const replayed = await faultline(`replay by1/${TRACE}`, { cwd, ...LONG })
  expect([replayed.code, replayed.stderr]).toEqual([1, ''])
  expect((await faultline(`show by1/${TRACE} --html page.html`, { cwd, ...LONG })).stderr).not.toContain('error')
  const page = readFileSync(join(cwd, 'page.html'), 'utf8')
  expect(page).toContain('a simulated program runs only in Node')
  const sources = JSON.parse(gunzipSync(Buffer.from(/id="sources-gzip">([^<]*)/.exec(page)![1]!, 'base64')).toString())
  expect(sources.functions).toContainEqual(
    expect.objectContaining({ file: 'counter.ts', line: 11, text: expect.stringContaining('async visit(') }),
  )
})

test('a checkpoint is refused after the program was edited', { tags: ['long'], timeout: LONG.testMs }, async () => {
  const cwd = createProject(PAGE)
  const program = join(cwd, 'counter.ts')
  // The interval makes the search endless, so that it is still running when its checkpoint appears.
  appendFileSync(program, 'setInterval(() => {}, 1000)\n')
  const command = 'exhaust counter.check.ts --config atomic --workers 1 --checkpoint saved'
  const interrupt = async (child: ChildProcess) => {
    await vi.waitUntil(() => existsSync(join(cwd, 'saved/search.checkpoint')), LONG.hangMs)
    child.kill('SIGINT')
  }
  await faultline(command, { cwd, ...LONG, meanwhile: interrupt })
  const original = readFileSync(program, 'utf8')
  writeFileSync(program, original.replace("'increment', page", "'increment', page, 2"))
  expect((await faultline(`${command} --resume`, { cwd, ...LONG })).stderr).toContain('its code has changed')
})

test('a suite runs as Vitest tests', { tags: ['long'], timeout: LONG.testMs }, async () => {
  const cwd = createProject(PAGE)
  const lines = [
    "import { testSuite } from 'faultline/vitest'",
    "import { counterSuite } from './counter.check.js'",
    'testSuite(counterSuite)',
  ]
  writeFileSync(join(cwd, 'counter.test.ts'), lines.join('\n'))
  const { stdout, stderr } = await vitest(cwd)
  expect(stdout).toMatch(/1 failed \| 5 skipped/)
  expect(stderr).toContain('disk.home = 1; counter.ts:10')
})

test('a regular expression that backtracks ends the check with a message', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const cwd = createProject(PAGE)
  const [program, mark] = [join(cwd, 'counter.ts'), 'if (config.atomic)']
  writeFileSync(program, readFileSync(program, 'utf8').replace(mark, `/(a+)+$/.test('a'.repeat(60) + '!'); ${mark}`))
  // The watch counts its polls, so the test need not wait for 30 seconds.
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  // Workers exist only in the build.
  const { check }: typeof import('../../../api/index.js') = createRequire(import.meta.url)(
    join(REPOSITORY, 'dist/api/index.js'),
  )
  let message: string | undefined
  check(join(cwd, 'counter.check.ts'), { workers: 1 }).then(
    ({ verdict }) => (message = verdict),
    (error: Error) => (message = error.message),
  )
  await vi.waitUntil(() => vi.advanceTimersByTime(1_000) && message, LONG.hangMs)
  expect(message).toMatch(/a step did not end within 30 s.*regular expression that backtracks/)
})

test('the files of a model, which --watch follows, include its program', async () => {
  const cwd = createProject(PAGE)
  expect(await modelFiles([join(cwd, 'counter.check.ts')])).toContain(join(cwd, 'counter.ts'))
})
