/** Measures `faultline spark` on `local-cluster`: scaling, overhead per job, and the memory of an executor. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sampleLoadInPause } from './load.js'
import { COMMAND, fromRoot } from './paths.js'
import { descendantsOf, isSparkExecutor, processTable } from './processes.js'
import { reportTable, type TableResult } from './results.js'
import { createSparkHome } from './spark-home.js'
import { formatCount } from './text.js'

export const SPARK_USAGE = 'spark scaling|overhead [seconds] [jobs], spark memory [keys …]'

/** Random runs only, so that the shards are equal. */
const WORKLOAD = ['raft', '--states', '0', '--guided', '0', '--json']
const CALIBRATION_RUNS = 10_000
const SHARD_SECONDS = 30
const SHARDS = 2
const KEY_COUNTS = [1_000, 10_000]
const OPERATIONS_PER_KEY = 2_000
/** Keys in use at one time. Each is retired after its operations, as in Jepsen's `independent` workloads. */
const LIVE_KEYS = 50
const SAMPLE_MS = 500

type Result = Pick<TableResult, 'about' | 'header' | 'rows'>

interface Measured {
  readonly stdout: string
  readonly seconds: number
}

class Cluster {
  readonly folder = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  readonly #home = join(this.folder, 'spark')
  readonly #events = join(this.folder, 'events')

  constructor() {
    createSparkHome(fromRoot('.'), this.#home, {
      'spark.executor.memory': '512m',
      'spark.eventLog.enabled': 'true',
      'spark.eventLog.dir': this.#events,
      'spark.eventLog.compress': 'false',
      'spark.eventLog.rolling.enabled': 'false',
      // Wait for all executors, so that their start counts as start-up and not as part of a job.
      'spark.scheduler.minRegisteredResourcesRatio': '1',
    })
  }

  get version(): string {
    const jars = readdirSync(join(this.#home, 'jars')).join('\n')
    return /^spark-core_[\d.]+-(.+)\.jar$/m.exec(jars)![1]!
  }

  async run(args: readonly string[], sample?: (pid: number) => void): Promise<Measured> {
    const begin = performance.now()
    const env = { ...process.env, SPARK_HOME: this.#home }
    const child = spawn(process.execPath, [COMMAND, ...args], {
      cwd: this.folder,
      env,
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    const timer = sample && setInterval(() => sample(child.pid!), SAMPLE_MS)
    const chunks: Buffer[] = []
    child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk))
    const [code] = await once(child, 'close')
    clearInterval(timer)
    if (code !== 0 && code !== 2) throw new Error(`faultline ${args.join(' ')} ended with ${code}`)
    const seconds = (performance.now() - begin) / 1000
    // Spark does not wait for its Python workers, so their time and that of their shards counts as other load.
    await sampleLoadInPause()
    return { stdout: Buffer.concat(chunks).toString(), seconds }
  }

  /** `jobSeconds` is the time from the submission of the first Spark job to the end of the last. */
  async spark(executors: number, args: readonly string[], sample?: (pid: number) => void) {
    rmSync(this.#events, { recursive: true, force: true })
    mkdirSync(this.#events)
    const cluster = ['--master', `local-cluster[${executors},1,512]`, '--conf', `spark.cores.max=${executors}`]
    const measured = await this.run(['spark', ...args, ...cluster], sample)
    const log = readFileSync(
      join(this.#events, readdirSync(this.#events).find((name) => !name.startsWith('.'))!),
      'utf8',
    )
    const times = [...log.matchAll(/"SparkListenerJob(?:Start|End)","Job ID":\d+,"\w+ Time":(\d+)/g)].map(([, ms]) =>
      Number(ms),
    )
    return { ...measured, jobSeconds: (times.at(-1)! - times[0]!) / 1000 }
  }
}

/** Returns the arguments of a check whose `jobs` shards take about `seconds` each. */
async function calibrate(cluster: Cluster, seconds: number, jobs: number): Promise<string[]> {
  const { stdout } = await cluster.run(['check', ...WORKLOAD, '--runs', String(CALIBRATION_RUNS), '--workers', '1'])
  const runsPerSecond = CALIBRATION_RUNS / JSON.parse(stdout).targets[0].seconds
  return ['check', ...WORKLOAD, '--runs', String(Math.ceil(runsPerSecond * seconds * jobs))]
}

const aboutJobs = (jobs: number): string =>
  `One run each, with ${jobs} shards of random Raft runs. *Jobs* is the time from the first Spark job's submission to the ` +
  "end of the last; the whole command adds Spark's start and the merge."

async function measureScaling(cluster: Cluster, seconds = SHARD_SECONDS, jobs = SHARDS): Promise<Result> {
  const check = [...(await calibrate(cluster, seconds, jobs)), '--shards', String(jobs)]
  const [one, two] = [await cluster.spark(1, check), await cluster.spark(2, check)]
  const row = (name: string, a: number, b: number) => [name, a.toFixed(1), b.toFixed(1), (a / b).toFixed(2)]
  return {
    about: `${aboutJobs(jobs)} The executors share the cores with the driver and with Node's background threads.`,
    header: ['wall seconds', 'one executor', 'two executors', 'speed-up'],
    rows: [row('jobs', one.jobSeconds, two.jobSeconds), row('whole command', one.seconds, two.seconds)],
  }
}

async function measureOverhead(cluster: Cluster, seconds = SHARD_SECONDS, jobs = SHARDS): Promise<Result> {
  const check = await calibrate(cluster, seconds, jobs)
  let plain = 0
  for (let i = 1; i <= jobs; i++)
    plain += (await cluster.run([...check, '--shard', `${i}/${jobs}`, '--workers', '1', '--no-database', '--quiet']))
      .seconds
  const onSpark = await cluster.spark(1, [...check, '--shards', String(jobs)])
  const row = (name: string, time: number) => [name, time.toFixed(1), `${((time / plain - 1) * 100).toFixed(1)}%`]
  return {
    about: aboutJobs(jobs),
    header: ['one shard after the other', 'wall seconds', 'overhead'],
    rows: [
      ['`check --shard`', plain.toFixed(1), ''],
      row('jobs on one executor', onSpark.jobSeconds),
      row('whole command', onSpark.seconds),
    ],
  }
}

/** Writes a linearizable history of events: on each key, a read overlaps each write. One file per group of live keys. */
function writeHistory(folder: string, keys: number): void {
  mkdirSync(folder)
  let time = 0
  for (let first = 0; first < keys; first += LIVE_KEYS) {
    let text = ''
    for (let value = 1; value <= OPERATIONS_PER_KEY / 2; value++)
      for (let key = first; key < Math.min(keys, first + LIVE_KEYS); key++) {
        const event = (process: number, type: string, f: string, shown: number | null): string =>
          `{"process":${process},"type":"${type}","f":"${f}","key":${key},"value":${shown},"time":${time++}}\n`
        text += event(0, 'invoke', 'write', value) + event(1, 'invoke', 'read', null)
        text += event(0, 'ok', 'write', value) + event(1, 'ok', 'read', value)
      }
    appendFileSync(join(folder, `part-${first}.jsonl`), text)
  }
}

async function measureMemory(cluster: Cluster, sizes: readonly number[]): Promise<Result> {
  const rows: string[][] = []
  let smallest: number | undefined
  for (const keys of sizes) {
    const folder = join(cluster.folder, 'history')
    writeHistory(folder, keys)
    const peak = { all: 0, java: 0, others: 0 }
    const { stdout, seconds } = await cluster.spark(2, ['history', folder, '--json'], (pid) => {
      const started = descendantsOf(pid, processTable())
      for (const { pid, residentBytes: java } of started.filter(isSparkExecutor)) {
        // Between fork and exec, a child of the JVM shows the memory of its parent.
        const children = descendantsOf(pid, started).filter((child) => !isSparkExecutor(child))
        const others = children.reduce((sum, { residentBytes }) => sum + residentBytes, 0)
        peak.all = Math.max(peak.all, java + others)
        peak.java = Math.max(peak.java, java)
        peak.others = Math.max(peak.others, others)
      }
    })
    rmSync(folder, { recursive: true })
    const { counts, operations } = JSON.parse(stdout)
    if (counts.valid !== keys) throw new Error(`expected ${keys} valid keys, got ${JSON.stringify(counts)}`)
    smallest ??= peak.all
    const megabytes = [peak.java, peak.others, peak.all].map((bytes) => formatCount(bytes / 1e6))
    rows.push([
      formatCount(operations),
      formatCount(keys),
      ...megabytes,
      (peak.all / smallest).toFixed(2),
      seconds.toFixed(0),
    ])
  }
  return {
    about: 'Peak resident memory of an executor in `spark history`, with two executors and 512 MB of Java heap.',
    header: ['operations', 'keys', 'Java, MB', 'Python and Node, MB', 'together, MB', 'ratio', 'wall seconds'],
    rows,
  }
}

/** With sizes of its own, a part prints its result and leaves RESULTS.md alone. */
export async function benchSpark([part = '', ...words]: readonly string[]): Promise<void> {
  const numbers = words.map(Number)
  if (!/^(scaling|overhead|memory)$/.test(part) || !numbers.every((number) => number > 0)) {
    process.stderr.write(`expected ${SPARK_USAGE}\n`)
    process.exitCode = 254
    return
  }
  const cluster = new Cluster()
  try {
    const isRecorded = numbers.length === 0
    const result = await (part === 'memory'
      ? measureMemory(cluster, isRecorded ? KEY_COUNTS : numbers)
      : (part === 'scaling' ? measureScaling : measureOverhead)(cluster, numbers[0], numbers[1]))
    const about = `${result.about} The machine was idle before and after each command.`
    const versions = [`Spark ${cluster.version}, \`local-cluster\``]
    reportTable('spark', { ...result, about, name: part, title: `Spark: ${part}`, versions }, isRecorded)
  } finally {
    rmSync(cluster.folder, { recursive: true, force: true })
  }
}
