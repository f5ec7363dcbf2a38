/** `check --vary` through the command line, the library and the Vitest adapter. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type CheckOutput, check } from '../../../api/index.js'
import { testSuite } from '../../../api/vitest.js'
import { twoPhaseCommitSuite } from '../../../properties/suites/two-phase-commit/suite.js'
import { correct, fixed } from '../models/dedup.js'
import { expectRefused, faultline, folder, model, quickly, shell } from '../run.js'

const target = (suite: string): string => `${model('dedup.ts')}/${suite}`
const EFFORT = ['--vary', '--scenarios', '40', '--runs', '40']

test('the printed command reproduces the counterexample, with its config, faults and workload', async () => {
  const cwd = folder()
  const found = await quickly(['check', target('custom'), ...EFFORT], { cwd })
  expect(found.code).toBe(1)
  expect(found.stdout).toMatch(/Failed: \S+ violates 'each request is counted at most once'/)
  const command = /^reproduce: (.*)$/m.exec(found.stdout)![1]!
  expect(command).toMatch(/ --config '.*' --faults '.*' --workload '.*' --property '.*' --seed \d+ --path \d+$/)
  const again = await shell(`${command} --workers 1 --no-database`, { cwd })
  const diagram = (text: string): string => text.slice(0, text.indexOf('\nagain: '))
  expect(again.code).toBe(1)
  expect(diagram(again.stdout)).toContain('VIOLATED: each request is counted at most once')
  // The command names the workload, so there it is no longer a generated one.
  expect(diagram(again.stdout)).toBe(diagram(found.stdout).replace(' · generated workload', ''))
})

test('the report is the same for any number of workers', { tags: ['long'] }, async () => {
  const args = ['check', target('correct'), target('derived'), ...EFFORT]
  const [one, three] = [await quickly(args), await faultline([...args, '--workers', '3'])]
  expect(one.stdout).toMatch(/^✓ dedup · 40 scenarios: \d+ passed, \d+ with expected violations/)
  expect(three).toMatchObject({ code: 1, stdout: one.stdout })
})

test('the exit code is 0 with expected violations, 2 without evidence, and 1 if a handler throws', async () => {
  const run = (suite: string) => quickly(['check', target(suite), ...EFFORT])
  expect(await run('correct')).toMatchObject({ code: 0 })
  expect(await run('rejecting')).toMatchObject({ code: 2, stdout: expect.stringMatching(/40 rejected[\s\S]*got -1/) })
  expect(await run('throwing')).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/VIOLATED: no exceptions.*overflows.*reproduce: /s),
  })
})

test('--config pins its fields, even where they equal a named configuration', async () => {
  const { stdout } = await quickly(['check', target('derived'), ...EFFORT, '--config', '{"window":2}', '--json'])
  const { config } = (JSON.parse(stdout) as CheckOutput).varied![0]!.failure!.options
  expect(Object.keys(config)).toEqual(['clients'])
})

test('a planted bug is as expected when a scenario catches it', async () => {
  const result = await check(twoPhaseCommitSuite, { variant: 'silence-is-consent', vary: true, states: 0 })
  expect(result).toMatchObject({ verdict: 'invalid', asExpected: true })
})

test('the options of a failure reproduce it in the library', async () => {
  const { varied, traces } = await check(fixed, { vary: true, runs: 40 })
  const again = await check(fixed, varied![0]!.failure!.options)
  expect(traces).toHaveLength(1)
  expect(again.traces).toEqual(traces)
})

test('an interrupted check is unknown', async () => {
  const controller = new AbortController()
  const result = await check(correct, {
    vary: true,
    runs: 40,
    signal: controller.signal,
    onProgress: () => controller.abort(),
  })
  expect(result.varied).toMatchObject([{ verdict: 'unknown', reason: 'interrupted' }])
})

test.each([
  ['--vary --path 1', /expected --vary or --path/],
  ['--scenarios 5', /expected --vary with --scenarios/],
  ['--workload [[]]', /expected --path with --workload/],
  ['--path 0 --workload [1]', /list of operations per client/],
  ['--vary --property nothing', /no property 'nothing'/],
])('check %s is refused', async (flags, message) => {
  await expectRefused(`check two-phase-commit ${flags}`, message)
})

testSuite(correct, { vary: true, scenarios: 20, runs: 40 })

test('a test that cannot fail does not pass in generated scenarios', async () => {
  const cwd = folder()
  const model = `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, complete, protocol } = vocabulary()
const Server = Record({ count: 0 })
const server = role({ init: () => Server(), invoke: { add: (_, { id }) => next(Server({ count: 1 }), complete(id)) } })
const counter = protocol({
  name: 'counter', roles: { server }, cluster: () => ({ server: 1 }), configs: { only: {} }, workload: () => [[{ f: 'add' }]],
})
export const checks = suite(counter, [
  always('zero', ({ nodes }) => { nodes.server.forEach(({ count }) => { if (count > 0) return false }); return true }),
])`
  writeFileSync(join(cwd, 'model.ts'), model)
  const { code, stdout } = await quickly('check model.ts --vary --scenarios 1 --runs 5 --workers 1', { cwd })
  expect(stdout).toContain('vacuous: a return inside .forEach')
  expect(code).toBe(2)
})
