/** The pages of a check: an index of the targets, and a page for each counterexample. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { filesIn, folder, quickly } from '../cli/run.js'
import { opened } from './browser.js'
import { violations } from './violations.js'

const CHECK = 'check snapshot-isolation --config write-skew --runs 50 --report pages --no-database'

const checked = async () => {
  const cwd = folder()
  const ended = await quickly(CHECK, { cwd })
  return { ended, pages: filesIn(join(cwd, 'pages')) }
}
let shared: ReturnType<typeof checked> | undefined
const checkedOnce = () => (shared ??= checked())

describe('check --report', () => {
  test('writes an index with a link to the page of each counterexample, and the same bytes each time', {
    tags: ['long'],
  }, async () => {
    const [first, second] = [await checkedOnce(), await checked()]
    expect(first.ended).toMatchObject({ code: 1 })
    expect(first.ended.stdout).toContain(join('pages', 'index.html'))
    expect(second.pages).toEqual(first.pages)
    const names = Object.keys(first.pages)
    const index = first.pages['index.html']!
    const links = [...index.matchAll(/href="([^"]+\.html)"/g)].map(([, name]) => name)
    expect([...new Set(links)].sort()).toEqual(names.filter((name) => name !== 'index.html').sort())
    expect(links.length).toBeGreaterThan(2)
    expect(index.replace(/<script>.*<\/script>/s, '')).not.toMatch(/<script|https?:/)
  })

  test('is refused for a comparison', async () => {
    const ended = await quickly('check raft --against leader-votes --report pages')
    expect(ended).toMatchObject({ code: 254, stderr: expect.stringContaining('--report') })
  })

  test('has a filterable index that links to the pages', async () => {
    const cwd = folder()
    for (const [name, text] of Object.entries((await checkedOnce()).pages)) writeFileSync(join(cwd, name), text)
    const { page, complaints, requests } = await opened(join(cwd, 'index.html'))
    expect(await page.locator('h1').textContent()).toMatch(
      /^✗ Found \d+ violations? in snapshot-isolation \(write-skew\), /,
    )
    expect([complaints, requests]).toEqual([[], []])
    expect(await page.locator('.group li').first().textContent()).toContain('violated')
    expect(await page.locator('.passes li:visible').count()).toBe(0)
    await page.getByLabel('Filter').fill('reached')
    expect(await page.locator('.passes li:visible').count()).toBeGreaterThan(0)
    await page.getByLabel('Filter').clear()
    await page.getByLabel('Filter').blur()
    await page.keyboard.press('/')
    await page.keyboard.type('strict-serializable violated')
    expect(await page.locator('output').textContent()).toMatch(/^1 of \d+$/)
    expect(await violations(page)).toEqual([])
    await page.locator('.group li:visible a').click()
    await page.waitForSelector('.drawing')
    expect(await page.locator('header').textContent()).toContain('strict-serializable')
  })
})
