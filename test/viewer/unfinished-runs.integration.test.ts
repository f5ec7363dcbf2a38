/** A page gives a `finally` a verdict only on a finished run, and then the same one as `replay`. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createProject } from '../cli/docs-project.js'
import { quickly } from '../cli/run.js'
import { opened } from './browser.js'

const soon = <T>(ask: () => Promise<T>) => expect.poll(ask, { timeout: 20_000, interval: 50 })

test('a branch has no verdict until it has finished', async () => {
  const cwd = createProject('docs/tour/sagas.md')
  await quickly('check sagas.ts --no-database --out traces', { cwd })
  await quickly(['show', join('traces', readdirSync(join(cwd, 'traces'))[0]!), '--html', 'page.html'], { cwd })
  const { page, complaints } = await opened(join(cwd, 'page.html'), { hash: '#step=1&tab=what-if' })
  const heading = () => page.locator('h1').textContent()
  const take = (event: RegExp) => page.locator('.choice', { hasText: event }).click()
  const replay = async () => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save as a trace' }).click(),
    ])
    await download.saveAs(join(cwd, 'traces/saved.json'))
    return quickly('replay traces/saved.json', { cwd })
  }

  // The charge now precedes the refund, and the original schedule finishes the run.
  await soon(() => page.locator('.choices .holds').count()).toBe(1)
  await take(/charge/)
  await soon(heading).toMatch(/^\? .* has no verdict yet$/)
  expect(await page.locator('.tree, .standing').allTextContents()).not.toContainEqual(expect.stringContaining('✓'))
  await page.keyboard.press('e')
  expect(await replay()).toMatchObject({ code: 0, stdout: expect.not.stringMatching(/holds/i) })

  await page.locator('.branches button[title*="(r)"]').click()
  await soon(heading).toMatch(/^✓ .* holds so far$/)
  expect((await replay()).code).toBe(0)

  // A run from the start has no schedule to resume, so only its last step can be predicted.
  await page.getByRole('button', { name: 'Start at the initial states' }).click()
  await soon(() => page.locator('.choices .outcome').allTextContents()).toEqual(['?', '?'])
  for (const [i, event] of [/deadline/, /refund/, /charge/].entries()) {
    await take(event)
    await soon(() => page.locator('.position b').textContent()).toBe(String(i + 1))
    expect(await heading()).toContain('has no verdict yet')
  }
  await soon(() => page.locator('.choices .outcome').allTextContents()).toEqual(['✗'])
  await take(/charged/)
  await soon(heading).toMatch(/^✗/)
  expect((await replay()).code).toBe(1)
  expect(complaints).toEqual([])
})
