/** Enforces the coding conventions on the whole tree, and tests each guard on an example that violates it. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import {
  indexesTimeWord,
  isInJunkFolder,
  leavesTestsOut,
  namesMachine,
  sleeps,
  tagsUnitTest,
  touchesWorld,
} from './never.js'
import {
  declaredTwice,
  isTooLong,
  isTooWide,
  LINES_NOTABLE,
  linesOf,
  namesOf,
  saysNothing,
  withoutFacade,
} from './shape.js'
import { codeOf, filesBelow, importsOf, type Source } from './source.js'

const top = new URL('../../', import.meta.url)
const sources = filesBelow(top, /\.tsx?$/)
const others = filesBelow(top, /\.(json|md|mjs|ya?ml)$|\.ci\/run$/)

interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>
  readonly peerDependencies: Readonly<Record<string, string>>
}
const manifest = JSON.parse(readFileSync(new URL('package.json', top), 'utf8')) as Manifest
const shipped = Object.keys(manifest.dependencies)

const file = (path: string, text: string): Source => ({ path, text })
/** Builds an example from parts, so that the guards do not flag this file. */
const spelled = (...parts: string[]): string => parts.join('')

test('finds the sources and their imports', () => {
  expect(sources.map(({ path }) => path)).toContain('kernel/system/system.ts')
  expect(sources.length).toBeGreaterThan(80)
  expect(sources.flatMap(importsOf).length).toBeGreaterThan(300)
})

describe('imports', () => {
  // The viewer and the portable digest ship as bundles that include their dependencies.
  test('shipped code imports only runtime dependencies', () => {
    const isShipped = ({ path }: Source) =>
      !/\.test(-d)?\.ts$|^(([\w-]+\/)?test|examples|site|traces\/viewer|cli\/init\/template|tools\/bench\/peers\/(random|specifications))\/|\.config\.ts$|\/portable-crypto\.ts$/.test(
        path,
      )
    const npm = sources.filter(isShipped).flatMap(importsOf)
    const bare = npm.filter((name) => !/^(\.|node:)/.test(name)).map((name) => /^(@[^/]+\/)?[^/]+/.exec(name)![0])
    // The build bundles the parsers of HCL and TypeScript; see tools/require-proxies.mjs.
    const bundled = ['codemirror-lang-hcl', '@sveltejs/acorn-typescript']
    const external = new Set(bare.filter((name) => !bundled.includes(name)))
    // Peer dependencies: Vitest for the matchers, and the database drivers for `record`.
    expect([...external].filter((name) => !shipped.includes(name) && !(name in manifest.peerDependencies))).toEqual([])
  })
})

test('no name is exported by two files', () => {
  expect(declaredTwice(sources)).toEqual([])
  const both = [file('kernel/a.ts', 'export interface Step {}'), file('cli/b.ts', 'export function Step() {}')]
  expect(declaredTwice(both)).toEqual(['Step: expected one meaning, got one each in kernel/a.ts, cli/b.ts'])
})

describe('sizes', () => {
  test('no file is longer than 400 lines', () => {
    expect(sources.flatMap(isTooLong)).toEqual([])
    expect(isTooLong(file('x.ts', 'a\n'.repeat(401)))).toEqual(['x.ts: expected at most 400 lines, got 401'])
  })

  test('at most a tenth of the files exceed 250 lines', () => {
    const long = sources
      .filter((source) => linesOf(source) > LINES_NOTABLE)
      .map((source) => `${source.path} ${linesOf(source)}`)
    if (long.length > 0) console.info(`files of more than ${LINES_NOTABLE} lines: ${long.join(', ')}`)
    expect(long.length, long.join('\n')).toBeLessThanOrEqual(sources.length / 10)
  })
})

describe('façades', () => {
  test('each folder and each model has one, and it exports few names', () => {
    expect(withoutFacade(sources)).toEqual([])
    expect(sources.flatMap(isTooWide)).toEqual([])
  })

  test('every module starts with a comment on its purpose', () => {
    expect(sources.flatMap(saysNothing)).toEqual([])
  })

  test('the guards flag their examples', () => {
    const names = Array.from({ length: 51 }, (_, i) => `type a${i}`).join(', ')
    expect(
      namesOf(
        file(
          'x/index.ts',
          "export { a, type B, c as d } from './a.js'\nexport type { E } from './e.js'\nexport const f = 1",
        ),
      ),
    ).toEqual(['a', 'B', 'd', 'E', 'f'])
    expect(isTooWide(file('x/index.ts', `export { ${names} } from './a.js'`))[0]).toContain(
      'expected at most 50 names (aim for about 15), got 51',
    )
    expect(isTooWide(file('x/index.ts', "export * from './a.js'"))[0]).toContain('got export *')
    expect(isTooWide(file('models/x/index.ts', "export type * from './a.js'"))[0]).toContain('got export *')
    expect(
      withoutFacade([file('history/read.ts', ''), file('models/paxos/model.ts', ''), file('cli/main.ts', '')]),
    ).toEqual(['history: expected a façade index.ts, got none', 'models/paxos: expected a façade index.ts, got none'])
    expect(saysNothing(file('x.ts', "import { a } from './a.js'\n"))).toHaveLength(1)
    expect(saysNothing(file('x.ts', '/** */\n'))).toHaveLength(1)
    expect(saysNothing(file('x.ts', '#!/usr/bin/env node\n/** Does x. */\n'))).toEqual([])
  })
})

describe('never', () => {
  test.each<[string, (source: Source) => string[]]>([
    ['a clock, randomness, the process or the console in pure code', touchesWorld],
    ['a skipped or focused test', leavesTestsOut],
    ['a long test among the unit tests', tagsUnitTest],
    ['a test that depends on the clock', sleeps],
    ['a folder or file called utils', isInJunkFolder],
    ['a machine-specific path', namesMachine],
    ['the word of a time in place of the time', indexesTimeWord],
  ])('%s', (_, guard) => {
    expect(sources.flatMap(guard)).toEqual([])
  })

  test('a machine-specific path in a file other than source code', () => {
    expect(others.filter(({ path }) => path !== 'package-lock.json').flatMap(namesMachine)).toEqual([])
  })

  test.each(['package-lock.json', 'site/package-lock.json'])('the address of a package registry in %s', (path) => {
    const lock = readFileSync(new URL(path, top), 'utf8')
    expect(lock.match(/"resolved": "[^"]*/g)).toBeNull()
    expect(lock.match(/https?:\/\/[^"]*registry[^"]*/g)).toBeNull()
  })

  test.each<[(source: Source) => string[], string, string]>([
    [touchesWorld, 'kernel/x.ts', 'const t = Date.now()'],
    [touchesWorld, 'traces/x.ts', 'const t = new Date()'],
    [touchesWorld, 'explore/x.ts', 'f(performance.now())'],
    [touchesWorld, 'models/m/model.ts', 'const coin = Math.random() < 0.5'],
    [touchesWorld, 'history/x.ts', "if (process.env.DEBUG) f('x')"],
    [touchesWorld, 'checkers/x.ts', "console.log('x')"],
    [touchesWorld, 'properties/x.ts', 'setTimeout(() => {}, 1)'],
    [leavesTestsOut, 'x.test.ts', spelled('test', ".only('x', () => {})")],
    [leavesTestsOut, 'x.test.ts', spelled('describe', ".skip('x', () => {})")],
    [leavesTestsOut, 'x.test.ts', spelled('test', ".each([1]).skip('x', () => {})").replace('([1])', '')],
    [leavesTestsOut, 'x.test.ts', spelled('test', ".todo('x')")],
    [tagsUnitTest, 'x.test.ts', spelled("test('x', { tags: ['lo", "ng'] }, () => {})")],
    [sleeps, 'x.test.ts', 'await new Promise((done) => setTimeout(done, 10))'],
    [indexesTimeWord, 'explore/x.ts', 'const time = state[this.system.at.time]!'],
    [indexesTimeWord, 'explore/x.ts', 'const { network, time } = system.at'],
    [isInJunkFolder, 'kernel/utils/x.ts', ''],
    [isInJunkFolder, 'kernel/helpers.ts', ''],
    [namesMachine, 'x.ts', `const path = '${spelled('/wor', 'k/main')}/x'`],
    [namesMachine, 'x.ts', `// see ${spelled('/tm', 'p/x')}`],
    [namesMachine, 'x.json', `{ "at": "${spelled('/ho', 'me/me')}" }`],
  ])('flags: %o at %s: %s', (guard, path, text) => {
    expect(guard(file(path, text))).toHaveLength(1)
  })

  test.each<[(source: Source) => string[], string, string]>([
    [touchesWorld, 'cli/x.ts', 'const t = Date.now()'],
    [touchesWorld, 'kernel/x.ts', "// Date.now() would do\nconst text = 'Math.random()'"],
    [touchesWorld, 'history/x.ts', 'const n = process.value + event.process.on'],
    [leavesTestsOut, 'x.test.ts', "test.skipIf(isSlow)('x', () => {})"],
    [leavesTestsOut, 'x.test.ts', 'test.skip(reason)'],
    [tagsUnitTest, 'x.integration.test.ts', spelled("test('x', { tags: ['lo", "ng'] }, () => {})")],
    [indexesTimeWord, 'explore/x.ts', 'const [skew, slots] = [state[at.time + 1 + node], [at.time]]'],
    [namesMachine, 'x.ts', "import { a } from './work/a.js'"],
  ])('accepts: %o at %s: %s', (guard, path, text) => {
    expect(guard(file(path, text))).toEqual([])
  })

  test('the tokenizer distinguishes comments, strings and regular expressions', () => {
    const text = "const a = 'x // y' // gone\nconst b = /['\"]/.test(a) /* gone */ && `//`"
    expect(codeOf(file('x.ts', text))).not.toContain('gone')
    expect(codeOf(file('x.ts', text))).toContain("'x // y'")
    expect(codeOf(file('x.ts', text), { texts: false })).toContain('.test(a)')
    expect(codeOf(file('x.ts', text))).toHaveLength(text.length)
  })
})
