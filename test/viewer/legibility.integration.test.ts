/** The opening view of a counterexample, in a real browser: nothing is cut, crossed out or wrongly linked. */
import { expect, test } from 'vitest'
import { longTrace } from '../../tools/bench/long-trace.js'
import { explanationFields } from '../../traces/explanation/index.js'
import { failoverLosesWrite } from '../traces/fixtures.js'
import { opened, pageOf } from './browser.js'

test('only citations are links', async () => {
  const explained = explanationFields([{ parts: ['job@2 ran ', { step: 1 }, ' at rate @3.'] }])
  const { page } = await opened(await pageOf({ ...failoverLosesWrite, ...explained }))
  const sentence = page.locator('.why .prose p').first()
  expect((await sentence.textContent())!.trim()).toBe('job@2 ran in step 1 at rate @3.')
  expect(await sentence.locator('a').allTextContents()).toEqual(['in step 1'])
  expect(await page.locator('.row.cited .number').allTextContents()).toEqual(['▸ 1'])
})

test.each([900, 881, 750])('in a window %i px high, the top row and the last are whole', async (height) => {
  const { page } = await opened(await pageOf(longTrace(40)), { viewport: { width: 1440, height } })
  const box = async (selector: string) => (await page.locator(selector).boundingBox())!
  await expect.poll(() => page.locator('.row.violated').count()).toBe(1)
  const [heads, foot, last] = [await box('.heads'), await box('.diagram .foot'), await box('.row.violated')]
  const tops = await page.locator('.row').evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().top))
  expect(Math.min(...tops.map((top) => Math.abs(top - heads.y - heads.height)))).toBeLessThanOrEqual(1)
  expect(last.y + last.height).toBeLessThanOrEqual(foot.y + 1)
})

test('on a narrow screen, a short run opens at its start, and then follows the selected step', async () => {
  const { page } = await opened(await pageOf(longTrace(10)), { viewport: { width: 390, height: 844 } })
  await page.waitForSelector('.rows.stacked')
  const scrolled = () => page.locator('.scroller').evaluate(({ scrollTop }) => scrollTop)
  await expect.poll(scrolled).toBe(0)
  await page.keyboard.press('End')
  await expect.poll(scrolled).toBeGreaterThan(0)
})

test('on a narrow screen, no message crosses a caption', async () => {
  const { page } = await opened(await pageOf(failoverLosesWrite), { viewport: { width: 390, height: 844 } })
  await page.waitForSelector('.rows.stacked')
  const spans = (selector: string) =>
    page
      .locator(selector)
      .evaluateAll((all) => all.map((each) => each.getBoundingClientRect()).map(({ top, bottom }) => ({ top, bottom })))
  const [lines, captions] = [await spans('.drawing .message line'), await spans('.row .words')]
  expect(lines.length).toBeGreaterThan(1)
  expect(lines.filter((line) => captions.some(({ top, bottom }) => line.top < bottom && line.bottom > top))).toEqual([])
})

test("the state panel does not name the simulator's unset fields", async () => {
  const unset = { disk: { $map: [] }, show: { $map: [] }, uncaught: null }
  const nodes = [...failoverLosesWrite.nodes, { id: 'program', role: 'program', initial: unset }]
  const { page } = await opened(await pageOf({ ...failoverLosesWrite, nodes }))
  expect(await page.locator('article.node', { hasText: 'program' }).locator('.idle').textContent()).toBe('empty: disk')
})
