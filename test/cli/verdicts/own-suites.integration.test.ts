/** Expectations, stored witnesses and shrinking in the check of a user's file. */
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { filesIn, fileWith, folder, quickly, reloading } from '../run.js'

/** A node receives two messages, and a duplicate in `noisy`. */
const source = ({ options = '{}', limit = 2, step = 'state.n + 1', head = '' } = {}): string => `${head}
import { always, sometimes, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, protocol } = vocabulary()
const State = Record({ n: 0 })
const source = role({ init: () => next(State(), send('sink', { type: 'add', id: 1 }), send('sink', { type: 'add', id: 2 })) })
const sink = role({ init: () => State(), receive: { add: (state) => next(state.set('n', ${step})) } })
const configs = { calm: { duplication: 0 }, noisy: { duplication: 1 } }
const counter = protocol({
  name: 'counter', roles: { source, sink }, cluster: () => ({ source: 1, sink: 1 }), workload: () => [],
  configs, faults: (config) => config,
})
export const checks = suite(counter, [
  always('bounded', ({ nodes }) => nodes.sink[0].n <= ${limit}, ${options}),
  sometimes('counts two', ({ nodes }) => nodes.sink[0].n === 2),
])
`

function project(given: Parameters<typeof source>[0], cwd = folder()): string {
  writeFileSync(join(cwd, 'model.ts'), source(given))
  return cwd
}

const expecting = (config: string, type: string): string =>
  `{ expectation: { ${config}: { type: '${type}', because: 'twice' } } }`
const CHECK = 'check model.ts --expected --quick'

describe('expectation', () => {
  test.each([
    [expecting('noisy', 'violated'), 2, 0],
    [expecting('noisy', 'violated'), 3, 1],
    [expecting('noisy', 'may-be-violated'), 2, 0],
    [expecting('noisy', 'may-be-violated'), 3, 0],
    [expecting('calm', 'may-be-violated'), 2, 1],
    ['{ expectation: () => undefined }', 2, 1],
    ['{ refuted: () => null }', 2, 1],
    [expecting('noisy', 'maybe'), 2, 254],
    [expecting('nosy', 'violated'), 2, 254],
    ['{ expectation: () => null }', 2, 254],
  ])('%s with the limit %i exits with %i', async (options, limit, code) => {
    expect(await quickly(CHECK, { cwd: project({ options, limit }) })).toMatchObject({ code })
  })

  test.each([
    [expecting('noisy', 'may-be-violated'), 2, null, 'Unknown: counter (noisy)'],
    ['{ refuted: () => null }', 2, null, 'Unknown: counter (noisy)'],
  ])('an unknown verdict with %s exits with %i', async (options, code, asExpected, text) => {
    const vacuous = `always('vacuous', ({ nodes }) => nodes.source[0].n === 0, ${options}`
    const cwd = project({ options: `{}), ${vacuous}`, limit: 3 })
    expect(await quickly(`${CHECK} --config noisy`, { cwd })).toMatchObject({
      code,
      stdout: expect.stringContaining(text),
    })
    const { stdout } = await quickly('exhaust model.ts --config noisy --workers 1 --json', { cwd })
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'unknown', asExpected })
  })

  test('a property that may be violated is listed as such, and its violation is a known one', async () => {
    const cwd = project({ options: expecting('noisy', 'may-be-violated') })
    const { configs } = JSON.parse((await quickly('list model.ts --json', { cwd })).stdout).protocols[0]
    expect(configs).toMatchObject([{ expected: { bounded: 'holds' } }, { expected: { bounded: 'may-be-violated' } }])
    expect((await quickly(CHECK, { cwd })).stdout).toContain('Passed, with 1 expected violation')
  })
})

test('a stored witness counts only while the model and the budgets confirm it', async () => {
  const options = expecting('noisy', 'violated')
  const cwd = project({ options })
  const check = (flags = '') => reloading(`${CHECK} --config noisy --workers 1 ${flags}`, { cwd })
  expect((await check()).stdout).not.toContain('stored run')
  expect((await check()).stdout).toMatch(/violated in a stored run, expected.*reached\n/s)
  expect((await check('--faults {"duplication":0}')).code).toBe(1)
  project({ options, step: '1' }, cwd)
  const mended = await check()
  expect([mended.code, mended.stdout.includes('stored run')]).toEqual([1, false])

  project({ options }, cwd)
  const [file] = Object.keys(filesIn(cwd, '.faultline'))
  writeFileSync(join(cwd, file!), '{"version":1,"witnesses":[["bounded",{"events":[null]}]]}')
  expect(await check()).toMatchObject({ code: 0, stderr: '' })
})

test('a stored run is judged against the properties that must hold', async () => {
  const cwd = project({ options: expecting('noisy', 'violated') })
  const check = (flags = '') => reloading(`${CHECK} --config noisy --workers 1${flags}`, { cwd })
  await check()
  project({ options: `${expecting('noisy', 'violated')}), always('added', ({ nodes }) => nodes.sink[0].n < 3` }, cwd)
  expect((await check(' --depth 2 --quiet')).stdout).toMatch(/✗ added +always +violated in 4 steps \(in a stored run\)/)
})

test.each([
  expecting('noisy', 'violated'),
  expecting('noisy', 'may-be-violated'),
  "{ refuted: { noisy: 'known' } }",
  '{ refuted: () => null }',
])('an exception in a property is a failure, in spite of %s', async (options) => {
  const ended = await quickly(CHECK, { cwd: project({ options, limit: '2 || nodes.sink[1].n' as never }) })
  expect(ended).toMatchObject({ code: 1, stdout: expect.stringContaining('the property threw') })
})

test('the saved failure of a property that throws is kept, although a violation is permitted', async () => {
  const cwd = project({ options: expecting('noisy', 'may-be-violated'), limit: '2 || nodes.sink[1].n' as never })
  await quickly(`${CHECK} --workers 1`, { cwd })
  const again = await quickly(`${CHECK} --workers 1 --json`, { cwd })
  expect(again.code).toBe(1)
  expect(again.stdout).toMatch(/"status": ?"fails"/)
})

test('a failure without a restart is kept by a check with one', async () => {
  const cwd = folder()
  const property = 'every participant that voted yes learns the decision'
  const command = [...'check two-phase-commit --runs 200 --guided 0 --workers 1 --property'.split(' '), property]
  expect((await quickly([...command, '--faults', '{"restart":0}'], { cwd })).code).toBe(1)
  expect((await quickly(command, { cwd })).stdout).toContain('it was found with fewer restarts')
})

test('assertions are searched although every property is decided', async () => {
  const model = `import { assert, sometimes, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, setTimer, protocol, choose } = vocabulary()
const State = Record({ n: 0 })
const tick = (state) => {
  assert(state.n < 30, 'too far')
  return choose({ stop: next(state), go: next(state.set('n', state.n + 1), setTimer('tick')) })
}
const walker = role({ init: () => next(State(), setTimer('tick')), timeout: { tick } })
const walk = protocol({ name: 'walk', roles: { walker }, cluster: () => ({ walker: 1 }), configs: { one: {} }, workload: () => [] })
export const checks = suite(walk, [sometimes('starts', ({ nodes }) => nodes.walker[0].n === 1)])`
  const ended = await quickly(`check ${fileWith(model, 'walk.ts')}`)
  expect(ended).toMatchObject({ code: 1, stdout: expect.stringContaining('VIOLATED: assertions hold') })
})

test.each([
  ['expectation', expecting('noisy', 'violated')],
  ['refuted', "{ refuted: { noisy: 'known' } }"],
])('a planted bug that a known violation catches is refused, with %s', async (_, options) => {
  const bug =
    "{ variant: vocabulary().variant(counter, 'same', { sink: { durable: ['n'] } }), caughtBy: 'bounded', config: 'noisy' }"
  const file = fileWith(source({ options }).replace(/\]\)\n$/, `], { variants: [${bug}] })`), 'model.ts')
  const ended = await quickly(`check ${file} --expected --quick`)
  expect(ended.stdout + ended.stderr).toContain("'bounded' cannot show the planted bug same")
  expect(ended.code).toBe(254)
})

test.each([
  ['check', "{ only: ['noisy'] }", ['--expected'], 2, 'does not apply in this configuration'],
  ['check', "{ only: ['noisy'] }", [], 0, 'does not apply in this configuration'],
  ['exhaust', "{ only: ['noisy'] }", [], 0, 'does not apply in this configuration'],
  ['check', '{}', ['--expected', '--property', 'counts two'], 2, 'was left out of this check'],
  ['check', '{}', ['--expected'], 0, undefined],
])('%s says if the catcher of a planted bug is unchecked: %s %j', async (command, options, flags, code, reason) => {
  const changes = "{ sink: { receive: { add: (state) => next(state.set('n', state.n + 2)) } } }"
  const bug = `{ variant: vocabulary().variant(counter, 'doubles', ${changes}), caughtBy: 'bounded' }`
  const file = fileWith(source({ options }).replace(/\]\)\n$/, `], { variants: [${bug}] })`), 'model.ts')
  const ended = await quickly([command, `${file}/doubles`, ...flags])
  expect(/'bounded', which should catch the planted bug, (.*)\./.exec(ended.stdout)?.[1]).toBe(reason)
  expect(ended.stdout).not.toContain('was not found')
  expect(ended.code).toBe(code)
})

test.each([
  ['story', ['check', '--vary'], 254, "got the script 'story'; check it without --vary"],
  ['bounded', ['check', '--vary', '--property', 'story'], 254, "got the script 'story'"],
  ['assertions hold', ['exhaust', '--property', 'bounded'], 0, 'Passed'],
])('a planted bug that %s should catch, with %j', async (caughtBy, words, code, text) => {
  const bug = `{ variant: vocabulary().variant(counter, 'same', { sink: { durable: ['n'] } }), caughtBy: '${caughtBy}' }`
  const story = "script('story', [{ until: ({ nodes }) => nodes.sink[0].n === 1 }])"
  const model = source({ head: "import { script } from 'faultline'" }).replace(
    /\]\)\n$/,
    `${story}], { variants: [${bug}] })`,
  )
  const ended = await quickly([...words, `${fileWith(model, 'model.ts')}/same`])
  expect(ended.stdout + ended.stderr).toContain(text)
  expect(ended.stdout).not.toContain('was left out')
  expect(ended.code).toBe(code)
})

test('the assertions of a machine without an invariant are searched', async () => {
  const model = `import { assert, sometimes } from 'faultline'
import { oneOf, range, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
const { machine } = variables(() => ({ n: oneOf(...range(0, 40)) }))
const Up = ({ n }) => (assert(n < 35, 'too high'), { n: n + 1 })
const walk = machine({ name: 'walk', configs: { only: {} }, init: () => ({ n: 0 }), actions: () => ({ Up, Reset: () => ({ n: 0 }) }) })
export const checks = machineSuite(walk, [sometimes('starts', ({ n }) => n === 1)])`
  const ended = await quickly(`check ${fileWith(model, 'walk.ts')} --depth 10`)
  expect(ended).toMatchObject({ code: 1, stdout: expect.stringContaining('VIOLATED: assertions hold') })
})

test('a planted bug that only an exception catches is refused', async () => {
  const patch = "{ sink: { receive: { add: (state) => next(state.set('n', 9)) } } }"
  const bug = `{ variant: vocabulary().variant(counter, 'high', ${patch}), caughtBy: 'bounded' }`
  const text = source({ limit: '3 || nodes.sink[1].n' as never }).replace(/\]\)\n$/, `], { variants: [${bug}] })`)
  const { stderr, code } = await quickly(`check ${fileWith(text, 'model.ts')} --expected --quick`)
  expect(stderr).toContain("'bounded' catches the planted bug counter/high only by an exception")
  expect(code).toBe(254)
})

test('a known violation gets a trace only if one is asked for', async () => {
  const cwd = project({ options: expecting('noisy', 'violated') })
  await quickly(CHECK, { cwd })
  expect(filesIn(cwd, 'faultline-traces')).toEqual({})
  await quickly(`${CHECK} --out all`, { cwd })
  expect(readdirSync(join(cwd, 'all'))).toHaveLength(1)
})

test('a property is shrunk once, in the same configuration on any number of workers', async () => {
  // Because a flag asks for work, the first violation does not end the suite.
  const check = (flags: string) => quickly(`${CHECK} --runs 2000 --quiet ${flags}`, { cwd: project({ limit: 1 }) })
  const { stdout } = await check('--workers 1')
  expect(stdout).toMatch(/calm +violated: 'bounded' \(2 steps\)\n.*also violated in noisy/)
  expect((await check('--workers 2')).stdout).toBe(stdout)
  const countTraces = async (flags: string) => {
    const cwd = project({ limit: 1 })
    await quickly(`${CHECK} --runs 2000 ${flags}`, { cwd })
    return Object.keys(filesIn(cwd)).filter((name) => name.endsWith('.bounded.json')).length
  }
  expect([await countTraces('--no-database'), await countTraces('--no-database --out all')]).toEqual([1, 2])
})

describe('lines that never ran', () => {
  const step = 'state.n > 9 ? 0 : state.n + 1'
  const reportOf = async (cwd: string, flags = '') =>
    (await quickly(`check model.ts --config calm ${flags}`, { cwd })).stdout

  test.each([
    ["const __dirname = import.meta.dirname.trim(), module = import.meta.resolve('./a.js')", step, 7],
    [`namespace Rules { export const add = (state) => ${step} }`, 'Rules.add(state)', 1],
  ])('are found after %s', async (head, step, line) => {
    expect(await reportOf(project({ head, step }))).toContain(`Never ran: part of model.ts:${line}\n`)
  })

  test('are found with a package that only `import` resolves', async () => {
    const cwd = project({ head: "import { one } from 'only-import'", step: `${step} * one` })
    const home = join(cwd, 'node_modules/only-import')
    mkdirSync(home, { recursive: true })
    writeFileSync(join(home, 'package.json'), '{"type":"module","exports":{"import":"./one.js"}}')
    writeFileSync(join(home, 'one.js'), 'export const one = 1')
    expect(await reportOf(cwd)).toContain('Never ran: part of model.ts:7\n')
  })

  test('are found with a default import between .mjs files', async () => {
    const cwd = project({ head: "import { add } from './outer.mjs'", step: 'add(state)' })
    writeFileSync(join(cwd, 'outer.mjs'), "import inner from './inner.mjs'\nexport const add = inner")
    writeFileSync(join(cwd, 'inner.mjs'), `export default (state) => ${step}`)
    expect(await reportOf(cwd)).toContain('Never ran: part of inner.mjs:1\n')
  })

  test('are the same with --bail, and left out by --quick', async () => {
    expect(await reportOf(project({ step }), '--bail')).toContain('Never ran: part of model.ts:7\n')
    expect(await reportOf(project({ step }), '--quick')).not.toMatch(/Never ran|Not measured/)
  })

  test('are said to be unmeasured if the model cannot be instrumented', async () => {
    expect(await reportOf(project({ head: 'await 0', step }))).toContain('Not measured: which lines never ran')
  })
})

test.each([
  ['settles', 2, 'Unknown'],
  ['bounded', 1, 'lacks a violation'],
])('--vary fails a planted bug that %s should catch only if it checks that property', async (caughtBy, code, text) => {
  const bug = `{ variant: vocabulary().variant(counter, 'same', { sink: { durable: ['n'] } }), caughtBy: '${caughtBy}' }`
  const settles = "eventually('settles', ({ nodes }) => nodes.sink[0].n >= 2)"
  const model = source({ head: "import { eventually } from 'faultline'", limit: 9 }).replace(
    /\]\)\n$/,
    `${settles}], { variants: [${bug}] })`,
  )
  const flags = '--vary --expected --quick --property bounded --property settles'
  const ended = await quickly(`check ${fileWith(model, 'model.ts')}/same ${flags}`)
  expect(ended.stdout).toContain(text)
  expect(ended.code).toBe(code)
})
