/**
 * Decides which files of the repository the site contains: every file that a published page links to, at the same path.
 * Markdown and folders become pages, images and JSON are copied, and any other file is published as plain text.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { marked } from 'marked'
import { isFigure, narrowFigure } from './figures.js'

export const ROOT = fileURLToPath(new URL('../..', import.meta.url))

const isFolder = (path: string): boolean => statSync(join(ROOT, path)).isDirectory()

/** Returns the name under which VitePress finds a file or folder of the repository. */
export function publishedName(path: string): string {
  if (isFolder(path)) return posix.join(path, 'index.md')
  // The site has a home page of its own.
  if (path === 'README.md') return 'overview.md'
  // Static servers choose a content type by extension, and would send a `.ts` file as a video.
  if (!/\.(md|json|png|jpe?g|gif|svg|webp)$/.test(path)) return `${path}.txt`
  return path.replace(/\/README\.md$/, '/index.md')
}

/** Resolves a link on `page` to a path of the repository. Returns undefined for a link within the page or to a website. */
export function linkedPath(page: string, href: string): string | undefined {
  const path = /^(?![a-z][a-z\d+.-]*:|\/\/)[^#?]+/i.exec(href)?.[0]
  if (path === undefined) return undefined
  const target = posix.join(page, '..', decodeURI(path))
  if (target.startsWith('..') || !existsSync(join(ROOT, target)))
    throw new Error(`${page}: expected a link to a file of the repository, got ${href}`)
  const readme = posix.join(target, 'README.md')
  return existsSync(join(ROOT, readme)) ? readme : target
}

function contentOf(path: string): Buffer {
  if (!isFolder(path)) return readFileSync(join(ROOT, path))
  const names = readdirSync(join(ROOT, path)).filter((name) => !/^(\..*|node_modules|dist)$/.test(name))
  return Buffer.from(`# \`${path}\`\n\n${names.map((name) => `- [\`${name}\`](${encodeURI(name)})\n`).join('')}`)
}

/** Returns the files and folders that links lead to from `starts`. */
export function findPublished(starts: readonly string[]): string[] {
  const paths = new Set(starts)
  for (const path of paths) {
    const page = publishedName(path)
    if (!page.endsWith('.md')) continue
    marked.walkTokens(marked.lexer(contentOf(path).toString()), (token) => {
      const target = token.type === 'link' || token.type === 'image' ? linkedPath(page, token.href) : undefined
      if (target === undefined) return
      paths.add(target)
      if (isFigure(target)) paths.add(narrowFigure(target))
    })
  }
  return [...paths].sort()
}

/** Without it, browsers guess the encoding of plain text from a server that names none. */
const BYTE_ORDER_MARK = Buffer.from('\uFEFF')

/** Copies files into VitePress's source folder. It publishes those in `public/` unchanged. */
export function stage(paths: readonly string[], folder: string): void {
  for (const path of paths) {
    const name = publishedName(path)
    const content = contentOf(path)
    const needsMark = name.endsWith('.txt') && content.some((byte) => byte > 127)
    const target = join(folder, name.endsWith('.md') ? '' : 'public', name)
    mkdirSync(dirname(target), { recursive: true })
    writeFileSync(target, needsMark ? Buffer.concat([BYTE_ORDER_MARK, content]) : content)
  }
}
