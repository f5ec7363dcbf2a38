/** The playground keeps edits, and its viewer works inside the sandboxed frame. */
import type { Page } from 'playwright-core'
import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { opened } from '../viewer/browser.js'
import { modelLink, press, resultOf, untilReady } from './playground.js'
import { builtSite, serveSite } from './serve.js'

beforeAll(async () => void (await builtSite()), 900_000)

const MODEL = `// desk.ts
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, protocol, variant } = vocabulary()
const Desk = Record({ tickets: 0 })
const oneMore = (tickets: number) => tickets + 1
const desk = role({
  init: () => next(Desk(), send('desk', { type: 'book' })),
  receive: { book: (state) => next(state.set('tickets', oneMore(state.tickets))) },
})
const booking = protocol({
  name: 'booking', roles: { desk }, cluster: () => ({ desk: 1 }), configs: { small: {} }, workload: () => [],
  faults: { duplication: 1 },
})
const eager = variant(booking, 'eager', { desk: { receive: { book: (state) => next(state.set('tickets', 5)) } } })
export const checks = suite(booking, [always('few', ({ nodes }) => nodes.desk[0].tickets < 2)], {
  variants: [{ variant: eager, caughtBy: 'few' }],
})
`

async function open(source: string, options: Parameters<typeof opened>[1] = {}) {
  const site = await serveSite('/')
  onTestFinished(site.close)
  const link = modelLink(site.url, source)
  const { page, complaints } = await opened(link, options)
  return {
    page,
    complaints,
    link,
    home: `${site.url}playground/index.html`,
    viewer: page.frameLocator('#diagram iframe'),
  }
}

async function typeAtEnd(page: Page, text: string): Promise<void> {
  await page.getByText('// mine').click()
  await page.keyboard.press('End')
  await page.keyboard.type(text)
}

test('no key is lost on a reload or on leaving, and Reset keeps the edit in the list', async () => {
  const { page, link, home } = await open('// mine')
  // Each visit would load the runner, which this test does not need.
  await page.route('**/runner.js', (route) => route.abort())
  onTestFinished(() => page.unrouteAll())
  const expectText = (text: string) => page.locator('.cm-content').getByText(text, { exact: true }).waitFor()
  await typeAtEnd(page, ' a')
  await page.reload()
  await expectText('// mine a')
  await typeAtEnd(page, ' b')
  for (const address of [link, home]) {
    await page.goto('about:blank')
    await page.goto(address)
    await expectText('// mine a b')
  }
  await page.getByRole('button', { name: 'Reset' }).click()
  await expectText('// mine')
  await page.goto('about:blank')
  await page.goto(link)
  await expectText('// mine')
  await page.getByLabel('Open an example').selectOption({ label: (await page.textContent('#drafts option'))! })
  await expectText('// mine a b')
})

test('the Source tab, the forms of the explorer and Ctrl+Enter work inside the frame', async () => {
  const { page, viewer, complaints } = await open(MODEL)
  await untilReady(page)
  await page.getByLabel('Options').fill(`npx faultline check desk.ts/checks --config small --bounds '{"timeout":1}'`)
  expect((await press(page, 'Check')).status).toBe('failed')
  const panel = viewer.getByRole('tabpanel')
  await viewer.getByRole('tab', { name: 'Source' }).click()
  await panel.locator('.line.ran[data-line="9"]', { hasText: 'oneMore(state.tickets)' }).waitFor()
  await panel.locator('summary', { hasText: 'oneMore' }).waitFor()

  await viewer.getByRole('tab', { name: /What if/ }).click()
  await panel.locator('summary', { hasText: 'Explorer' }).click()
  await panel.getByRole('button', { name: 'Compare' }).click()
  await viewer.getByRole('button', { name: 'Close the comparison' }).click()
  if (!(await panel.getByRole('button', { name: 'Run', exact: true }).isVisible()))
    await panel.locator('summary', { hasText: 'Explorer' }).click()
  await panel.getByRole('button', { name: 'Start at the initial states' }).click()
  await viewer.getByText('step 0 of 0').waitFor()
  await panel.getByRole('button', { name: 'Run', exact: true }).click()
  await viewer.getByText(/^step [1-9]\d* of/).waitFor()

  const frame = await page.waitForSelector('#diagram iframe')
  await page.keyboard.press('ControlOrMeta+Enter')
  await frame.waitForElementState('hidden')
  expect((await resultOf(page)).status).toBe('failed')
  expect(complaints).toEqual([])
})

test('the outbox is an example, with source lines in the report, the viewer and the editor', async () => {
  const { page, viewer } = await open('// mine')
  await page.getByLabel('Open an example').selectOption('Outbox')
  expect((await resultOf(page)).report).toMatch(/relay\.Mark .*outbox\.ts:\d+/)
  await viewer.locator('.source .line.ran', { hasText: 'Mark:' }).waitFor()
  await viewer.getByRole('button', { name: '1', exact: true }).click()
  await page.locator('.cm-line.ran', { hasText: 'Insert:' }).waitFor()
})

test('at 390 pixels, the selected step and an opened panel are in the window', { tags: ['long'] }, async () => {
  const { page, viewer } = await open('// mine', { viewport: { width: 390, height: 844 } })
  await page.getByLabel('Open an example').selectOption('Dual write')
  await resultOf(page)
  await viewer.getByRole('tab', { name: /What if/ }).click()
  const panel = (await viewer.getByRole('tabpanel').boundingBox())!
  expect(panel.height).toBeGreaterThan(150)
  expect(panel.y + panel.height).toBeLessThanOrEqual(844)
  for (let i = 0; i < 2; i++) await viewer.getByRole('button', { name: 'Previous step' }).click()
  await expect
    .poll(
      async () => {
        const row = (await viewer.locator('.row', { hasText: 'order crashes' }).boundingBox())!
        const pane = (await viewer.locator('.run .scroller').boundingBox())!
        return row.y >= pane.y && row.y + row.height <= pane.y + pane.height + 1
      },
      { timeout: 20_000 },
    )
    .toBe(true)
  await page.evaluate(
    `dispatchEvent(new StorageEvent('storage', { key: 'vitepress-theme-appearance', newValue: 'dark' }))`,
  )
  await viewer.locator('html[data-theme="dark"]').waitFor()
})
