/** No report holds a secret of the model, of its settings or of a simulated program, even in a compressed part. */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { secretsInSource } from '../../../kernel/base/secrets/index.js'
import { createLinkedProject, vitest } from '../docs-project.js'
import { faultline, folder, LONG } from '../run.js'

/** Every secret starts with this, so that one that was cut short is found too. */
const SECRET = /.{0,60}s3cr3t.{0,20}/g
const CHECK = 'check model.ts --workers 1 --no-database --runs 20 --out traces'
const FILES = '--html out/page.html --report out/pages --junit out/junit.xml --markdown out/review.md'

const unpacked = (text: string): string =>
  text.replace(/(?<=>)H4sI[^<]+/g, (part) => unpacked(gunzipSync(Buffer.from(part, 'base64')).toString()))

function project(files: Record<string, string>, cwd = folder()) {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  const pathsIn = (name: string): string[] =>
    readdirSync(join(cwd, name), { recursive: true, encoding: 'utf8' })
      .map((file) => join(cwd, name, file))
      .filter((path) => statSync(path).isFile())
  return {
    textIn: (name: string): string =>
      pathsIn(name)
        .map((path) => unpacked(readFileSync(path, 'utf8')))
        .join('\n'),
    /** Also expects the output to be free of secrets. */
    async run(command: string, code: number) {
      const line = command.replace('TRACE', () => pathsIn('traces')[0]!)
      const ended = await faultline(line, { cwd, ...LONG, env: { OUTER_TOKEN: 's3cr3t-outer' } })
      expect(ended.code, ended.stderr).toBe(code)
      expect((ended.stdout + ended.stderr).match(SECRET), command).toBeNull()
      return ended
    },
  }
}

const model = (head: string, condition = 'isOld(settings, state.count)', fields = ''): string => `
  import { always, suite, vocabulary } from 'faultline'
  import { Record } from 'immutable'
  ${head}
  const { role, next, send, protocol } = vocabulary()
  const Bank = Record({ count: 0 })
  const isOld = ({ limits }, age) => age > limits.slack
  const shop = role({ init: () => next(Bank(), send('bank', { type: 'charge', ${fields} })) })
  const bank = role({ init: () => Bank(), receive: { charge: (state) => {
    if (${condition}) return next(state) // MARK
    return next(state.set('count', 1))
  } } })
  const payments = protocol({
    name: 'payments', roles: { shop, bank }, cluster: () => ({ shop: 1, bank: 1 }), configs: { default: {} }, workload: () => [],
  })
  export const checks = suite(payments, [always('never charged', ({ nodes }) => nodes.bank[0].count === 0)])`

const importing = (settings: object): Record<string, string> => ({
  'model.ts': model("import settings from './settings.json'"),
  'settings.json': JSON.stringify({ limits: { slack: 0, unread: 7 }, ...settings }),
})

test('imported settings stay out of every output, and a condition shows the fields that it read', async () => {
  const { run, textIn } = project(importing({ db: { password: 's3cr3t-1' }, unnamed: 's3cr3t-2' }))
  expect((await run(`${CHECK} ${FILES}`, 1)).stderr).toContain('settings.json holds what looks like a secret')
  await run('show TRACE --html out/shown.html', 0)
  await run('exhaust model.ts --workers 1 --no-database --html out/space.html', 1)
  const { suspects } = JSON.parse((await run('explain TRACE --json', 0)).stdout)
  expect(suspects).toContainEqual(
    expect.objectContaining({
      condition: expect.objectContaining({ values: 'settings.limits.slack = 0, state.count = 0' }),
    }),
  )
  expect((textIn('out') + textIn('traces')).match(SECRET)).toBeNull()
  expect(textIn('out').includes('settings.json holds what looks like a secret')).toBe(true)
})

test('a secret that the model loads, tests and sends is masked, and its trace still replays', async () => {
  const head = `process.env.BANK_SECRET = ['s3', 'cr3t-', 'long'.repeat(30)].join('')
    const { BANK_SECRET: key, OUTER_TOKEN: outer } = process.env`
  const condition = `key === '' || { password: 's3cr3t-literal' }.password === key`
  const { run, textIn } = project({ 'model.ts': model(head, condition, 'key, outer') })
  expect((await run(`${CHECK} ${FILES} --verbose`, 1)).stderr).toContain('do not share or commit this file')
  await run('replay TRACE --verbose', 1)
  await run('shrink TRACE', 1)
  await run('explain TRACE --verbose', 0)
  expect(textIn('out').match(SECRET)).toBeNull()
})

test('a secret that enters the environment after the model has loaded is masked', async () => {
  const head = `const { env } = process
    const key = ['s3', 'cr3t-', 'late'].join('')
    const login = () => {
      env.LATE_TOKEN = key
      throw new Error('refused ' + key)
    }`
  const { stdout, stderr } = await project({ 'model.ts': model(head, 'login()') }).run(CHECK, 1)
  expect(stdout + stderr).toMatch(/refused \*{3}/)
})

const SERVICE = {
  'api.cjs': `const mail = { password: 's3cr3t-source' }
    require('http').createServer(async (request, response) => {
      await fetch('http://other/' + process.env.API_TOKEN, { headers: { authorization: 'Bearer s3cr3t0l1n3x7' } }) // MARK
      response.end()
      throw new Error('cannot reach ' + process.env.DATABASE_URL)
    }).listen(80)`,
  'other.cjs': `require('http').createServer((_, response) => response.end()).listen(80)`,
  'model.ts': `import { suite } from 'faultline'
    import { httpService, request, simulation } from 'faultline/simulation'
    const env = { API_TOKEN: 's3cr3t-env', DATABASE_URL: 'postgres://app:s3cr3t-url@db/app' }
    export const checks = suite(simulation({
      name: 'service',
      roles: { api: httpService({ entry: 'api.cjs', env }), other: httpService({ entry: 'other.cjs' }) },
      workload: [[request('POST /', { at: 'api', headers: { authorization: 'Bearer s3cr3t0h34d3r' } })]],
    }), [])`,
}

test('the variables, requests and source of a simulation are masked', { tags: ['long'] }, async () => {
  const { run, textIn } = project(SERVICE)
  expect((await run(`${CHECK} ${FILES} --verbose`, 1)).stdout).toMatch(/postgres:\/\/app:\*{3}\d@db/)
  await run(`${CHECK} --json`, 1)
  await run('replay TRACE --verbose', 1)
  await run('show TRACE --html out/shown.html', 0)
  await run('show TRACE --export markdown', 0)
  expect(textIn('out').match(SECRET)).toBeNull()
})

const SETTINGS = `export const settings = { password: 's3cr3t-1', secrets: { mail: 's3cr3t0m41lx2', bank: 's3cr3t0b4nkx3' } }`
const IMPORT_SETTINGS = "import { settings } from './settings.ts'"

test.each([
  ['a model', { 'model.ts': model(IMPORT_SETTINGS, 'false', 'login: [settings.password, settings.secrets.bank]') }],
  [
    'a simulated program',
    {
      'program.ts': `${IMPORT_SETTINGS}
        export const shop = ({ call }) => ({ pay: () => call('bank', 'login', settings.password, settings.secrets.bank) })
        export const bank = () => ({ login() { throw new TypeError(JSON.stringify(process.env)) } })`,
      'model.ts': `import { always, suite } from 'faultline'
        import { simulation } from 'faultline/simulation'
        const env = { DB_PASSWORD: ['s3', 'cr3t"a\\\\b'].join('') }
        export const checks = suite(
          simulation({ name: 'shop', file: 'program.ts', cluster: { shop: 1, bank: 1 }, workload: [[{ f: 'pay' }]], env }),
          [always('no reply', ({ history }) => history.every(({ type }) => type === 'invoke'))],
        )`,
    },
  ],
])(
  'the settings that %s imports are masked where they have no name, even with --no-source',
  { tags: ['long'] },
  async (_, files) => {
    const { run, textIn } = project({ ...files, 'settings.ts': SETTINGS })
    const { stdout, stderr } = await run(`${CHECK} ${FILES} --no-source --verbose`, 1)
    expect(stdout).toContain('***')
    expect(stderr).toContain('do not share or commit this file')
    // No line of real code is ranked.
    await run('explain TRACE', 'program.ts' in files ? 2 : 0)
    expect(textIn('out').match(SECRET)).toBeNull()
  },
)

test.each([
  ['a model', importing({}), ['// MARK', 'id="sources-gzip"', 'id="model-gzip"']],
  ['a simulation', SERVICE, ['// MARK', 'id="sources-gzip"']],
])('--no-source leaves the code of %s out of its pages', { tags: ['long'] }, async (_, files, parts) => {
  const { run, textIn } = project(files)
  await run(`${CHECK} --html out/page.html --report out/pages --no-source`, 1)
  await run('exhaust model.ts --workers 1 --no-database --html out/space.html --no-source', 1)
  await run('show TRACE --html out/shown.html --no-source', 0)
  await run('show TRACE --html whole/shown.html --embed-data', 0)
  const [bare, whole] = [textIn('out'), textIn('whole')]
  expect(parts.filter((part) => bare.includes(part))).toEqual([])
  expect(parts.filter((part) => whole.includes(part))).toEqual(parts)
})

const LOGIN = {
  'model.ts': model(
    IMPORT_SETTINGS,
    'settings.password === settings.secrets.mail',
    'login: [settings.password, process.env.OUTER_TOKEN, settings.password]',
  ),
  'settings.ts': SETTINGS,
}

test('masks tell values apart, with any number of workers, and show needs no loaded model', {
  tags: ['long'],
}, async () => {
  const { run } = project(LOGIN)
  const diagramWith = async (workers: number) =>
    (await run(`${CHECK.replace('workers 1', `workers ${workers}`)} --verbose`, 1)).stdout.split('again:')[0]
  const diagram = await diagramWith(1)
  expect(diagram).toMatch(/\*{3}1\W+\*{3}2\W+\*{3}1/)
  expect(await diagramWith(2)).toBe(diagram)
  expect((await run('explain TRACE', 0)).stdout).toMatch(/\*{3}1\W* === \W*\*{3}3/)
  for (const flags of ['', ' --export mermaid', ' --export itf', ' --export shiviz']) await run(`show TRACE${flags}`, 0)
})

test('failures in Vitest are masked', { tags: ['long'] }, async () => {
  const cwd = createLinkedProject()
  const imports = `import * as fc from 'fast-check'
    import { assertHolds, schedules } from 'faultline'
    import { linearizable, register } from 'faultline/checkers'
    import { historyMatchers, testSuite } from 'faultline/vitest'
    import { expect, test } from 'vitest'
    import { checks } from './model.ts'
    import { checks as other } from './other.ts'`
  const tests = `testSuite(checks, { runs: 5 })
    test('runs', () => fc.assert(fc.property(schedules(other.protocol), (run) => assertHolds(run, other.properties[0]))))
    expect.extend(historyMatchers)
    const value = { password: ['s3', 'cr3t-read'].join('') }
    const history = [{ process: 0, type: 'invoke', f: 'read' }, { process: 0, type: 'ok', f: 'read', value }]
    test('history', () => expect(history).toSatisfyChecker(linearizable(register())))`
  const files = {
    'model.ts': model(IMPORT_SETTINGS, 'false', 'login: settings.password'),
    'other.ts': model("const password = 's3cr3t-other'", 'false', 'login: password'),
  }
  project({ ...files, 'settings.ts': SETTINGS, 'model.test.ts': `${imports}\n${tests}` }, cwd)
  const { stdout, stderr } = await vitest(cwd)
  expect(stdout).toMatch(/Tests +3 failed/)
  for (const mask of ['***1', '***2', '***3']) expect(stderr).toContain(mask)
  expect((stdout + stderr).match(SECRET)).toBeNull()
})

test('the names of nodes and messages, and readable tokens, stay visible', { tags: ['long'] }, async () => {
  const source = model("const passwords = ['bank-node', 'chargeCard']", 'false', "accessToken: 'order-1-try-1'")
    .replaceAll(/\bcharge\b/g, 'chargeCard')
    .replaceAll(/\bbank(-node)?\b/g, 'centralBank')
  const { run, textIn } = project({ 'model.ts': source })
  const output = (await run(`${CHECK} ${FILES}`, 1)).stdout + (await run('show TRACE', 0)).stdout
  expect(output).toMatch(/centralBank ← shop: chargeCard.*order-1-try-1/)
  expect(output).not.toContain('***')
  expect(textIn('out').includes('id="model-gzip"')).toBe(true)
})

test('a page embeds a model that imports data only with --embed-data', { tags: ['long'] }, async () => {
  const name = 'settings.json'
  const { run, textIn } = project(importing({ customers: ['Ada Lovelace'] }))
  expect((await run(`${CHECK} ${FILES}`, 1)).stderr.match(/written without the model.*--embed-data/g)).toHaveLength(1)
  await run('show TRACE --html out/shown.html', 0)
  await run('exhaust model.ts --workers 1 --no-database --html out/space.html', 1)
  expect(textIn('out').includes('Lovelace')).toBe(false)
  expect(textIn('out').includes(`the model is not in it: it imports ${name}`)).toBe(true)
  await run('show TRACE --html asked/shown.html --embed-data', 0)
  await run(`${CHECK} --report report --embed-data`, 1)
  for (const text of [textIn('asked'), textIn('report')])
    expect([text.includes('Lovelace'), text.includes(`"dataFiles":["${name}"]`)]).toEqual([true, true])
})

test.each<[string, string, (version: number) => unknown]>([
  ['a field', 'user', (version) => ({ password: `s3cr3t-${version}` })],
  ['a key', 'db/password', (version) => `s3cr3t-${version}`],
  ['a shortened value', 'user', (version) => ({ token: `${version}${'s3cr3t'.repeat(20)}${version}` })],
  ['JSON in a string', 'user', (version) => JSON.stringify({ dsn: `app:s3cr3t-${version}@tcp(db)/app` })],
])('a history is masked, and its core still fails: %s', { tags: ['long'] }, async (_, key, valueOf) => {
  const operations = [
    { op: 'put', value: valueOf(1) },
    { op: 'put', value: valueOf(2) },
    { op: 'get', result: valueOf(1) },
  ]
  const lines = operations.map((each, i) => JSON.stringify({ client: i, key, ...each, start: 2 * i, end: 2 * i + 1 }))
  const { run, textIn } = project({ 'run.jsonl': lines.join('\n'), 'valid.jsonl': `${lines[0]}\n${lines[2]}` })
  const { stdout, stderr } = await run('history run.jsonl --workers 1 --out traces --html out/page.html', 1)
  expect(new Set(stdout.match(/\*{3}\d*/g))).toEqual(new Set(['***1', '***2']))
  expect(stderr).toContain('do not share or commit this file')
  await run('history TRACE --workers 1 --json', 1)
  await run('history valid.jsonl --workers 1 --json --html out/valid.html', 0)
  expect(textIn('out').match(SECRET)).toBeNull()
})

test('nothing in a shipped model is taken for a secret', () => {
  const root = join(import.meta.dirname, '../../../models')
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'))
  expect(files.flatMap((file) => secretsInSource(readFileSync(join(root, file), 'utf8')))).toEqual([])
})
