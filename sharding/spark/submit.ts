/** Runs the PySpark driver through `spark-submit`, and reads its records. The request and the records pass through files. */
import { type ChildProcess, spawn } from 'node:child_process'
import { createReadStream, existsSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { loadedPrograms } from '../../runner/loading/internal.js'
import { logVerbose, OWN_FOLDER, UsageError } from '../../runner/platform/index.js'
import { createLogRedactor } from '../../runner/platform/internal.js'
import { stopControl } from '../../runner/workers/index.js'
import { inputLines } from '../batch/lines.js'
import { bundleOf } from './bundle.js'
import {
  findSpark,
  isOnThisMachine,
  isSingleProcess,
  type ProcessVariables,
  submitEnvironment,
  submitOptions,
} from './launcher.js'
import type { SparkFlags } from './options.js'

export interface SparkRequest {
  readonly command: 'check' | 'history'
  /** The fields of the driver's request that depend on the command. */
  readonly work: object
  /** The user's source files. */
  readonly models: readonly string[]
  /** Input paths, which may contain credentials. */
  readonly urls: readonly string[]
}

/** A line of the driver's output. `end` is written last, and counts the records before it. */
export interface DriverRecord {
  readonly type: string
  readonly message?: string
  readonly records?: number
}

/** Time for Spark to release its executors after a stop, before it is killed. */
const STOP_GRACE_MS = 20_000
/** Lines of Spark's log that an error quotes. */
const LOG_TAIL_LINES = 15
const STOP_SIGNALS = ['SIGTERM', 'SIGHUP'] as const

/**
 * Returns all records of the driver, or undefined if the run was interrupted. Throws `UsageError` if Spark is missing,
 * fails, or ends before the driver has written every record.
 */
export async function runOnSpark(
  { command, work, models, urls }: SparkRequest,
  flags: SparkFlags,
  env: ProcessVariables,
): Promise<readonly DriverRecord[] | undefined> {
  const submit = findSpark(flags, env)
  const { master, conf = [], include = [], executorNode } = flags
  const redact = createLogRedactor(conf, [master, ...urls])
  // Only running a model reveals its programs, so the caller has loaded it.
  const bundle = await bundleOf(models, include, loadedPrograms())
  const scratch = mkdtempSync(join(tmpdir(), 'faultline-spark-'))
  const cleanUp = (): void => rmSync(scratch, { recursive: true, force: true })
  process.on('exit', cleanUp)
  try {
    const [requestFile, output] = [join(scratch, 'request.json'), join(scratch, 'records.jsonl')]
    const runtime = {
      cwd: realpathSync('.'),
      main: bundle.main,
      node: executorNode ?? realpathSync(process.execPath),
      ships_node: executorNode === undefined && !isSingleProcess(master),
      platform: `${process.platform}-${process.arch}`,
      compilers: models.length === 0 ? null : bundle.compilers,
    }
    const archive = { files: bundle.files, links: bundle.links, compress: !isOnThisMachine(master) }
    writeFileSync(requestFile, JSON.stringify({ command, runtime, archive, output, parent: process.pid, ...work }))
    const driver = fileURLToPath(new URL('sharding/spark/python/faultline_driver.py', OWN_FOLDER))
    const args = [...submitOptions(flags, scratch), driver, requestFile]
    const ended = await supervise(submit, args, submitEnvironment(flags, env), redact)
    if (ended === undefined) return undefined
    return await completeRecords(output, ended, redact)
  } finally {
    process.off('exit', cleanUp)
    cleanUp()
  }
}

interface SparkExit {
  readonly status: string
  readonly log: readonly string[]
}

/** Resolves with undefined after an interrupt. Spark gets its own process group, so that all of it can be ended. */
async function supervise(
  submit: string,
  args: readonly string[],
  env: ProcessVariables,
  redact: (text: string) => string,
): Promise<SparkExit | undefined> {
  const child = spawn(submit, args, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
  const log: string[] = []
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on('line', (line) => {
      logVerbose(() => `spark: ${redact(line)}`)
      // Stack frames and progress would push the cause out of the tail.
      if (!/^\s+(at |\.\.\. )|^\S+ \S+ INFO |^\s*$/.test(line) && log.push(line) > LOG_TAIL_LINES) log.shift()
    })
  const stop = stopControl(undefined, 0)
  let timer: NodeJS.Timeout | undefined
  const kill = (): void => signalGroup(child, 'SIGKILL')
  const interrupt = (): void => {
    signalGroup(child, 'SIGTERM')
    timer ??= setTimeout(kill, STOP_GRACE_MS)
  }
  void stop.promise.then(interrupt)
  for (const signal of STOP_SIGNALS) process.on(signal, interrupt)
  process.on('exit', kill)
  try {
    const status = await new Promise<string>((settle, reject) => {
      child.on('error', (error) => reject(new UsageError(`${submit} cannot be started: ${error.message}`)))
      child.on('exit', kill)
      child.on('close', (code, signal) => settle(signal ?? `exit code ${code}`))
    })
    return timer === undefined ? { status, log } : undefined
  } finally {
    clearTimeout(timer)
    stop.release()
    for (const signal of STOP_SIGNALS) process.off(signal, interrupt)
    process.off('exit', kill)
  }
}

function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal)
  } catch {} // the group has already ended
}

async function completeRecords(
  file: string,
  { status, log }: SparkExit,
  redact: (text: string) => string,
): Promise<readonly DriverRecord[]> {
  const records: DriverRecord[] = []
  for await (const { bytes } of existsSync(file) ? inputLines(createReadStream(file), 2 ** 29 - 24) : []) {
    try {
      records.push(JSON.parse(String(bytes)) as DriverRecord)
    } catch {
      break // truncated, which the count below detects
    }
  }
  const last = records.pop()
  if (last?.type === 'end' && last.records === records.length) return records
  if (last?.type === 'error') throw new UsageError(redact(last.message!))
  const quoted = log.map((line) => `\n  ${redact(line)}`).join('')
  throw new UsageError(
    `Spark ended (${status}) before the work was complete, so there is no verdict. --verbose prints its whole log.${quoted}`,
  )
}
