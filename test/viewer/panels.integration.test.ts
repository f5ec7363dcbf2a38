/**
 * The layout, typography and panels of a trace page.
 * @module-tag long
 */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Trace } from '../../traces/index.js'
import { failoverLosesWrite } from '../traces/fixtures.js'
import { opened, pageOf } from './browser.js'
import { TOY, toyTrace, withToy } from './toy.js'
import { violations } from './violations.js'

const tabs = ['State', 'History', 'What if', 'Source', 'How it was found']
const chosen = (page: Page): Promise<string | null> => page.locator('[role=tab][aria-selected=true]').textContent()
const step = (page: Page): Promise<string | null> => page.locator('.position b').textContent()

/** Returns the font sizes, weights and families of all text. */
const faces = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const found = new Set<string>()
    const texts = document.createTreeWalker(document.getElementById('app')!, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) {
      const element = texts.currentNode.parentElement!
      if (texts.currentNode.textContent!.trim() === '' || !element.checkVisibility()) continue
      const { fontSize, fontWeight, fontFamily } = getComputedStyle(element)
      found.add(`${fontSize} ${fontWeight} ${fontFamily}`)
    }
    return [...found]
  })

describe('the page', () => {
  test('uses six combinations of font size, weight and family across all panels', async () => {
    const { page } = await opened(await pageOf(toyTrace(TOY)), { before: withToy() })
    const { page: found } = await opened(await pageOf(failoverLosesWrite))
    const all = new Set(await faces(page))
    for (const each of [page, found])
      for (const name of tabs) {
        const tab = each.getByRole('tab', { name })
        if ((await tab.count()) === 0) continue
        await tab.click()
        for (const face of await faces(each)) all.add(face)
      }
    await page.keyboard.press('e')
    await page.waitForSelector('.explorer form')
    for (const face of await faces(page)) all.add(face)
    await found.keyboard.press('t')
    for (const face of await faces(found)) all.add(face)
    expect([...all].sort()).toHaveLength(6)
  })

  test.each([1440, 1024, 800, 390])(
    'shows the violation after at most five controls, without scrolling, at %d pixels',
    async (width) => {
      const { page } = await opened(await pageOf(failoverLosesWrite), { viewport: { width, height: 800 } })
      const [controls, top, frames] = await page.evaluate(() => {
        const why = document.querySelector('.answer .prose p')!
        const before = [...document.querySelectorAll('button, a, input, select, summary, [tabindex="0"]')].filter(
          (each) =>
            each.checkVisibility() && (each.compareDocumentPosition(why) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0,
        )
        const framed = [...document.querySelectorAll('#app *')].filter((each) => {
          const { borderTopWidth, borderLeftWidth } = getComputedStyle(each)
          const { width: wide, height } = each.getBoundingClientRect()
          return (
            each.checkVisibility() &&
            borderTopWidth !== '0px' &&
            borderLeftWidth !== '0px' &&
            wide > 200 &&
            height > 100
          )
        })
        return [before.length, why.getBoundingClientRect().bottom, framed.length]
      })
      expect(controls).toBeLessThanOrEqual(5)
      expect(top).toBeLessThan(800)
      expect(frames).toBe(2)
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
    },
  )

  test.each([1440, 800])('keeps its panels in place from step to step at %d pixels', async (width) => {
    const { page } = await opened(await pageOf(failoverLosesWrite), { viewport: { width, height: 900 } })
    const places = () =>
      page.evaluate(() =>
        ['.answer', '.run', '.side', '.tabs', '.happens + *'].map((name) => {
          const { top, height } = document.querySelector(name)!.getBoundingClientRect()
          return [Math.round(top + window.scrollY), name === '.side' ? 0 : Math.round(height)]
        }),
      )
    const first = await places()
    for (let i = 0; i < failoverLosesWrite.steps.length - 1; i += 1) {
      await page.keyboard.press('ArrowLeft')
      expect(await places()).toEqual(first)
    }
  })
})

describe('the panel beside the diagram', () => {
  test('has tabs for the mouse and for the keyboard, and a link restores the one that is open', async () => {
    const { page } = await opened(await pageOf(failoverLosesWrite))
    expect(await page.getByRole('tab').allTextContents()).toEqual(tabs)
    await page.keyboard.press('i')
    const before = await step(page)
    const seen: (string | null)[] = []
    for (const key of ['ArrowRight', 'ArrowRight', 'End', 'ArrowRight', 'ArrowLeft', 'Home']) {
      await page.keyboard.press(key)
      seen.push(await chosen(page))
    }
    expect(seen).toEqual([tabs[1], tabs[2], tabs.at(-1), tabs[0], tabs.at(-1), tabs[0]])
    expect(await step(page)).toBe(before)
    await page.getByRole('tab', { name: 'How it was found' }).click()
    expect(await page.getByRole('tabpanel').textContent()).toContain('seed')
    expect(await violations(page)).toEqual([])
    const { page: again } = await opened(await pageOf(failoverLosesWrite), { hash: new URL(page.url()).hash })
    expect(await chosen(again)).toBe('How it was found')
    const { page: unknown } = await opened(await pageOf(failoverLosesWrite), { hash: '#step=2&tab=nothing' })
    expect(await chosen(unknown)).toBe('State')
  })

  test('shows one field across all nodes, with links to the steps', async () => {
    const { page } = await opened(await pageOf(failoverLosesWrite), { hash: '#step=9' })
    await page.getByLabel('show').selectOption('log')
    const rows = () => page.locator('.grid tbody th').allTextContents()
    const changing = failoverLosesWrite.steps.flatMap(({ changes }, i) =>
      changes.some(({ path }) => path[0] === 'log') ? [i + 1] : [],
    )
    expect(await rows()).toEqual([0, ...changing, 9].sort((a, b) => a - b).map(String))
    expect(await page.locator('.grid td.differs').count()).toBeGreaterThan(0)
    expect(await violations(page)).toEqual([])
    await page.locator('.grid td.differs').first().click()
    expect(await step(page)).toBe(String(changing[0]))
    await page.locator('.grid tbody button').first().press('Enter')
    expect(await step(page)).toBe('0')
    expect(page.url()).toContain('#step=0&field=log')
  })

  test.each(['a-very-long-prefix-of-a-name-', '\u202Eturned <b>'])('holds names of any kind: %s', async (prefix) => {
    const trace = JSON.parse(
      JSON.stringify(failoverLosesWrite).replace(/node(\d)/g, `${JSON.stringify(prefix).slice(1, -1)}$1`),
    ) as Trace
    const { page, complaints } = await opened(
      await pageOf({ ...trace, property: { name: prefix.repeat(100), kind: 'always' } }),
      { viewport: { width: 390, height: 800 } },
    )
    expect((await page.locator('.why').boundingBox())!.y).toBeLessThan(400)
    for (const hash of ['#field=log', '#tab=history', '#tab=found', '#table']) {
      await page.evaluate((place) => {
        location.hash = place
      }, hash)
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
    }
    expect(complaints).toEqual([])
  })
})

describe('a link to the view', () => {
  test('is copied, and says that it needs the file', async () => {
    const { page } = await opened(await pageOf(failoverLosesWrite), {
      hash: '#step=4',
      permissions: ['clipboard-read', 'clipboard-write'],
    })
    await page.getByRole('button', { name: 'Copy link' }).click()
    const told = page.locator('.copy-link [role=status]')
    await expect.poll(() => told.textContent()).toMatch(/^Copied:.*The recipient also needs the file: send page\.html/)
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('#step=4')
    expect(await violations(page)).toEqual([])
    await page.keyboard.press('Escape')
    expect(await told.textContent()).toBe('')
  })

  test('is shown as selected text if the browser cannot copy', async () => {
    const before = (page: Page) =>
      page.addInitScript(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }))
    const { page } = await opened(await pageOf(failoverLosesWrite), { hash: '#step=4', before })
    await page.getByRole('button', { name: 'Copy link' }).press('Enter')
    await expect.poll(() => page.evaluate(() => getSelection()?.toString())).toBe('#step=4')
  })
})
