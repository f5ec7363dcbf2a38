/** `npm run bench -- versus <checkout>`: start-up, and default checks, as ratios to another built checkout. Only prints. */
import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { median } from './measure.js'
import { COMMAND, fromRoot } from './paths.js'
import { table } from './text.js'
import { hasGnuTime, timeProcess } from './timed.js'

export const VERSUS_USAGE = 'versus <built checkout> [pattern]'

/** Runs a command line in a folder, and returns seconds. */
type Measure = (main: string, args: readonly string[], cwd: string) => Promise<number>

interface Row {
  readonly command: string
  readonly what: string
  readonly measure: Measure
  readonly rounds: number
}

const cpuTime =
  (exitCode: number): Measure =>
  async (main, args, cwd) => {
    const { cpu, end, stderr } = timeProcess(process.execPath, [main, ...args], cwd)
    if (end !== exitCode) throw new Error(`expected exit code ${exitCode} of ${args.join(' ')}, got ${end}: ${stderr}`)
    return cpu!
  }

/** Standard output is a pipe. The command is ended once the last line of the diagram's summary has arrived. */
const timeToCounterexample: Measure = (main, args, cwd) =>
  new Promise((settle, reject) => {
    const begin = performance.now()
    const child = spawn(process.execPath, [main, ...args], { cwd, stdio: ['ignore', 'pipe', 'ignore'] })
    let output = ''
    let seconds: number | undefined
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text
      if (seconds !== undefined || !/^(FOUND| {2}Found:) /m.test(output)) return
      seconds = (performance.now() - begin) / 1000
      child.kill('SIGKILL')
    })
    child.on('error', reject).on('close', () => {
      if (seconds === undefined) reject(new Error(`${args.join(' ')} printed no counterexample`))
      else settle(seconds)
    })
  })

const ROWS: readonly Row[] = [
  { command: 'exhaust idempotent-sink', what: 'CPU', measure: cpuTime(0), rounds: 7 },
  { command: 'check payments.ts', what: 'CPU', measure: cpuTime(1), rounds: 7 },
  { command: 'check raft/commits-earlier-terms', what: 'until printed', measure: timeToCounterexample, rounds: 3 },
  { command: 'check raft', what: 'CPU', measure: cpuTime(0), rounds: 1 },
]

export async function benchVersus(checkout: string | undefined, pattern = ''): Promise<void> {
  const other = resolve(checkout ?? '', 'dist/cli/main.js')
  if (checkout === undefined || !existsSync(other)) throw new Error(`expected ${VERSUS_USAGE}, got ${checkout}`)
  if (!hasGnuTime()) throw new Error('expected GNU time, to measure the CPU time of a process')
  const cwd = mkdtempSync(join(tmpdir(), 'faultline-versus-'))
  try {
    const [model] = /^\/\/ payments\.ts\n[^`]*/m.exec(readFileSync(fromRoot('README.md'), 'utf8'))!
    writeFileSync(join(cwd, 'payments.ts'), model)
    const rows: string[][] = []
    for (const row of ROWS.filter(({ command }) => new RegExp(pattern).test(command)))
      rows.push(await compareRow(row, other, cwd))
    table(
      `Seconds with default workers: medians of alternating runs, against ${checkout}`,
      ['command', 'measure', 'runs', 'other', 'this', 'ratio'],
      rows,
    )
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
}

async function compareRow({ command, what, measure, rounds }: Row, other: string, cwd: string): Promise<string[]> {
  // A saved failure would replace the search in the next run.
  const args = [...command.split(' '), '--no-database']
  const seconds: [number[], number[]] = [[], []]
  for (let round = 0; round < rounds; round++)
    for (const [i, main] of [other, COMMAND].entries()) seconds[i]!.push(await measure(main, args, cwd))
  const [theirs, ours] = seconds.map(median) as [number, number]
  return [command, what, String(rounds), ...[theirs, ours, ours / theirs].map((value) => value.toFixed(2))]
}
