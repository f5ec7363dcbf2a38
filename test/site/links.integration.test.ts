/** Reads the built site's files: its links, anchors and text. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { inflateRawSync } from 'node:zlib'
import { marked } from 'marked'
import { beforeAll, expect, test } from 'vitest'
import { playgroundSourcesOf } from '../../site/playground/sources.js'
import { filesBelow } from '../tidy/source.js'
import { builtSite } from './serve.js'

/** Only used to resolve relative addresses. */
const BASE = 'http://site.invalid/a/b/'
const manual = filesBelow(new URL('../../', import.meta.url), /\.md$/, 'docs/')

let dist: string
/** The HTML of every page, by its path in the site. */
const pages = new Map<string, string>()

beforeAll(async () => {
  dist = await builtSite()
  for (const name of readdirSync(dist, { recursive: true, encoding: 'utf8' }))
    if (name.endsWith('.html')) pages.set(name.replaceAll(sep, '/'), readFileSync(join(dist, name), 'utf8'))
}, 900_000)

const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"' }
const decoded = (html: string) =>
  html.replaceAll(/&(#\w+|lt|gt|amp|quot);/g, (_, name: string) => {
    return ENTITIES[name] ?? String.fromCodePoint(Number(name.replace('#', '0')))
  })

/** Returns the values of an attribute in the tags that match `tag`. */
const valuesOf = (html: string, tag: string, attribute: string): string[] =>
  [...html.matchAll(new RegExp(`<${tag}(?: [^<>]*?)? ${attribute}="([^"]*)"`, 'g'))].map(([, value]) => decoded(value!))

const pageOf = (markdown: string) => pages.get(markdown.replace('README.md', 'index.md').replace(/md$/, 'html'))!

test('every link, anchor, image, script and style of every page exists in the site', () => {
  const ids = new Map([...pages].map(([path, html]) => [path, valuesOf(html, '\\w+', 'id')]))
  const addresses = [...pages].flatMap(([page, html]) =>
    valuesOf(html, '\\w+', '(?:href|src)')
      .filter((address) => !/^(https?|data|mailto):/.test(address))
      .map((address) => ({ page, address })),
  )
  const broken = addresses.filter(({ page, address }) => {
    const { href, hash } = new URL(address, BASE + page)
    if (!href.startsWith(BASE)) return true
    const path = decodeURI(href.slice(BASE.length).replace(/#.*/, '')).replace(/(^|\/)$/, '$1index.html')
    if (!existsSync(join(dist, path))) return true
    return hash !== '' && !hash.startsWith('#model=') && ids.get(path)?.includes(decodeURI(hash.slice(1))) === false
  })
  expect(addresses.length).toBeGreaterThan(5000)
  expect(broken).toEqual([])
})

test('no page loads anything from another origin', () => {
  const loaded = [...pages.values()].flatMap((html) => [
    ...valuesOf(html, '\\w+', 'src'),
    ...valuesOf(html, 'link', 'href'),
  ])
  expect(loaded.length).toBeGreaterThan(pages.size)
  expect(loaded.filter((address) => /^(https?:)?\/\//.test(address))).toEqual([])
})

test('the sidebar lists every page of the manual', () => {
  const sidebar = /<aside.*?<\/aside>/s.exec(pages.get('docs/index.html')!)![0]
  const listed = valuesOf(sidebar, 'a', 'href').map((href) => href.replace('../', '').replace(/html$/, 'md'))
  expect(manual.map(({ path }) => path).filter((path) => !listed.includes(path))).toEqual(['docs/README.md'])
})

test('every page has the text that GitHub shows, including angle brackets and braces', () => {
  const textOf = (html: string) => decoded(html.replaceAll(/<!--.*?-->|<[^>]*>|&ZeroWidthSpace;|\s/g, ''))
  for (const { path, text } of manual) {
    const shown = textOf(pageOf(path))
    const blocks = marked.lexer(text).map((block) => textOf(marked.parser([block])))
    expect(
      blocks.filter((block) => !shown.includes(block)),
      path,
    ).toEqual([])
  }
})

test('the link of each playground block holds its source', () => {
  for (const { path, text } of manual) {
    const sources = playgroundSourcesOf(text)
    const linked = valuesOf(pageOf(path), 'a', 'href').flatMap((href) => href.split('#model=').slice(1))
    expect(linked.map((model) => inflateRawSync(Buffer.from(model, 'base64url')).toString())).toEqual(sources)
  }
})

test('source files are published as plain text', () => {
  const source = readFileSync(new URL('../../examples/job-queue.ts', import.meta.url), 'utf8')
  expect(new TextDecoder().decode(readFileSync(join(dist, 'examples/job-queue.ts.txt')))).toBe(source)
})
