/** The snapshot of the latest release's manual, and the facts that a copy of the package shows when it is run on it. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { quote } from 'shell-quote'
import { callPackage, type Reply, unpack } from './calls.js'

export interface Command {
  readonly type: 'command'
  /** Starts with `faultline`, `vitest` or `tsx`. */
  readonly argv: readonly string[]
  /** Whether only the long test runs it. */
  readonly isLong: boolean
}

export type Step = Command | { readonly type: 'edit'; readonly file: string; readonly text: string }

/** The programs of a page with its edits and commands, or a project that `init` wrote. */
export interface Project {
  readonly name: string
  readonly files: Readonly<Record<string, string>>
  readonly steps: readonly Step[]
}

/**
 * The first word of a key is its kind: `export`, `name` (in the catalogue), `flag`, `field` (of JSON), `types` (a project
 * compiles) or `command`. The value of a command is its exit code.
 */
export type Facts = Readonly<Record<string, number | true>>

export interface Manual {
  readonly release: string
  readonly tsconfig: string
  /** The commands of the command-line reference, such as `history convert`. */
  readonly commands: readonly string[]
  readonly projects: readonly Project[]
  readonly facts: Facts
}

export interface Observation {
  readonly facts: Facts
  /** What the compiler or the command printed, by the key of its fact. */
  readonly replies: ReadonlyMap<string, Reply>
}

export const MANUAL_FILE = new URL('./releases/manual.json.gz', import.meta.url)
export const readManual = (): Manual => JSON.parse(gunzipSync(readFileSync(MANUAL_FILE)).toString())

const TOOLS: Readonly<Record<string, string>> = { vitest: 'vitest/vitest.mjs', tsx: 'tsx/dist/cli.mjs' }

/** A command that a page repeats, as after an edit, gets a number from its second time on. */
export function commandKey({ name, steps }: Project, command: Command): string {
  const isSame = (step: Step): boolean => step.type === 'command' && quote([...step.argv]) === quote([...command.argv])
  const earlier = steps.slice(0, steps.indexOf(command)).filter(isSame).length
  return `command ${name}: ${command.argv.join(' ')}${earlier === 0 ? '' : ` (${earlier + 1})`}`
}

/** The paths of all fields, with `[]` for the items of a list. */
export function fieldsOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, `${path}[]`))
  if (value === null || typeof value !== 'object') return []
  return Object.entries(value).flatMap(([name, each]) => [`${path}.${name}`, ...fieldsOf(each, `${path}.${name}`)])
}

/** A flag starts a line of the help, or is named in its last paragraph. Descriptions may mention others. */
function flagsIn(help: string): string[] {
  const [described, named = ''] = help.split('\nDescribed only in ')
  return [...(described!.match(/(?<=^ {2}(-\w, )?)--[a-z-]+/gm) ?? []), ...(named.match(/--[a-z-]+/g) ?? [])]
}

/** `test/tidy/exports.test.ts` ties this list to the sources. */
function listedExports(home: string): string[] {
  const pinned: Record<string, { documented: string[] }> = JSON.parse(
    readFileSync(join(home, 'tools/exports.json'), 'utf8'),
  )
  return Object.entries(pinned).flatMap(([specifier, { documented }]) =>
    documented.map((name) => `${specifier} ${name}`),
  )
}

function linkPackages(home: string, scratch: string): void {
  mkdirSync(join(scratch, 'node_modules'))
  const names = readdirSync(join(home, 'node_modules')).filter((name) => name !== 'faultline' && !name.startsWith('.'))
  for (const name of names) symlinkSync(join(home, 'node_modules', name), join(scratch, 'node_modules', name))
  symlinkSync(home, join(scratch, 'node_modules/faultline'))
}

function callOf([tool, ...args]: readonly string[], home: string, cwd: string): object {
  if (tool !== 'faultline') return { type: 'node', argv: [join(home, 'node_modules', TOOLS[tool!]!), ...args], cwd }
  const workers = ['check', 'exhaust', 'mutate'].includes(args[0]!) ? ['--workers', '1'] : []
  return { type: 'command', argv: [...args, ...workers, '--json'], cwd }
}

/** Runs the manual on the built checkout `home`, in the empty folder `scratch`. */
export async function observe(
  { tsconfig, commands, projects }: Omit<Manual, 'release' | 'facts'>,
  { home, scratch, withLong }: { readonly home: string; readonly scratch: string; readonly withLong: boolean },
): Promise<Observation> {
  const facts: Record<string, number | true> = {}
  const replies = new Map<string, Reply>()
  const calls: [call: object, read?: (reply: Reply) => void][] = []
  const addFacts = (prefix: string, names: readonly string[]): void => {
    for (const name of names) facts[`${prefix} ${name}`] = true
  }

  addFacts('export', listedExports(home))
  calls.push([{ type: 'catalogue' }, ({ stdout }) => addFacts('name', stdout.split('\n'))])
  for (const name of commands) {
    const call = { type: 'command', argv: [...name.split(' '), '--help'], cwd: scratch }
    calls.push([call, ({ stdout }) => addFacts(`flag ${name}`, flagsIn(stdout))])
  }

  linkPackages(home, scratch)
  writeFileSync(join(scratch, 'tsconfig.json'), tsconfig)
  const folders = projects.map(({ files }) => unpack(scratch, { 'package.json': '{"type":"module"}', ...files }))
  // One call compiles all projects, because loading the packages' types dominates its time.
  const compiler = [join(home, 'node_modules/typescript/bin/tsc'), '--checkers', '1', '--pretty', 'false']
  calls.push([{ type: 'node', argv: compiler, cwd: scratch }, readTypeErrors])

  function readTypeErrors(reply: Reply): void {
    const errors = folders.map((folder) => reply.stdout.split('\n').filter((line) => line.startsWith(basename(folder))))
    if (reply.code !== 0 && errors.flat().length === 0) throw new Error(`tsc failed: ${reply.stdout}${reply.stderr}`)
    for (const [i, { name }] of projects.entries()) {
      if (errors[i]!.length === 0) facts[`types ${name}`] = true
      replies.set(`types ${name}`, { ...reply, stderr: errors[i]!.join('\n') })
    }
  }

  function readCommand(key: string, { argv }: Command, reply: Reply): void {
    replies.set(key, reply)
    if (reply.code !== undefined) facts[key] = reply.code
    // Fields are pooled by command, so that another result of one program does not count as the loss of a field.
    if (argv[0] === 'faultline' && reply.stdout.startsWith('{'))
      addFacts(`field ${argv[1]}`, fieldsOf(JSON.parse(reply.stdout)))
  }

  for (const [i, project] of projects.entries()) {
    let cwd = folders[i]!
    for (const step of project.steps) {
      if (step.type === 'edit') {
        calls.push([{ ...step, from: cwd, cwd: `${cwd}e` }])
        cwd = `${cwd}e`
      } else if (withLong || !step.isLong)
        calls.push([callOf(step.argv, home, cwd), (reply) => readCommand(commandKey(project, step), step, reply)])
    }
  }

  const requests = calls.map(([call]) => call)
  for (const [i, reply] of (await callPackage(home, scratch, requests)).entries()) calls[i]![1]?.(reply)
  return { facts, replies }
}
