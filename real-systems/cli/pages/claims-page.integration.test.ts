import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, quickly } from '../../../test/cli/run.js'
import { isThorough } from '../../../test/harness/thorough.js'
import { opened } from '../../../test/viewer/browser.js'
import { violations } from '../../../test/viewer/violations.js'

test('the claims page draws its runs, fits a phone screen, and passes axe', async () => {
  const cwd = folder()
  await quickly(`claims ${isThorough ? '' : 'n-4'} --html tour.html`, { cwd })
  const { page, complaints, requests } = await opened(join(cwd, 'tour.html'), {
    viewport: { width: 375, height: 700 },
  })
  await page.evaluate("for (const each of document.querySelectorAll('details')) each.open = true")
  expect(await page.locator('#n-4 .verdict').textContent()).toContain('Refuted in 6 steps')
  expect(await page.evaluate("document.querySelector('#n-4 img').naturalWidth")).toBeGreaterThan(500)
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375)
  expect([await violations(page), complaints, requests]).toEqual([[], [], []])
})
