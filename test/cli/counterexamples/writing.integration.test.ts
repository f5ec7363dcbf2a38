/** Trace files are written atomically, and only where they are wanted. */
import { chmodSync, linkSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectRefused, filesIn, folder, model, quickly, shell } from '../run.js'

const BUG = 'check two-phase-commit/silence-is-consent --runs 200 --workers 1'
const VIOLATED = ['check', 'violated', '--model-file', model('verdicts.ts'), '--runs', '100', '--workers', '1']

test('expected violations go to faultline-traces, unexpected ones to .faultline, and all of them also to --out', async () => {
  const [expected, surprise, out] = [folder(), folder(), folder()]
  await Promise.all([
    quickly(BUG, { cwd: expected }),
    quickly(VIOLATED, { cwd: surprise }),
    quickly(`${BUG} --out some/where`, { cwd: out }),
  ])
  const foldersOf = (cwd: string) => [...new Set(Object.keys(filesIn(cwd)).map((file) => file.replace(/\/[^/]*$/, '')))]
  expect(foldersOf(expected)).toEqual(['faultline-traces'])
  expect(foldersOf(surprise)).toEqual(['.faultline'])
  expect(foldersOf(out)).toEqual([join('some', 'where')])
})

test('a folder that cannot be written to is refused before any work is done', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'file'), 'precious')
  // Enough runs to time the test out if they came before the folder check.
  const args = `check two-phase-commit --runs 100000000 --out`
  await expectRefused(`${args} file`, /expected a folder to write to, got file: .*file is not a folder/, { cwd })
  await expectRefused(`${args} file/below/it`, /expected a folder to write to, got file\/below\/it: /, { cwd })
  await expectRefused([...args.split(' '), ''], /Expected a path, got nothing/, { cwd })
})

test.skipIf(process.getuid?.() === 0)('a folder without write permission is rejected', async () => {
  const cwd = folder()
  mkdirSync(join(cwd, 'locked'))
  chmodSync(join(cwd, 'locked'), 0o500)
  await expectRefused(`${BUG} --out locked`, /expected a folder to write to, got locked: .*permission denied/, { cwd })
})

test.skipIf(process.platform !== 'linux')('a folder that cannot be created is rejected without hanging', async () => {
  await expectRefused(`${BUG} --out /proc/faultline/traces`, /cannot write \/proc\/faultline\/traces\/.*ENOENT/)
})

test('a failed write leaves existing files and other traces intact, and no temporary file', async () => {
  const [free, blocked] = [folder(), folder()]
  expect((await quickly(BUG, { cwd: free })).code).toBe(1)
  const written = filesIn(free)
  const [first, ...others] = Object.keys(written).sort((_, name) => (name.includes('no-participant') ? 1 : -1))
  expect(others.length).toBeGreaterThan(0)
  // Repeat the check with folders in the way of every trace's temporary file except the first.
  for (const name of others)
    mkdirSync(join(blocked, `${name}.faultline-${process.pid}.tmp`, 'inside'), { recursive: true })
  const failed = await quickly(BUG, { cwd: blocked })
  expect(failed).toMatchObject({ code: 1, stdout: expect.stringContaining('VIOLATED') })
  expect(failed.stderr).toMatch(/^warning: cannot write faultline-traces\/.*\.json: /)
  expect(filesIn(blocked)).toEqual({ [first!]: written[first!] })
})

test.skipIf(process.platform !== 'linux')(
  'a trace is renamed into place, so readers never see a partial file',
  async () => {
    const cwd = folder()
    expect((await quickly(BUG, { cwd })).code).toBe(1)
    const [name] = Object.keys(filesIn(cwd))
    const old = '{"format":"faultline-trace"}'
    writeFileSync(join(cwd, name!), old)
    // A hard link shares the old file's contents, and would reveal an in-place write.
    linkSync(join(cwd, name!), join(cwd, 'link'))
    expect((await quickly(BUG, { cwd })).code).toBe(1)
    expect(readFileSync(join(cwd, 'link'), 'utf8')).toBe(old)
    expect(readFileSync(join(cwd, name!), 'utf8')).toContain('"format": "faultline-trace"')
  },
)

test.skipIf(process.platform === 'win32').each(['--out cut.edn', '> cut.edn'])(
  'a short write is an error: history convert %s',
  async (output) => {
    const cwd = folder()
    const events = Array.from({ length: 400 }, (_, i) => ({
      type: i % 2 ? 'ok' : 'invoke',
      process: 0,
      f: 'write',
      value: 1,
    }))
    writeFileSync(join(cwd, 'h.jsonl'), events.map((event) => `${JSON.stringify(event)}\n`).join(''))
    const { code, stderr } = await shell(`ulimit -f 4; faultline history convert h.jsonl --to edn ${output}`, { cwd })
    expect(code).toBe(254)
    expect(stderr).toMatch(/^error: cannot write .*EFBIG/)
  },
)

test.skipIf(process.platform === 'win32')('a report goes through a link or a pipe, and replaces neither', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'real.xml'), '')
  const check = 'faultline check two-phase-commit --runs 5 --states 0 --property safety --workers 1 --junit'
  const script = `ln -s real.xml link; mkfifo pipe; cat pipe > piped.xml & ${check} pipe; wait; ${check} link; test -L link -a -p pipe`
  expect((await shell(script, { cwd })).code).toBe(0)
  for (const file of ['real.xml', 'piped.xml']) expect(readFileSync(join(cwd, file), 'utf8')).toContain('runs')
})

test('a saved failure that cannot be rewritten costs only a warning', async () => {
  const cwd = folder()
  await quickly(VIOLATED, { cwd })
  for (const file of Object.keys(filesIn(cwd))) {
    writeFileSync(join(cwd, file), `${readFileSync(join(cwd, file), 'utf8')}\n`)
    // This blocks the write for any user, unlike a permission.
    mkdirSync(join(cwd, `${file}.faultline-${process.pid}.tmp`))
  }
  const { code, stdout, stderr } = await quickly(VIOLATED, { cwd })
  expect(code).toBe(1)
  expect(stdout).toContain('VIOLATED')
  expect(stderr).toMatch(/^warning: cannot write \.faultline/)
})

test('a model that imports another installation gets a warning', async () => {
  const cwd = folder()
  mkdirSync(join(cwd, 'node_modules', 'faultline'), { recursive: true })
  writeFileSync(join(cwd, 'node_modules', 'faultline', 'package.json'), '{}')
  writeFileSync(join(cwd, 'model.mjs'), '')
  expect((await quickly('check model.mjs', { cwd })).stderr).toMatch(/^warning: model\.mjs imports the Faultline in /)
})
