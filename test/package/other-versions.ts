/** Tests the package in projects that have other versions of its dependencies. */
import { copyFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { expect, test } from 'vitest'
import { blocks, REPOSITORY, writeExamples } from '../cli/docs-project.js'
import { folder, LONG, run } from '../cli/run.js'
import { install, succeeds } from './npm.js'

const COUNTER = blocks('docs/guide/running-checks.md', 'ts')[0]!
const LONG_TEST = { tags: ['long'], timeout: 3 * LONG.testMs }

/** Runs must keep their type, shrink and replay inside the user's own arbitraries. */
const COMBINED = `import * as fc from 'fast-check'
import { assertHolds, type Run, schedules } from 'faultline'
import { expect, test } from 'vitest'
import { counting, once } from './counter.js'

const runs = schedules(counting, { config: 'lossy' })
// @ts-expect-error: a run has no such field
fc.property(runs, (run) => run.missing)

test.each<fc.Arbitrary<Run>>([
  runs.filter((run) => run.length > 0).map((run) => run),
  runs.chain((run) => fc.nat().map(() => run)),
  fc.constant(0).chain(() => runs),
  fc.array(fc.record({ run: fc.oneof(runs, fc.limitShrink(runs, 999)) }), { minLength: 1 }).map(([first]) => first!.run),
])('combination %#', async (arbitrary) => {
  const holds = fc.property(arbitrary, (run) => assertHolds(run, once))
  const failure = (options: object) => (async () => fc.assert(holds, { seed: 1, ...options }))().then(() => '', String)
  const found = await failure({})
  expect(found).toMatch(/counting, [56] steps/)
  const schedule = found.slice(found.indexOf('Counterexample'), found.indexOf('Shrunk'))
  expect(await failure({ path: /path: "(.*?)"/.exec(found)![1], endOnFailure: true })).toContain(schedule)
})
`

/** `installed` is a project that has the package, and `tarball` returns its file. */
export function testOtherVersions(installed: string, tarball: () => string): void {
  test.each([4, 5])('the scaffold and the examples work with fast-check %i', LONG_TEST, async (version) => {
    const cwd = join(folder(), 'app')
    const env = { NO_COLOR: '1', PATH: [join(cwd, 'node_modules/.bin'), process.env.PATH].join(delimiter) }
    const sh = (command: string) => run('bash', ['-c', command], { cwd, env, ...LONG })
    await succeeds(run('npx', ['faultline', 'init', cwd], { cwd: installed, ...LONG }))
    await install(cwd, tarball(), `fast-check@${version}`)
    expect((await sh(`node --print "require('fast-check').__version"`)).stdout).toMatch(new RegExp(`^${version}\\.`))

    writeExamples('docs/topics/fast-check.md', cwd)
    writeExamples('docs/topics/scenarios.md', cwd)
    writeFileSync(join(cwd, 'counter.ts'), COUNTER)
    writeFileSync(join(cwd, 'combined.test.ts'), COMBINED)
    // Only with `esnext` do iterators have the helper methods that version 5 uses.
    await succeeds(sh('tsc --checkers 1 && tsc --checkers 1 --lib esnext,dom'))

    for (const name of ['scheduler.test.ts', 'checkout.ts'])
      copyFileSync(join(REPOSITORY, 'examples/async', name), join(cwd, name))
    const { stdout, stderr } = await sh(
      'vitest run --no-isolate --maxWorkers 1 model counting replay combined scheduler',
    )
    expect(stdout, stderr).toMatch(/Test Files +1 failed \| 4 passed/)
    expect(stderr).toMatch(/FAIL +counting\.test\.ts > nothing is counted twice/)
    expect(stderr).toMatch(/by the test\W+5 steps/)
    expect(stderr).not.toMatch(/Unhandled|exhaustive search|not shrunk/)

    const varied = await sh('faultline check wide.ts --vary --workers 1 --no-database')
    expect([varied.code, varied.stdout], varied.stderr).toEqual([1, expect.stringContaining('VIOLATED')])
  })

  test('Immutable 6 is refused with the version to install', LONG_TEST, async () => {
    const cwd = folder()
    writeFileSync(join(cwd, 'package.json'), '{"private":true,"type":"module"}')
    writeFileSync(join(cwd, 'counter.ts'), COUNTER)
    await install(cwd, tarball(), 'immutable@6.0.0-beta.1')
    const { code, stdout, stderr } = await run('npx', ['faultline', 'check', 'counter.ts', '--workers', '1'], {
      cwd,
      ...LONG,
    })
    expect([code, stdout + stderr]).toEqual([254, expect.stringMatching(/npm install\s+--save-exact\s+immutable@5/)])
  })
}
