/** No option that names a destination replaces a file of the user. */
import { existsSync, linkSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { recordAndCheck } from 'faultline/api'
import { describe, expect, test } from 'vitest'
import { flagOf } from '../../../runner/options/declare.js'
import { exportNames } from '../../../traces/export/formats.js'
import { expectRefused, filesIn, folder, MAIN, quickly, shell } from '../run.js'

const { COMMAND_GROUPS, commandNameOf } = createRequire(import.meta.url)(
  join(dirname(MAIN), 'program.js'),
) as typeof import('../../../cli/program.js')

function projectOf(files: Readonly<Record<string, string>>): string {
  const cwd = folder()
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), text)
  }
  return cwd
}

const staleRead = (value: number): string =>
  [
    { process: 0, type: 'invoke', f: 'write', value },
    { process: 0, type: 'ok', f: 'write', value },
    { process: 0, type: 'invoke', f: 'read' },
    { process: 0, type: 'ok', f: 'read', value: 0 },
  ]
    .map((event) => `${JSON.stringify({ ...event, key: 'x' })}\n`)
    .join('')

const BUG = 'check two-phase-commit/impatient-participant --bail --no-database --workers 1'
/** Most of the time for a page goes into its model, and what a page holds does not matter here. */
const BARE = '--no-source'

const flags = Object.values(COMMAND_GROUPS)
  .flat()
  .flatMap((command) =>
    Object.entries(command.options).map(([name, declared]) => ({ command, flag: flagOf(name, declared), ...declared })),
  )

test('every option that takes a path is a destination, or is known to be only read', () => {
  const unguarded = flags.filter(({ type }) => /file|dir|path/.test(type.word?.placeholder ?? '') && !type.destination)
  expect([...new Set(unguarded.map(({ flag }) => flag))].sort()).toEqual([
    '--executor-node',
    '--include',
    '--model-file',
  ])
})

describe.each(
  flags.flatMap(({ command, flag, type: { destination } }) =>
    destination === undefined ? [] : [{ name: commandNameOf(command), command, flag, destination }],
  ),
)('$name $flag', ({ name, command, flag, destination }) => {
  const required = [
    ...(/[<[]/.test(command.usage) ? ['input.jsonl'] : []),
    ...(name === 'conform' ? ['input.jsonl'] : []),
    ...('to' in command.options ? ['--to', 'edn'] : []),
    ...('export' in command.options && flag === '--out' ? ['--export', 'svg'] : []),
    ...(name.startsWith('spark') ? ['--master', 'local'] : []),
  ]
  const taken =
    'kind' in destination ? ['mine'] : ['mine', ...Object.keys(destination.files).map((file) => `mine/${file}`)]

  test.each(taken)('refuses a file at %s, before any work', async (path) => {
    const files = { [path]: 'my notes\n', 'input.jsonl': staleRead(1) }
    const cwd = projectOf(files)
    await expectRefused([...name.split(' '), ...required, flag, 'mine'], /got mine\b/, { cwd })
    expect(filesIn(cwd)).toEqual(files)
  })
})

test('an input is refused under any name, even if it is empty or an earlier output', async () => {
  const cwd = projectOf({ 'h.jsonl': staleRead(1), 'a.check.ts': "import './part.ts'", 'part.ts': '' })
  await quickly('history convert h.jsonl --to edn --out h.edn', { cwd })
  symlinkSync('h.edn', join(cwd, 'soft.edn'))
  linkSync(join(cwd, 'h.edn'), join(cwd, 'hard.edn'))
  const before = filesIn(cwd)
  for (const name of ['./h.edn', 'soft.edn', 'hard.edn'])
    await expectRefused(`history convert h.edn --to jsonl --out ${name}`, /which the command reads/, { cwd })
  for (const target of ['a.check.ts', 'a.check.ts/suite', '.', '--model-file a.check.ts'])
    await expectRefused(`check ${target} --junit part.ts`, /part\.ts, which the command reads/, { cwd })
  expect(filesIn(cwd)).toEqual(before)
})

test.each([
  '--html a --junit ./a',
  '--html linked/a --junit real/a',
  '--report a --html a/index.html',
  '--html a --out a',
  '--html a --junit a/b',
])('two options cannot share a file: %s', async (options) => {
  const cwd = projectOf({ 'real/other': '' })
  symlinkSync('real', join(cwd, 'linked'))
  const { code, stderr } = await quickly(`${BUG} ${options}`, { cwd })
  expect([code, stderr]).toEqual([254, expect.stringMatching(/expected different files for --\w+ and --\w+/)])
})

test('a command replaces empty files and its own outputs, but no output of another kind', async () => {
  const cwd = projectOf({ 'page.html': '', 'junit.xml': '' })
  const command = `${BUG} --html page.html --junit junit.xml --report out --out out ${BARE}`
  expect((await quickly(command, { cwd })).code).toBe(1)
  const names = Object.keys(filesIn(cwd))
  expect((await quickly(command, { cwd })).code).toBe(1)
  expect(Object.keys(filesIn(cwd))).toEqual(names)
  await expectRefused(`${BUG} --html junit.xml`, /is not a page that Faultline wrote/, { cwd })
  await expectRefused(`${BUG} --junit page.html`, /is not a JUnit report/, { cwd })

  const trace = names.find((name) => name.endsWith('.json'))!
  for (const format of [...exportNames, 'itf'])
    expect(await quickly(`show ${trace} --export ${format} --out export`, { cwd }), format).toMatchObject({ code: 0 })
  for (const _ of [1, 2]) expect((await quickly('show export --export itf --out again', { cwd })).code).toBe(0)
  await expectRefused(`show ${trace} --export svg --out page.html`, /is not an export/, { cwd })
})

test.each([
  ['--html', '<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>Faultline</title>\n'],
  ['--junit', '<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name="vitest tests" tests="1">\n'],
])("%s refuses another tool's file of the same format", async (flag, text) => {
  await expectRefused(`${BUG} ${flag} theirs`, /already exists/, { cwd: projectOf({ theirs: text }) })
})

test('an export replaces no document that merely contains one, and no JSON that looks like ITF', async () => {
  const cwd = projectOf({})
  await quickly(`${BUG} --out out`, { cwd })
  const show = `show ${Object.keys(filesIn(cwd))[0]} --export markdown`
  const earlier = (await quickly(show, { cwd })).stdout
  const inAscii = (await quickly(`${show} --ascii`, { cwd })).stdout
  const documents = [
    `## Postmortem\n\n${earlier}`,
    `${earlier}\nMy notes.\n`,
    `${earlier}\nMy notes.\n\n${earlier}`,
    JSON.stringify({ vars: ['x'], states: [{ x: 1 }] }, null, 1),
    JSON.stringify({ '#meta': { format: 'ITF' }, vars: [], states: [] }, null, 1),
  ]
  for (const text of documents) {
    writeFileSync(join(cwd, 'mine'), text)
    await expectRefused(`${show} --out mine`, /is not an export/, { cwd })
  }
  for (const text of [earlier, inAscii, earlier.replaceAll('\n', '\r\n')]) {
    writeFileSync(join(cwd, 'mine'), text)
    expect((await quickly(`${show} --out mine`, { cwd })).code).toBe(0)
  }
})

test('files in a folder get other names than those of the user', async () => {
  const commands = [
    `${BUG} --report out --out out ${BARE}`,
    `exhaust two-phase-commit/impatient-participant --workers 1 --no-database --html out/index.html ${BARE}`,
    'history h.jsonl --out out',
  ]
  const first = projectOf({ 'h.jsonl': staleRead(1) })
  for (const command of commands) await quickly(command, { cwd: first })
  const names = Object.keys(filesIn(first, 'out')).filter((name) => name !== 'out/index.html')
  const mine = { 'h.jsonl': staleRead(1), ...Object.fromEntries(names.map((name) => [name, staleRead(2)])) }
  const cwd = projectOf(mine)
  for (const command of commands) expect((await quickly(command, { cwd })).code, command).toBe(1)
  expect(filesIn(cwd)).toMatchObject(mine)
  expect(names.length).toBeGreaterThanOrEqual(4)
  for (const name of names) expect(existsSync(join(cwd, name.replace(/\.\w+$/, '-2$&'))), name).toBe(true)
})

test.each(['jsonl', 'edn', 'edn --pairs'])('a conversion to %s replaces only a conversion', async (to) => {
  const cwd = projectOf({ 'a.jsonl': staleRead(1), 'b.jsonl': staleRead(2) })
  const convert = (input: string, out = '') => quickly(`history convert ${input} --to ${to} ${out}`, { cwd })
  for (const input of ['a.jsonl', 'b.jsonl']) expect((await convert(input, '--out marked')).code).toBe(0)
  writeFileSync(join(cwd, 'unmarked'), (await convert('b.jsonl')).stdout)
  expect((await convert('b.jsonl', '--out unmarked')).code).toBe(0)
  const judge = async (file: string) =>
    (await quickly(`history ${file}`, { cwd })).stdout.replace(/[\d.]+ ms/, '').replaceAll(file, '')
  expect(await judge('marked')).toBe(await judge('unmarked'))
  expect((await convert('a.jsonl', '--out b.jsonl')).code).toBe(254)
  expect(readFileSync(join(cwd, 'b.jsonl'), 'utf8')).toBe(staleRead(2))
})

test('standard output may be a pipe or a log', async () => {
  const cwd = projectOf({ 'h.jsonl': staleRead(1), log: 'earlier\n' })
  const convert = 'faultline history convert h.jsonl --to edn --out /dev/stdout'
  const { stdout } = await shell(`${convert} >> log && ${convert} | cat`, { cwd })
  expect(stdout).toContain(':f :write')
  expect(filesIn(cwd).log).toBe(`earlier\n${stdout}`)
})

test('the library refuses to record over a recording before it loads the adapter', async () => {
  const history = join(projectOf({ 'h.jsonl': staleRead(1) }), 'h.jsonl')
  await expect(recordAndCheck('missing-adapter.ts', { history })).rejects.toThrow(/a recording replaces nothing/)
})

test('a report does not replace another that the same check wrote through a link', async () => {
  const cwd = projectOf({})
  symlinkSync('report.xml', join(cwd, 'page.html'))
  expect(await quickly(`${BUG} --junit report.xml --html page.html ${BARE}`, { cwd })).toMatchObject({ code: 254 })
  expect(readFileSync(join(cwd, 'report.xml'), 'utf8')).toContain('<testsuites')
})
