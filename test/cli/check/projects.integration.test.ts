/** Folders and glob patterns as targets. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { TargetOutput } from '../../../runner/check/result.js'
import { counter, FAILING, PASSING, projectWith } from '../check-projects.js'
import { type Ended, expectRefused, faultline, filesIn, quickly } from '../run.js'

const QUICK = '--runs 20'

test('a folder gets one summary and one exit code', async () => {
  const cwd = projectWith({ 'a.check.ts': PASSING, 'sub/b.check.ts': PASSING, 'dist/a.check.js': FAILING })
  const { code, stdout } = await quickly(`check . ${QUICK}`, { cwd })
  expect(stdout).toMatch(/^a\.check\.ts\n[\s\S]*\nsub\/b\.check\.ts\n[\s\S]*3 check files: 2 loaded, 1 skipped/)
  expect(stdout).toMatch(/Checked +2 configurations[\s\S]*\n✓ Passed\. Proved for this scope: both configurations\.\n$/)
  expect(code).toBe(0)
})

test.each([
  ['a folder', 'sub/a.check.mts', 'plain'],
  ['a package', 'a/b/c/d/e/f/a.check.ts', '.'],
])('without a target, the check files of %s are checked', async (_, file, below) => {
  const cwd = join(projectWith({ [join(below, file)]: FAILING }), below)
  const { code, stdout, stderr } = await quickly(`check ${QUICK}`, { cwd })
  expect(stderr).toMatch(/^note: without a target, check runs the check files in this folder/)
  expect([code, stdout]).toEqual([1, expect.stringContaining("violates 'stays small'")])
})

test.each([
  ['only dependencies have check files', { 'package.json': '{}', 'sub/node_modules/x/a.check.ts': FAILING }],
  ['the package is Faultline itself', { 'package.json': '{ "name": "faultline" }', 'examples/a.check.ts': FAILING }],
])('the default is the catalogue if %s', async (_, files) => {
  const { stderr } = await quickly('check --watch', { cwd: projectWith(files) })
  expect(stderr).toContain('expected a model file with --watch, got no target')
})

test('the headline of several files covers those with one target, too', async () => {
  const twoConfigs = PASSING.replace('{ default: {} }', '{ first: {}, second: {} }')
  const cwd = projectWith({ 'a.ts': twoConfigs, 'b.ts': FAILING })
  const { code, stdout } = await quickly(`check a.ts b.ts ${QUICK}`, { cwd })
  expect([code, stdout]).toEqual([1, expect.stringContaining("\n✗ Failed: ticks (default) violates 'stays small'.\n")])
})

test('suites with equal names keep their own results and saved failures', async () => {
  const cwd = projectWith({ 'a.check.ts': FAILING, 'b.check.ts': PASSING, 'c.check.ts': counter({ limit: 0 }) })
  for (const from of [undefined, expect.any(String)]) {
    const { code, stdout, stderr } = await quickly(`check *.check.ts ${QUICK} --json`, { cwd })
    const { targets } = JSON.parse(stdout)
    expect([code, stderr]).toEqual([1, ''])
    expect(
      targets.map(({ file, counterexample }: TargetOutput) => [file, counterexample?.length, counterexample?.from]),
    ).toEqual([
      ['a.check.ts', 2, from],
      ['b.check.ts', undefined, undefined],
      ['c.check.ts', 1, from],
    ])
    const saved = Object.values(filesIn(join(cwd, '.faultline'))).map((text) => JSON.parse(text).modelFile)
    expect(saved.sort()).toEqual(['../a.check.ts', '../c.check.ts'])
  }
})

test.each([
  ['does not compile', 'export const = 1'],
  ['throws', 'throw new Error("no database")'],
  ['exports no suite', 'export const x = 1'],
  ['has a handler with a mistake', counter({ onTick: 'return state' })],
])('a file that %s is never a pass, and hides no other result', async (_, broken) => {
  const cwd = projectWith({ 'a.check.ts': broken, 'ok/b.check.ts': PASSING, 'bad/c.check.ts': FAILING })
  for (const flag of ['', '--expected', '--vary --scenarios 2']) {
    const { code, stdout } = await quickly(`check a.* ok ${QUICK} --json ${flag}`, { cwd })
    expect([code, JSON.parse(stdout).verdict]).toEqual([254, 'unknown'])
    expect(JSON.parse(stdout).asExpected).not.toBe(true)
  }
  const { code, stdout, stderr } = await quickly(`check . ${QUICK}`, { cwd })
  expect(stdout).toMatch(/VIOLATED[\s\S]*ok\/b\.check\.ts\n.*\n {2}✓ default/)
  expect(stderr).toMatch(/^error: /)
  expect(code).toBe(1)
  expect((await quickly(`check a.* ${QUICK}`, { cwd })).stdout).toMatch(/\n\? Stopped by an error: .*a\.check\.ts\.\n/)
})

test('a file that exits the process is not a pass', async () => {
  const cwd = projectWith({ 'a.check.ts': 'process.exit(0)' })
  expect(await faultline('check . --workers 1', { cwd })).toMatchObject({
    code: 254,
    stderr: expect.stringContaining('ended the process'),
  })
})

test('--property selects the files that have it', async () => {
  const cwd = projectWith({ 'a.check.ts': FAILING, 'b.check.ts': counter({ property: 'bounded' }) })
  const { code, stdout } = await quickly(`check . ${QUICK} --property bounded`, { cwd })
  expect([code, stdout]).toEqual([0, expect.stringContaining("skipped a.check.ts: no property 'bounded'")])
  await expectRefused('check . --property unheard-of', /no property/, { cwd })
})

test('a built-in name wins over a folder, and ./name is the folder', async () => {
  const cwd = projectWith({ 'idempotent-sink/a.check.ts': FAILING })
  const shipped = await quickly('list idempotent-sink', { cwd })
  expect(shipped.stdout).not.toContain('stays small')
  expect(shipped.stderr).toContain('write ./idempotent-sink')
  expect((await quickly('list ./idempotent-sink', { cwd })).stdout).toMatch(/a\.check\.ts\nticks/)
})

test('shards of a folder merge into the report of the whole', async () => {
  const cwd = projectWith({ 'a.check.ts': PASSING, 'b.check.ts': FAILING, 'a.check.js': '' })
  const flags = '--runs 1000 --no-database --json'
  for (const i of [1, 2])
    writeFileSync(join(cwd, `${i}.json`), (await quickly(`check . ${flags} --shard ${i}/2`, { cwd })).stdout)
  const timeless = ({ code, stdout }: Ended) => [code, stdout.replaceAll(/"(seconds|memoHitRate)": .*/g, '')]
  expect(timeless(await quickly('merge 1.json 2.json --json --junit r.xml --html r.html', { cwd }))).toEqual(
    timeless(await quickly(`check . ${flags}`, { cwd })),
  )
  expect(readFileSync(join(cwd, 'r.xml'), 'utf8')).toContain('tests="2" failures="1"')
  expect(readFileSync(join(cwd, 'r.html'), 'utf8')).toContain('Failed: ticks (default) in b.check.ts violates')
})

test('exhaust searches every suite, and an error hides no other result', async () => {
  const mistaken = counter({ onTick: 'return state' })
  const cwd = projectWith({
    'a.check.ts': mistaken,
    'b.check.ts': PASSING,
    'c.check.ts': FAILING,
    'd.check.ts': FAILING,
  })
  const { code, stdout } = await quickly('exhaust . --json --out traces', { cwd })
  expect(JSON.parse(stdout).targets.map(({ verdict }: TargetOutput) => verdict)).toEqual([
    'unknown',
    'valid',
    'invalid',
    'invalid',
  ])
  expect([code, Object.keys(filesIn(join(cwd, 'traces'))).length]).toEqual([1, 2])
  expect(await quickly('exhaust [ab].*', { cwd })).toMatchObject({
    code: 254,
    stdout: expect.stringContaining('? Stopped by an error: ticks (default) in a.check.ts.\n'),
  })
  expect((await quickly('exhaust b.*', { cwd })).code).toBe(0)
  await expectRefused('exhaust . --html space.html', /one target with --html/, { cwd })
})
