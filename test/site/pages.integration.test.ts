/** Uses the built site in a browser: navigation, search, themes, layout and accessibility. */
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { filesBelow } from '../tidy/source.js'
import { opened } from '../viewer/browser.js'
import { violations } from '../viewer/violations.js'
import { builtSite, serveSite } from './serve.js'

const DESKTOP = { width: 1440, height: 900 }
const PHONE = { width: 390, height: 844 }

const manual = filesBelow(new URL('../../', import.meta.url), /\.md$/, 'docs/')
const addressOf = (markdown: string) => markdown.replace(/md$/, 'html')
/** The shortest page with a block for the playground. */
const EDITABLE = addressOf(
  manual.filter(({ text }) => /^```ts playground$/m.test(text)).sort((a, b) => a.text.length - b.text.length)[0]!.path,
)
const DIAGRAM = 'docs/examples/kip-101.html'
const TABLES = 'docs/real-systems/systems/mysql.html'

beforeAll(async () => void (await builtSite()), 900_000)

const isMounted = (page: Page) => page.waitForSelector('#app:has(.VPSwitchAppearance[title^=Switch])')
const heading = (page: Page, name: string) => page.getByRole('heading', { level: 1, name }).waitFor()

/** Opens a page. `problems` returns the console's messages, failed requests, and requests that leave the site. */
async function visit(path: string, options: Parameters<typeof opened>[1] = {}, base = '/a/b/') {
  const site = await serveSite(base)
  onTestFinished(site.close)
  const { page, complaints, requests } = await opened(site.url, { reducedMotion: 'reduce', ...options, hash: path })
  await isMounted(page)
  const problems = () => [...complaints, ...requests.filter((address) => !address.startsWith('data:'))]
  return { page, site, problems }
}

test.each(['/', '/a/b/', '/é x/'])('navigation, search and reloading work under %s', async (base) => {
  const { page, site, problems } = await visit('docs/examples/double-refund.html', {}, base)
  const sidebar = page.locator('.VPSidebar')
  await sidebar.getByRole('link', { name: 'Verdicts', exact: true }).click()
  await heading(page, 'Verdicts')
  // This link was written for the first page, which is one folder deeper.
  await sidebar.getByRole('button', { name: 'Reference' }).click()
  await sidebar.getByRole('link', { name: 'Glossary' }).click()
  await heading(page, 'Glossary')
  expect(page.url()).toBe(`${site.url}docs/reference/glossary.html`)
  await page.locator('.VPNavBarTitle a').click()
  await page.locator('main img').first().scrollIntoViewIfNeeded()
  await page.waitForFunction(() => document.querySelector<HTMLImageElement>('main img')!.naturalWidth > 0)
  await page.locator('main .entries').getByRole('link', { name: 'Manual' }).click()
  await heading(page, 'The Faultline manual')

  await page.getByRole('button', { name: 'Search', exact: true }).click()
  await page.getByRole('searchbox').fill('history formats')
  await page.getByRole('option', { name: 'History formats', exact: true }).click()
  await heading(page, 'History formats')
  expect(page.url()).toBe(`${site.url}docs/real-systems/history-formats.html#history-formats`)
  expect(site.requests.filter((path) => /(\.html|\/)$/.test(path))).toHaveLength(1)

  await page.reload()
  await isMounted(page)
  await page.goBack()
  await heading(page, 'The Faultline manual')
  expect(site.requests.filter((path) => path.includes('/playground/'))).toEqual([])
  expect(problems()).toEqual([])
})

test.each([DESKTOP, PHONE])('at $width pixels, the home page fits three screens, with its figure', async (viewport) => {
  const { page } = await visit('', { viewport })
  await page.waitForLoadState('networkidle')
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(3 * viewport.height)
  const [figure, code] = [
    (await page.locator('main img').boundingBox())!,
    (await page.locator('.editable').boundingBox())!,
  ]
  expect(figure.y).toBeLessThan(viewport.height / 2)
  expect(figure.x >= code.x + code.width).toBe(viewport === DESKTOP)
})

test.each([
  [DESKTOP, 'raft.svg'],
  [PHONE, 'raft.narrow.svg'],
])('a page of the tour shows the figure for its width before the code (%#)', async (viewport, file) => {
  const { page } = await visit('docs/tour/raft.html', { viewport })
  const figure = page.locator('main img')
  await figure.evaluate((image: HTMLImageElement) => image.decode())
  expect(await figure.evaluate((image: HTMLImageElement) => image.currentSrc)).toContain(`/runs/${file}`)
  expect((await figure.boundingBox())!.y).toBeLessThan((await page.locator('.editable').boundingBox())!.y)
})

test('the theme follows the system until the reader switches it', async () => {
  const { page } = await visit('', { colorScheme: 'dark' })
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor)
  expect(await background()).toBe('rgb(27, 27, 31)')
  await page.getByRole('switch').click()
  await page.reload()
  expect(await background()).toBe('rgb(255, 255, 255)')
})

test('the playground loads only after a click, in place of the code and in the present theme', async () => {
  const { page, site, problems } = await visit(EDITABLE, { colorScheme: 'dark' })
  const block = page.locator('.editable').first()
  await block.getByRole('link', { name: 'Open in a full page' }).hover()
  await page.waitForLoadState('networkidle')
  expect(site.requests.filter((path) => path.includes('/playground/'))).toEqual([])

  const loaded = page.waitForResponse(`${site.url}playground/index.html`)
  await block.getByRole('button', { name: 'Edit and check' }).click()
  expect((await loaded).status()).toBe(200)
  const frame = block.locator('iframe.playground')
  expect(await frame.getAttribute('src')).toMatch(/#model=[\w-]+&theme=dark$/)
  expect(await frame.getAttribute('title')).toMatch(/^Playground: .+\.ts$/)
  expect(await frame.boundingBox()).toMatchObject({ width: (await block.boundingBox())!.width, height: 765 })
  expect(await block.locator('pre').count()).toBe(0)
  expect(problems().filter((problem) => !problem.startsWith('blob:'))).toEqual([])
})

test('the top bar leads to the playground', async () => {
  const { page, site } = await visit(DIAGRAM)
  await page.getByRole('banner').getByRole('link', { name: 'Playground' }).click()
  await page.waitForURL(`${site.url}playground/index.html`)
  expect(site.requests).toContain('/a/b/playground/index.html')
})

test('100 columns fit on a desktop, and every character of a diagram is one column wide', async () => {
  const { page } = await visit(DIAGRAM, { viewport: DESKTOP })
  const diagrams = manual
    .flatMap(({ text }) => text.match(/^```.*?^```$/gms) ?? [])
    .filter((block) => /[─│]/.test(block))
  const characters = [...new Set(diagrams.join('').replaceAll(/\s/g, ''))]
  expect(characters).toContain('─')
  const misfits = await page.evaluate(async (characters) => {
    await document.fonts.ready
    const box = document.querySelector('.language-text pre')!
    const line = box.querySelector('.line')!
    const widthOf = (character: string) => {
      line.textContent = character.repeat(100)
      return line.getBoundingClientRect().width
    }
    const expected = widthOf('x')
    return characters.filter((each) => Math.abs(widthOf(each) - expected) > 1 || box.scrollWidth > box.clientWidth)
  }, characters)
  expect(misfits).toEqual([])
})

/** Returns what widens the page, and the blocks that hide content without letting the reader scroll to it. */
function overflows(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    await document.fonts.ready
    const { scrollWidth, clientWidth } = document.documentElement
    const clipped = [...document.querySelectorAll('main :is(pre, table, img)')].filter(
      (block) =>
        block.getBoundingClientRect().right > clientWidth ||
        (block.scrollWidth > block.clientWidth && getComputedStyle(block).overflowX !== 'auto'),
    )
    return [
      ...(scrollWidth > clientWidth ? ['the page'] : []),
      ...clipped.map((block) => block.outerHTML.slice(0, 200)),
    ]
  })
}

describe.each([
  ['light', DESKTOP, PHONE],
  ['dark', PHONE, DESKTOP],
] as const)('in the %s theme', { tags: ['long'] }, (colorScheme, viewport, otherViewport) => {
  test.each(['', 'docs/', EDITABLE, DIAGRAM, TABLES])('/%s fits both screens and passes axe', async (path) => {
    const { page, problems } = await visit(path, { colorScheme, viewport })
    expect(await overflows(page)).toEqual([])
    expect(await violations(page)).toEqual([])
    await page.setViewportSize(otherViewport)
    expect(await overflows(page)).toEqual([])
    expect(problems()).toEqual([])
  })

  test('the search dialog passes axe', async () => {
    const { page } = await visit('SECURITY.html', { colorScheme })
    await page.keyboard.press('/')
    await page.getByRole('searchbox').fill('lasso')
    await page.locator('[role=option] mark').first().waitFor()
    expect(await violations(page)).toEqual([])
  })
})
