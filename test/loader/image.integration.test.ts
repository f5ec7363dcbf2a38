/**
 * The command line runs from the image, with a code cache, and loads simple models without module hooks.
 * @module-tag long
 */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder } from '../cli/run.js'

function folderWith(files: Record<string, string>) {
  const made = folder()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(made, name), text)
  return made
}

const SHARED = `import { catalogue } from 'faultline/properties'
export const shipped = catalogue[0]
console.log('shared is evaluated')`
const SIMPLE = "import { shipped } from './shared.js'\nexport const simple = shipped"
const WITH_HOOKS = "const { shipped } = await import('./shared.js')\nexport const hooked = shipped"

test.each(['module', 'commonjs'])('a file has one instance with and without hooks (%s)', async (type) => {
  const files = { 'shared.ts': SHARED, 'a.check.ts': SIMPLE, 'b.check.ts': WITH_HOOKS }
  const cwd = folderWith({ ...files, 'package.json': JSON.stringify({ type }) })
  const { code, stdout, stderr } = await faultline('list .', { cwd })
  expect({ code, stderr }).toEqual({ code: 0, stderr: 'shared is evaluated\n' })
  expect(stdout).toContain('b.check.ts')
})

test.each([
  ['a simple ES module', 'model.mts', ''],
  ['an ES module that needs the hooks', 'model.mts', 'await 0'],
  ['CommonJS', 'model.cts', ''],
])('%s gets the copy of Faultline that the command runs', async (_, name, statement) => {
  const probe = `import { vocabulary } from 'faultline'\n${statement}
try { vocabulary().protocol(null) } catch (error) { console.log(error.stack) }`
  const probed = await faultline(`list ${name}`, { cwd: folderWith({ [name]: probe }) })
  expect(probed.stderr).toMatch(/at .*dist\/image\//)
})

test('a missing export is reported with the specifier as it was written', async () => {
  const cwd = folderWith({ 'a.ts': "import { absent } from './b.js'\nabsent()", 'b.ts': 'export const present = 1' })
  expect((await faultline('list a.ts', { cwd })).stderr).toContain("'./b.js' does not provide an export named 'absent'")
})

test('the code cache is written once, and replaced if it is damaged', async () => {
  const temporary = folder()
  const list = () => faultline('list wallet', { env: { TMPDIR: temporary } })
  const { stdout } = await list()
  const cache = join(temporary, readdirSync(temporary)[0]!)
  const file = join(cache, readdirSync(cache).find((name) => name.includes('-cli-main-'))!)
  const { ino, size } = statSync(file)
  expect((await list()).stdout).toBe(stdout)
  expect(statSync(file).ino).toBe(ino)
  const text = readFileSync(file, 'latin1')
  const zeroed = text.slice(0, 8192) + '\0'.repeat(4096) + text.slice(12_288)
  for (const damaged of ['', text.slice(0, size / 4), zeroed]) {
    writeFileSync(file, damaged, 'latin1')
    expect(await list()).toMatchObject({ code: 0, stdout })
    expect(readFileSync(file, 'latin1').split('\n', 1)).toEqual(text.split('\n', 1))
    expect(readFileSync(file, 'latin1') === damaged).toBe(false)
    expect(statSync(file).size).toBeGreaterThan(size / 2)
  }
})

test('a process that changes the flags of V8 leaves the code cache as it is', async () => {
  const env = { TMPDIR: folder() }
  const model = "import { catalogue } from 'faultline/properties'\nexport const shipped = catalogue[0]"
  const flag = "import { setFlagsFromString } from 'node:v8'\nsetFlagsFromString('--heap-growing-percent=50')"
  const cwd = folderWith({ 'plain.mjs': model, 'flagged.mjs': `${flag}\n${model}` })
  const caches = () => readdirSync(env.TMPDIR, { recursive: true }).filter((name) => name.includes('.bytecode'))
  expect((await faultline('list flagged.mjs', { cwd, env })).code).toBe(0)
  expect(caches()).toEqual([])
  await faultline('list plain.mjs', { cwd, env })
  expect(caches()).not.toEqual([])
})
