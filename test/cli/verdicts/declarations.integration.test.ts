/** What a model file declares is checked, or named in a warning. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { projectWith } from '../check-projects.js'
import { faultline, quickly } from '../run.js'

const PAYMENTS = `import { always, vocabulary } from 'faultline'
import { Record } from 'immutable'
export const { role, next, send, setTimer, protocol, variant } = vocabulary()
const Shop = Record({})
const Bank = Record({ charges: 0 })
const shop = role({
  init: () => next(Shop(), send('bank', { type: 'charge' }), setTimer('retry')),
  timeout: { retry: (state) => next(state, send('bank', { type: 'charge' })) },
})
const bank = role({ init: () => Bank(), receive: { charge: (state) => next(state.set('charges', 1)) } })
export const safe = protocol({ name: 'payments', roles: { shop, bank }, cluster: () => ({ shop: 1, bank: 1 }), configs: { default: {} }, workload: () => [] })
export const patch = { bank: { receive: { charge: (state) => next(state.update('charges', (n) => n + 1)) } } }
export const eager = variant(safe, 'eager', patch)
export const atMost = (n, name = 'bounded') => always(name, ({ nodes }) => nodes.bank[0].charges <= n)
export const once = atMost(1, 'once')
export const spare = atMost(2, 'spare')
`
/** One line, so that the first line of a model's own text is line 2. */
const IMPORTS = [
  "import { always, history, suite } from 'faultline'",
  "import { List, Map as ImmutableMap, Range } from 'immutable'",
  "import { atMost, eager, once, patch, safe, variant } from './pay.js'",
].join('; ')
const BASE = 'export const base = suite(safe, [once])'

type Files = Readonly<Record<string, string>>

function project(text: string, files: Files = {}): string {
  const others = Object.entries(files).map(([name, own]) => [name, `${IMPORTS}\n${own}`])
  return projectWith({ 'pay.ts': PAYMENTS, 'model.ts': `${IMPORTS}\n${text}`, ...Object.fromEntries(others) })
}

async function warningsOf(cwd: string, command = 'check model.ts'): Promise<string[]> {
  const { stdout, stderr } = await quickly(`${command} --json`, { cwd })
  expect(stderr).toBe('')
  const { warnings = [] }: { warnings?: { file: string; line: number; message: string }[] } = JSON.parse(stdout)
  return warnings.map(({ file, line, message }) => `${file}:${line}: ${message}`)
}

describe('a suite inside an export', () => {
  test.each([
    ['all.0', 'export const all = [bad]'],
    ['all.1', 'export const all = [base, bad, bad]'],
    ['all.new.0.it', 'export const all = { new: [{ it: bad }] }'],
    ['default.0', 'export default [bad]'],
    ['all.new', "export const all = new Map([['new', bad]])"],
    ['all.0', 'export const all = new Set([bad])'],
    ['all.new.0', 'export const all = ImmutableMap({ new: List([bad]) })'],
    ['all.it', 'export const all = { it: bad }; all.self = all; Object.freeze(all)'],
  ])('is checked, and is named %s: %s', async (name, text) => {
    const cwd = project(`${BASE}\nconst bad = suite(eager, [once])\n${text}`)
    const { code, stdout } = await quickly('check model.ts --json', { cwd })
    expect(code).toBe(1)
    expect(JSON.parse(stdout).targets).toHaveLength(2)
    expect(JSON.parse(stdout).warnings).toBeUndefined()
    expect((await quickly(`exhaust model.ts/${name}`, { cwd })).code).toBe(1)
  })

  test.each([
    ['an ES module', { 'package.json': '{ "type": "module" }' }],
    ['CommonJS', { 'package.json': '{}' }],
  ])('is found in a namespace of %s', async (_, files) => {
    const cwd = projectWith({
      ...files,
      'pay.ts': PAYMENTS,
      'more.ts': `${IMPORTS}\nexport const bad = suite(eager, [once])`,
      'model.ts': "export * as more from './more.js'",
    })
    expect((await faultline('check model.ts/more.bad', { cwd })).code).toBe(1)
  })

  test('is found in module.exports', async () => {
    const cwd = projectWith({
      'package.json': '{}',
      'pay.ts': PAYMENTS,
      'model.cjs': `const { suite } = require('faultline'); const { eager, once, safe } = require('./pay.ts')
const lost = suite(safe, [once])
module.exports = { all: [suite(eager, [once])] }`,
    })
    const { code, stdout } = await faultline('check model.cjs', { cwd })
    expect(code).toBe(1)
    expect(stdout).toContain('warning: model.cjs:2: the suite of payments is not exported')
  })

  test('is looked for without running getters, sequences or strict proxies', async () => {
    const cwd = project(`${BASE}
export const lazy = { get pool() { process.exit(9) } }
export const numbers = Range(0, Infinity)
export const env = new Proxy({}, { get(_, key) { throw new Error('no ' + String(key)) } })`)
    expect((await faultline('check model.ts', { cwd })).code).toBe(0)
  })

  test('works in threads, shards, pages, saved failures and other commands', async () => {
    const cwd = project(
      "export const all = { good: [suite(safe, [once])], bad: new Map([['it', suite(eager, [once])]]) }",
    )
    const trace = '.faultline/payments-eager.default.once.json'
    expect((await faultline('check model.ts --workers 2', { cwd })).code).toBe(1)
    expect((await quickly(`replay ${trace}`, { cwd })).code).toBe(1)
    expect((await quickly('check model.ts', { cwd })).stdout).toContain(`${trace} still fails`)
    expect((await quickly('list model.ts/all.bad.it', { cwd })).code).toBe(0)
    expect((await quickly('mutate model.ts/all.good.0', { cwd })).stderr).toBe('')
    expect((await quickly('exhaust model.ts', { cwd })).stderr).toContain('all.good.0, all.bad.it')
    await quickly(`show ${trace} --html page.html`, { cwd })
    expect(readFileSync(join(cwd, 'page.html'), 'utf8')).toContain('id="model-gzip"')
    for (const shard of [1, 2])
      writeFileSync(
        join(cwd, `${shard}.json`),
        (await quickly(`check model.ts --shard ${shard}/2 --json`, { cwd })).stdout,
      )
    expect((await quickly('merge 1.json 2.json', { cwd })).code).toBe(1)
  })

  test('is told apart from another with the same names by replay and by saved failures', async () => {
    const cwd = project('export const all = [9, 1].map((n) => suite(eager, [atMost(n)]))')
    expect((await quickly('check model.ts', { cwd })).code).toBe(1)
    expect((await quickly('check model.ts/all.0', { cwd })).stdout).not.toContain('no longer fails')
    expect((await quickly('replay .faultline/payments-eager.default.bounded.json', { cwd })).code).toBe(1)
  })
})

describe('a warning names', () => {
  const NOT_EXPORTED = 'the suite of payments/eager is not exported'
  test.each<[string, string, string, Files?]>([
    ['a suite without export', 'const proposal = suite(eager, [once])', `model.ts:3: ${NOT_EXPORTED}`],
    ['a suite that borrows properties', 'suite(eager, base.properties)', `model.ts:3: ${NOT_EXPORTED}`],
    [
      'suites in a local array',
      'const all = List([eager]).map((p) => suite(p, [once]))',
      `model.ts:3: ${NOT_EXPORTED}`,
    ],
    [
      'the call of a factory',
      "import { make } from './more.js'\nexport const good = make(safe)\nconst bad = make(eager)",
      `model.ts:5: ${NOT_EXPORTED}`,
      { 'more.ts': 'export const make = (p) => suite(p, [once])' },
    ],
    [
      'a suite that an imported file keeps to itself',
      "export * from './more.js'",
      `more.ts:3: ${NOT_EXPORTED}`,
      { 'more.ts': 'export const good = suite(safe, [once])\nconst bad = suite(eager, [once])' },
    ],
    ['a property', "const never = always('never', () => false)", "model.ts:3: property 'never' is in no suite"],
    ['an exported property', 'export const none = atMost(0)', "model.ts:3: property 'bounded' is in no suite"],
    [
      'a variant',
      "export const mine = variant(safe, 'mine', patch)",
      'model.ts:3: variant payments/mine is in no suite',
    ],
    ['a variant that is exported again', 'export { eager }', 'pay.ts:13: variant payments/eager is in no suite'],
    [
      'only the suite, and not its parts',
      "const s = suite(safe, [atMost(1)], { variants: [{ variant: variant(safe, 'mine', patch), caughtBy: 'bounded' }] })",
      'model.ts:3: the suite of payments is not exported',
    ],
  ])('%s', async (_, text, warning, files) => {
    expect(await warningsOf(project(`${BASE}\n${text}`, files))).toEqual([expect.stringContaining(warning)])
  })

  test.each(['check model.ts --workers 2', 'exhaust model.ts', 'check .'])(
    'it once in %s, which still passes',
    async (command) => {
      const text = `${BASE}\nconst proposal = suite(eager, [once])`
      const { code, stdout } = await quickly(command, { cwd: project(text, { 'a.check.ts': text }) })
      expect(code).toBe(0)
      expect(stdout.match(/warning: .*\.ts:3: the suite of payments\/eager is not exported/g)).toHaveLength(1)
    },
  )

  test('no unknown option of a checker, which is an error', async () => {
    const cwd = project(`${BASE}\nimport { register } from 'faultline/checkers'\nregister({ inital: 0 })`)
    const { code, stderr } = await quickly('check model.ts', { cwd })
    expect(stderr).toMatch(/register: unknown option 'inital'; did you mean initial\?.*model\.ts:4/s)
    expect(code).toBe(254)
  })

  test('it with --vary', async () => {
    const cwd = project(`${BASE}\nconst proposal = suite(eager, [once])`)
    const { stdout } = await quickly('check model.ts --vary --scenarios 2', { cwd })
    expect(stdout).toContain(`warning: model.ts:3: ${NOT_EXPORTED}`)
  })

  test('the only suite of a file, in the error', async () => {
    const { code, stderr } = await quickly('check model.ts', { cwd: project('const only = suite(eager, [once])') })
    expect(code).toBe(254)
    expect(stderr).toContain(`model.ts:2: ${NOT_EXPORTED}`)
  })
})

test.each<[string, string, Files?]>([
  ['a suite that is spread', 'const b = suite(eager, [once]); export const s = { ...b, protocol: safe }'],
  ['a suite that lends its properties', 'const b = suite(eager, [once]); export const s = suite(safe, b.properties)'],
  ['a suite that lends its protocol', 'const b = suite(safe, [once]); export const s = suite(b.protocol, [once])'],
  ['a property that is added by a spread', `${BASE}; export const s = { ...base, properties: [atMost(3)] }`],
  ['a property that is renamed', "const p = atMost(1); export const s = suite(safe, [{ ...p, name: 'other' }])"],
  [
    'a property that is made for its name',
    'export const s = suite(safe, [atMost(1)], { variants: [{ variant: eager, caughtBy: atMost(1).name }] })',
  ],
  ['a frozen suite', 'export const s = Object.freeze(suite(safe, [Object.freeze(atMost(1))]))'],
  ['a choice among properties', 'const [p] = [1, 2].map((n) => atMost(n)); export const s = suite(safe, [p])'],
  [
    'the base of a variant',
    "const a = variant(safe, 'a', patch); export const s = suite(variant(a, 'b', patch), [atMost(9)])",
  ],
  ['a suite of a helper', `import './more.js'; ${BASE}`, { 'more.ts': 'const s = suite(eager, [once]); export { s }' }],
  ['shipped models', `import 'faultline/properties'; import 'faultline/models/raft'; ${BASE}`],
  [
    'a suite that is passed to the library',
    `import { check } from 'faultline/api'; await check(suite(eager, [once]), { runs: 1 }); ${BASE}`,
  ],
])('there is no warning for %s', async (_, text, files) => {
  expect(await warningsOf(project(text, files))).toEqual([])
})

test('there is no warning for a property that another file of the project checks', async () => {
  const cwd = project('', {
    'a.check.ts': `${BASE}; export const shared = atMost(1)`,
    'b.check.ts': "import { shared } from './a.check.js'; export const b = suite(safe, [shared])",
  })
  expect(await warningsOf(cwd, 'check .')).toEqual([])
})

test('an unknown name in a model file is reported with its line', async () => {
  const cwd = project("import { isolation } from 'faultline/checkers'\nhistory('h', isolation('serialisable'))")
  const { code, stderr } = await quickly('check model.ts', { cwd })
  expect(code).toBe(254)
  expect(stderr).toMatch(/did you mean serializable\?\n.*model\.ts:3/)
})
