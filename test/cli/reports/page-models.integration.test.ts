/**
 * Models embedded in pages run without Node and behave like the original. A page without its model says why.
 * @module-tag long
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createContext, Script } from 'node:vm'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { settingOfTrace, stepperOf } from '../../../explore/analyses/stepper/index.js'
import { actorSpecs, catalogue } from '../../../properties/index.js'
import { parseTrace } from '../../../traces/index.js'
import type { Stepper } from '../../../traces/report/index.js'
import { faultline, folder, quickly } from '../run.js'

const CHECK = '--runs 200 --workers 1 --states 0 --no-database --out traces --json'

/** Finds a counterexample of a target and writes its page. */
async function pageOfTarget(target: string, cwd = folder(), runner = quickly) {
  const checked = await runner(`check ${target} ${CHECK}`, { cwd })
  expect(checked.code, checked.stderr).toBe(1)
  const { targets } = JSON.parse(checked.stdout) as { targets: { counterexample: { trace: string } }[] }
  const file = targets[0]!.counterexample.trace
  const shown = await runner(['show', file, '--html', 'page.html'], { cwd })
  expect(shown.code, shown.stderr).toBe(0)
  return {
    cwd,
    file,
    html: readFileSync(join(cwd, 'page.html'), 'utf8'),
    trace: parseTrace(readFileSync(join(cwd, file), 'utf8'), file),
  }
}

function unpacked(html: string, id: string): string | undefined {
  const text = new RegExp(`<script type="text/plain" id="${id}">([^<]*)</script>`).exec(html)?.[1]
  return text === undefined ? undefined : gunzipSync(Buffer.from(text, 'base64')).toString('utf8')
}

const missingIn = (html: string): readonly string[] => {
  const plain = /<script type="application\/json" id="report">(.*?)<\/script>/.exec(html)?.[1]
  return (JSON.parse(plain ?? unpacked(html, 'report-gzip')!) as { missing: string[] }).missing
}

/** Loads the page's model in a context whose only host globals are the text codecs. */
function stepperIn(html: string): Stepper {
  const world = createContext({ TextDecoder, TextEncoder })
  new Script(unpacked(html, 'model-gzip')!).runInContext(world)
  const begin = JSON.stringify(JSON.parse(unpacked(html, 'begin-gzip')!))
  return new Script(`faultlineModel(${begin})`).runInContext(world) as Stepper
}

const plain = (value: unknown): unknown => JSON.parse(JSON.stringify(value))

test.each(['two-phase-commit/impatient-participant', 'raft/leader-votes'])(
  'the model in the page of %s runs without host APIs, and behaves like the original',
  async (target) => {
    const { html, trace } = await pageOfTarget(target)
    expect(missingIn(html)).toEqual([])
    const embedded = stepperIn(html)
    const suite = catalogue.find(({ protocol }) => protocol.name === trace.protocol)!
    const [setting, path] = [settingOfTrace(suite, trace), trace.steps.map(({ event }) => event)]
    const original = stepperOf(suite, { setting, path })
    expect(plain(await embedded.offer())).toEqual(plain(await original.offer()))
    expect(plain(await embedded.tell(setting, path))).toEqual(plain(await original.tell(setting, path)))
    expect(plain(await embedded.outcomes(setting, path, 2))).toEqual(plain(await original.outcomes(setting, path, 2)))
    const goal = { type: 'steps', count: 10 } as const
    expect(plain(await embedded.run(setting, path, goal, 1))).toEqual(plain(await original.run(setting, path, goal, 1)))
    // The portable digest must equal Node's.
    const text = await embedded.trace(setting, path)
    expect(parseTrace(text, 'page').fingerprint).toBe(trace.fingerprint)
  },
)

test('the policy of a page names the digests of its scripts and of its model, and allows no connection', async () => {
  const { html } = await pageOfTarget('two-phase-commit/impatient-participant')
  const policy = /http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(html)![1]!
  const { createHash } = await import('node:crypto')
  const digest = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`
  const scripts = [...html.matchAll(/<script>([\s\S]*?)<\/script>/g)].map(([, text]) => digest(text!))
  expect(scripts).toHaveLength(1)
  const allowed = /script-src ([^;]*)/.exec(policy)![1]!.split(' ')
  expect(allowed).toEqual([...scripts, ...['page-gzip', 'model-gzip'].map((id) => digest(unpacked(html, id)!))])
  expect(policy).toContain("default-src 'none'")
  expect(policy).not.toContain('connect-src')
})

test('every suite has a prebuilt bundle for pages', () => {
  const parts = JSON.parse(readFileSync(join(import.meta.dirname, '../../../dist/parts/suites.json'), 'utf8'))
  expect(Object.keys(parts).sort()).toEqual([...catalogue, ...actorSpecs].map(({ protocol }) => protocol.name).sort())
})

const MODEL = (before: string, inHandler = '') => `
${before}
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
interface Shape {
  role: 'node'
  message: { type: 'ping' }
  operation: { f: 'go' }
  config: { size: number }
}
const { role, next, send, complete, protocol } = vocabulary<Shape>()
const State = Record({ pings: 0 })
const node = role({
  init: () => State(),
  invoke: { go: (state, { id }) => next(state, send('node', { type: 'ping' }), complete(id)) },
  receive: { ping: (state) => { ${inHandler}; return next(state.set('pings', state.pings + 1)) } },
})
const counting = protocol({
  name: 'counting',
  roles: { node },
  configs: { one: { size: 1 } },
  cluster: () => ({ node: 1 }),
  workload: () => [[{ f: 'go' }]],
})
export const countingSuite = suite(counting, [always('no ping arrives', ({ nodes }) => nodes.node[0]!.pings === 0)])
`

async function ownPage(text: string, cwd = folder(), runner = quickly) {
  writeFileSync(join(cwd, 'model.ts'), text)
  return pageOfTarget('model.ts', cwd, runner)
}

test("a user's model is embedded without an installed faultline, with the same bytes in any folder", async () => {
  const [first, second] = [await ownPage(MODEL('')), await ownPage(MODEL(''))]
  expect(missingIn(first.html)).toEqual([])
  expect(second.html).toBe(first.html)
  expect(first.html).not.toContain(first.cwd)
  expect(unpacked(first.html, 'model-gzip')).not.toContain(first.cwd)
  const { setting, path } = JSON.parse(unpacked(first.html, 'begin-gzip')!)
  const told = await stepperIn(first.html).tell(setting, path)
  expect(plain(told.violated)).toEqual([{ property: 'no ping arrives', step: path.length }])
})

test.each([
  [
    "import { readFileSync } from 'node:fs'; export const read = readFileSync",
    '',
    /model\.ts:2: it imports node:fs, which a browser does not have\.$/,
  ],
  ["import './missing-in-browsers.js'", '', /missing-in-browsers/],
  ['export const later = await Promise.resolve(1)', '', /model\.ts:2: Top-level await/],
  ['', 'if (process.pid === 0) throw new Error()', /it does not run without Node: .*process is not defined\.$/],
])('a model with %s%s is left out of its page, which says why', async (before, inHandler, words) => {
  const cwd = folder()
  writeFileSync(join(cwd, 'missing-in-browsers.ts'), "import 'node:os'\n")
  // A top-level await must run in a process of its own.
  const { html } = await ownPage(MODEL(before, inHandler), cwd, before.includes('await') ? faultline : quickly)
  expect(unpacked(html, 'model-gzip')).toBeUndefined()
  expect(missingIn(html)).toEqual([
    expect.stringMatching(/^No other steps can be taken in this page, since the model is not in it: /),
  ])
  expect(missingIn(html)[0]).toMatch(words)
})

test('the pages of a named target embed its model', async () => {
  const cwd = folder()
  await quickly(`check two-phase-commit/impatient-participant ${CHECK} --report pages`, { cwd })
  const { readdirSync } = await import('node:fs')
  const names = readdirSync(join(cwd, 'pages')).filter((name) => name !== 'index.html')
  expect(names.length).toBeGreaterThan(0)
  for (const name of names) {
    const html = readFileSync(join(cwd, 'pages', name), 'utf8')
    expect(missingIn(html)).toEqual([])
    const { setting, path } = JSON.parse(unpacked(html, 'begin-gzip')!)
    expect((await stepperIn(html).tell(setting, path)).skipped).toHaveLength(0)
  }
})
