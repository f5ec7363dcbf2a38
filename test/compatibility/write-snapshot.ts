/**
 * Writes the snapshot of a release. Run it once per release:
 *
 *     npx tsx test/compatibility/write-snapshot.ts <release> <its built checkout> <folder of TypeScript 5.6> <project>
 *
 * The project is a folder of programs, and of the data that the release stored for them: see `Snapshot.files`.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { gzipSync } from 'node:zlib'
import {
  callPackage,
  factsOf,
  INPUTS,
  parserMessage,
  type Reply,
  rejectsOnlyTheUnknownOption,
  type Snapshot,
  unpack,
} from './calls.js'
import { Declarations } from './types.js'

const TRACE = 'out/two-phase-commit-impatient-participant.willing.no-participant-commits-while-another-aborts.json'
const BUG = 'two-phase-commit/impatient-participant'
/** They run in order in one folder. Those that a release refuses are left out of its snapshot. */
const COMMANDS = [
  'check two-phase-commit --runs 20 --seed 2 --depth 50 --states 0 --scheduler uniform --faults {"crash":1}',
  `check ${BUG} --config willing --runs 200 --states 500 --out out --no-database`,
  `check two-phase-commit --against ${BUG} --runs 200 --states 500`,
  'check specs/die-hard --runs 50',
  'check wallet --runs 10 --states 0 --guided 200',
  'check wallet --vary --scenarios 2 --runs 10 --states 0',
  'check wallet --runs 10 --states 0 --shard 1/2',
  'exhaust specs/two-phase-commit --config {"rms":3} --all --reductions none',
  'exhaust specs/die-hard --search depth-first --all',
  'exhaust two-phase-commit --states 300',
  `exhaust ${BUG} --no-database`,
  `replay ${TRACE}`,
  `shrink ${TRACE} --states 100 --out shrunk`,
  `show ${TRACE}`,
  'list wallet',
  'history good.jsonl bad.jsonl --check linearizable --model register',
  'history skew.jsonl --check serializable',
  'history phantom.jsonl',
  'history convert bad.jsonl --to jsonl --out copy.jsonl',
  'audit mysql my.cnf',
  'record ./adapter.mjs --workload register --operations 20 --clients 1',
  'claims n-19',
  'systems dns',
  'init project',
  'mutate two-phase-commit --quick --config willing --only prepare --workers 1',
].map((command) => `${command} --json`)

/** Candidate values by flag, or else by placeholder. */
const FLAG_VALUES: Record<string, string[]> = {
  '--config': ['default', '{"a":1}'],
  '--faults': ['{"crash":1,"loss":null}'],
  '--workload <json>': ['[[]]'],
  '--workload': ['register'],
  '--scheduler': ['uniform', 'pct2', 'pct3', 'pos', 'swarm', 'portfolio'],
  '--search': ['breadth-first', 'depth-first', 'symbolic'],
  '--reductions': ['obsolete', 'symmetry', 'obsolete,symmetry', 'all', 'none'],
  '--export': ['mermaid', 'itf', 'shiviz', 'jepsen-edn', 'svg', 'markdown'],
  '--definition': ['adya', 'biswas-enea'],
  '--format': ['jsonl'],
  '--to': ['jsonl', 'edn'],
  '--nil': ['wildcard', 'absent'],
  '--ties': ['concurrent', 'sequential'],
  '--local': ['postgresql', 'redis', 'etcd'],
  '--read-from': ['primary', 'replica'],
  '--nemesis': ['kill,pause'],
  '--assume': ['a=1'],
  '<name=value>': ['a=1'],
  '<n>': ['0', '1', '7', '100000'],
  '<duration>': ['500ms', '30s', '5m', '1h'],
  '<size>': ['512m', '2g'],
  '<json>': ['{}'],
  '<index/count>': ['3/8'],
}
/** Candidate values by option name, or else by a part of its type. */
const OPTION_VALUES: Record<string, unknown[]> = {
  timeLimit: [500, '30s'],
  fuzz: [500, '30s'],
  duration: [500, '30s'],
  timeout: [500, '30s'],
  nemesisInterval: [500, '30s'],
  memoryLimit: [2 ** 30, '512m'],
  signal: ['<signal>'],
  shard: ['3/8'],
  scheduler: ['uniform'],
  format: ['jsonl'],
  faults: [{ crash: 1, loss: null }],
  config: ['default', { a: 1 }],
  ': number': [0, 1, 7, 80, 100_000],
  ': boolean': [true, false],
  ': string': ['name'],
  '[]': [['name'], [[]]],
  '()': ['<function>'],
}

const [release, checkout, compiler, project] = process.argv.slice(2) as [string, string, string, string]
const home = resolve(checkout)
const file = new URL(`./releases/${release}.json.gz`, import.meta.url)
const scratch = mkdtempSync(join(tmpdir(), 'faultline-snapshot-'))
const cwd = unpack(scratch, INPUTS)

function run(argv: string[]): Reply {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(home, 'dist/cli/main.js'), ...argv], {
    cwd,
    encoding: 'utf8',
  })
  return { code: status!, stdout, stderr }
}

/** The commands or flags that a help names in its last paragraph, without describing them. */
const namedOnlyIn = (help: string): string[] => help.split(/^Described only in \S+/m)[1]?.match(/[a-z-]+/g) ?? []

/** The main help has several lists of commands, each under a heading. */
function subcommandsIn(help: string): string[] {
  const lists = help.includes('[command]') ? help.split(/\n\n/).filter((part) => !/^(Examples|Usage)/.test(part)) : []
  const described = lists.flatMap((list) => list.match(/(?<=^ {2})(?!help)[a-z]+(?= )/gm) ?? [])
  return [...described, ...namedOnlyIn(help).filter((name) => !name.startsWith('--'))]
}

function probesOf(command: string[]): string[][] {
  const { stdout } = run([...command, '--help'])
  const mandatory = command.includes('convert') ? ['--to', 'jsonl'] : []
  const probes = [...stdout.matchAll(/^ {2}(?:-\w, )?(--(?!help|version)[a-z-]+)(?: (<.*?>))?/gm)].flatMap(
    ([, flag, value]) => {
      if (value === undefined) return [[flag!, '--no-such-flag']]
      const samples = FLAG_VALUES[`${flag} ${value}`] ?? FLAG_VALUES[flag!] ?? FLAG_VALUES[value] ?? ['name']
      return [[flag!], ...samples.map((sample) => [flag!, sample, '--no-such-flag'])]
    },
  )
  return [
    ...probes.map((probe) => [...command, ...mandatory, ...probe]),
    ...subcommandsIn(stdout).flatMap((name) => probesOf([...command, name])),
  ]
}

function flagsOf(command: string[]): [string, string[]][] {
  const { stdout } = run([...command, '--help'])
  const named = namedOnlyIn(stdout).filter((name) => name.startsWith('--'))
  const own: [string, string[]] = [
    command.join(' '),
    [...new Set(stdout.match(/(?<=^ {2}(-\w, )?)--[a-z-]+/gm)), ...named],
  ]
  return [own, ...subcommandsIn(stdout).flatMap((name) => flagsOf([...command, name]))]
}

async function recordExports(): Promise<Snapshot['exports']> {
  const { exports } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'))
  const models = readdirSync(join(home, 'dist/models')).filter((name) =>
    existsSync(join(home, 'dist/models', name, 'index.js')),
  )
  // Vitest's adapter loads only inside Vitest. The declarations cover it.
  const paths = Object.keys(exports).filter((path) => !/\*|\.json$|vitest/.test(path))
  const specifiers = [...paths, ...models.map((name) => `./models/${name}`)].map((path) => `faultline${path.slice(1)}`)
  const calls = specifiers.map((specifier) => ({ type: 'exports', specifier }))
  const replies = await callPackage<string[]>(home, scratch, calls)
  return Object.fromEntries(specifiers.map((specifier, i) => [specifier, replies[i]!]))
}

function readProject(): Snapshot['files'] {
  const paths = readdirSync(project, { recursive: true, encoding: 'utf8' }).sort()
  const files = paths.filter((path) => statSync(join(project, path)).isFile())
  return Object.fromEntries(files.map((path) => [path, readFileSync(join(project, path), 'utf8')]))
}

async function recordProbes(): Promise<Snapshot['probes']> {
  const lines = probesOf([])
  const replies = await callPackage(
    home,
    scratch,
    lines.map((argv) => ({ type: 'command', argv, cwd })),
  )
  return lines
    .map((argv, i): [string[], string] => [argv, parserMessage(replies[i]!)])
    .filter(([, message]) => /^(unknown option '--no-such-flag'|argument missing)$/.test(message))
}

async function recordOptions(types: Snapshot['types']): Promise<Snapshot['options']> {
  const edgesOf = (id: number | null | undefined) => (typeof id === 'number' ? types[id]!.edges : {})
  const candidates = Object.entries(edgesOf(0))
    .filter(([name]) => /^faultline\/api \w+$/.test(name))
    .flatMap(([specifier, id]) =>
      Object.entries(edgesOf(edgesOf(id)['(1)'])).flatMap(([member, type]) => {
        const valuesOf = (label: string) => OPTION_VALUES[label] ?? /^ = '(.*)'$/.exec(label)?.[1] ?? []
        const values = OPTION_VALUES[member.slice(1)] ?? [...Object.keys(edgesOf(type)).flatMap(valuesOf), {}]
        return values.map((value) => ({
          type: 'option',
          callee: specifier.split(' ')[1]!,
          name: member.slice(1),
          value,
        }))
      }),
    )
  const replies = await callPackage(home, scratch, candidates)
  return candidates
    .filter((_, i) => rejectsOnlyTheUnknownOption(replies[i]!))
    .map(({ callee, name, value }) => [callee, name, value])
}

const types = new Declarations(createRequire(import.meta.url)(resolve(compiler)), home).graph()
const results = COMMANDS.map((command) => [command, run(command.split(' '))] as const)
const commands = Object.fromEntries(
  results.filter(([, { code }]) => code <= 2).map(([command, reply]) => [command, factsOf(reply)]),
)
for (const [command, { code, stderr }] of results)
  if (code > 2) console.log(`Left out: ${command}: ${stderr.split('\n')[0]}`)
const snapshot: Snapshot = {
  exports: await recordExports(),
  names: (await callPackage<string[]>(home, scratch, [{ type: 'catalogue' }]))[0]!,
  flags: Object.fromEntries(flagsOf([]).slice(1)),
  files: readProject(),
  types,
  probes: await recordProbes(),
  options: await recordOptions(types),
  commands,
}
writeFileSync(file, gzipSync(JSON.stringify(snapshot), { level: 9 }))
rmSync(scratch, { recursive: true })
