/** Checks that links, anchors and paths in the manual, and mentions of its pages in the source, lead somewhere. */
import { existsSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { filesBelow } from '../tidy/source.js'

const ROOT = new URL('../../', import.meta.url)
const exists = (path: string) => existsSync(new URL(path, ROOT))
const read = (path: string) => readFileSync(new URL(path, ROOT), 'utf8')
const withoutCodeBlocks = (text: string) => text.replaceAll(/^ *```[\s\S]*?^ *```/gm, '')

const files = filesBelow(ROOT, /\.(md|tsx?|mjs|jsonc?|sh|py|xml|ya?ml)$/).map(({ path }) => path)
/** The links of a project template are relative to the project that `init` writes. */
const pages = files.filter((path) => path.endsWith('.md') && !path.includes('/template/'))

/** Returns the anchors that GitHub gives to the headings of a page. It numbers those that repeat. */
function anchorsOf(page: string): string[] {
  const slugs = [...withoutCodeBlocks(read(page)).matchAll(/^#+ (.*)$/gm)].map(([, title]) =>
    title!
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  )
  const counts = new Map<string, number>()
  return slugs.map((slug) => {
    const count = counts.get(slug) ?? 0
    counts.set(slug, count + 1)
    return count === 0 ? slug : `${slug}-${count}`
  })
}

const anchors = new Map(pages.map((page) => [page, anchorsOf(page)]))

const leadsSomewhere = (path: string, anchor: string | undefined) =>
  exists(path) && (anchor === undefined || anchors.get(path)?.includes(anchor))

const isBelowSomeFolder = (path: string) => files.some((file) => `/${file}`.includes(`/${path}`))

function linksOf(page: string) {
  const links = withoutCodeBlocks(read(page)).matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)
  return [...links].map(([, target, anchor]) => ({ path: target ? posix.join(page, '..', target) : page, anchor }))
}

test('every link points to an existing file and heading', () => {
  expect(pages).toContain('docs/guide/tutorial.md')
  const links = pages.flatMap((page) => linksOf(page).map((link) => ({ page, ...link })))
  expect(links.filter(({ path, anchor }) => !leadsSomewhere(path, anchor))).toEqual([])
})

test('every page that a message, comment or template names exists', () => {
  // The list of breaks names the pages of the latest release.
  const present = files.filter((file) => file !== 'test/compatibility/breaks.ts')
  const broken = present.flatMap((file) =>
    read(file)
      .split('\n')
      // Such a line cites the documentation of another project.
      .filter((line) => !/https?:|github\.com/.test(line))
      .flatMap((line) => [...line.matchAll(/\b(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)])
      .filter(([, path, anchor]) => !leadsSomewhere(path!, anchor))
      .map(([mention]) => `${file}: ${mention}`),
  )
  expect(broken).toEqual([])
})

/** These are not sources, and a fresh clone does not have them. */
const BUILD_OUTPUTS = ['dist/', 'site/dist']

test('every source path that a page names exists', () => {
  const folders = new Set(files.map((file) => file.split('/')[0]!))
  const broken = pages.flatMap((page) => {
    const isForContributors = page === 'CONTRIBUTING.md' || page.startsWith('docs/internals/')
    const paths = [...withoutCodeBlocks(read(page)).matchAll(/`([a-z][\w./-]*)`/g)].map(([, path]) => path!)
    return paths
      .filter((path) => !BUILD_OUTPUTS.includes(path))
      .filter((path) => {
        if (path.includes('/') && folders.has(path.split('/')[0]!) && exists(path)) return false
        // These pages also name files relative to the folder under discussion.
        if (isForContributors) return /(\/|\.ts|\.mjs)$/.test(path) && !isBelowSomeFolder(path)
        return path.includes('/') && folders.has(path.split('/')[0]!)
      })
      .map((path) => `${page}: ${path}`)
  })
  expect(broken).toEqual([])
})

test('the index lists every page of the manual', () => {
  const listed = ['docs/README.md', ...linksOf('docs/README.md').map(({ path }) => path)]
  expect(pages.filter((page) => page.startsWith('docs/') && !listed.includes(page))).toEqual([])
})

test('the table of shipped protocols names each protocol of the catalogue once', () => {
  const [table] = /^\| topic \|.*(?:\n.+)*/m.exec(read('docs/guide/shipped-protocols.md'))!
  const listed = [...table.matchAll(/`([^`]+)`/g)].map(([, name]) => name)
  // test/docs/readme.test.ts compares the generated page with the catalogue.
  const shipped = [...read('models/README.md').matchAll(/^\| \[`([^`]+)`\]\(#/gm)].map(([, name]) => name)
  expect(listed.sort()).toEqual(shipped.sort())
})

test('the changelog has an entry for the present version', () => {
  expect(read('CHANGELOG.md')).toContain(`\n## ${JSON.parse(read('package.json')).version}\n`)
})

/** Generated pages are for look-up, and the internals are for contributors. */
const NOT_WRITTEN_FOR_USERS = /^docs\/(reference\/(api\/|command-line\.md)|real-systems\/systems\/|internals\/)/

/** Counts as `wc -w` does, code included. */
const wordsIn = (paths: readonly string[]) => paths.flatMap((path) => read(path).match(/\S+/g) ?? []).length

// A new feature pays for its words: drop a topic that a message explains, and never raise these limits.
test('the guide has twelve pages and at most 21,000 words, and the written manual at most 75,000', () => {
  const written = pages.filter((page) => page.startsWith('docs/') && !NOT_WRITTEN_FOR_USERS.test(page))
  const guide = written.filter((page) => page.startsWith('docs/guide/'))
  expect(guide).toHaveLength(12)
  expect(wordsIn(guide)).toBeLessThanOrEqual(21_000)
  expect(wordsIn(written)).toBeLessThanOrEqual(75_000)
})
