import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { originFor } from './origin.js'

function folder(): string {
  const made = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-')))
  onTestFinished(() => rmSync(made, { recursive: true, force: true }))
  return made
}

/**
 * Creates a project with Faultline installed. `wanted` goes into its package.json, `resolved` into npm's hidden
 * lockfile.
 */
function installed(wanted: string | undefined, resolved?: string, below = 'node_modules'): string {
  const project = join(folder(), 'project')
  const home = join(project, below, 'faultline')
  mkdirSync(home, { recursive: true })
  const dependencies = wanted === undefined ? {} : { faultline: wanted }
  writeFileSync(join(project, 'package.json'), JSON.stringify({ dependencies }))
  const packages = { 'node_modules/faultline': { resolved } }
  if (resolved !== undefined)
    writeFileSync(join(project, 'node_modules/.package-lock.json'), JSON.stringify({ packages }))
  return home
}

const inNew = (home: string) => originFor(join(home, '../../..', 'deep/new'), home)

test.each([
  ['file:../faultline-1.2.3.tgz', 'file:../../faultline-1.2.3.tgz'],
  ['file:faultline-1.2.3.tgz', 'file:../../project/faultline-1.2.3.tgz'],
  ['./faultline-1.2.3.tgz', 'file:../../project/faultline-1.2.3.tgz'],
  ['git+file:///somewhere/faultline', 'git+file:///somewhere/faultline'],
  ['github:somebody/faultline#main', 'github:somebody/faultline#main'],
  ['somebody/faultline', 'somebody/faultline'],
  ['https://example.com/faultline-1.2.3.tgz', 'https://example.com/faultline-1.2.3.tgz'],
])('a dependency on %s becomes %s in the new project', (asked, specifier) => {
  expect(inNew(installed(asked))).toEqual({ specifier, isFolder: false })
})

test('without a declared dependency, uses the source that npm recorded', () => {
  const found = (resolved: string | undefined) => inNew(installed(undefined, resolved)).specifier
  expect(found('file:../faultline-1.2.3.tgz')).toBe('file:../../faultline-1.2.3.tgz')
  expect(found('https://example.com/faultline/-/faultline-1.2.3.tgz')).toBe(
    'https://example.com/faultline/-/faultline-1.2.3.tgz',
  )
})

test.each([undefined, '^1.0.0', 'latest', 'catalog:', 'npm:faultline@1'])(
  'a dependency on %s becomes the installed folder, and never a name in a registry',
  (asked) => {
    expect(inNew(installed(asked))).toEqual({ specifier: 'file:../../project/node_modules/faultline', isFolder: true })
  },
)

test("finds the project from inside Yarn's unplugged packages", () => {
  const home = installed('../x.tgz', undefined, '.yarn/unplugged/faultline-1/node_modules')
  expect(originFor(join(home, '../../../../..', 'new'), home).specifier).toBe('file:../../x.tgz')
})

test("finds the project from inside pnpm's store", () => {
  const home = installed('file:../x.tgz', undefined, 'node_modules/.pnpm/faultline@1.2.3/node_modules')
  expect(originFor(join(home, '../../../../..', 'new'), home).specifier).toBe('file:../../x.tgz')
})

test('a folder dependency is relative to the real path of the new project', () => {
  const [top, elsewhere] = [folder(), folder()]
  mkdirSync(join(top, 'faultline'))
  mkdirSync(join(elsewhere, 'a/b'), { recursive: true })
  symlinkSync(join(elsewhere, 'a/b'), join(top, 'link'))
  const { specifier, isFolder } = originFor(join(top, 'link/new'), join(top, 'faultline'))
  expect(isFolder).toBe(true)
  expect(join(elsewhere, 'a/b/new', specifier.replace('file:', ''))).toBe(join(top, 'faultline'))
})
