/** `npm run bench -- playground`: the playground's download, and its time on each model of the tour beside the command line's. */
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { launchChromium, modelLink, press, untilReady } from '../../test/site/playground.js'
import { builtSite, serveSite } from '../../test/site/serve.js'
import { tourModels } from '../../test/tour/pages.js'
import { sampleLoadInPause } from './load.js'
import { median } from './measure.js'
import { BROWSER } from './pages.js'
import { COMMAND, withTemporaryFolder } from './paths.js'
import { markdown, writeSection } from './results.js'
import { table } from './text.js'

const ROUNDS = 5
const HEADER = ['model', 'Check, with the bug', 'Check, fixed', 'Prove, fixed']
const ABOUT =
  `Seconds in the playground / on the command line, and their ratio. Medians of ${ROUNDS} alternating rounds of wall time: from ` +
  'the click to the result, in a new worker that has loaded the runner; and of the whole process, with its default workers and warm caches.'

function commandLineMs(command: string, file: string, cwd: string, exitCode: number): number {
  const begin = performance.now()
  const { status } = spawnSync(process.execPath, [COMMAND, command, file, '--no-database'], { cwd })
  if (status !== exitCode) throw new Error(`expected exit code ${exitCode} of ${command} ${file}, got ${status}`)
  return performance.now() - begin
}

export async function benchPlayground(): Promise<void> {
  if (BROWSER === undefined) throw new Error('expected Chromium: install it, or name it in FAULTLINE_BROWSER')
  const [site, browser] = await Promise.all([serveSite('/'), launchChromium(BROWSER)])

  async function compare(button: 'Check' | 'Prove', file: string, source: string, fails: boolean): Promise<string> {
    const page = await browser.newPage()
    await page.goto(modelLink(site.url, source))
    const [own, peer]: [number[], number[]] = [[], []]
    for (let round = 0; round < ROUNDS; round++) {
      await untilReady(page)
      const { status, ms } = await press(page, button)
      if (status !== (fails ? 'failed' : 'passed')) throw new Error(`unexpected result of ${file}: ${status}`)
      own.push(ms)
      // The next worker and the viewer load meanwhile, which must not slow the command line down.
      await untilReady(page)
      if (fails) await page.frameLocator('#diagram iframe').locator('main').waitFor()
      withTemporaryFolder((cwd) => {
        writeFileSync(join(cwd, file), source)
        const run = (): number => commandLineMs(button === 'Check' ? 'check' : 'exhaust', file, cwd, Number(fails))
        run()
        peer.push(run())
      })
    }
    await page.close()
    const [a, b] = [median(own), median(peer)]
    return `${(a / 1000).toFixed(2)} / ${(b / 1000).toFixed(2)} = ${(a / b).toFixed(2)}`
  }

  try {
    const rows: string[][] = []
    for (const { file, source, fixed } of tourModels())
      rows.push([
        file,
        await compare('Check', file, source, true),
        await compare('Check', file, fixed, false),
        await compare('Prove', file, fixed, false),
      ])
    const dist = await builtSite()
    const bytes = [...new Set(site.requests)].reduce(
      (sum, path) => sum + gzipSync(readFileSync(join(dist, path))).length,
      0,
    )
    const size = `All files up to the first diagram take ${Math.round(bytes / 1000)} kB with gzip.`
    table(`${size} ${ABOUT}`, HEADER, rows)
    // The load meter mistakes Chromium's detached processes for unrelated work, so it samples while the benchmark is idle.
    await sampleLoadInPause()
    writeSection({
      name: 'playground',
      title: 'The playground',
      command: 'npm run bench -- playground',
      versions: [`Chromium ${browser.version()}`],
      body: [size, ABOUT, markdown(HEADER, rows)].join('\n\n'),
    })
  } finally {
    await Promise.all([browser.close(), site.close()])
  }
}
