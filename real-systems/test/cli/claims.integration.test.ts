/** `faultline claims`, end to end. */
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Ended, expectRefused, faultline, filesIn, folder, quickly, run } from '../../../test/cli/run.js'
import { wordsOf } from './printed-command.js'

interface Report {
  readonly asExpected: boolean | null
  readonly claims: readonly {
    readonly verdict: string
    readonly checks: readonly {
      readonly result: string
      readonly command?: string
      readonly run?: { readonly steps: number }
    }[]
  }[]
}

const ALL_MS = 900_000

test('a refuted claim shows the statement, the cause, the advice and the run, and writes no file', async () => {
  const cwd = folder()
  const { code, stdout } = await quickly('claims N-4 --ascii', { cwd })
  expect(stdout).toMatch(
    /double top-up.*Refuted in 6 steps.*What happens.*What to do.*The shortest run.*client1.*Checks/s,
  )
  expect(stdout).toMatch(/^[ -~\n]*$/)
  expect([code, filesIn(cwd)]).toEqual([0, {}])
})

test('a paraphrase names its source, is not in quotation marks, and checks its own example first', async () => {
  const { stdout } = await quickly('claims n-24 --workers 1')
  expect(stdout).toMatch(/^! n-24 +A saga compensates.*\[paraphrase\]/)
  expect(stdout).toMatch(/own\s+example\s+holds.*Paraphrased from the tutorial.*Checks\n +for\* /s)
})

test('a verdict that the model assumes cites its documentation', async () => {
  const [claim] = JSON.parse((await quickly('claims n-19 --json --workers 1')).stdout).claims
  expect(claim).toMatchObject({
    summary: expect.stringContaining('comes from documentation'),
    documented: { url: expect.stringContaining('spark.apache.org') },
  })
})

test('a claim about data shows its table', async () => {
  expect((await quickly('claims par-5')).stdout).toMatch(/Refuted.*store_id +10 +10 .*store_id#hour +240 +10 /s)
})

test('every claim is as expected, and each printed command reproduces its result', {
  tags: ['long'],
  timeout: 2 * ALL_MS,
}, async () => {
  const cwd = folder()
  const { code, stdout } = await quickly('claims --json', { cwd })
  const report = JSON.parse(stdout) as Report
  expect([code, report.asExpected]).toEqual([0, true])
  // Several claims may rest on one check.
  const endings = new Map<string, Ended>()
  for (const { command, result, run: found } of report.claims.flatMap(({ checks }) => checks)) {
    if (command === undefined) continue
    const again = endings.get(command) ?? (await quickly(wordsOf(command).slice(1), { cwd }))
    endings.set(command, again)
    expect(again.code, command).toBe(result === 'violated' ? 1 : 0)
    if (found !== undefined) expect(again.stdout, command).toMatch(new RegExp(`\\b${found.steps}\\s+step`))
  }
})

test('the list and the page do not depend on the number of workers', { tags: ['long'], timeout: ALL_MS }, async () => {
  const written = async (workers: number) => {
    const cwd = folder()
    const { code, stdout } = await faultline(`claims --html tour.html --workers ${workers}`, { cwd, hangMs: ALL_MS })
    return { code, stdout, files: filesIn(cwd) }
  }
  const alone = await written(1)
  expect(alone).toMatchObject({ code: 0, stdout: expect.stringMatching(/^Popular and wrong\n/) })
  expect(await written(3)).toEqual(alone)
})

test('a claim whose model has changed is rechecked, exits with 1, and omits the outdated explanation', {
  tags: ['long'],
}, async () => {
  const [top, copy] = [join(import.meta.dirname, '../../../'), folder()]
  const model = 'examples/lock-service.ts'
  for (const part of ['dist', 'package.json', model]) cpSync(join(top, part), join(copy, part), { recursive: true })
  symlinkSync(join(top, 'node_modules'), join(copy, 'node_modules'))
  const fenced = readFileSync(join(top, model), 'utf8').replace('suite(trustingStorage,', 'suite(lockService,')
  writeFileSync(join(copy, model), fenced)
  const { code, stdout } = await run(process.execPath, [
    join(copy, 'dist/cli/main.js'),
    'claims',
    'cons-4',
    '--workers',
    '1',
  ])
  expect(stdout).toMatch(/NOT AS EXPECTED.*The expected verdict was "conditional".*minimal\s+lock\s+service.*holds/s)
  expect(stdout).not.toContain('What happens')
  expect(code).toBe(1)
})

test('claims that the time limit cuts short are undecided, with exit code 2', async () => {
  const { code, stdout } = await faultline('claims --time-limit 1ms --workers 1')
  expect(stdout).toMatch(/\? rep-5 .*\n +Undecided: time limit/)
  expect(stdout).toContain('Some checks did not finish.')
  expect(code).toBe(2)
})

test.each([
  ['claims join4', /no claim 'join4': did you mean join-4\?/],
  ['claims salting', /these mention it: join-3, n-16/],
  ['claims --html .', /expected a file with --html, got the folder/],
])('%s is refused', async (args, message) => {
  await expectRefused(args, message)
})
