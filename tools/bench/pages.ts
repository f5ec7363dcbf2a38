/**
 * `npm run bench -- pages`: the size of a long trace's page, and how fast a browser opens, scrolls and steps through
 * it.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { formatTrace } from '../../traces/index.js'
import { sampleLoadInPause } from './load.js'
import { longTrace } from './long-trace.js'
import { median } from './measure.js'
import { COMMAND } from './paths.js'
import { markdown, writeSection } from './results.js'
import { percentile } from './shrinking.js'
import { formatCount, table } from './text.js'

const STEPS = 10_000
const ROUNDS = 7
const FRAMES = 120

const BROWSERS = [
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/usr/bin/google-chrome-stable',
]

export const BROWSER = process.env.FAULTLINE_BROWSER ?? BROWSERS.find((path) => existsSync(path))

/** A development dependency. Imported through a variable, so that shipped code does not depend on it. */
const DRIVER: string = 'playwright-core'

const title = 'Counterexample pages'
const header = ['page', 'measured']

/** @param only `once` opens the page once and does not update the results file */
export async function benchPages(only: string | undefined): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  try {
    const file = join(folder, 'page.html')
    writeFileSync(join(folder, 'trace.json'), formatTrace(longTrace(STEPS)))
    execFileSync(process.execPath, [COMMAND, 'show', 'trace.json', '--html', file], { cwd: folder })
    const size = ['size, MB', (statSync(file).size / 1e6).toFixed(2)]
    const rounds = only === undefined ? ROUNDS : 1
    const { versions = [], rows = [] } = BROWSER === undefined ? {} : await measureInBrowser(BROWSER, file, rounds)
    const what = `The page of a trace with ${formatCount(STEPS)} steps on 9 lanes`
    table(what, header, [size, ...rows])
    const absent =
      'No browser: install Chromium, or name one in FAULTLINE_BROWSER. How fast the page is was not measured.'
    if (BROWSER === undefined) process.stdout.write(`\n${absent}\n`)
    if (only !== undefined) return
    const about = BROWSER === undefined ? absent : REMARK
    const body = [`${what}.`, markdown(header, [size, ...rows]), about].join('\n\n')
    writeSection({ name: 'pages', title, command: 'npm run bench -- pages', versions, body })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

const REMARK =
  `Opening: medians of ${ROUNDS} loads from disk without a GPU, from navigation to the first rows, and from there to the effect ` +
  `of a key. Scrolling (1.5 screens a frame) and stepping: median and 95th percentile of ${FRAMES} frames.`

/** The subset of Playwright's API that is used, declared here to avoid importing a development dependency. */
interface Driver {
  readonly chromium: {
    launch(options: { readonly executablePath: string; readonly args: readonly string[] }): Promise<Browser>
  }
}
interface Browser {
  newPage(options: { readonly viewport: { readonly width: number; readonly height: number } }): Promise<Page>
  version(): string
  close(): Promise<void>
}
interface Page {
  addInitScript(source: string): Promise<unknown>
  goto(address: string): Promise<unknown>
  evaluate(source: string): Promise<unknown>
  close(): Promise<void>
}

async function measureInBrowser(executablePath: string, file: string, rounds: number) {
  const { chromium } = (await import(DRIVER)) as Driver
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] })
  try {
    const opened: (readonly [number, number])[] = []
    let page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    for (let round = 0; round < rounds; round += 1) {
      await page.close()
      page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
      opened.push(await measureOpening(page, file))
    }
    const scrolling = await measureFrames(page, 'document.querySelector(".scroller").scrollTop = i * 1000')
    const stepping = await measureFrames(
      page,
      'document.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowLeft" }))',
    )
    const middle = (times: readonly number[]) => ms(median(times))
    const spread = (times: readonly number[]) =>
      `${middle(times)} (${ms(
        percentile(
          times.toSorted((a, b) => a - b),
          95,
        ),
      )})`
    const rows = [
      ['first rows drawn', middle(opened.map(([drawn]) => drawn))],
      ['first key handled', middle(opened.map(([drawn, ready]) => ready - drawn))],
      ['frame while scrolling', spread(scrolling)],
      ['frame while stepping', spread(stepping)],
    ]
    return { versions: [`Chromium ${browser.version()}`], rows }
  } finally {
    await browser.close()
    // The load meter mistakes Chromium's detached processes for unrelated work, so it samples while the benchmark is idle.
    await sampleLoadInPause()
  }
}

/** Returns the milliseconds from navigation to the first frame with rows, and to the first frame after a key press. */
async function measureOpening(page: Page, file: string): Promise<readonly [number, number]> {
  // Use an init script, because the page's policy blocks other scripts.
  await page.addInitScript(`
    globalThis.drawn = new Promise((settle) => {
      const look = () => {
        if (document.querySelector('.drawing .lane') === null) setTimeout(look)
        else requestAnimationFrame(() => setTimeout(() => settle(performance.now())))
      }
      setTimeout(look)
    })`)
  await page.goto(pathToFileURL(file).href)
  const times = (await page.evaluate(`(async () => {
    const drawn = await globalThis.drawn
    const before = document.querySelector('.position').textContent
    while (document.querySelector('.position').textContent === before) {
      document.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowLeft' }))
      await new Promise((settle) => setTimeout(settle))
    }
    await new Promise((settle) => requestAnimationFrame(() => setTimeout(settle)))
    return [drawn, performance.now()]
  })()`)) as [number, number]
  return times
}

/** Runs `act` once per frame, and returns the milliseconds until each is drawn. */
async function measureFrames(page: Page, act: string): Promise<readonly number[]> {
  return (await page.evaluate(`(async () => {
    const times = []
    for (let i = 0; i < ${FRAMES}; i += 1) {
      const begin = performance.now()
      ${act}
      await new Promise((settle) => requestAnimationFrame(() => setTimeout(settle)))
      times.push(performance.now() - begin)
    }
    return times
  })()`)) as number[]
}

const ms = (time: number): string => `${time.toFixed(0)} ms`
