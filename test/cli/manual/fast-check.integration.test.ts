/** Runs the manual's examples that import fast-check, under each major version that Faultline supports. */
import { readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { install } from '../../package/npm.js'
import { applyHunk } from '../../tour/pages.js'
import { blocks, createProject, REPOSITORY, writeExamples } from '../docs-project.js'
import { folder, LONG, MAIN, run } from '../run.js'

const SCHEDULES = 'docs/topics/fast-check.md'
const HISTORIES = 'docs/real-systems/histories.md'
const SCENARIOS = 'docs/topics/scenarios.md'
const COUNTER = blocks('docs/guide/running-checks.md', 'ts')[0]!

/** Faultline's own dependency, from which the pages have their output. A seed gives other values in another version. */
const OWN_VERSION = 5

test('no other page imports fast-check, and none uses the default export, which version 5 lacks', () => {
  const pages = readdirSync(join(REPOSITORY, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name.replaceAll('\\', '/')}`)
  const importsOf = (page: string) =>
    blocks(page, 'ts').flatMap((block) => block.match(/^import .* from 'fast-check'/gm) ?? [])
  const importing = [...pages, 'README.md'].filter((page) => importsOf(page).length > 0)
  expect(importing.sort()).toEqual([SCHEDULES, HISTORIES, SCENARIOS].sort())
  expect(new Set(importing.flatMap(importsOf))).toEqual(new Set(["import * as fc from 'fast-check'"]))
})

/** Replaces the project's fast-check. */
async function installVersion(version: number, cwd: string): Promise<void> {
  const home = folder()
  writeFileSync(join(home, 'package.json'), '{"private":true}')
  await install(home, `fast-check@${version}`)
  rmSync(join(cwd, 'node_modules/fast-check'))
  symlinkSync(join(home, 'node_modules/fast-check'), join(cwd, 'node_modules/fast-check'))
}

test.each([4, OWN_VERSION])(
  'with fast-check %i, the examples pass and fail as their pages say',
  { tags: ['long'], timeout: 3 * LONG.testMs },
  async (version) => {
    const cwd = createProject(SCHEDULES)
    for (const page of [HISTORIES, SCENARIOS]) writeExamples(page, cwd)
    writeFileSync(join(cwd, 'counter.ts'), COUNTER)
    if (version !== OWN_VERSION) await installVersion(version, cwd)
    const installed = JSON.parse(readFileSync(join(cwd, 'node_modules/fast-check/package.json'), 'utf8'))
    expect(installed.version).toMatch(new RegExp(`^${version}\\.`))

    async function node(...args: string[]) {
      const { code, stdout, stderr } = await run(process.execPath, args, { cwd, env: { NO_COLOR: '1' }, ...LONG })
      return { code, printed: stdout + stderr }
    }
    const vitest = (...names: string[]) =>
      node(
        join(REPOSITORY, 'node_modules/vitest/vitest.mjs'),
        ...['run', '--no-isolate', '--maxWorkers=1'],
        ...names.map((name) => `./${name}.test`),
      )

    const { printed } = await vitest('counting', 'history', 'replay', 'names')
    expect(printed).toMatch(/Tests +3 failed \| 2 passed/)
    expect(printed).toContain('Counterexample: [counting, ')
    expect(printed).toContain('VIOLATED: nothing is counted twice')
    expect(printed).toContain('cannot come next: it would return false')
    if (version === OWN_VERSION)
      for (const text of [...blocks(SCHEDULES, 'text'), blocks(HISTORIES, 'text').at(-1)!])
        for (const excerpt of text.trimEnd().split('\n…\n')) expect(printed).toContain(excerpt)

    const names = join(cwd, 'names.ts')
    writeFileSync(names, applyHunk(readFileSync(names, 'utf8'), blocks(HISTORIES, 'diff')[0]!.trimEnd()))
    const fixed = await vitest('names')
    expect(fixed.code, fixed.printed).toBe(0)

    const varied = await node(MAIN, 'check', 'wide.ts', '--vary', '--workers', '1', '--no-database')
    expect(varied).toEqual({ code: 1, printed: expect.stringContaining('VIOLATED') })
  },
)
