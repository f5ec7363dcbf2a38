/** The generated pages of the API reference must match the build. */
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, test } from 'vitest'

const at = (path: string): URL => new URL(`../../${path}`, import.meta.url)
const read = (path: string): string => readFileSync(at(path), 'utf8')
const FOLDER = 'docs/reference/api/'
const names = readdirSync(at(FOLDER))

test('the pages are up to date', async () => {
  const { apiPages }: { apiPages: Map<string, string> } = await import(at('tools/api-reference.mjs').href)
  expect(names.map((name) => FOLDER + name).sort()).toEqual([...apiPages.keys()].sort())
  for (const [path, text] of apiPages) expect(read(path), `${path}: run \`npm run docs -- api-reference\``).toBe(text)
})

test('the first page links to all others', () => {
  const page = read('docs/reference/library.md')
  expect(names.filter((name) => !page.includes(`](api/${name})`))).toEqual([])
})

const specifiers = Object.keys(JSON.parse(read('package.json')).exports)
  .filter((subpath) => !/\*|\.json$/.test(subpath))
  .map((subpath) => subpath.replace('.', 'faultline'))

test.each(specifiers)('every value that %s exports at run time has a section', async (specifier) => {
  const page = read(`${FOLDER}${posix.basename(specifier)}.md`)
  const values = Object.keys(await import(specifier))
  expect(values.length).toBeGreaterThan(0)
  expect(values.filter((name) => !page.includes(`\n## \`${name}\`\n`))).toEqual([])
})
