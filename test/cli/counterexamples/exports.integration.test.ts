/** `show --export` writes the formats of other tools, and `show` reads their traces. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseEDNString } from 'edn-data'
import { expect, test } from 'vitest'
import { exportNames } from '../../../traces/export/index.js'
import { formatTrace } from '../../../traces/index.js'
import { isItfTrace } from '../../../traces/itf/index.js'
import { formatMachineTrace, type MachineTraceFile } from '../../../traces/machine/index.js'
import { failoverLosesWrite, replayedEffect } from '../../traces/fixtures.js'
import { hostile } from '../../traces/hostile.js'
import { expectRefused, filesIn, fileWith, folder, quickly } from '../run.js'

const TRACE = formatTrace(failoverLosesWrite)

const lights: MachineTraceFile = {
  format: 'faultline-machine-trace',
  version: 1,
  machine: 'specs/lights',
  modelFile: null,
  config: { name: 'two', value: { lights: 2 } },
  property: { name: 'both are on at last', kind: 'eventually' },
  minimality: 'unshrunk',
  searched: { states: 3 },
  steps: [
    { action: null, state: { on: { $set: [] }, count: 0 } },
    { action: 'Turn', state: { on: { $set: ['a'] }, count: 1 } },
  ],
  why: ['b stays off.'],
  lasso: { start: 1 },
}

test('every format goes to standard output or a file, and its losses appear on standard error and in the export', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 't.json'), TRACE)
  for (const to of exportNames) {
    const printed = await quickly(['show', 't.json', '--export', to], { cwd })
    const written = await quickly(['show', 't.json', '--export', to, '--out', `new/t.${to}`, '--json'], { cwd })
    expect([printed.code, written.code, written.stderr], to).toEqual([0, 0, ''])
    expect(readFileSync(join(cwd, `new/t.${to}`), 'utf8')).toBe(printed.stdout)
    const { lost, ...report } = JSON.parse(written.stdout) as { lost: string[] }
    expect(report).toEqual({ in: 't.json', to, out: `new/t.${to}` })
    expect(lost.length).toBeGreaterThan(0)
    expect(printed.stderr).toBe(`t.json: as ${to}\n${lost.map((loss) => `  lost: ${loss}\n`).join('')}`)
    for (const loss of lost) expect(printed.stdout).toContain(loss)
  }
  expect(Object.keys(filesIn(cwd)).sort()).toEqual([...exportNames.map((to) => `new/t.${to}`), 't.json'].sort())
  const quiet = await quickly(['show', 't.json', '--export', 'svg', '--quiet'], { cwd })
  expect(quiet.stderr).toBe('')
})

test('--ascii preserves the content of each format', async () => {
  const file = fileWith(formatTrace(hostile), 'hostile.json')
  const texts = new Map<string, readonly [string, string]>()
  for (const to of exportNames) {
    const [plain, ascii] = [
      await quickly(['show', file, '--export', to]),
      await quickly(['show', file, '--export', to, '--ascii']),
    ]
    expect(ascii.code).toBe(0)
    expect(ascii.stdout + ascii.stderr, to).toMatch(/^[\n -~]*$/)
    texts.set(to, [plain.stdout, ascii.stdout])
  }
  const [itf, itfAscii] = texts.get('itf')!
  expect(JSON.parse(itfAscii)).toEqual(JSON.parse(itf))
  const events = (text: string) =>
    text.split('\n').flatMap((line) => (line.startsWith('{') ? [parseEDNString(line)] : []))
  const [edn, ednAscii] = texts.get('jepsen-edn')!
  expect(events(ednAscii)).toEqual(events(edn))
})

test('exported and foreign state traces are drawn with their changes', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'm.json'), formatMachineTrace(lights))
  expect(await quickly(['show', 'm.json', '--export', 'itf', '--out', 'm.itf.json'], { cwd })).toMatchObject({
    code: 0,
    stdout: '',
  })
  expect(isItfTrace(readFileSync(join(cwd, 'm.itf.json'), 'utf8'))).toBe(true)
  const [shown, json] = [await quickly('show m.itf.json', { cwd }), await quickly('show m.itf.json --json', { cwd })]
  expect(shown).toMatchObject({ code: 0, stderr: '' })
  expect(shown.stdout.split('\n').slice(2, 6)).toEqual([
    '  0  start  on {}   count 0',
    '↺ state 1 repeats forever',
    '  1  Turn   on + a; count 0→1',
    '↺ it stays in this state forever',
  ])
  expect(JSON.parse(json.stdout)).toEqual(JSON.parse(readFileSync(join(cwd, 'm.itf.json'), 'utf8')))
})

test('TLC output can be drawn, written as a page, and converted to ITF', async () => {
  const cwd = folder()
  const state = (number: number, action: string) => `State ${number}: <${action}>\n/\\ x = ${number}\n/\\ y = {a}\n\n`
  writeFileSync(
    join(cwd, 'run.out'),
    `Error: Invariant Small is violated.\n${state(1, 'Initial predicate')}${state(2, 'Inc')}`,
  )
  const [text, page, itf] = await Promise.all([
    quickly('show run.out --ascii', { cwd }),
    quickly('show run.out --html run.html', { cwd }),
    quickly('show run.out --export itf --out run.itf.json', { cwd }),
  ])
  expect([text.code, page.code, itf.code]).toEqual([0, 0, 0])
  expect(text.stdout).toMatch(
    /^TRACE OF STATES .*Invariant Small is violated.*\n-+\n {2}0 {2}start {2}x 1 {3}y \{a\}\n {2}1 {2}Inc {4}x 1->2\n/,
  )
  expect(readFileSync(join(cwd, 'run.html'), 'utf8')).toContain('Trace of states')
  expect((await quickly('show run.itf.json --ascii', { cwd })).stdout).toBe(text.stdout)
})

test('an impossible export writes nothing and suggests an alternative', async () => {
  const machine = fileWith(formatMachineTrace(lights), 'm.json')
  for (const to of exportNames.filter((name) => name !== 'itf'))
    await expectRefused(
      ['show', machine, '--export', to],
      /expected itf, the format of states, .* a machine has no nodes/,
    )
  const trace = fileWith(TRACE, 't.json')
  await expectRefused(
    ['show', trace, '--export', 'mermiad'],
    /no format 'mermiad' for --export: did you mean mermaid\?/,
  )
  await expectRefused(['show', trace, '--export', 'png'], /got png: rendering it needs a browser; write a page/)
  await expectRefused(['show', trace, '--out', 'x.svg'], /expected --export <format> with --out/)
  await expectRefused(['show', trace, '--export', 'svg', '--json'], /expected --out <file> with --json/)
  await expectRefused(['show', trace, '--export', 'svg', '--out', '/proc/x/y.svg'], /cannot write/)
  const silent = fileWith(formatTrace({ ...replayedEffect, clients: [] }), 't.json')
  await expectRefused(
    ['show', silent, '--export', 'jepsen-edn', '--out', 'x.edn'],
    /expected a trace with client operations/,
  )
  const states = fileWith('{"vars":["x"],"states":[{"x":1}]}', 's.itf.json')
  await expectRefused(
    ['show', states, '--export', 'svg'],
    /expected itf, the format of states, for .*, got svg: .* write itf, or a page/,
  )
  const broken = fileWith('{\n"vars":["x"],\n"states":[{"y":1}]}', 's.itf.json')
  await expectRefused(['show', broken], /s\.itf\.json:3:\d+: expected a value of "x", got none/)
})

test('--help describes each format and its losses', async () => {
  const { code, stdout } = await quickly('show --help')
  expect(code).toBe(0)
  for (const to of exportNames) expect(stdout).toMatch(new RegExp(`^ {2}${to} +.*\\n {14}without `, 'm'))
})
