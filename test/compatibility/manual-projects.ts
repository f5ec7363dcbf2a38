/** Turns the manual of a built checkout, and what its `init` writes, into the projects of a snapshot. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'shell-quote'
import { applyHunk, fencesOf } from '../tour/pages.js'
import type { Command, Project, Step } from './manual.js'

type Files = Record<string, string>

/** Their programs need a server or another language. `real-code.integration.test.ts` runs such programs. */
const NEEDS_SERVER = /real-code\/(databases|implementations|web-services)\.md$/
/** The commands that run a program in seconds, whatever the machine's memory. */
const RECORDED = /^(?:npx )?faultline (check|exhaust|history) (?!.*--memory-limit)/

/** The flags of `init`, and those of the check that follows. */
const STARTERS = [
  ['', '--expected'],
  ['--async', '--expected'],
  ['--from two-phase-commit', '--expected'],
  ['--from crdt-state', '--config g-counter'],
  ['--from xa-commit', '--config willing'],
] as const

const BUG = 'two-phase-commit/impatient-participant'
const TRACE = 'out/two-phase-commit-impatient-participant.willing.no-participant-commits-while-another-aborts.json'
/** They stand for the manual's commands on shipped models, which take minutes, and print each kind of JSON. */
const JSON_COMMANDS = [
  'check two-phase-commit --runs 20 --states 0 --faults {"crash":1}',
  `check ${BUG} --config willing --runs 200 --states 500 --out out --no-database`,
  `check two-phase-commit --against ${BUG} --runs 200 --states 500`,
  'check wallet --runs 10 --states 0 --guided 200',
  'check wallet --vary --scenarios 2 --runs 10 --states 0',
  'exhaust two-phase-commit --states 300',
  `exhaust ${BUG} --no-database`,
  `replay ${TRACE}`,
  `shrink ${TRACE} --states 100 --out shrunk`,
  `show ${TRACE}`,
  `explain ${TRACE}`,
  'list wallet',
  'history stale.jsonl --check linearizable --model register',
  'history skew.jsonl --check serializable',
  'history convert stale.jsonl --to jsonl --out copy.jsonl',
  'audit mysql my.cnf',
  'record ./adapter.mjs --workload register --operations 20 --clients 1',
  'claims n-19',
  'systems dns',
  'init project',
  'mutate two-phase-commit --quick --config willing --only prepare',
]
const JSON_INPUTS = {
  'stale.jsonl': `{"process":0,"type":"invoke","f":"write","value":3}
{"process":0,"type":"ok","f":"write","value":3}
{"process":1,"type":"invoke","f":"read"}
{"process":1,"type":"ok","f":"read","value":null}
`,
  'skew.jsonl': `{"process":0,"type":"invoke","f":"txn","value":[["r",1,null],["append",0,1]]}
{"process":1,"type":"invoke","f":"txn","value":[["r",0,null],["append",1,1]]}
{"process":0,"type":"ok","f":"txn","value":[["r",1,[]],["append",0,1]]}
{"process":1,"type":"ok","f":"txn","value":[["r",0,[]],["append",1,1]]}
`,
  'my.cnf': '[mysqld]\nserver_id=1\nsync_binlog=0\n',
  'adapter.mjs': `const store = new Map()
export default {
  workloads: ['register'],
  invoke({ f, key, value }) {
    if (f === 'write') store.set(key, value)
    return { type: 'ok', value: store.get(key) ?? null }
  },
}
`,
}

const commandOf = (argv: readonly string[]): Command => ({ type: 'command', argv, isLong: false })
const faultline = (line: string): Command => commandOf(['faultline', ...line.split(' ')])
const VITEST = commandOf(['vitest', 'run', '--maxWorkers=1', '--no-isolate'])
const isTest = (file: string): boolean => file.endsWith('.test.ts')
const hasSuite = (text: string): boolean => /\b(machineS|s)uite\(/.test(text)
const fileNamedIn = (block: string): string | undefined => /^\/\/ (\S+\.ts)\n/.exec(block)?.[1]

export function readFolder(folder: string): Files {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()
  const files = paths.filter((path) => statSync(join(folder, path)).isFile())
  return Object.fromEntries(files.map((path) => [path, readFileSync(join(folder, path), 'utf8')]))
}

/** A block of TypeScript is a file that its first line names, or else continues the block before it. */
function programsOf(page: string): Files {
  const files: Files = {}
  let file = ''
  for (const { lang, text } of fencesOf(page)) {
    if (lang === 'jsonl') files['run.jsonl'] = `${text}\n`
    if (lang?.split(' ')[0] !== 'ts') continue
    file = fileNamedIn(text) ?? file
    files[file] = fileNamedIn(text) === undefined ? `${files[file]}\n${text}\n` : `${text}\n`
  }
  return files
}

/**
 * The edits of a page, and its commands on its own files. Every check is made quick.
 * A `diff` block edits the last file before it that has its old lines.
 */
function stepsOf(page: string, given: Files): Step[] {
  const files = { ...given }
  const shown: string[] = []
  return fencesOf(page).flatMap(({ lang, text }): Step[] => {
    const named = fileNamedIn(text)
    if (named !== undefined) shown.push(named)
    const oldLines = text.replaceAll(/^\+.*\n?/gm, '').replaceAll(/^[ -]/gm, '')
    const file = lang === 'diff' ? shown.findLast((name) => files[name]?.includes(oldLines)) : undefined
    if (file !== undefined) {
      files[file] = applyHunk(files[file]!, text)
      return [{ type: 'edit', file, text: files[file]! }]
    }
    const lines = lang === 'sh' ? text.split('\n').map((line) => line.replace(/ +#.*/, '')) : []
    return lines
      .filter((line) => RECORDED.test(line) && Object.keys(files).some((name) => line.includes(` ${name}`)))
      .map((line) => (/faultline check (?!.*--quick)/.test(line) ? `${line} --quick` : line))
      .map((line) => commandOf(parse(line.replace(/^npx /, '')) as string[]))
  })
}

/** Runs a program that no command of its page runs, and that no other program imports. */
const ownCommandOf = (file: string, text: string): Command =>
  hasSuite(text) ? faultline(`check ${file} --quick`) : commandOf(['tsx', file])

/** `list` loads a model and builds its suites, which guards it in every run even if its other commands are long. */
const loadsOf = (files: Files): Command[] =>
  Object.keys(files)
    .filter((file) => !file.includes('/') && !isTest(file) && hasSuite(files[file]!))
    .map((file) => faultline(`list ${file}`))

function projectOfPage(home: string, name: string, allPrograms: Files): Project {
  const page = join(home, name)
  const own = programsOf(page)
  const isMentioned = (file: string, where: string): boolean =>
    where.includes(` ${file}`) || where.includes(`./${file.replace(/ts$/, 'js')}`)
  const code = fencesOf(page).map((fence) => fence.text.replace(/^\/\/.*/, ''))
  // A page may build on a program of another.
  const borrowed = Object.entries(allPrograms).filter(([file]) => isMentioned(file, code.join('\n')))
  const files = Object.keys(own).length > 0 ? { ...Object.fromEntries(borrowed), ...own } : own
  if (NEEDS_SERVER.test(name)) return { name, files, steps: [] }
  const steps = stepsOf(page, files)
  const users = [...Object.values(own).map((each) => each.replace(/^\/\/.*/, '')), ...steps.map(lineOf)].join('\n')
  const unused = Object.keys(own).filter((file) => file.endsWith('.ts') && !isMentioned(file, users))
  const tests = unused.some(isTest) ? [VITEST] : []
  const others = unused.filter((file) => !isTest(file)).map((file) => ownCommandOf(file, own[file]!))
  return { name, files, steps: [...loadsOf(own), ...steps, ...others, ...tests] }
}

const lineOf = (step: Step): string => (step.type === 'command' ? step.argv.join(' ') : '')

function projectOfInit(home: string, folder: string, [init, check]: readonly [string, string]): Project {
  const flags = init.split(' ').filter((word) => word !== '')
  execFileSync(process.execPath, [join(home, 'dist/cli/main.js'), 'init', folder, ...flags])
  // The manifest names the path of the checkout.
  const files = Object.fromEntries(Object.entries(readFolder(folder)).filter(([path]) => path.endsWith('.ts')))
  const tests = flags.length === 0 ? [VITEST] : []
  const steps = [...loadsOf(files), faultline(`check . ${check} --quick`), ...tests]
  return { name: ['init', ...flags].join(' '), files, steps }
}

/** `scratch` is an empty folder. No command is marked as long yet. */
export function projectsOf(home: string, scratch: string): Project[] {
  const docs = readdirSync(join(home, 'docs'), { recursive: true, encoding: 'utf8' }).sort()
  const pages = ['README.md', ...docs.filter((path) => path.endsWith('.md')).map((path) => `docs/${path}`)]
  const allPrograms: Files = Object.assign({}, ...pages.map((page) => programsOf(join(home, page))))
  return [
    { name: 'JSON', files: JSON_INPUTS, steps: JSON_COMMANDS.map(faultline) },
    ...STARTERS.map((starter, i) => projectOfInit(home, join(scratch, `starter-${i}`), starter)),
    ...pages.map((page) => projectOfPage(home, page, allPrograms)),
  ].filter(({ files }) => Object.keys(files).length > 0)
}
