/** The playground with models that are wrong, endless or too large, and its links, isolation, size and layout. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { folder, quickly } from '../cli/run.js'
import { opened } from '../viewer/browser.js'
import { violations } from '../viewer/violations.js'
import { modelLink, press, replaceModel, resultOf, untilReady } from './playground.js'
import { builtSite, serveSite } from './serve.js'

beforeAll(async () => void (await builtSite()), 900_000)

const modelWith = ({
  top = '',
  step = '',
  result = 'next(after)',
  holds = 'desk.tickets < 9',
  name = 'few',
}) => `// desk.ts
import { always, suite, vocabulary } from 'faultline'
import { List, Record } from 'immutable'
${top}
const { role, next, send, protocol } = vocabulary<{ role: 'desk'; message: { type: 'book' } }>()
const Desk = Record({ tickets: 0, log: List<string>() })
const desk = role({
  init: () => next(Desk(), send('desk', { type: 'book' })),
  receive: {
    book: (state: ReturnType<typeof Desk>) => {
      const after: typeof state = state.set('tickets', state.tickets + 1).set('log', List([${JSON.stringify(name)}]));
      ${step}
      return ${result}
    },
  },
})
const booking = protocol({
  name: 'booking', roles: { desk }, cluster: () => ({ desk: 1 }), configs: { small: { seats: 1 } }, workload: () => [],
  faults: { duplication: 1 },
})
export const checks = suite(booking, [
  always(${JSON.stringify(name)}, ({ config, nodes: { desk: [desk] } }) => ${holds}),
])
`
const CORRECT = modelWith({})
const VIOLATED = modelWith({ holds: 'desk.tickets < 2' })

const machineWith = (holds: string) => `// tank.ts
import { oneOf, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
const { machine } = variables(() => ({ level: oneOf(0, 1, 2) }))
const tank = machine({
  name: 'tank', configs: { one: {} }, init: () => ({ level: 0 }),
  actions: () => ({ Fill: (s) => s.level < 2 && { level: s.level + 1 } }),
})
export const checks = machineSuite(tank, [always('low', (s) => ${holds})])
`

async function open(source: string | ((site: string) => string), options: Parameters<typeof opened>[1] = {}) {
  const site = await serveSite('/a/')
  onTestFinished(site.close)
  const link = modelLink(site.url, typeof source === 'string' ? source : source(site.url))
  const { page, complaints } = await opened(link, options)
  await untilReady(page)
  return { page, complaints, site }
}

const lineOf = (source: string, text: string): number => source.slice(0, source.lastIndexOf(text)).split('\n').length

test('a suite in an array is checked, and one that is not exported is named', async () => {
  const source = `${VIOLATED.replace('export const checks', 'const checks')}export const all = [checks]
const forgotten = suite(booking, checks.properties)
`
  const { page } = await open(source)
  const { report } = await press(page, 'Check')
  expect(report).toContain('VIOLATED')
  expect(report).toContain(`desk.ts:${lineOf(source, 'forgotten')}: the suite of booking is not exported`)
})

test.each([
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
])('at $width pixels, it opens with a result, and shows the violating step of a longer run', async (viewport) => {
  const site = await serveSite('/a/')
  onTestFinished(site.close)
  const { page } = await opened(`${site.url}playground/index.html`, { viewport })
  const expectLastStepShown = async (steps: number) => {
    const viewer = page.frameLocator('#diagram iframe')
    await viewer.getByText(`step ${steps} of ${steps}`).waitFor({ timeout: 120_000 })
    const row = viewer.locator('.row', { hasText: 'violated here' })
    const [box, scroller] = [(await row.boundingBox())!, (await viewer.locator('.run .scroller').boundingBox())!]
    expect(box.y).toBeGreaterThan(scroller.y)
    expect(box.y + box.height).toBeLessThanOrEqual(Math.min(viewport.height, scroller.y + scroller.height))
  }
  expect(await resultOf(page)).toMatchObject({ status: 'failed', headline: expect.stringContaining('charged at most') })
  await expectLastStepShown(3)
  await page.getByRole('button', { name: /report/i }).click()
  await page.getByLabel('Open an example').selectOption('Quorums')
  await expectLastStepShown(8)
})

describe('a mistake', { tags: ['long'] }, () => {
  test.each([
    ['= =', 'Unexpected token', modelWith({ step: 'const seats: number = = 1' })],
    ['const after', "'after' has already been declared", modelWith({ step: 'const after = 1' })],
    ['nothing', 'nothing is not defined', modelWith({ top: 'const seats: number = nothing' })],
    ['alwys,', 'did you mean always?', CORRECT.replace('always,', 'alwys,').replace('always(', 'alwys(')],
    ['nowhere', "no export 'nowhere'", modelWith({ top: "import { nowhere } from 'faultline'; () => nowhere" })],
    ['open', 'Unterminated string', modelWith({ top: "const text = 'open" })],
    ['twice', 'already been declared', modelWith({ top: 'function twice() {}\nfunction twice() {}' })],
    ['checks', 'Duplicate export', modelWith({ top: 'const first = 1; export { first as checks }' })],
    ['namespace', 'cannot compile', modelWith({ top: 'class Limit {}\nnamespace Limit { export const most = 1 }' })],
    ['as number', 'faithfully', modelWith({ top: 'export const half = 3 - 1 as number / 2' })],
    ['Final', 'not a literal', modelWith({ top: "enum Status { Paid = 'paid' }\nenum Final { Paid = Status.Paid }" })],
    ['node:fs', "no module 'node:fs'", modelWith({ top: "import fs from 'node:fs'; fs" })],
  ])('that prevents loading is marked at its line: %s', async (text, message, source) => {
    const { page } = await open(source)
    const { status, report } = await press(page, 'Check')
    expect([status, report]).toEqual(['error', expect.stringContaining(message)])
    expect(report).toContain(`desk.ts:${lineOf(source, text)}:`)
    expect(await page.locator('.cm-line:has(.cm-lintRange-error)').textContent()).toContain(text)
  })

  test.each([
    ['tikets', modelWith({ holds: '!(desk.tikets > 1)' })],
    ['seets', modelWith({ holds: '!(desk.tickets > config.seets)' })],
    ['tikets', modelWith({ result: "next(after.set('tikets', 1))" })],
    ['send(', modelWith({ step: "if (state.tickets > 0) send('desk', { type: 'book' })" })],
    ['random()', modelWith({ top: 'const { random } = Math', step: 'random()' })],
    ['.size', modelWith({ holds: '!(desk.log.toSeq().filter((entry) => entry !== "").size > 0)' })],
    ['levle', machineWith('!(s.levle > 1)')],
  ])('gets the error of the command line: %s (%#)', async (text, source) => {
    const [cwd, file] = [folder(), /\w+\.ts/.exec(source)![0]]
    writeFileSync(join(cwd, file), source)
    const expected = await quickly(['exhaust', file, '--no-database'], { cwd })
    const { page } = await open(source)
    const { status, report } = await press(page, 'Prove')
    expect([status, expected.code]).toEqual(['error', 254])
    expect(report).toBe(expected.stderr)
    expect(await page.locator('.cm-line:has(.cm-lintRange-error)').textContent()).toContain(text)
    expect((await press(page, 'Check')).status).toBe('error')
  })

  test.each([
    ['TypeError', 'state.log.first()!.length'],
    ['ReferenceError', "if (self === 'desk1') return next(state)"],
    ['too many', "throw new Error('too many')"],
  ])('that throws in a step is a counterexample: %s', async (text, step) => {
    const source = modelWith({ step })
    const { page } = await open(source)
    for (const button of ['Check', 'Prove'] as const) {
      const { status, report } = await press(page, button)
      expect(status, report).toBe('failed')
      expect(report).toContain('VIOLATED: no exceptions')
      expect(report).toContain(text)
      expect(report).toContain(`desk.ts:${lineOf(source, step)}`)
    }
  })

  test.each([
    ['seets', modelWith({ holds: '!(desk.tickets > config\n.seets)' })],
    ['send(', modelWith({ step: "if (state.tickets > 0) send('desk', { type: 'book' })" })],
    ['levle', machineWith('[s].every(({ level, levle }) => !(levle > s?.["level"] + [0][0, 0]))')],
  ])('is found in the rewritten code that Firefox runs: %s', async (text, source) => {
    const { page } = await open(source)
    // The first probe of the stack traces fails, as in Firefox.
    const spoilOnce = `{ const capture = Error.captureStackTrace; Error.captureStackTrace = () => { Error.captureStackTrace = capture } }`
    await Promise.all(page.workers().map((worker) => worker.evaluate(spoilOnce)))
    const { status, report } = await press(page, 'Prove')
    expect([status, report]).toEqual(['error', expect.stringContaining(text)])
    expect(report).toContain(`.ts:${lineOf(source, text)})`)
  })

  test('that leaves a promise rejected is an error', async () => {
    const { page } = await open(modelWith({ top: "Promise.reject(new Error('late'))" }))
    expect(await press(page, 'Prove')).toMatchObject({
      status: 'error',
      report: expect.stringContaining('late (desk.ts:4)'),
    })
  })

  test('cannot pass in a browser whose stack traces do not locate it', async () => {
    const { page } = await open(modelWith({ holds: '!(desk.tikets > 1)' }))
    await Promise.all(page.workers().map((worker) => worker.evaluate('Error.captureStackTrace = () => {}')))
    expect(await press(page, 'Check')).toMatchObject({
      status: 'undecided',
      report: expect.stringContaining('misspelt'),
    })
  })
})

test('TypeScript keeps its meaning', { tags: ['long'] }, async () => {
  const top = `
    namespace Shapes { export type Count = number }
    enum Level { Low = 1, High, Other = 'other', None = -1 }
    abstract class Base { abstract get(): number; declare label: string; start: number; constructor(start: number) { this.start = start } }
    class Counter extends Base { #step = 1; get(): number; get(by?: number) { return this.start + (by ?? this.#step) } }
    export const { one } = { one: <number>1 } satisfies { one: Shapes.Count }
    let same = (value: number) => value
    const alias = same
    type Between = string
    (same = () => 0)
    const LIMIT = alias(new Counter(Level.Low).get()) * one * (Object.keys(Level).length - 6)
    export default LIMIT`
  const { page } = await open(modelWith({ top, holds: 'desk.tickets < LIMIT' }))
  expect((await press(page, 'Prove')).report).toContain('desk.tickets = 2')
})

describe('a run that cannot end', { tags: ['long'] }, () => {
  test.each([
    ['a handler', modelWith({ step: 'for (;;) {}' })],
    ['the top level', modelWith({ top: 'for (;;) {}' })],
  ])('is unknown once it is stopped in %s, and the next run works', async (_, source) => {
    const { page } = await open(source)
    const [worker] = page.workers()
    await page.getByRole('button', { name: 'Check' }).click()
    await page.locator('#progress', { hasText: /[1-9] s/ }).waitFor()
    const ended = worker!.waitForEvent('close')
    await page.getByRole('button', { name: 'Stop' }).click()
    expect(await resultOf(page)).toMatchObject({ status: 'undecided', headline: expect.stringContaining('stopped') })
    await ended
    await replaceModel(page, CORRECT)
    expect((await press(page, 'Prove')).status).toBe('passed')
  })

  test('is unknown if the browser ends its frame', async () => {
    const { page } = await open(modelWith({ top: "console.log('started'); await new Promise(() => {})" }))
    const started = page.waitForEvent('console')
    await page.getByRole('button', { name: 'Check' }).click()
    await started
    // Like a frame whose process has run out of memory, an empty one does not answer.
    await page.frames()[1]!.goto('about:blank')
    expect(await resultOf(page)).toMatchObject({ status: 'undecided', headline: expect.stringContaining('memory') })
  })

  test.each(['Check', 'Prove'] as const)('is unknown at the time limit of %s', async (button) => {
    const endless = "next(after, send('desk', { type: 'book' }))"
    const { page } = await open(modelWith({ result: endless, holds: 'desk.tickets >= 0' }))
    await page.getByLabel('Options').fill(`--time-limit 1s ${button === 'Check' ? '--runs 100000000' : ''}`)
    expect(await press(page, button)).toMatchObject({
      status: 'undecided',
      report: expect.stringContaining('time limit'),
    })
  })

  test('shows its progress, and is unknown at the memory limit', async () => {
    const endless = "next(after, send('desk', { type: 'book' }))"
    const { page } = await open(modelWith({ result: endless, holds: 'desk.tickets >= 0' }))
    await page.getByLabel('Options').fill('--memory-limit 100m')
    await page.getByRole('button', { name: 'Prove' }).click()
    await page.locator('#progress', { hasText: /\d states/ }).waitFor()
    expect(await resultOf(page)).toMatchObject({ status: 'undecided', report: expect.stringContaining('memory limit') })
  })
})

test('flags have their meaning on the command line, and others are refused', { tags: ['long'] }, async () => {
  const { page } = await open(VIOLATED)
  const withOptions = async (options: string) => {
    await page.getByLabel('Options').fill(options)
    return press(page, 'Prove')
  }
  expect((await withOptions(`desk.ts/checks --config=small --faults '{"duplication":0}'`)).status).toBe('passed')
  expect((await withOptions('--states 1')).status).toBe('undecided')
  for (const options of ['--disk states', '--states many', '--states', '--all=no'])
    expect(await withOptions(options)).toMatchObject({ status: 'error', report: expect.stringMatching(/^error: .*--/) })
})

test('the viewer takes other steps with the model, and shows a plain machine too', { tags: ['long'] }, async () => {
  const { page, complaints } = await open(VIOLATED)
  await press(page, 'Check')
  const viewer = page.frameLocator('#diagram iframe')
  await viewer.getByRole('button', { name: 'To the start' }).click()
  await viewer.getByRole('tab', { name: /What if/ }).click()
  await viewer.getByRole('tabpanel').getByRole('button', { name: /book/ }).first().waitFor()
  await replaceModel(page, machineWith('s.level < 2'))
  expect((await press(page, 'Check')).status).toBe('failed')
  await viewer.getByText('Fill').first().waitFor()
  expect(complaints).toEqual([])
})

test("markup in a model's strings stays text", { tags: ['long'] }, async () => {
  const name = '</script><img src=x><b>bold</b>'
  const { page, site, complaints } = await open(modelWith({ name, holds: 'desk.tickets < 2' }))
  const { headline, report } = await press(page, 'Check')
  expect(headline).toContain(name)
  expect(report).toContain(name)
  const viewer = page.frameLocator('#diagram iframe')
  await viewer.getByText(name).first().waitFor()
  for (const root of [page, viewer]) expect(await root.locator('img[src=x], b:text-is("bold")').count()).toBe(0)
  expect(site.requests.filter((path) => path.endsWith('/x'))).toEqual([])
  expect(complaints).toEqual([])
})

describe('a link', { tags: ['long'] }, () => {
  test('holds the model and its options', async () => {
    const { page } = await open(CORRECT, { permissions: ['clipboard-read', 'clipboard-write'] })
    await replaceModel(page, modelWith({ name: 'moins de 2 – ✓', holds: 'desk.tickets < 2' }))
    await page.getByLabel('Options').fill('--seed 7')
    await page.getByRole('button', { name: 'Copy link' }).click()
    await page.getByRole('button', { name: 'Copied' }).waitFor()
    const other = await opened(await page.evaluate(() => navigator.clipboard.readText()))
    await untilReady(other.page)
    expect(await other.page.getByLabel('Options').inputValue()).toBe('--seed 7')
    expect((await press(other.page, 'Check')).report).toContain('VIOLATED: moins de 2 – ✓')
  })

  test('that is damaged or too long is refused', async () => {
    const { page, site } = await open(CORRECT)
    await page.goto(modelLink(site.url, CORRECT).slice(0, -40))
    await page.getByText('damaged or incomplete').waitFor()
    await page.goto(modelLink(site.url, ' '.repeat(10_000_000)))
    await page.getByText('longer than 200,000 characters').waitFor()
  })

  test("runs only on a click, without the page's origin or the network", async () => {
    const top = (site: string) => `
      const attempts = [
        () => fetch('${site}reached'),
        () => import('${site}reached'),
        () => (0, eval)("import('${site}reached')"),
      ]
      const outcomes = await Promise.allSettled(attempts.map(async (attempt) => attempt()))
      console.log('ran in', new URL(import.meta.url).origin, ...new Set(outcomes.map(({ status }) => status)))`
    const { page, site, complaints } = await open((url) => modelWith({ top: top(url) }))
    expect(complaints).toEqual([])
    expect((await press(page, 'Check')).status).toBe('passed')
    expect(complaints).toContain('ran in null rejected')
    expect(site.requests.filter((path) => path.includes('reached'))).toEqual([])
  })
})

test('the first load, with the runner, is under 1 MB compressed', async () => {
  const { site } = await open(VIOLATED)
  const dist = await builtSite()
  const sizes = [...new Set(site.requests)].map((path) => gzipSync(readFileSync(join(dist, path.slice(3)))).length)
  expect(site.requests).toContain('/a/playground/runner.js')
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(1_000_000)
})

test('the history checkers are loaded for a model that imports them, and a failed download is tried again', async () => {
  const { page, site } = await open(modelWith({ top: "import { register } from 'faultline/checkers'; register" }))
  expect(site.requests).not.toContain('/a/playground/libraries.js')
  await page.route('**/libraries.js', (route) => route.abort(), { times: 1 })
  expect((await press(page, 'Prove')).headline).toContain('could not be downloaded')
  expect((await press(page, 'Prove')).status).toBe('passed')
})

test.each([
  ['light', { width: 1440, height: 900 }],
  ['dark', { width: 390, height: 844 }],
] as const)('in the %s theme, it fits the window and passes axe', { tags: ['long'] }, async (colorScheme, viewport) => {
  const { page } = await open(VIOLATED, { colorScheme, viewport })
  const expectSound = async () => {
    expect(await violations(page)).toEqual([])
    const size = await page.locator('html').evaluate((root) => ({ width: root.scrollWidth, height: root.scrollHeight }))
    expect(size).toEqual(viewport)
  }
  await press(page, 'Check')
  await expectSound()
  await page.getByRole('button', { name: /report/i }).click()
  await expectSound()
  await replaceModel(page, modelWith({ holds: '!(desk.tikets > 1)' }))
  await press(page, 'Check')
  await expectSound()
})

test('a machine with processes is checked, and its page names their steps', { tags: ['long'] }, async () => {
  const source = machineWith('s.level < 2')
    .replace('{ machine }', '{ machine, sequence }')
    .replace(
      /actions: .*/,
      'processes: () => ({ pump: sequence({ steps: { Prime: () => ({}), Fill: () => ({ level: 2 }) } }) }),',
    )
  const { page, complaints } = await open(source)
  expect((await press(page, 'Prove')).report).toMatch(/pump\.Fill +level 0→2/)
  await page.frameLocator('#diagram iframe').getByText('pump goes to Fill').first().waitFor()
  expect(complaints).toEqual([])
})
