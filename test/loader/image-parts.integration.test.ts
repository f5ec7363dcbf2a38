/** A command loads only the parts of the image that it uses, however the code cache was filled. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder, MAIN } from '../cli/run.js'

const IMAGE = join(dirname(MAIN), '../image')
const ROOT = join(import.meta.dirname, '../..')
const PAYMENTS = /^\/\/ payments\.ts\n[^`]*/m.exec(readFileSync(join(ROOT, 'README.md'), 'utf8'))![0]
const PARTS = readdirSync(IMAGE).filter((name) => name.endsWith('.js'))

/** A part that only re-exports has no source map. */
function modulesOf(part: string): string[] {
  const map = join(IMAGE, `${part}.map`)
  if (!existsSync(map)) return []
  const { sources } = JSON.parse(readFileSync(map, 'utf8')) as { sources: string[] }
  return sources.map((source) => relative(join(IMAGE, '../..'), resolve(IMAGE, source)).replaceAll('\\', '/'))
}

/** A project with an empty code cache, whose files then show what its commands have loaded. */
function project(files: Record<string, string> = {}) {
  const [cwd, TMPDIR] = [folder(), folder()]
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  const cache = join(TMPDIR, `faultline-compiled-${process.geteuid?.() ?? 'user'}`)
  mkdirSync(cache, { mode: 0o700 })
  const cacheFiles = () => readdirSync(cache).filter((name) => name.endsWith('.bytecode'))
  const parts = () => [...new Set(cacheFiles().map((name) => name.replace(/^\w+-(.*)\.bytecode$/, '$1.js')))]
  return {
    run: (line: string) => faultline(line, { cwd, env: { TMPDIR } }),
    modules: () => parts().flatMap(modulesOf),
    loadedBytes: () => parts().reduce((sum, part) => sum + readFileSync(join(IMAGE, part)).length, 0),
    bytecode: () => new Map(cacheFiles().map((name) => [name, readFileSync(join(cache, name))])),
  }
}

const foldersIn = (parent: string, modules: readonly string[]): string[] => [
  ...new Set(modules.flatMap((path) => new RegExp(`^${parent}/([^/]+)/`).exec(path)?.[1] ?? [])),
]

test('each module is in one part', () => {
  const modules = PARTS.flatMap(modulesOf)
  expect(modules).toContain('kernel/system/system.ts')
  expect(modules.length).toBe(new Set(modules).size)
})

test('no part exports a variable that changes, because its importers copy the value', () => {
  const sources = PARTS.flatMap(modulesOf).filter((path) => path.endsWith('.ts'))
  const withVariables = sources.filter((path) => /^export (let|var) /m.test(readFileSync(join(ROOT, path), 'utf8')))
  // Only the playground, which has a bundle of its own, sets the source host.
  expect(withVariables).toEqual(['kernel/user-code/source-host.ts'])
})

test('--version loads no more than the command table', async () => {
  const { run, modules, loadedBytes } = project()
  await run('--version')
  expect(modules()).toContain('cli/command-table.ts')
  expect(loadedBytes()).toBeLessThan(300_000)
})

test('the check of a small model loads no shipped model, no leaf and no history checker', async () => {
  const { run, modules, loadedBytes } = project({ 'payments.ts': PAYMENTS })
  expect((await run('check payments.ts')).code).toBe(1)
  expect(modules()).toContain('explore/walks/walk.ts')
  expect(modules().filter((path) => /^(models|properties\/suites|checkers\/linearizability)\//.test(path))).toEqual([])
  const ofLeaves = modules().filter((path) => /^(real-code|real-systems|sharding)\//.test(path))
  // The command table needs the definitions of their commands.
  expect(ofLeaves.filter((path) => !/\/(cli\/index|options|pool)\.ts$/.test(path))).toEqual([])
  expect(loadedBytes()).toBeLessThan(4_000_000)
})

const OWN_WALLET = `import { suite } from 'faultline'
import { wallet } from 'faultline/models/wallet'
import * as properties from 'faultline/properties'
export const checks = suite(wallet, properties.propertiesOf(wallet).slice(0, 1))`

test.each([
  ['the command line', 'run wallet'],
  ['an ES module', 'run own.mts'],
  ['CommonJS', 'run own.cts'],
])('a suite that %s names loads without the others', async (_, line) => {
  const { run, modules } = project({ 'own.mts': OWN_WALLET, 'own.cts': OWN_WALLET })
  expect(await run(line)).toMatchObject({ code: 0 })
  expect(foldersIn('properties/suites', modules())).toEqual(['wallet'])
})

test('the catalogue is a whole array when a model file reads it', async () => {
  const probe = `import { inspect } from 'node:util'
import { wallet } from 'faultline/models/wallet'
import { actorSpecs, catalogue, machineSpecs } from 'faultline/properties'
console.log(inspect(actorSpecs, { depth: 0 }).includes('Object'), Array.isArray(catalogue), Object.keys(machineSpecs).length > 0)
export const found = catalogue.find(({ protocol }) => protocol === wallet)`
  const { stdout, stderr } = await project({ 'probe.mts': probe }).run('list probe.mts')
  expect(stderr).toBe('true true true\n')
  expect(stdout).toContain('wallet')
})

test('other commands leave the bytecode of a command as it is', async () => {
  const { run, bytecode } = project({ 'payments.ts': PAYMENTS })
  for (const line of ['--version', 'check payments.ts']) await run(line)
  const before = bytecode()
  for (const line of ['list payments.ts', 'exhaust payments.ts']) await run(line)
  const after = bytecode()
  expect(after.size).toBeGreaterThan(before.size)
  expect([...before].filter(([name, content]) => !content.equals(after.get(name)!)).map(([name]) => name)).toEqual([])
})
