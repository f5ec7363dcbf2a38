/** Runs the built command line, as a child process or by calling its `main`. */

import { type ChildProcess, spawn } from 'node:child_process'
import {
  type Dirent,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { parse, quote } from 'shell-quote'
import { expect, onTestFinished, type TestContext } from 'vitest'
import { V8_FLAGS } from '../harness/v8-flags.js'

/** `npm test` builds it. FAULTLINE_CLI tests another build, such as an installed package. */
export const MAIN = process.env.FAULTLINE_CLI ?? join(import.meta.dirname, '../../dist/cli/main.js')

/** A process that runs longer is killed, and its exit code is null. The test timeout is slightly higher. */
const HANG_MS = 280_000
/** Timeouts for commands that check the whole catalogue on a busy machine. */
export const LONG = { hangMs: 580_000, testMs: 600_000 } as const

export interface Ended {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  readonly stdout: string
  readonly stderr: string
  readonly seconds: number
}

export interface RunOptions {
  /** Default: a fresh folder, so that runs cannot see each other's files. */
  readonly cwd?: string
  readonly env?: Readonly<Record<string, string>>
  /** Called with the process as it starts, to send it signals. */
  readonly meanwhile?: (child: ChildProcess) => void
  readonly hangMs?: number
  /** Otherwise one fails the test, whatever the exit code. */
  readonly expectsInternalError?: boolean
}

const INTERNAL_ERROR = /internal error, please report it|because\s+of\s+an\s+internal\s+error/

function rejectInternalError(ended: Ended, isExpected = false): Ended {
  if (!isExpected) expect(ended.stderr + ended.stdout).not.toMatch(INTERNAL_ERROR)
  return ended
}

const CLOCK = join(import.meta.dirname, './load-independent-clock.cjs')

/** Node's flags for a command line of Faultline. The grace period after a signal is a time limit too. */
const nodeFlagsFor = (line: string, { meanwhile }: RunOptions): string[] => [
  ...V8_FLAGS,
  ...(meanwhile !== undefined || /--(time-limit|fuzz)\b/.test(line) ? ['--require', CLOCK] : []),
]

/** Runs `faultline` with these arguments, given as a list or as one string without quotes. */
export function faultline(args: string | readonly string[], options: RunOptions = {}): Promise<Ended> {
  return run(process.execPath, [...nodeFlagsFor(words(args).join(' '), options), MAIN, ...words(args)], options)
}

const words = (args: string | readonly string[]): readonly string[] =>
  typeof args === 'string' ? args.split(' ').filter((word) => word !== '') : args

/** Flags whose purpose is to control worker threads. */
const THREAD_FLAGS = / --(workers (?!1\b)|time-limit|memory-limit)/

let lastCall: Promise<unknown> | undefined

/**
 * Calls `main` in this process, which is much faster than starting one. Only for commands that end by themselves. Model
 * files stay loaded, so a test that edits one must use `reloading`.
 */
export function quickly(
  args: string | readonly string[],
  { cwd = folder(), columns }: Pick<RunOptions, 'cwd'> & { readonly columns?: number } = {},
): Promise<Ended> {
  // esbuild keeps the working directory in which it was loaded, so load it in one that is never removed.
  lastCall ??= import('esbuild')
  // Calls are serialised because they change the working directory.
  const call = lastCall.then(() => callMain(words(args), cwd, columns)).then(rejectInternalError)
  lastCall = call.catch(() => {})
  return call
}

let reloads = 0

/** Like `quickly`, for a project whose files may have changed. Node loads a path once, so the folder has a new name during the call. */
export async function reloading(args: string | readonly string[], { cwd }: { readonly cwd: string }): Promise<Ended> {
  const renamed = `${cwd}-${++reloads}`
  renameSync(cwd, renamed)
  try {
    return await quickly(args, { cwd: renamed })
  } finally {
    renameSync(renamed, cwd)
  }
}

/** Runs a command that a report has printed, with `quickly`. */
export function repeating(command: string, options: Pick<RunOptions, 'cwd'> = {}): Promise<Ended> {
  const [program, ...args] = parse(command.replace(/^npx /, ''))
  expect(program).toBe('faultline')
  return quickly(args as string[], options)
}

/** Returns a function that calls `compute` once for each list of arguments, so that tests can share a result. */
export function shared<Args extends string[], Result>(compute: (...args: Args) => Result): (...args: Args) => Result {
  const results = new Map<string, Result>()
  return (...args) => results.getOrInsertComputed(JSON.stringify(args), () => compute(...args))
}

/** With `columns`, standard output is a terminal. */
async function callMain(argv: readonly string[], cwd: string, columns?: number): Promise<Ended> {
  // Loaded by Node rather than Vitest, so that it shares its modules with the model files that it imports.
  const { main } = createRequire(import.meta.url)(
    join(dirname(MAIN), 'program.js'),
  ) as typeof import('../../cli/program.js')
  const output = { stdout: '', stderr: '' }
  const capture = (stream: keyof typeof output) => ({
    ...(stream === 'stdout' && columns !== undefined && { isTTY: true, columns }),
    write: (text: string) => {
      output[stream] += text
    },
  })
  const inProcess = !THREAD_FLAGS.test(` ${argv.join(' ')}`)
  const [home, begin] = [process.cwd(), performance.now()]
  process.chdir(cwd)
  // Vitest's formatter does not know the source maps of model files, so use Node's.
  const { prepareStackTrace } = Error
  Object.assign(Error, { prepareStackTrace: undefined })
  try {
    const code = await main(argv, { stdout: capture('stdout'), stderr: capture('stderr'), env: {}, inProcess })
    return { code, signal: null, ...output, seconds: (performance.now() - begin) / 1000 }
  } finally {
    Object.assign(Error, { prepareStackTrace })
    process.chdir(home)
  }
}

/** Runs a shell command line in which `faultline` is the command under test. */
export function shell(command: string, options: RunOptions = {}): Promise<Ended> {
  const defined = `faultline() { ${quote([process.execPath, ...nodeFlagsFor(command, options), MAIN])} "$@"; }; ${command}`
  return run('bash', ['-c', defined], options)
}

export function run(command: string, args: readonly string[], options: RunOptions = {}): Promise<Ended> {
  const { cwd = folder(), env = {}, meanwhile = () => {}, hangMs = HANG_MS } = options
  const { NO_COLOR: _, FORCE_COLOR: __, ...inherited } = process.env
  const begin = performance.now()
  const child = spawn(command, args, { cwd, env: { ...inherited, ...env }, stdio: ['ignore', 'pipe', 'pipe'] })
  const hang = setTimeout(() => child.kill('SIGKILL'), hangMs)
  let [stdout, stderr] = ['', '']
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text
  })
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text
  })
  meanwhile(child)
  return new Promise<Ended>((settle, reject) => {
    child.on('error', reject)
    child.on('close', (code, signal) => {
      clearTimeout(hang)
      settle({ code, signal, stdout, stderr, seconds: (performance.now() - begin) / 1000 })
    })
  }).then((ended) => rejectInternalError(ended, options.expectsInternalError))
}

/** Creates an empty folder that is removed when the test ends. A concurrent test must pass the hook of its own context. */
export function folder(whenFinished: TestContext['onTestFinished'] = onTestFinished): string {
  const made = mkdtempSync(join(tmpdir(), 'faultline-'))
  whenFinished(() => rmSync(made, { recursive: true, force: true }))
  return made
}

/** Writes a file into a new temporary folder, and returns its path. */
export function fileWith(text: string, name: string): string {
  const file = join(folder(), name)
  writeFileSync(file, text)
  return file
}

/** All files below a folder by relative path, with their contents. The `.gitignore` of `.faultline/` is left out. */
export function filesIn(root: string, below = ''): Record<string, string> {
  const here = join(root, below)
  if (!existsSync(here)) return {}
  const isListed = ({ name }: Dirent): boolean => !(name === '.gitignore' && basename(here) === '.faultline')
  const entries = readdirSync(here, { withFileTypes: true })
    .filter(isListed)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
  return Object.assign(
    {},
    ...entries.map((entry) => {
      const path = join(below, entry.name)
      return entry.isDirectory() ? filesIn(root, path) : { [path]: readFileSync(join(root, path), 'utf8') }
    }),
  )
}

/** Returns the path of a model in test/cli/models. */
export const model = (name: string): string => join(import.meta.dirname, `./models/${name}`)

/** Asserts a usage error: exit code 254, a matching message on standard error, no output, and no files written. */
export async function expectRefused(
  args: string | readonly string[],
  message: RegExp,
  { cwd = folder() }: { cwd?: string } = {},
): Promise<Ended> {
  const before = filesIn(cwd)
  const ended = await quickly(args, { cwd })
  const what = `faultline ${typeof args === 'string' ? args : args.join(' ')}`
  expect(ended, what).toMatchObject({ code: 254, stdout: '' })
  expect(ended.stderr, what).toMatch(message)
  expect(ended.stderr, what).toMatch(/^error: /)
  // A usage error must not print an internal stack trace.
  expect(ended.stderr, what).not.toMatch(/\n\s+at .*(dist\/|node:internal)/)
  expect(filesIn(cwd), what).toEqual(before)
  return ended
}
