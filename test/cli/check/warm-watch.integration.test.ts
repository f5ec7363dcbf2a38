/** `check --watch` keeps its threads between edits, and reports what a new process would. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder, LONG } from '../run.js'
import { save, WAITING, watching } from '../watcher.js'

const CHECK = 'check model.ts --quick --workers 1 --no-database --out traces'

/** It violates its property if `limit` is 3 or more. Each thread that loads it logs its identity. */
const model = (head: string, limit = 'LIMIT'): string => `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
import { appendFileSync } from 'node:fs'
import { isMainThread, threadId } from 'node:worker_threads'
${head}
if (!isMainThread) appendFileSync('threads.log', process.pid + ' ' + threadId + '\\n')
const { next, protocol, role, setTimer } = vocabulary()
const Node = Record({ n: 0 })
const node = role({ init: () => next(Node(), setTimer('go')), timeout: { go: (state) => next(state.set('n', ${limit})) } })
const base = protocol({ name: 'watched', roles: { node }, cluster: () => ({ node: 1 }), configs: { only: {} }, workload: () => [] })
export const watched = suite(base, [always('stays below three', ({ nodes }) => nodes.node[0].n < 3)])
`

type Files = Readonly<Record<string, string>>

const lastThread = (cwd: string): string => readFileSync(join(cwd, 'threads.log'), 'utf8').trim().split('\n').at(-1)!

/**
 * Saves each edit under `--watch`, and expects the reports of new processes on the same files. Returns whether each check passed,
 * and whether each later one ran in the worker thread of the one before.
 */
async function compareWithCold(first: Files, ...edits: readonly Files[]) {
  const [warm, cold] = [folder(), folder()]
  const threads: string[] = []
  save(warm, first)
  const { stdout } = await watching(`${CHECK} --watch`, warm, async (until) => {
    for (const edit of [{}, ...edits]) {
      save(warm, edit)
      await until(WAITING)
      threads.push(lastThread(warm))
    }
  })
  const reports = []
  for (const edit of [first, ...edits]) {
    save(cold, edit)
    reports.push(await faultline(CHECK, { cwd: cold }))
  }
  expect(stdout).toBe(reports.map((report) => report.stdout).join('\n'))
  return {
    codes: reports.map(({ code }) => code),
    isWarm: threads.slice(1).map((thread, i) => thread === threads[i]),
  }
}

/** Counts the evaluations of a model that imports it, if it is not evaluated again itself. */
const COUNTER = 'const seen = new Set(); module.exports = (version) => seen.add(version).size'

test(
  'an edit of the model or an import is checked in the same thread, with new modules',
  async () => {
    const counting = (version: number) =>
      model(
        `${'\n'.repeat(version)}import { LIMIT } from './limit.js'\nimport count from 'counter'\nconst extra = count(${version}) - 1`,
        'LIMIT + extra',
      )
    const result = await compareWithCold(
      { 'model.ts': counting(1), 'limit.ts': 'export const LIMIT = 3', 'node_modules/counter/index.js': COUNTER },
      { 'limit.ts': 'export const LIMIT = 2' },
      { 'model.ts': counting(2) },
    )
    expect(result).toEqual({ codes: [1, 0, 0], isWarm: [true, true] })
  },
  LONG.testMs,
)

test(
  'a model that leaves a global behind gets new threads',
  async () => {
    const result = await compareWithCold(
      { 'model.ts': model('const LIMIT = (globalThis.limit ??= 1)') },
      { 'model.ts': model('const LIMIT = (globalThis.limit ??= 3)') },
    )
    expect(result).toEqual({ codes: [0, 1], isWarm: [false] })
  },
  LONG.testMs,
)

test.for([
  ['a variable of the environment', 'Number(process.env.LIMIT ??= N)'],
  ['a member of a built-in prototype', '(Array.prototype.limit ??= N)'],
  ['a member of Immutable', '(Record.limit ??= N)'],
])('so does one that leaves %s', { tags: ['long'], timeout: LONG.testMs }, async ([, limit]) => {
  const [first, second] = ['1', '3'].map((n) => ({ 'model.ts': model(`const LIMIT = ${limit!.replace(/\bN\b/, n)}`) }))
  expect(await compareWithCold(first!, second!)).toEqual({ codes: [0, 1], isWarm: [false] })
})

test.for(['commonjs', 'module'])(
  'in a package of type %s, JSON, scripts, secrets and source lines are read again',
  { tags: ['long'], timeout: LONG.testMs },
  async (type) => {
    const head = (token: string) =>
      `import limits from './limits.json'\nimport { extra } from './extra.cjs'\nconst mail = { password: 's3cr3t-${token}' }`
    const limit = "mail.password === '' ? 0 : limits.most + extra"
    const result = await compareWithCold(
      {
        'package.json': JSON.stringify({ type }),
        'model.ts': model(head('first'), limit),
        'limits.json': '{ "most": 3 }',
        'extra.cjs': "exports.extra = require('./inner.cjs')",
        'inner.cjs': 'module.exports = 0',
      },
      { 'limits.json': '{ "most": 1 }' },
      { 'inner.cjs': 'module.exports = 2' },
      { 'model.ts': model(`\n\n${head('second')}`, limit) },
    )
    expect(result).toEqual({ codes: [1, 0, 1, 1], isWarm: [true, true, true] })
  },
)

test('the process is replaced after an error, and after a change in a package', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const version = (n: number, limit = 'LIMIT') => ({ 'model.ts': model(`import LIMIT from 'limit' // ${n}`, limit) })
  const manifest = (main: string) => ({ 'node_modules/limit/package.json': JSON.stringify({ main }) })
  const entries = { 'node_modules/limit/a.js': 'module.exports = 1', 'node_modules/limit/b.js': 'module.exports = 3' }
  const result = await compareWithCold(
    { ...entries, ...manifest('a.js'), ...version(1) },
    { ...manifest('b.js'), ...version(2) },
    version(3, 'Math.random()'),
    version(4),
  )
  expect(result).toEqual({ codes: [0, 1, 254, 1], isWarm: [false, true, false] })
})

test('a hanging check is replaced, and one that leaves too much memory in use', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const cwd = folder()
  save(cwd, { 'model.ts': model("const hang = () => { console.log('hanging'); for (;;); }", 'hang()') })
  await watching(`${CHECK} --watch --verbose`, cwd, async (until) => {
    await until('hanging')
    const hung = lastThread(cwd)
    save(cwd, { 'model.ts': model('export const ballast = isMainThread && Buffer.alloc(2 ** 30, 1)', '1') })
    expect(await until(WAITING)).toMatch(/Passed[\s\S]*replacing the process: .*too much/)
    expect(lastThread(cwd).split(' ')[0]).not.toBe(hung.split(' ')[0])
  })
})
