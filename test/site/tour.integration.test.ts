/**
 * Follows each page of the tour in a browser, and compares the playground's results with the command line's.
 * @module-tag long
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { blocks } from '../cli/docs-project.js'
import { folder, quickly } from '../cli/run.js'
import { tourModels } from '../tour/pages.js'
import { opened } from '../viewer/browser.js'
import { downloadTrace, press, replaceModel, untilReady } from './playground.js'
import { builtSite, serveSite } from './serve.js'

beforeAll(async () => void (await builtSite()), 900_000)

/** The playground writes no files, and takes its own time. */
const comparable = (report: string): string =>
  report.replace(/^(again|lines to look at): .*\n/gm, '').replace(/, in [\d.]+ s\b/g, '')

/** Without the lines on files, a failing report may have room for the properties that passed, in place of a pointer to them. */
const withoutPasses = (report: string): string =>
  report.replace(/^ {2}✓ .*?\n\n/ms, '').replace(/^ {2}--verbose lists the results .*\n/m, '')

async function commandLine(command: string, file: string, source: string) {
  const cwd = folder()
  writeFileSync(join(cwd, file), source)
  const { code, stdout } = await quickly([command, file, '--no-database', '--out', '.'], { cwd })
  const traces = readdirSync(cwd).filter((name) => name.endsWith('.json'))
  return { code, report: comparable(stdout), traces: traces.map((name) => readFileSync(join(cwd, name), 'utf8')) }
}

async function openInPage(markdown: string) {
  const site = await serveSite('/manual/')
  onTestFinished(site.close)
  const { page, complaints } = await opened(site.url + markdown.replace(/md$/, 'html'))
  await page.waitForSelector('.VPSwitchAppearance[title^=Switch]', { state: 'attached' })
  await page.getByRole('button', { name: 'Edit and check' }).first().click()
  const playground = (await (await page.waitForSelector('iframe.playground')).contentFrame())!
  await untilReady(playground)
  return { playground, complaints }
}

test.each(tourModels())('$file has the results of the command line, before and after its fix', async (model) => {
  const { page, file, source, fixed } = model
  const { playground, complaints } = await openInPage(page)
  const broken = await commandLine('check', file, source)
  const found = await press(playground, 'Check')
  expect([found.status, broken.code]).toEqual(['failed', 1])
  expect(withoutPasses(comparable(found.report))).toBe(withoutPasses(broken.report))
  expect([await downloadTrace(playground)]).toEqual(broken.traces)
  const steps = JSON.parse(broken.traces[0]!).steps.length
  await playground.frameLocator('#diagram iframe').getByText(`step ${steps} of ${steps}`).waitFor()

  await replaceModel(playground, fixed)
  await playground.getByText('Before your change').waitFor()
  for (const [button, command] of [
    ['Check', 'check'],
    ['Prove', 'exhaust'],
  ] as const) {
    const [result, expected] = [await press(playground, button), await commandLine(command, file, fixed)]
    expect([result.status, expected.code]).toEqual(['passed', 0])
    expect(comparable(result.report)).toBe(expected.report)
  }
  expect(await playground.getByText('Before your change').isVisible()).toBe(false)
  expect(complaints).toEqual([])
})

test("the tutorial's model opens in the playground", async () => {
  const page = 'docs/guide/tutorial.md'
  const source = blocks(page, 'ts').slice(0, 2).join('\n')
  const expected = await commandLine('check', /^\/\/ (\S+)/.exec(source)![1]!, source)
  const { status, report } = await press((await openInPage(page)).playground, 'Check')
  expect({ status, report: comparable(report) }).toEqual({ status: 'failed', report: expected.report })
})

test('an edited model returns when the reader comes back to its page', async () => {
  const { playground } = await openInPage('docs/tour/sagas.md')
  const page = playground.page()
  await replaceModel(playground, '// my edit')
  await page.locator('.VPSidebar').getByRole('link', { name: 'Quorums' }).click()
  await page.getByRole('heading', { level: 1, name: 'Quorums' }).waitFor()
  await page.goBack()
  await page.getByRole('heading', { level: 1, name: 'Sagas' }).waitFor()
  await page.getByRole('button', { name: 'Edit and check' }).first().click()
  await page.frameLocator('iframe.playground').getByText('// my edit').waitFor()
  await page.reload()
  await page.waitForSelector('.VPSwitchAppearance[title^=Switch]', { state: 'attached' })
  await page.getByRole('button', { name: 'Edit and check' }).first().click()
  await page.frameLocator('iframe.playground').getByText('// my edit').waitFor()
})
