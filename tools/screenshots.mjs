// Takes the screenshots in docs/images/: two counterexample pages, interactions with one of them, a history and a state
// space. Needs Chromium and a build. Run `node tools/screenshots.mjs`; FAULTLINE_BROWSER overrides /usr/bin/chromium.
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { chromium } from 'playwright-core'

const root = dirname(import.meta.dirname)
const main = join(root, 'dist/cli/main.js')
const images = join(root, 'docs/images')

const PAGES = [
  ['raft', 'raft/commits-earlier-terms', 'figure-8-b', 'committed entries are on a majority'],
  ['quorum-store', 'quorum-store', 'majority', 'linearizable'],
]
const VIEW = { width: 1440, height: 1080, colorScheme: 'light' }

/** Interactions with the first page: the URL fragment to open, and the action to perform. */
const INTERACTIONS = [
  {
    name: 'what-if',
    ...VIEW,
    hash: '#step=9&tab=what-if',
    act: async (view) => {
      await view.getByRole('button', { name: '+ rest: take timeout [election] at server3' }).click()
      await view.waitForSelector('.row.branched')
    },
  },
  {
    name: 'compare',
    ...VIEW,
    colorScheme: 'dark',
    hash: '#step=7',
    act: async (view) => {
      await view.getByRole('button', { name: 'Both runs side by side' }).click()
      await view.waitForSelector('.pair')
    },
  },
]

/** A register whose partitioned leader keeps serving reads. */
const HISTORY = [
  [0, 'invoke', 'write', 1, 0],
  [1, 'invoke', 'read', null, 3],
  [0, 'ok', 'write', 1, 14],
  [1, 'ok', 'read', 1, 18],
  [2, 'invoke', 'cas', [1, 2], 20],
  [1, 'invoke', 'read', null, 24],
  [2, 'ok', 'cas', [1, 2], 36],
  [1, 'ok', 'read', 2, 40],
  ['nemesis', 'info', 'start', null, 44],
  ['nemesis', 'info', 'start', 'n1 cut off from n2 and n3', 45],
  [3, 'invoke', 'write', 9, 47],
  [0, 'invoke', 'write', 3, 50],
  [2, 'invoke', 'cas', [1, 4], 58],
  [0, 'ok', 'write', 3, 68],
  [2, 'fail', 'cas', [1, 4], 72],
  [1, 'invoke', 'read', null, 76],
  [1, 'ok', 'read', 2, 90],
  [3, 'info', 'write', 9, 92],
  ['nemesis', 'info', 'stop', null, 95],
  ['nemesis', 'info', 'stop', 'healed', 96],
  [0, 'invoke', 'read', null, 98],
  [0, 'ok', 'read', 3, 112],
].map(([process, type, f, value, time]) => ({ process, type, f, value, time }))

/** Pages other than counterexamples, as [name, viewport height, command]. */
const RECORDED_PAGES = [
  ['history', 660, ['history', 'register.jsonl', '--model', 'cas-register', '--initial', '0']],
  [
    'space',
    1100,
    ['exhaust', 'snapshot-isolation', '--config', 'write-skew', '--property', 'serializable', '--no-database'],
  ],
]

const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
const browser = await chromium.launch({
  executablePath: process.env.FAULTLINE_BROWSER ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-gpu'],
})
try {
  mkdirSync(images, { recursive: true })
  for (const [name, target, config, property] of PAGES) {
    const check = ['check', target, '--config', config, '--property', property, '--runs', '500', '--no-database']
    const { stdout } = spawnSync(process.execPath, [main, ...check, '--out', '.', '--json'], { cwd: folder })
    const { counterexample } = JSON.parse(stdout.toString()).targets[0]
    const page = join(folder, `${name}.html`)
    execFileSync(process.execPath, [main, 'show', counterexample.trace, '--html', page], { cwd: folder })
    await draw(name, page, VIEW)
    if (name === PAGES[0][0]) for (const each of INTERACTIONS) await draw(each.name, page, each)
  }
  writeFileSync(join(folder, 'register.jsonl'), HISTORY.map((event) => `${JSON.stringify(event)}\n`).join(''))
  for (const [name, height, command] of RECORDED_PAGES) {
    const page = join(folder, `${name}.html`)
    // The command exits with 1, because it finds a violation.
    spawnSync(process.execPath, [main, ...command, '--html', page, '--quiet'], { cwd: folder })
    await draw(name, page, { ...VIEW, height, selector: 'main', fullPage: name === 'space' })
  }
} finally {
  await browser.close()
  rmSync(folder, { recursive: true, force: true })
}

async function draw(
  name,
  page,
  { width, height, colorScheme, hash = '', act, selector = '.drawing', fullPage = false },
) {
  const window = await browser.newContext({ viewport: { width, height }, colorScheme, reducedMotion: 'reduce' })
  const view = await window.newPage()
  await view.goto(pathToFileURL(page).href + hash)
  await view.waitForSelector(selector)
  await act?.(view)
  await view.waitForTimeout(1_000)
  await view.screenshot({ path: join(images, `${name}-${width}-${colorScheme}.png`), fullPage })
  await window.close()
}
