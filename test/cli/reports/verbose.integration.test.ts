/** `--verbose` logs loading, commands and stack traces, to standard error only. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, quickly, run } from '../run.js'

const REPOSITORY = join(import.meta.dirname, '../../..')

test('leaves the results unchanged, and logs the command', async () => {
  const [plain, after, before] = await Promise.all([
    quickly('list raft --json'),
    quickly('list raft --json --verbose'),
    quickly('--verbose list raft --json'),
  ])
  expect(plain.stderr).toBe('')
  for (const { code, stdout, stderr } of [after, before]) {
    expect({ code, stdout }).toEqual({ code: 0, stdout: plain.stdout })
    expect(stderr).toMatch(
      /^verbose: faultline \S+, Node v\S+: .*list raft --json.*\nverbose: exit code 0 after \S+ s\n$/,
    )
  }
})

test('an error shows its line in the model file', async () => {
  const cwd = folder()
  const lines = [
    'interface Unused {',
    '  a: 1',
    '}',
    'function early(): never {',
    "  throw new Error('too early')",
    '}',
    'early()',
  ]
  writeFileSync(join(cwd, 'model.ts'), lines.join('\n'))
  const { code, stdout, stderr } = await quickly('list model.ts --verbose', { cwd })
  expect({ code, stdout }).toEqual({ code: 254, stdout: '' })
  expect(stderr).toMatch(/at early \(.*model\.ts:5:9\)/)
  expect(stderr).toMatch(/^error: .*model\.ts cannot be loaded: too early\n {2}at early \(.*model\.ts:5:9\)$/m)
})

test('the internal frames of an error are source-mapped', async () => {
  const cwd = folder()
  const source = "import { vocabulary } from 'faultline'\nvocabulary().protocol({ name: 'empty' })"
  writeFileSync(join(cwd, 'model.ts'), source)
  const { stderr } = await quickly('list model.ts --verbose', { cwd })
  const [, file, line] = /at checkProtocol \(kernel\/\S+\.ts:\d+\)\s+at \S+ \((kernel\/\S+\.ts):(\d+)\)/.exec(stderr)!
  expect(readFileSync(join(REPOSITORY, file!), 'utf8').split('\n')[Number(line) - 1]).toContain('checkProtocol(')
})

test('an internal error is source-mapped even without --verbose', async () => {
  const broken = 'data:text/javascript,process.stdout.write = () => { throw new TypeError("no output") }'
  const main = join(REPOSITORY, 'dist/cli/main.js')
  const { code, stderr } = await run(process.execPath, ['--import', broken, main, 'list', 'raft'], {
    expectsInternalError: true,
  })
  expect(code).toBe(255)
  expect(stderr).toMatch(/^internal error, please report it: TypeError: no output\n/)
  expect(stderr).toMatch(
    // The bundler numbers the functions that share a name.
    /\n {4}at (async )?(Object\.)?list\d* \(cli\/commands\/list\.ts:\d+\)/,
  )
})

test.each([
  ['model.ts', 'interface A {\n  a: 1\n}\nconst x = (\n  2 3)', /^.*model\.ts:5:4: ERROR: /m],
  ['model.js', 'export const x = (\n  2 3)', /at .*model\.js:2:5$/m],
  ['model.mjs', "\nimport { LIMIT } from './limit.js'", /at .*limit\.js:3:1$/m],
  ['model.cts', 'interface A {\n  a: 1\n}\nmodule.exports = nowhere', /at .*model\.cts:4:18\)$/m],
])('a syntax or run-time error in %s is reported with its line', async (name, text, place) => {
  const cwd = folder()
  writeFileSync(join(cwd, name), text)
  writeFileSync(join(cwd, 'limit.js'), 'export const LIMIT = 1\n\n}')
  const { code, stderr } = await quickly(['list', name], { cwd })
  expect(code).toBe(254)
  expect(stderr).toMatch(/^error: /)
  expect(stderr).toMatch(place)
})
