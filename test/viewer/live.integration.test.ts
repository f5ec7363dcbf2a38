/**
 * The page that `faultline explore` serves, in a real browser, with the model on the server.
 * @module-tag long
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { folder, quickly } from '../cli/run.js'
import { opened } from './browser.js'
import { exploring } from './exploring.js'
import { violations } from './violations.js'

const tree = (page: Page): Promise<string[]> => page.locator('.tree [role=treeitem]').allTextContents()
const soon = <T>(ask: () => Promise<T>) => expect.poll(ask, { timeout: 20_000, interval: 50 })

describe('the page of an explorer', () => {
  test('starts at the initial states, steps manually and randomly, saves, and can be linked to', async () => {
    const cwd = folder()
    await exploring(
      'quorum-store --config majority',
      async ({ page, complaints, requests }, address) => {
        await soon(() => page.locator('.choices .choice').count()).toBeGreaterThan(1)
        expect(await page.locator('.explorer').count()).toBe(1)
        expect(await page.locator('h1').textContent()).toMatch(/^\? .* has no verdict yet$/)
        expect(await tree(page)).toEqual(['main 0 steps'])
        // All lanes are drawn from the start, and there is no schedule to resume.
        expect(await page.locator('.heads .head:not(.time)').count()).toBe(5)
        expect(await page.locator('.choices .then').count()).toBe(0)
        expect(await violations(page)).toEqual([])
        await page.locator('h1').click()
        await page.keyboard.press('1')
        await page.keyboard.press('2')
        await soon(() => tree(page)).toEqual(['main ✓ holds, 2 steps'])
        const runs = page.getByRole('form', { name: 'Random runs' })
        await runs.getByLabel(/^which/).selectOption('linearizable')
        await runs.getByRole('button', { name: 'Run' }).click()
        await soon(async () => (await tree(page))[0]).toMatch(/^main ✗ monotonic-reads @\d+$/)
        // The first violation is explained by default, and any other on request.
        await page.locator('.standing').getByRole('button', { name: 'linearizable' }).click()
        await soon(() => page.locator('.facts').textContent()).toMatch(/^linearizable is violated/)
        expect(await page.locator('h1').textContent()).toMatch(/^✗ client\d: read .* contradicts what happened before$/)
        expect(await page.locator('.why .prose').textContent()).toContain('contradict each other')
        await page.getByRole('tab', { name: 'History' }).click()
        expect(await page.locator('.history-bar.stuck').count()).toBe(1)
        await page.getByRole('tab', { name: 'What if' }).click()
        await page.getByRole('button', { name: 'Save as a trace' }).click()
        const status = page.locator('.messages [role=status]')
        await soon(() => status.textContent()).toMatch(/^Saved as \S+\.json\.$/)
        const file = /Saved as (\S+)\.$/.exec((await status.textContent())!)![1]!
        expect(existsSync(join(cwd, file))).toBe(true)
        expect((await quickly(['replay', file], { cwd })).code).toBe(1)
        expect(file).toContain('linearizable')
        const seen = await page.locator('.why .prose').textContent()
        const { page: again } = await opened(`${address}${new URL(page.url()).hash}`)
        await soon(() => again.locator('.why .prose').textContent()).toBe(seen)
        expect(await again.locator('h1').textContent()).toBe(await page.locator('h1').textContent())
        await page.locator('h1').click()
        await page.keyboard.press('u')
        await soon(() => tree(page)).toEqual(['main ✓ holds, 2 steps'])
        expect(await page.locator('.history-bar.stuck').count()).toBe(0)
        expect(complaints).toEqual([])
        expect(requests.filter((request) => new URL(request).origin !== new URL(address).origin)).toEqual([])
      },
      cwd,
    )
  })

  test('reports that the server is gone, and keeps its content', async () => {
    await exploring('two-phase-commit', async ({ page }, _, end) => {
      await soon(() => page.locator('.choices .choice').count()).toBeGreaterThan(1)
      await page.locator('h1').click()
      await page.keyboard.press('1')
      await soon(() => tree(page)).toEqual(['main ✓ holds, 1 step'])
      end()
      await expect
        .poll(
          () =>
            page.evaluate(() =>
              fetch('/').then(
                () => true,
                () => false,
              ),
            ),
          { timeout: 10_000 },
        )
        .toBe(false)
      await page.keyboard.press('1')
      await soon(() => page.locator('.messages [role=alert]').textContent()).toMatch(/^The server does not respond/)
      expect(await tree(page)).toEqual(['main ✓ holds, 1 step'])
    })
  })
})
