/** A stored bundle is reused only while a new build would give the same one. */
import { mkdirSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { ProjectBundler } from '../../../runner/compiler/index.js'
import { cacheFolder } from '../../../runner/platform/cache-folder.js'
import { bundleProgram } from '../../simulation/sandbox/bundle.js'
import { useProgramFolders } from './sandbox-driver.js'

type Files = Record<string, string>

const write = useProgramFolders()
/** Only large bundles are stored. */
const PADDING = `globalThis.padding = '${'x'.repeat(500_000)}';`
const NEW = "module.exports = 'the new text'"
const { build } = ProjectBundler.prototype
const OLD = "module.exports = 'old'"
const optional = (name: string) => `try { require('${name}') } catch {}`

beforeEach(() => void vi.stubEnv('TMPDIR', dirname(write({ cache: '' }))))
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

/** A link is written as `-> target`. */
function change(root: string, files: Files): void {
  for (const [name, text] of Object.entries(files)) {
    const path = join(root, name)
    mkdirSync(dirname(path), { recursive: true })
    if (text.startsWith('-> ')) {
      rmSync(path, { force: true })
      symlinkSync(text.slice(3), path)
    } else writeFileSync(path, text)
  }
}

function project(main: string, files: Files = {}, alias = {}) {
  const root = dirname(write({ 'package.json': '{}' }))
  change(root, { 'src/main.ts': PADDING + main, ...files })
  const builds = vi.spyOn(ProjectBundler.prototype, 'build')
  const bundle = () => {
    builds.mockClear()
    const { code } = bundleProgram(join(root, 'src/main.ts'), alias, true)
    return { code: code.replace(/x{1000,}/, ''), isBuilt: builds.mock.calls.length > 0 }
  }
  const { code } = bundle()
  expect(bundle()).toEqual({ code, isBuilt: false })
  return { root, bundle }
}

const pathsTo = (...targets: string[]) => JSON.stringify({ compilerOptions: { paths: { '@/*': targets } } })

// biome-ignore format: a table
test.each<[string, string, Files, Files]>([
  ['an edit', "require('./a')", { 'src/a.js': OLD }, { 'src/a.js': NEW }],
  ['a file that hides a folder', "require('../a')", { 'a/index.js': OLD }, { 'a.ts': NEW }],
  ['a missing file that appears', optional('../generated/a'), {}, { 'generated/a/index.js': NEW }],
  ['a generated hidden package', optional('.client/a'), { 'node_modules/b.js': '' }, { 'node_modules/.client/a.js': NEW }],
  ['a nearer package', "require('@a/b')", { 'node_modules/@a/b/index.js': OLD }, { 'src/node_modules/@a/b/index.js': NEW }],
  ['a link to another version', "require('a')", { 'v1/index.js': OLD, 'v2/index.js': NEW, 'node_modules/a': '-> ../v1' }, { 'node_modules/a': '-> ../v2' }],
  ['another main file', "require('a/b')", { 'node_modules/a/b/package.json': '{"main":"../1"}', 'node_modules/a/1.js': OLD, 'node_modules/a/2.js': NEW }, { 'node_modules/a/b/package.json': '{"main":"../2"}' }],
  ['an export that is built later', optional('a/b'), { 'node_modules/a/package.json': '{"exports":{"./*":"./dist/*.js"}}' }, { 'node_modules/a/dist/b.js': NEW }],
  ['a peer that is installed later', "require('orm')('driver')", { 'node_modules/orm/package.json': '{"peerDependencies":{"driver":"*"}}', 'node_modules/orm/index.js': 'module.exports = (name) => require(name)' }, { 'node_modules/driver/index.js': NEW }],
  ['a file for an earlier target of paths', "require('@/a')", { 'tsconfig.json': pathsTo('./one/*', './two/*'), 'two/a.js': OLD }, { 'one/a.js': NEW }],
  ['an edit of a base of tsconfig.json', "require('@/a')", { 'tsconfig.json': '{"extends":"./base"}', 'base.json': pathsTo('./one/*'), 'one/a.js': OLD, 'two/a.js': NEW }, { 'base.json': pathsTo('./two/*') }],
  ['a new jsconfig.json', optional('@/a'), { 'one/a.js': NEW }, { 'jsconfig.json': pathsTo('./one/*') }],
  ['a file below baseUrl', "require('a')", { 'tsconfig.json': '{"compilerOptions":{"baseUrl":"lib"}}', 'node_modules/a/index.js': OLD }, { 'lib/a.js': NEW }],
  ['a file that matches a pattern', "require('../locale/' + process.env.L)", { 'locale/a.js': OLD }, { 'locale/b/c.js': NEW }],
  ['a file in a scanned folder', "require('fs').readdirSync(__dirname + '/models')", { 'src/models/a.js': OLD }, { 'src/models/b.js': NEW }],
])('%s makes a new bundle', (_, main, before, after) => {
  const { root, bundle } = project(main, before)
  change(root, after)
  expect(bundle().code).toContain('the new text')
})

test('a file that hides the replacement of an alias makes a new bundle', () => {
  const { root, bundle } = project("require('a')", { 'fake/index.js': OLD }, { a: '../fake' })
  change(root, { 'fake.js': NEW })
  expect(bundle().code).toContain('the new text')
})

test('a type that decorator metadata depends on makes a new bundle', { tags: ['long'] }, () => {
  const { root, bundle } = project("require('./order')", {
    'tsconfig.json': '{"compilerOptions":{"experimentalDecorators":true,"emitDecoratorMetadata":true}}',
    'node_modules/typescript': `-> ${join(import.meta.dirname, '../../../node_modules/typescript')}`,
    'src/order.ts':
      "import type { Id } from '../id'; const column: any = () => {}; export class Order { @column id!: Id }",
    'id.ts': 'export type Id = string',
  })
  change(root, { 'id.ts': 'export type Id = number' })
  expect(bundle().code).toContain('"design:type", Number')
})

test('an edit of the check, and its output, keep the bundle', () => {
  const { root, bundle } = project("require('fs').readdirSync(__dirname)", { 'main.check.mjs': '' })
  change(root, {
    'main.check.mjs': '// edited',
    'faultline-traces/a.json': '',
    '.faultline/a.json': '',
    'a.log': '',
  })
  expect(bundle().isBuilt).toBe(false)
})

test('a damaged bundle is built again', () => {
  const { bundle } = project('')
  const file = join(cacheFolder()!, readdirSync(cacheFolder()!).find((name) => name.endsWith('.bundle'))!)
  writeFileSync(file, Buffer.alloc(statSync(file).size))
  expect(bundle().isBuilt).toBe(true)
})

test('a file that changes during the build leaves no bundle', () => {
  const { root, bundle } = project("require('./a')", { 'src/a.js': OLD })
  change(root, { 'src/a.js': `${OLD};` })
  vi.mocked(ProjectBundler.prototype.build).mockImplementation(function (this: ProjectBundler, options) {
    const output = build.call(this, options)
    if (options.stdin !== undefined) writeFileSync(join(root, 'src/a.js'), NEW)
    return output
  })
  expect(bundle().code).not.toContain('the new text')
  expect(bundle().code).toContain('the new text')
})
