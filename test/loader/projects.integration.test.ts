/** Models, pages and simulations compile a project as its own tools do. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { gunzipSync } from 'node:zlib'
import { build } from 'esbuild'
import { describe, expect, test } from 'vitest'
import { BuildInputs } from '../../runner/compiler/build-inputs.js'
import { ProjectBundler } from '../../runner/compiler/bundle-sync.js'
import { projectPlugin } from '../../runner/compiler/bundler-plugin.js'
import { modelFiles } from '../../runner/loading/model-files.js'
import { expectRefused, faultline, filesIn, quickly } from '../cli/run.js'
import { oneIn } from '../harness/long-cases.js'
import { FIELDS, METADATA, PROBE_MODEL, PROBE_PROJECTS, writeProject } from './projects.js'

const CHECK = 'check model.ts --runs 5 --no-database'

/** Loading a model starts a process, so a landing does it only in these projects. */
const SAMPLED = Object.keys(PROBE_PROJECTS).filter(oneIn(4))

describe.each(Object.entries(PROBE_PROJECTS))('%s', (name, { files, observed, needsNode, hasTypeScript }) => {
  test('in a model', { tags: SAMPLED.includes(name) ? [] : ['long'] }, async () => {
    const cwd = writeProject({ ...files, 'model.ts': PROBE_MODEL }, hasTypeScript)
    const { code, stdout, stderr } = await faultline(`${CHECK} --workers 1`, { cwd })
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    expect(stdout).toContain(`✓ ${JSON.stringify(observed)} `)
  })

  if (needsNode) return
  test('in a bundle', async () => {
    const absWorkingDir = writeProject(files, hasTypeScript)
    const options = { absWorkingDir, entryPoints: ['probe.ts'], bundle: true, globalName: 'probe' }
    const bundles = [
      await build({ ...options, write: false, logLevel: 'silent', target: 'es2022', plugins: [projectPlugin] }),
      new ProjectBundler(absWorkingDir, new BuildInputs()).build({ ...options, logLevel: 'silent', target: 'es2022' }),
    ]
    for (const { outputFiles } of bundles)
      expect(runInNewContext(`${outputFiles[0]!.text}; JSON.stringify(probe.observed)`)).toBe(JSON.stringify(observed))
  })
})

test('decorator metadata without TypeScript is refused by the name of the option', async () => {
  const cwd = writeProject({ ...METADATA, 'model.ts': PROBE_MODEL })
  const message =
    /probe\.ts has decorators and .*tsconfig\.json sets emitDecoratorMetadata.*npm install --save-dev typescript/
  await expectRefused(CHECK, message, { cwd })
  const options = { absWorkingDir: cwd, entryPoints: ['probe.ts'], bundle: true, logLevel: 'silent' as const }
  expect(() => new ProjectBundler(cwd, new BuildInputs()).build(options)).toThrow(message)
})

test('decorator metadata follows an edit of an imported type', { tags: ['long'] }, async () => {
  const cwd = writeProject({ ...METADATA, 'model.ts': PROBE_MODEL }, true)
  expect((await faultline(`${CHECK} --workers 1`, { cwd })).stdout).toContain('"Number","String"]')
  writeFileSync(join(cwd, 'types.ts'), String(METADATA['types.ts']).replace('Id = string', 'Id = boolean'))
  expect((await faultline(`${CHECK} --workers 1`, { cwd })).stdout).toContain('"Number","Boolean"]')
})

test('code whose meaning depends on a base that is not installed is refused', async () => {
  const cwd = writeProject({
    'tsconfig.json': { extends: '@acme/config' },
    'probe.ts': FIELDS,
    'model.ts': PROBE_MODEL,
  })
  await expectRefused(CHECK, /depends on the option useDefineForClassFields.*'@acme\/config', which was not found/, {
    cwd,
  })
})

test.each([
  ["import { limt } from './limit'\nexport const observed = limt", /'\.\/limit' does not provide a value named 'limt'/],
  [
    "import { sute } from 'faultline'\nexport const observed = sute",
    /'faultline' does not provide an export named 'sute'/,
  ],
  ["const a = 1\nthrow new Error('boom')", /cannot be loaded: boom\n.*my app é.probe\.ts:2:7/],
  ["import 'left-padd'", /Cannot find package 'left-padd' imported from .*probe\.ts \(install it beside the file/],
  ["require('left-padd')", /Cannot find module 'left-padd' imported from .*probe\.ts \(install it beside the file/],
])('a mistake in CommonJS is reported with its location: %s', async (probe, message) => {
  const files = { 'package.json': {}, 'limit.ts': 'export const limit = 1', 'model.ts': PROBE_MODEL }
  const cwd = writeProject({
    ...files,
    'probe.ts': `${probe}\n${probe.includes('observed') ? '' : 'export const observed = 1'}`,
  })
  await expectRefused(CHECK, message, { cwd })
})

test('CommonJS and ES modules share one instance of faultline and of immutable', async () => {
  const cwd = writeProject({
    'package.json': {},
    'required.cts': "export const required = [require('faultline').suite, require('immutable').Record]",
    'probe.ts': `import { suite } from 'faultline'
      import { Record } from 'immutable'
      import { required } from './required.cjs'
      export const observed = await [suite, Record].map((imported, i) => imported === required[i])`,
    'model.ts': PROBE_MODEL,
  })
  expect((await faultline(`${CHECK} --workers 2`, { cwd })).stdout).toContain('✓ [true,true] ')
})

test('a history specification may be CommonJS', async () => {
  const cwd = writeProject({
    'package.json': {},
    'spec.ts': `import { register } from 'faultline/checkers'
      export = { ...register(), name: require('node:path').basename(__filename, '.ts') }`,
    'run.jsonl': ['invoke', 'ok']
      .map((type) => `${JSON.stringify({ process: 0, type, f: 'write', value: 1 })}\n`)
      .join(''),
  })
  const { stdout, stderr } = await quickly('history run.jsonl --model spec.ts', { cwd })
  expect(stderr).toBe('')
  expect(stdout).toContain('spec')
})

test('the sources of a model include its configuration, and the aliases of referenced projects', async () => {
  const cwd = writeProject(PROBE_PROJECTS['a solution with references']!.files)
  const expected = ['src/a.ts', 'tsconfig.json', 'tsconfig.app.json'].map((name) => join(cwd, name))
  expect(await modelFiles([join(cwd, 'probe.ts')])).toEqual(expect.arrayContaining(expected))
})

test('a page and a simulation follow tsconfig.json as the model does', { tags: ['long'] }, async () => {
  const cwd = writeProject({
    ...PROBE_PROJECTS['a solution with references']!.files,
    'model.ts': PROBE_MODEL.replace(
      "['', text].includes(nodes.node[0]!.seen)",
      "!nodes.node[0]!.seen.includes('kept')",
    ),
    'roles.ts': `import { observed } from './probe'
      export const server = () => ({ read: async () => { throw new TypeError(observed.join()) } })`,
    'read.check.ts': `import { suite } from 'faultline'
      import { simulation } from 'faultline/simulation'
      export const checks = suite(simulation({ name: 'read', file: 'roles.ts', cluster: { server: 1 }, workload: [[{ f: 'read' }]] }), [])`,
  })
  const simulated = await faultline('exhaust read.check.ts --workers 1 --no-database', { cwd })
  expect(simulated.stdout).toContain('kept,reset')
  expect(simulated.stdout).toContain('roles.ts:2')

  expect(await faultline(`${CHECK} --workers 1 --out traces`, { cwd })).toMatchObject({ code: 1, stderr: '' })
  const [trace] = Object.keys(filesIn(join(cwd, 'traces')))
  await quickly(['show', join('traces', trace!), '--html', 'page.html'], { cwd })
  const embedded = /id="model-gzip"[^>]*>([^<]+)/.exec(readFileSync(join(cwd, 'page.html'), 'utf8'))![1]!
  const script = gunzipSync(Buffer.from(embedded, 'base64')).toString()
  const texts: unknown[] = []
  const stringify = (value: unknown) => texts[texts.push(JSON.stringify(value)) - 1]
  runInNewContext(script, { JSON: { stringify, parse: JSON.parse }, TextEncoder, TextDecoder })
  expect(texts).toContain('["kept","reset"]')
})

test.each(['bun', 'deno'])('a simulation says that it needs Node under %s', async (runtime) => {
  const cwd = writeProject({
    'model.ts': `import { simulation } from 'faultline/simulation'
      Object.assign(process.versions, { ${runtime}: '1.0.0' })
      simulation({ name: 'read', file: 'roles.ts', cluster: { server: 1 } })`,
  })
  const { code, stderr } = await faultline(`${CHECK} --workers 1`, { cwd })
  expect(code).toBe(254)
  expect(stderr.toLowerCase()).toContain(`simulations need node, but this is ${runtime}`)
})

test('a model in a project with Immutable 3 is refused by the version', async () => {
  const cwd = writeProject({
    'node_modules/immutable/package.json': { name: 'immutable', version: '3.8.2' },
    'model.ts': PROBE_MODEL,
  })
  await expectRefused(CHECK, /has Immutable 3\.8\.2, but Faultline needs version 4 or later.*immutable@5/, { cwd })
})
