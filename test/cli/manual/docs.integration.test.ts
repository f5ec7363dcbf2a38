/**
 * Runs the examples in docs/. Each TypeScript block is a file, named in its first line, or else continues the block
 * before it. Each text block is part of the output of the last command.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'shell-quote'
import { expect, test } from 'vitest'
import { applyHunk, fencesOf } from '../../tour/pages.js'
import { blocks, createProject, REPOSITORY, read, tool, vitest } from '../docs-project.js'
import { faultline, folder, LONG, quickly } from '../run.js'

const pages = readdirSync(join(REPOSITORY, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name.replaceAll('\\', '/')}`)

const withCode = [...pages, 'README.md'].filter((page) => blocks(page, 'ts').length > 0)

const MISTAKES = 'docs/guide/mistakes.md'
const NOTATIONS = 'docs/guide/protocols.md'
const VITEST = 'docs/guide/running-checks.md'
const FAST_CHECK = 'docs/topics/fast-check.md'
/** The model that the pages on Vitest and fast-check build on. */
const COUNTER = blocks('docs/guide/running-checks.md', 'ts')[0]!

function project(page: string, cwd = folder()): string {
  createProject(page, cwd)
  if (page === VITEST || page === FAST_CHECK) writeFileSync(join(cwd, 'counter.ts'), COUNTER)
  // The suite is re-exported by a file other than the one that creates it.
  if (page === VITEST) writeFileSync(join(cwd, 'told.ts'), "export { countingSuite } from './counter.js'\n")
  return cwd
}

test(
  'all examples type-check',
  async () => {
    const cwd = folder()
    writeFileSync(join(cwd, 'tsconfig.json'), read('cli/init/template/tsconfig.json'))
    // Check all pages at once, because loading the packages' types dominates the time.
    for (const page of withCode) project(page, join(cwd, page.replaceAll(/\W/g, '-')))
    const { code, stdout } = await tool(cwd, 'typescript/bin/tsc', ['--checkers', '1'])
    expect({ code, stdout }).toEqual({ code: 0, stdout: '' })
  },
  LONG.testMs,
)

test('vitest: the tests have the names that the page shows, and a failing one prints its command', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const cwd = project(VITEST)
  const { stdout, stderr } = await vitest(cwd, './suite', './told', '--reporter=verbose')
  // The first output on the page is that of `check`.
  const [, names, shown] = blocks(VITEST, 'text').map((text) => text.trim())
  for (const name of names!.split('\n')) expect(stdout).toContain(`✓ suite.test.ts > ${name}`)
  expect(stdout).toMatch(/Tests +2 failed \| 6 passed \| 2 skipped/)
  const general = (line: string) => line.replace(/--path \d+/, '--path n')
  const commands = `${stdout}${stderr}`.match(/^again: .*$/gm)!.map(general)
  expect(new Set(commands)).toEqual(new Set([general(shown!), general(shown!).replace('counter.ts', 'told.ts')]))
})

/** Whether a command of Faultline ends by itself, and has no placeholder for the reader to fill in. */
const isComplete = (command: string) => command.startsWith('npx faultline ') && !/<\w| --watch| explore /.test(command)

/** Applies the edits of a page and runs its commands, in order. */
const follow = (page: string): Promise<void> => followFences(page, fencesOf(page))

async function followFences(page: string, fences: ReturnType<typeof fencesOf>): Promise<void> {
  const cwd = project(page)
  // A process loads each model once, so it would not see an edit.
  const run = blocks(page, 'diff').length > 0 ? faultline : quickly
  let [file, printed] = ['', '']
  let commands: string[] = []
  let hasRun = false
  // The output of another tool, such as Vitest, has a test of its own.
  let isAfterOtherTool = false
  for (const { lang, text } of fences) {
    if (lang === 'ts') file = /^\/\/ (\S+\.ts)\n/.exec(text)?.[1] ?? file
    else if (lang === 'jsonl') writeFileSync(join(cwd, 'run.jsonl'), text)
    else if (lang === 'diff') writeFileSync(join(cwd, file), applyHunk(readFileSync(join(cwd, file), 'utf8'), text))
    else if (lang === 'text' && !isAfterOtherTool) {
      expect(commands, text).toHaveLength(1)
      for (const excerpt of text.split('\n…\n')) expect.soft(printed, commands[0]).toContain(excerpt)
    } else if (lang === 'sh') {
      isAfterOtherTool = !text.includes('npx faultline ')
      commands = text.split('\n').filter(isComplete)
      for (const command of commands) {
        hasRun = true
        const { code, stdout, stderr } = await run(parse(command).slice(2) as string[], { cwd, ...LONG })
        expect(page === MISTAKES ? [254] : [0, 1, 2], `${command}: ${stderr}`).toContain(code)
        printed = page === MISTAKES ? stderr : stdout
      }
    }
  }
  expect(hasRun).toBe(true)
}

test('the table of notations has the lines and states of its examples', async () => {
  const pathOf = (name: string) => `examples/notations/${name}`
  const linesOf = (name: string) => read(pathOf(name)).match(/^(?!\/\*).+/gm)!.length
  const lines = [
    linesOf('roles.check.ts'),
    linesOf('machine.check.ts'),
    linesOf('worker.ts') + linesOf('async.check.ts'),
  ]
  const states: string[] = []
  for (const name of ['roles.check.ts', 'machine.check.ts', 'async.check.ts']) {
    const { stdout } = await quickly(['exhaust', join(REPOSITORY, pathOf(name))])
    states.push(/Proved for this scope: all ([\d,]+) states/.exec(stdout)?.[1] ?? stdout)
  }
  expect(read(NOTATIONS)).toContain(`| lines | ${lines.join(' | ')} |\n| states | ${states.join(' | ')} |`)
})

test.each([
  'docs/guide/contracts.md',
  'docs/guide/counterexamples.md',
  'docs/guide/getting-a-proof.md',
  'docs/guide/mistakes.md',
  'docs/guide/protocols.md',
  'docs/guide/running-checks.md',
  'docs/guide/searching-further.md',
  'docs/guide/suites.md',
  'docs/guide/variants.md',
  'docs/guide/verdicts.md',
  'docs/real-code/pipelines.md',
  'docs/real-code/simulation.md',
  'docs/real-systems/specifications.md',
  'docs/reference/library.md',
  'docs/topics/additions.md',
  'docs/topics/clocks.md',
  'docs/topics/liveness.md',
  'docs/topics/machines.md',
  'docs/topics/mutation.md',
  'docs/topics/scenarios.md',
  'docs/topics/scripts.md',
  'docs/topics/steps.md',
])('%s: each command prints what the page shows after it', { tags: ['long'], timeout: LONG.testMs }, follow)

const STALE_READ = `{"process":0,"type":"invoke","f":"write","value":1,"time":0}
{"process":0,"type":"ok","f":"write","value":1,"time":14}
{"process":"nemesis","type":"info","f":"start","value":"n1 cut off","time":20}
{"process":0,"type":"invoke","f":"write","value":2,"time":25}
{"process":0,"type":"ok","f":"write","value":2,"time":40}
{"process":1,"type":"invoke","f":"read","time":45}
{"process":1,"type":"ok","f":"read","value":1,"time":60}
`

test('pages: the commands for histories and state spaces write what the page says', async () => {
  const page = 'docs/topics/viewer.md'
  const cwd = folder()
  writeFileSync(join(cwd, 'register.jsonl'), STALE_READ)
  const commands = blocks(page, 'sh').flatMap((block) => block.trim().split('\n'))
  // Skip commands that need the reader's own trace, and the check of the whole catalogue.
  const complete = commands.filter((command) => !/[<>]|faultline check/.test(command))
  expect(complete).toHaveLength(3)
  for (const command of complete) {
    const { code, stderr } = await quickly(command.replace('npx faultline ', ''), { cwd })
    expect([0, 1], `${command}: ${stderr}`).toContain(code)
    expect(existsSync(join(cwd, / --html (\S+)/.exec(command)![1]!)), command).toBe(true)
  }
  expect(existsSync(join(cwd, 'space.the-big-jug-never-holds-4-gallons.html'))).toBe(true)
})

test('api: the cancelled search has the result that its comment states', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const cwd = project('docs/reference/library.md')
  writeFileSync(
    join(cwd, 'print.mjs'),
    "const { verdict, reason } = await import('./bounded.ts')\nconsole.log(verdict, reason)",
  )
  const { stdout, stderr } = await tool(cwd, 'tsx/dist/cli.mjs', ['print.mjs'])
  expect(stdout, stderr).toMatch(/^unknown .*interrupted/)
})

test('every page with code is tested', () => {
  const own = ['docs', 'fast-check', 'tutorial']
    .map((name) => read(`test/cli/manual/${name}.integration.test.ts`))
    .join()
  // The tour has its own test, which follows every page in its folder.
  for (const page of withCode.filter((each) => !each.startsWith('docs/tour/'))) expect(own).toContain(`'${page}'`)
})

test('isolation: what the page shows is printed, and its matchers pass', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const page = 'docs/real-systems/isolation.md'
  const cwd = project(page)
  writeFileSync(join(cwd, 'print.mjs'), "console.log((await import('./isolation.ts')).told.join('\\n'))\n")
  const [printed, matched] = [await tool(cwd, 'tsx/dist/cli.mjs', ['print.mjs']), await vitest(cwd, './isolation')]
  expect(printed).toMatchObject({ code: 0, stdout: blocks(page, 'text')[1] })
  expect(matched.code, `${matched.stdout}${matched.stderr}`).toBe(0)
  const skew = 'r(1,0,0,1)\nw(2,5,0,1)\nr(2,0,1,2)\nw(1,6,1,2)\n'
  writeFileSync(join(cwd, 'skew.txt'), skew)
  const shown = await quickly(['history', 'skew.txt', '--check', 'serializable'], { cwd })
  expect(shown.stdout).toContain('(write-skew):')
})

test('isolation: the model has write skew, and is proved once it is fixed', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const page = 'docs/real-systems/isolation.md'
  const fences = fencesOf(page)
  await followFences(page, fences.slice(fences.findIndex(({ text }) => text.startsWith('// bank.ts'))))
})

test(
  'families: the example prints what the page shows after it',
  async () => {
    const page = 'docs/real-systems/sessions-delivery-convergence.md'
    const cwd = project(page)
    const shown = blocks(page, 'text')
    expect(shown).toHaveLength(1)
    writeFileSync(join(cwd, 'print.mjs'), "console.log((await import('./sessions.ts')).told.join('\\n'))\n")
    const { code, stdout, stderr } = await tool(cwd, 'tsx/dist/cli.mjs', ['print.mjs'])
    expect({ code, stdout }, stderr).toEqual({ code: 0, stdout: shown[0] })
  },
  LONG.testMs,
)

const helpOf = async (command: string) => (await quickly(`${command} --help`)).stdout
/** Extracts the distinct long options from a text. */
const optionsIn = (text: string): string[] => [...new Set([...text.matchAll(/--[a-z][a-z-]+/g)].map(([name]) => name))]
const COMMANDS = [
  'run',
  'check',
  'exhaust',
  'mutate',
  'explore',
  'history',
  'history convert',
  'init',
  'list',
  'merge',
  'replay',
  'show',
  'shrink',
  'spark check',
  'spark history',
  'worker',
]

test("each command's section lists the options of its help, and examples use no other options", async () => {
  const page = read('docs/reference/command-line.md')
  const general = optionsIn(/^Every command takes .*(?:\n.+)*/m.exec(page)![0])
  const sectionOf = (command: string) => page.split(`\n### \`${command}\`\n`)[1]!.split('\n#')[0]!
  const describedIn = (command: string) =>
    [...sectionOf(command).matchAll(/^\| `(--[a-z-]+)/gm)].map(([, name]) => name!)
  const examples = [...pages, 'README.md'].flatMap((each) => blocks(each, 'sh').flatMap((text) => text.split('\n')))
  for (const command of COMMANDS) {
    const listed = describedIn(command)
    for (const [, owner, names] of sectionOf(command).matchAll(/^As in \[`(.*?)`\]\(.*?\): (.*)/gm)) {
      expect(describedIn(owner!), command).toEqual(expect.arrayContaining(optionsIn(names!)))
      listed.push(...optionsIn(names!))
    }
    // An option starts a line, or is named in the last paragraph. Descriptions may mention others.
    const [described, named = ''] = (await helpOf(command)).split('\nDescribed only in ')
    const known = [...described!.matchAll(/^ {2}(?:-\w, )?(--[a-z-]+)/gm)]
      .map(([, name]) => name!)
      .concat(optionsIn(named))
    expect([...general, ...listed].sort(), command).toEqual(known.sort())
    for (const example of examples.filter((line) => line.startsWith(`npx faultline ${command} `)))
      if (command !== 'history' || !example.includes('convert'))
        for (const option of optionsIn(example.replace(/ # .*/, ''))) expect(known, example).toContain(option)
  }
})

test('the JSON output has the fields that the API reference names', async () => {
  const reference = read('docs/reference/api/api.md') + read('docs/reference/api/supporting-types.md')
  /** Returns the required fields of an interface. */
  const named = (type: string): string[] => {
    const declaration = reference.split(`\ninterface ${type} `)[1]!.split('\n}')[0]!
    const fields = [...declaration.matchAll(/^ {2}readonly (\w+):/gm)].map(([, name]) => name!)
    expect(fields, type).not.toEqual([])
    return fields
  }
  const printed = async (command: string) => JSON.parse((await quickly(command)).stdout)
  const checked = await printed('check idempotent-sink --runs 100 --json')
  expect(Object.keys(checked)).toEqual(expect.arrayContaining(named('CheckOutput')))
  expect(Object.keys(checked.targets[0])).toEqual(expect.arrayContaining(named('TargetOutput')))
  const searched = await printed('exhaust idempotent-sink --json')
  expect(Object.keys(searched)).toEqual(
    expect.arrayContaining([...named('ExhaustOutput'), ...named('StateSpaceOutput')]),
  )
})

test('recording: the program records its adapter, which passes', { tags: ['long'], timeout: LONG.testMs }, async () => {
  const cwd = project('docs/real-systems/recording.md')
  writeFileSync(join(cwd, 'print.mjs'), "console.log((await import('./record.ts')).verdict)")
  const { stdout, stderr } = await tool(cwd, 'tsx/dist/cli.mjs', ['print.mjs'])
  expect(stdout.trim(), stderr).toBe('valid')
})
