/** `faultline init` creates a complete project in a new or empty folder, or nothing at all. */
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { contract } from '../contract.js'
import { expectRefused, faultline, filesIn, folder, quickly } from '../run.js'

const REPOSITORY = join(import.meta.dirname, '../../..')
const FILES = [
  '.gitignore',
  '.npmrc',
  'AGENTS.md',
  'README.md',
  'model.check.ts',
  'model.test.ts',
  'model.ts',
  'package.json',
  'tsconfig.json',
]

test('creates all files in a new folder, and prints shell-quoted next steps', async () => {
  const cwd = folder()
  const ended = await faultline(['init', "deep/the client's", '--no-color'], { cwd })
  expect(ended).toMatchObject({ code: 0, stderr: '' })
  expect(Object.keys(filesIn(join(cwd, "deep/the client's")))).toEqual(FILES)
  expect(readdirSync(join(cwd, 'deep'))).toEqual(["the client's"])
  expect(ended.stdout).toContain(`  cd 'deep/the client'\\''s'\n  npm install\n  npm test `)
})

test('fills an empty folder, the working directory, or a link to an empty folder', async () => {
  const [empty, here, linked] = [folder(), folder(), folder()]
  mkdirSync(join(empty, 'app'))
  mkdirSync(join(linked, 'target'))
  symlinkSync('target', join(linked, 'app'))
  const [json, ...others] = await Promise.all([
    quickly('init app --json', { cwd: empty }),
    quickly('init .', { cwd: here }),
    quickly('init app/', { cwd: linked }),
  ])
  expect(contract(json, 'init')).toEqual({ folder: 'app', files: FILES })
  for (const ended of others) expect(ended).toMatchObject({ code: 0, stderr: '' })
  expect(others[0]!.stdout).not.toContain('cd ')
  const whole = filesIn(join(empty, 'app'))
  expect(Object.keys(whole)).toEqual(FILES)
  expect(Object.keys(filesIn(here))).toEqual(FILES)
  // The link was not replaced.
  expect(Object.keys(filesIn(join(linked, 'target')))).toEqual(FILES)
  expect([readdirSync(empty), readdirSync(linked)]).toEqual([['app'], ['app', 'target']])
})

test('a project created from a checkout installs a copy of it, and is named after its folder', async () => {
  const cwd = folder()
  await quickly(['init', 'My Protocol!'], { cwd })
  const files = filesIn(join(cwd, 'My Protocol!'))
  const { name, dependencies } = JSON.parse(files['package.json']!)
  expect(name).toBe('my-protocol')
  expect(dependencies.faultline).toBe(`file:${relative(join(cwd, 'My Protocol!'), REPOSITORY)}`)
  expect(files['.npmrc']).toBe('install-links=true\n')
  expect(files['.gitignore']).toBe(readFileSync(join(REPOSITORY, 'cli/init/template/gitignore'), 'utf8'))
})

test('--async creates the async starter, and names its files in the next steps', async () => {
  const cwd = folder()
  const { code, stdout } = await quickly('init --async shop', { cwd })
  expect(code).toBe(0)
  const files = filesIn(join(cwd, 'shop'))
  const own = ['booking.check.ts', 'booking.test.ts', 'booking.ts', 'roles.ts']
  expect(Object.keys(files)).toEqual([...FILES.filter((name) => !name.startsWith('model.')), ...own].sort())
  expect(JSON.parse(files['package.json']!).scripts).toMatchObject({
    check: 'tsc && faultline check . --expected --quick',
    'check:ci': 'tsc && faultline check . --expected',
  })
  expect(stdout).toContain('  npx faultline check booking.check.ts ')
  expect(stdout).toContain('which line of booking.ts to change')
})

test('--postgres creates a project with its driver and its schema, and excludes the other starters', async () => {
  const cwd = folder()
  expect((await quickly('init --postgres shop', { cwd })).stdout).toContain('  npx faultline check shop.check.ts ')
  const files = filesIn(join(cwd, 'shop'))
  expect(files['schema.sql']).toContain('create table products')
  expect(JSON.parse(files['package.json']!).dependencies.pg).toMatch(/^\^8/)
  await expectRefused('init --async --postgres other', /expected --async or --postgres, got both/, { cwd })
})

test('--postgres adds its sources to an existing project, and overwrites nothing', async () => {
  const cwd = folder()
  const own = { 'package.json': '{}', 'README.md': 'ours', 'tsconfig.json': '{}', 'schema.sql': 'ours' }
  for (const [name, text] of Object.entries(own)) writeFileSync(join(cwd, name), text)
  await expectRefused('init --postgres .', /schema\.sql exists and differs/, { cwd })
  expect(filesIn(cwd)).toEqual(own)
  rmSync(join(cwd, 'schema.sql'))
  expect((await quickly('init --postgres .', { cwd })).stdout).toContain('npm install --save-dev pg vitest')
  const sources = ['schema.sql', 'shop.check.ts', 'shop.test.ts', 'shop.ts'].map((name) => [name, expect.any(String)])
  expect(filesIn(cwd)).toEqual({ ...own, ...Object.fromEntries(sources) })
})

test('rejects a file or a non-empty folder, and names the obstacle', async () => {
  const cwd = folder()
  mkdirSync(join(cwd, 'full/inside'), { recursive: true })
  writeFileSync(join(cwd, 'full/.hidden'), '')
  for (let i = 0; i < 9; i++) writeFileSync(join(cwd, `full/x${i}`), '')
  writeFileSync(join(cwd, 'file'), 'precious')
  await expectRefused(
    'init full',
    /expected a new or an empty folder, got full, which has \.hidden, inside, x0, x1, x2, x3, x4, x5 and 3 more \(nothing was written\)/,
    { cwd },
  )
  await expectRefused('init file', /expected a new or an empty folder, got file: it is a file/, { cwd })
  await expectRefused('init file/below', /expected a folder to write to, got .*file.*: .*file is not a folder/, { cwd })
  await expectRefused(['init', ''], /Expected a path, got nothing/, { cwd })
  await expectRefused('init', /missing required argument 'dir'/, { cwd })
})

test.skipIf(process.platform !== 'linux')('writes nothing if the file system refuses', async () => {
  await expectRefused('init /proc/faultline', /cannot write to \/proc\/faultline: .*ENOENT.*\(nothing was written\)/)
})

test.skipIf(process.getuid?.() === 0)('rejects a folder without write permission', async () => {
  const cwd = folder()
  mkdirSync(join(cwd, 'locked'))
  chmodSync(join(cwd, 'locked'), 0o500)
  await expectRefused('init locked/app', /expected a folder to write to, got .*locked: .*permission denied/, { cwd })
  await expectRefused('init locked', /expected a folder to write to, got locked: .*permission denied/, { cwd })
})

test('check . in a project without a check file names the command that checks its model', async () => {
  const cwd = folder()
  await faultline('init .', { cwd })
  rmSync(join(cwd, 'model.check.ts'))
  await expectRefused('check .', /one by one: npx faultline check model\.ts\)/, { cwd })
})
