/** The explorer and pages give the verdicts of the command line, and say what the terminal says. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { folder, model, quickly } from '../cli/run.js'
import { replayedEffect } from '../traces/fixtures.js'
import { opened, pageOf } from './browser.js'
import { exploring } from './exploring.js'
import { TOY, toyTrace, withToy } from './toy.js'

const soon = <T>(ask: () => Promise<T>) => expect.poll(ask, { timeout: 20_000, interval: 20 })
const tree = (page: Page): Promise<string[]> => page.locator('.tree [role=treeitem]').allTextContents()
const selected = (page: Page): Promise<string | null> => page.locator('.tree [aria-selected=true]').textContent()
const stepOf = (page: Page): Promise<string | null> => page.locator('.position b').textContent()
const choice = (page: Page, words: string) => page.locator('.choices li', { hasText: words })
const follow = (page: Page, hash: string): Promise<void> => page.evaluate((to) => location.assign(to), hash)
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ')

async function pressSave(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Save as a trace' })
  if ((await button.count()) === 0) await page.locator('.explorer > summary').click()
  await button.click()
}

/** Returns what `show` prints for the trace that the page downloads. */
async function shownDownload(page: Page, cwd: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), pressSave(page)])
  await download.saveAs(join(cwd, 'saved.json'))
  const { code, stdout, stderr } = await quickly('show saved.json', { cwd })
  expect([code, stderr]).toEqual([0, ''])
  return stdout
}

describe('a run that leaps past the horizon', () => {
  /** The run is a charge, a leap of a day, and another charge. */
  async function checked(): Promise<string> {
    const cwd = folder()
    const flags = ['--property', 'charged at most once', '--quick', '--workers', '1', '--html', 'page.html']
    expect((await quickly(['check', model('forgotten-key.ts'), ...flags], { cwd })).code).toBe(1)
    return cwd
  }

  /** Inserts a tick before the first charge, which moves the deadline, and resumes. */
  async function expectStillViolated(page: Page): Promise<void> {
    await follow(page, '#step=0&tab=what-if')
    await soon(() => choice(page, 'time 0→1').textContent()).toContain('still violated')
    expect(await choice(page, 'ticks pass').count()).toBe(1)
    await choice(page, 'time 0→1').locator('.then').click()
    await soon(() => selected(page)).toContain('✗ charged at most once @4')
  }

  test('keeps its model in a page, which shows its observer and saves its branches', async () => {
    const cwd = await checked()
    const { page, complaints } = await opened(join(cwd, 'page.html'), { hash: '#step=0' })
    expect(await page.locator('.node.observer').textContent()).toMatch(/^charges .*0$/)
    await page.keyboard.press('ArrowRight')
    await soon(() => page.locator('.node.observer .changes').textContent()).toBe('0 → 1')
    expect(await page.locator('.happens').textContent()).toContain('observer charges: state 0→1')
    expect(await page.locator('.node:not(.observer) .changes').allTextContents()).toContain('[1] = 1')
    await expectStillViolated(page)
    expect(await shownDownload(page, cwd)).toMatch(/VIOLATED: charged at most once.*86,400,000 ticks pass/s)
    expect(complaints).toEqual([])
  })

  test('has the same verdicts in the explorer', async () => {
    const cwd = await checked()
    const [saved] = readdirSync(join(cwd, '.faultline')).filter((name) => name.endsWith('.json'))
    const act: Parameters<typeof exploring>[1] = async ({ page }) => {
      await expectStillViolated(page)
      await pressSave(page)
      await soon(() => page.locator('.messages [role=status]').textContent()).toMatch(/^Saved as/)
    }
    await exploring(`.faultline/${saved} --out branches`, act, cwd)
    const [branch] = readdirSync(join(cwd, 'branches'))
    const replayed = await quickly(`replay branches/${branch}`, { cwd })
    expect([replayed.code, replayed.stdout]).toEqual([1, expect.stringContaining('reproduced')])
  })
})

test('under a liveness property, a branch is saved, and an endless counterexample is not saved as a pass', async () => {
  const cwd = folder()
  const property = ['--property', 'every prepared participant eventually decides, if crashed nodes restart']
  const target = ['two-phase-commit', '--config', 'coordinator-lost', ...property]
  await quickly(['check', ...target, '--quick', '--workers', '1', '--html', 'page.html'], { cwd })
  const { page } = await opened(join(cwd, 'page.html'), { hash: '#step=2&tab=what-if' })
  await pressSave(page)
  await soon(() => page.locator('.messages [role=alert]').textContent()).toMatch(/^This run cannot be saved here: /)
  await page.locator('.choices li:not(.taken) .choice').first().click()
  await soon(() => tree(page)).toHaveLength(2)
  expect(await shownDownload(page, cwd)).toContain('NOT VIOLATED: every prepared participant eventually decides')
})

describe('branches', () => {
  const trace = toyTrace(TOY)
  const toy = async (hash: string) => (await opened(await pageOf(trace), { before: withToy(), hash })).page

  test('a link shows its own branch, whatever has that name in the page', async () => {
    const page = await toy('#tab=what-if&branch=A&tree=A-main-3-3.r5')
    await soon(() => selected(page)).toMatch(/A after 3 ✓ holds/)
    const other = '#tab=what-if&branch=B&tree=A-main-3-0~B-A-4-1'
    await follow(page, other)
    await soon(() => selected(page)).toMatch(/C after 4 ✗/)
    expect(await page.locator('.messages').textContent()).toContain('Branch A of the link is B in this page.')
    const branches = await tree(page)
    expect(branches.slice(1)).toEqual(
      [/A after 3 ✓/, /B after 3 ✗/, /C after 4 ✗/].map((each) => expect.stringMatching(each)),
    )
    // Neither a branch that the model allows only in part, nor one that the link lacks, is replaced by a namesake.
    for (const broken of ['&tree=A-main-3-1.99', '']) {
      await follow(page, `#tab=what-if&branch=A${broken}`)
      await soon(() => selected(page)).toMatch(/^main/)
      await follow(page, other)
      await soon(() => selected(page)).toMatch(/C after 4 ✗/)
      expect(await tree(page)).toEqual(branches)
    }
  })

  test('a double click takes one event, and a later click another', async () => {
    const page = await toy('#step=1&tab=what-if')
    await choice(page, 'node3 counts').locator('.choice').dblclick({ delay: 100 })
    await choice(page, 'node1 crashes').locator('.choice').click()
    await soon(() => page.locator('.row.chosen').textContent()).toContain('node1 crashes')
    expect(await stepOf(page)).toBe('3')
  })
})

test('the pages of a generated world say what it needs, and link to their index', { tags: ['long'] }, async () => {
  const cwd = folder()
  const { stdout } = await quickly(`check ${model('worlds.ts')}/ownVariant --quick --workers 1 --report pages`, { cwd })
  const needs = /in a generated world\. [^.]*5 requests\./.exec(oneLine(stdout))![0]
  const [command, option] = [/^ *To check it there: (.*)$/m, /\{ worlds: .*/].map((each) => each.exec(stdout)!.at(-1)!)
  const file = readdirSync(join(cwd, 'pages')).find((name) => name.includes('generated-world'))!
  const { page } = await opened(join(cwd, 'pages', file), { hash: '#tab=what-if' })
  for (const text of [needs, command, option]) expect(await page.locator('.scope').textContent()).toContain(text)
  await page.locator('.explorer > summary').click()
  expect(await page.getByLabel(/^variant/).textContent()).toBe('durable')
  await page.getByRole('link', { name: 'All results of this check' }).click()
  expect(await page.locator('.surprises').textContent()).toContain(needs)
  const [saved] = readdirSync(join(cwd, '.faultline')).filter((name) => name.endsWith('.json'))
  await quickly(`show .faultline/${saved} --html saved.html`, { cwd })
  const { page: again } = await opened(join(cwd, 'saved.html'))
  // Advice is given only by the check that has tried it.
  for (const text of [needs, '--config']) expect(await again.locator('.scope').textContent()).toContain(text)
})

test('a row names the message that it overtakes, even if that never arrives', { tags: ['long'] }, async () => {
  const cwd = folder()
  const target = 'quorum-store --config majority --property monotonic-reads'
  const { stdout } = await quickly(`check ${target} --quick --workers 1 --no-source --html page.html`, { cwd })
  const { page } = await opened(join(cwd, 'page.html'))
  expect(await page.locator('.rows').textContent()).toContain(/overtakes the \w+ sent in step \d+/.exec(stdout)![0])
})

test('on a phone: the state says who is down, the selected row stays in view, and the search wraps around', async () => {
  const crash = replayedEffect.steps.findIndex(({ event }) => event.type === 'crash') + 1
  const { node } = replayedEffect.steps[crash - 1]!.event as { readonly node: string }
  const { page } = await opened(await pageOf(replayedEffect), {
    viewport: { width: 390, height: 700 },
    hash: '#step=0',
  })
  const bottomOfRow = () => page.locator('.row.chosen').evaluate((row) => row.getBoundingClientRect().bottom)
  for (let step = 1; step <= crash; step++) {
    expect(await page.locator('.node h3 .bad').count()).toBe(0)
    await page.keyboard.press('ArrowRight')
    await soon(() => stepOf(page)).toBe(String(step))
    expect(await bottomOfRow()).toBeLessThanOrEqual(700)
  }
  expect(await page.locator('.node h3:has(.bad)').textContent()).toMatch(new RegExp(`^${node} .*is down$`))
  await page.keyboard.press('End')
  await page.keyboard.press('?')
  expect(await page.locator('dialog').evaluate((dialog) => dialog.scrollTop)).toBe(0)
  await page.keyboard.press('Escape')
  await page.getByLabel('Search the step descriptions').fill('crash')
  await page.keyboard.press('Enter')
  await soon(() => stepOf(page)).toBe(String(crash))
})
