/** Turns the code blocks of a documentation page into a project, and runs tools in it. */
import { appendFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { V8_FLAGS } from '../harness/v8-flags.js'
import { type Ended, folder, LONG, run } from './run.js'

export const REPOSITORY = join(import.meta.dirname, '../..')
export const read = (path: string) => readFileSync(join(REPOSITORY, path), 'utf8')

/** Returns the code blocks of a page in one language. A block that opens in the playground counts as any other. */
export const blocks = (page: string, language: string): string[] =>
  [...read(page).matchAll(new RegExp(`\`\`\`${language}(?: playground)?\\n([\\s\\S]*?)\`\`\``, 'g'))].map(
    ([, block]) => block!,
  )

/** Creates an empty project, with links to the packages that examples import. */
export function createLinkedProject(cwd = folder()): string {
  mkdirSync(join(cwd, 'node_modules'), { recursive: true })
  symlinkSync(REPOSITORY, join(cwd, 'node_modules/faultline'))
  for (const name of ['fast-check', 'immutable', 'vitest', 'typescript'])
    symlinkSync(join(REPOSITORY, 'node_modules', name), join(cwd, 'node_modules', name))
  writeFileSync(join(cwd, 'package.json'), '{"type":"module"}')
  writeFileSync(join(cwd, 'tsconfig.json'), read('cli/init/template/tsconfig.json'))
  return cwd
}

/** Creates a project with the files of a page. */
export const createProject = (page: string, cwd = folder()): string => writeExamples(page, createLinkedProject(cwd))

/** Writes the files of a page into the folder `cwd`, and returns it. */
export function writeExamples(page: string, cwd: string): string {
  let name: string | undefined
  for (const block of blocks(page, 'ts')) {
    const ownName = /^\/\/ (\S+\.ts)\n/.exec(block)?.[1]
    name = ownName ?? name
    expect(name, `the first line of the first block of ${page}`).toBeDefined()
    if (ownName === undefined) appendFileSync(join(cwd, name!), `\n${block}`)
    else writeFileSync(join(cwd, ownName), block)
  }
  return cwd
}

export const tool = (cwd: string, name: string, args: readonly string[]): Promise<Ended> =>
  run(process.execPath, [...V8_FLAGS, join(REPOSITORY, 'node_modules', name), ...args], {
    cwd,
    env: { NO_COLOR: '1' },
    ...LONG,
  })
export const vitest = (cwd: string, ...files: string[]) =>
  tool(cwd, 'vitest/vitest.mjs', [
    'run',
    '--no-isolate',
    '--maxWorkers=1',
    ...V8_FLAGS.map((flag) => `--execArgv=${flag}`),
    ...files,
  ])
