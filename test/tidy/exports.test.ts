/** Users may rely on every listed export, so a new one is a decision, which tools/exports.json records. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { namesOf } from './shape.js'

const at = (path: string): URL => new URL(`../../${path}`, import.meta.url)
const read = (path: string): string => readFileSync(at(path), 'utf8')

const pinned: Record<string, { documented: string[]; helpers?: string[] }> = JSON.parse(read('tools/exports.json'))
const subpaths: Record<string, { types?: string }> = JSON.parse(read('package.json')).exports

/** Each import specifier, with the source file of its entry point. */
const entries = Object.entries(subpaths).flatMap(([subpath, { types }]) => {
  if (types === undefined) return []
  const path = types.replace('./dist/', '').replace('.d.ts', '.ts')
  const matches = path.includes('*') ? readdirSync(at(path.split('*')[0]!)) : ['']
  return matches
    .map((match) => [`faultline${subpath.slice(1).replace('*', match)}`, path.replace('*', match)] as const)
    .filter(([, file]) => existsSync(at(file)))
})

/** The exported values and types of a module. A member of an exported namespace is `namespace.member`. */
function exportsOf(path: string): string[] {
  const text = read(path)
  expect(text, path).not.toMatch(/^export (type )?\* from/m)
  const destructured = [...text.matchAll(/^export const \{([^}]*)\}/gm)].flatMap(([, list]) => list!.match(/\w+/g)!)
  const namespaces = [...text.matchAll(/^export \* as (\w+) from '(.*)\.js'/gm)].flatMap(([, name, target]) => [
    name!,
    ...exportsOf(posix.join(posix.dirname(path), `${target}.ts`)).map((member) => `${name}.${member}`),
  ])
  return [...new Set([...namesOf({ path, text }), ...destructured, ...namespaces])]
}

test('every entry point is pinned', () => {
  expect(entries.map(([specifier]) => specifier).sort()).toEqual(Object.keys(pinned).sort())
})

test.each(entries)('%s exports exactly the pinned names', (specifier, path) => {
  const { documented, helpers = [] } = pinned[specifier]!
  expect(exportsOf(path).sort()).toEqual([...documented, ...helpers].sort())
})
