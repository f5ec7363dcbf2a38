/** Drives the playground in a browser, as a reader does. */
import { readFileSync } from 'node:fs'
import { deflateRawSync } from 'node:zlib'
import { type Browser, chromium, type Frame, type Page } from 'playwright-core'

export interface PlaygroundResult {
  readonly status: string
  readonly headline: string
  readonly report: string
  /** From the click to the result, by the page's clock. */
  readonly ms: number
}

export const launchChromium = (executablePath: string): Promise<Browser> =>
  chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] })

export const modelLink = (site: string, source: string): string =>
  `${site}playground/index.html#model=${deflateRawSync(source).toString('base64url')}`

/** Waits until the editor has a model, and a worker has loaded the runner. */
export async function untilReady(playground: Page | Frame): Promise<void> {
  await playground.waitForSelector('.cm-content:not(:has(.cm-line:only-child > br))')
  await playground.waitForSelector('iframe[hidden]:last-child[data-ready]', { state: 'attached', timeout: 120_000 })
}

export async function replaceModel(playground: Page | Frame, source: string): Promise<void> {
  const { keyboard } = 'page' in playground ? playground.page() : playground
  // In one column, a diagram hides the editor.
  if (!(await playground.isVisible('.cm-content'))) await playground.click('#show-report')
  await playground.focus('.cm-content')
  await keyboard.press('ControlOrMeta+a')
  await keyboard.insertText(source)
}

export async function resultOf(playground: Page | Frame): Promise<PlaygroundResult> {
  const progress = await playground.waitForSelector('#progress[data-ms]', { timeout: 240_000 })
  return {
    status: (await playground.getAttribute('#status', 'data-status'))!,
    headline: (await playground.textContent('#status'))!,
    report: (await playground.textContent('#report'))!,
    ms: Number(await progress.getAttribute('data-ms')),
  }
}

export async function press(playground: Page | Frame, button: 'Check' | 'Prove'): Promise<PlaygroundResult> {
  await playground.getByRole('button', { name: button, exact: true }).click()
  return resultOf(playground)
}

export async function downloadTrace(playground: Frame): Promise<string> {
  const download = playground.page().waitForEvent('download')
  await playground.getByRole('link', { name: 'Download trace' }).click()
  return readFileSync(await (await download).path(), 'utf8')
}
