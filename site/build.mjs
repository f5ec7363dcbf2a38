/** Builds the manual and the playground into site/dist, unless it is up to date. Run by `npm run site`. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { digestOfSources } from '../tools/sources.mjs'
import { withLock } from './lock.mjs'

const root = join(import.meta.dirname, '..')
const site = join(root, 'site')
const dist = join(site, 'dist')
/** .vitepress/config.ts puts the pages, the list of published files and its output here. */
const staging = join(site, 'dist-staging')
/** The file in site/dist that records the inputs of the build. */
const STAMP = 'built-from'

/** @type {(folder: string) => string[]} */
const sourcesBelow = (folder) =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !/^(node_modules|dist(-.*)?)$/.test(name))
    .flatMap((entry) => {
      const path = join(folder, entry.name)
      return entry.isDirectory() ? sourcesBelow(path) : [path]
    })

/** @type {(path: string) => string | Buffer} */
const contentOf = (path) => (statSync(path).isDirectory() ? readdirSync(path).join('\n') : readFileSync(path))

/** @param {string[]} published The files and folders of the repository that the site contains. */
function digestOfInputs(published) {
  const digest = createHash('sha256').update(digestOfSources(root))
  for (const file of [...sourcesBelow(site), ...published.map((path) => join(root, path))].sort())
    if (existsSync(file)) digest.update(`\n${relative(root, file)}\n`).update(contentOf(file))
  return digest.digest('hex')
}

function isUpToDate() {
  if (!existsSync(join(dist, STAMP))) return false
  const { published, digest } = JSON.parse(readFileSync(join(dist, STAMP), 'utf8'))
  return digest === digestOfInputs(published)
}

async function buildSite() {
  execFileSync(process.execPath, [join(root, 'tools/build.mjs'), '--no-types'], { stdio: 'inherit' })
  // These can be imported only after the installation.
  const { build } = await import('vitepress')
  const { buildPlayground } = await import('./playground/build.mjs')
  const output = join(staging, 'output')
  rmSync(staging, { recursive: true, force: true })
  try {
    await build(site)
    await buildPlayground(join(output, 'playground'))
    const published = JSON.parse(readFileSync(join(staging, 'published.json'), 'utf8'))
    writeFileSync(join(output, STAMP), JSON.stringify({ digest: digestOfInputs(published), published }))
    rmSync(dist, { recursive: true, force: true })
    renameSync(output, dist)
  } finally {
    rmSync(staging, { recursive: true, force: true })
  }
}

await withLock(join(site, 'dist-lock'), async () => {
  if (isUpToDate()) return
  await import('./install.mjs')
  await buildSite()
})
