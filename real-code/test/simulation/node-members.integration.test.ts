/**
 * Enumerates the globals of a fresh Node, and the members of its classes and namespaces. The sandbox must simulate each, or
 * have a stand-in that refuses it, since a missing one would be reported as the program's mistake.
 */
import { execFileSync } from 'node:child_process'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, test, vi } from 'vitest'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { programPath, runMethod, useProgramFolders } from './sandbox-driver.js'

const MEMBERS = programPath('current/members.mjs')
const writeProgram = useProgramFolders()

// A script from `node -e` would see the built-in modules as globals.
const script = writeProgram({
  'list.mjs': `import { main } from '${pathToFileURL(MEMBERS)}'\nconsole.log(JSON.stringify(main().list()))`,
})
const inNode: object = JSON.parse(
  execFileSync(process.execPath, [script], { env: {}, encoding: 'utf8', stdio: 'pipe' }),
)

// As in a test environment that imitates a browser.
vi.stubGlobal('XMLHttpRequest', class {})
afterAll(() => void vi.unstubAllGlobals())

const sandbox = new Sandbox(
  writeProgram({
    'main.mjs': `import * as members from ${JSON.stringify(MEMBERS)}
      const { findMissing, globals } = members.main()
      export const main = () => ({ globals, missing: () => findMissing(${JSON.stringify(inNode)}) })`,
  }),
)

test('the sandbox has the globals of Node, and no others', () => {
  const expected = Object.keys(inNode).filter((path) => path in globalThis)
  expect(new Set(runMethod(sandbox, 'globals').value as string[])).toEqual(
    new Set([...expected, 'global', 'globalThis']),
  )
})

test('every member is simulated or has a stand-in', () => {
  expect(runMethod(sandbox, 'missing')).toEqual({ value: [], requests: [] })
})
