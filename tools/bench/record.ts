/**
 * The cost of recording on real servers: throughput against the same workload unrecorded, and memory by history length.
 *
 * Each run is a process of its own. The unrecorded side is a bare loop over the same generator and adapter, without
 * timeouts, validation or a file.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { databaseAdapter } from '../../real-systems/recording/databases/index.js'
import {
  type Adapter,
  generateOperations,
  planRecording,
  type RecorderOperation,
  recordToFile,
  type WorkloadName,
} from '../../real-systems/recording/index.js'
import { PostgresqlServer } from '../../real-systems/test/servers/postgresql.js'
import { LOOPBACK, ServerGroup } from '../../real-systems/test/servers/process.js'
import { RedisServer } from '../../real-systems/test/servers/redis.js'
import { cpuSeconds, measureProcess, median, withTimes } from './measure.js'
import { fromRoot } from './paths.js'
import { markdown, writeSection } from './results.js'
import { formatCount } from './text.js'

export const RECORD_USAGE = 'record [small]'
const CLIENTS = 8

interface Trial {
  readonly url: string
  readonly workload: WorkloadName
  readonly operations: number
  readonly isRecorded: boolean
}

interface TrialResult {
  readonly seconds: number
  /** CPU time of the client process, from setup to teardown. */
  readonly cpu: number
  /** MiB after a full collection at the end of a recorded workload. */
  readonly liveHeap?: number
}

/** `small` only shows that the benchmark works, and leaves RESULTS.md alone. */
export async function benchRecord([mode, trial]: readonly string[]): Promise<void> {
  if (mode === 'trial') return void process.stdout.write(JSON.stringify(await runTrial(JSON.parse(trial!) as Trial)))
  const [scale, rounds] = mode === 'small' ? [0.1, 1] : [1, 3]
  const servers = new ServerGroup()
  try {
    const postgresql = `postgresql://postgres@${LOOPBACK}:${(await PostgresqlServer.launch(servers)).port}/postgres`
    const redis = `redis://${LOOPBACK}:${(await RedisServer.launch(servers, 'save ""\n')).port}`
    const throughput = [
      compare('PostgreSQL', { url: postgresql, workload: 'register', operations: 5_000 * scale }, rounds),
      compare('Redis', { url: redis, workload: 'list-append', operations: 10_000 * scale }, rounds),
      compare('Redis', { url: redis, workload: 'register', operations: 25_000 * scale }, rounds),
    ]
    const memory = [100_000 * scale, 1_000_000 * scale].map((operations) => {
      const { peak, liveHeap } = spawnTrial({ url: redis, workload: 'register', operations, isRecorded: true })
      return [formatCount(operations), liveHeap!.toFixed(1), formatCount(peak)]
    })
    const body = [
      `${CLIENTS} clients and one server on loopback; medians of ${rounds} alternating pairs of processes, and ratios of those medians. Unrecorded is a bare loop over the same operations and driver calls. Recorded is the recorder as the command runs it.`,
      markdown(
        ['workload', 'unrecorded, ops/s', 'recorded, ops/s', 'throughput ratio', 'client CPU ratio'],
        throughput,
      ),
      'Memory of the recording process, for `register` on Redis, without the check:',
      markdown(['operations', 'live heap at the end, MiB', 'peak resident, MiB'], memory),
    ].join('\n\n')
    process.stdout.write(`\n${body}\n`)
    if (mode !== 'small') writeSection({ name: 'record', title: 'Recording', command: 'npm run bench -- record', body })
  } finally {
    await servers.dispose()
  }
}

function compare(system: string, trial: Omit<Trial, 'isRecorded'>, rounds: number): string[] {
  const pairs = Array.from({ length: rounds }, () => ({
    bare: spawnTrial({ ...trial, isRecorded: false }),
    recorded: spawnTrial({ ...trial, isRecorded: true }),
  }))
  const middle = (figure: (pair: (typeof pairs)[number]) => number) => median(pairs.map(figure))
  const [bareSeconds, recordedSeconds] = [
    middle(({ bare }) => bare.seconds),
    middle(({ recorded }) => recorded.seconds),
  ]
  return [
    `${trial.workload} on ${system}`,
    formatCount(trial.operations / bareSeconds),
    formatCount(trial.operations / recordedSeconds),
    (bareSeconds / recordedSeconds).toFixed(2),
    (middle(({ recorded }) => recorded.cpu) / middle(({ bare }) => bare.cpu)).toFixed(2),
  ]
}

function spawnTrial(trial: Trial): TrialResult & { readonly peak: number } {
  const args = ['record', 'trial', JSON.stringify(trial)]
  const { status, stdout, peak } = measureProcess(fromRoot('dist/tools/bench/main.js'), args)
  if (status !== 0) throw new Error(`the trial ${args[2]} exited with ${status}`)
  return { ...(JSON.parse(stdout.split('\n').at(-1)!) as TrialResult), peak }
}

async function runTrial(trial: Trial): Promise<TrialResult> {
  const adapter = databaseAdapter(trial.url, {})
  const cpu = cpuSeconds()
  const result = trial.isRecorded
    ? await runRecorded(adapter, trial)
    : { seconds: await runBare(adapter, trial), collectionCpu: 0 }
  const { collectionCpu, ...figures } = result
  return { ...figures, cpu: cpuSeconds() - cpu - collectionCpu }
}

function measureLiveHeap(): number {
  setFlagsFromString('--expose-gc')
  runInNewContext('gc()')
  return process.memoryUsage().heapUsed / 2 ** 20
}

async function runRecorded(adapter: Adapter, { workload, operations }: Trial) {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  const plan = planRecording(adapter, {
    workload,
    operations,
    clients: CLIENTS,
    workers: 1,
    history: join(folder, 'h.jsonl'),
  })
  try {
    const memory = { liveHeap: 0, collectionCpu: 0 }
    const onWorkloadEnd = (): void => {
      const [liveHeap, { cpu }] = withTimes(measureLiveHeap)
      Object.assign(memory, { liveHeap, collectionCpu: cpu })
    }
    const { seconds, ok } = await recordToFile(adapter, plan, { onWorkloadEnd })
    if (ok < operations / 2) throw new Error(`only ${ok} operations succeeded`)
    return { seconds, ...memory }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

async function runBare(adapter: Adapter<unknown, RecorderOperation>, { workload, operations }: Trial): Promise<number> {
  const context = { workload, namespace: `faultline_${process.pid}`, balances: {}, timeoutMs: 5000 }
  const source = generateOperations(workload, 1)
  await adapter.setup!(context)
  const clients = await Promise.all(Array.from({ length: CLIENTS }, (_, index) => adapter.open!(context, index)))
  const startedAt = performance.now()
  let left = operations
  await Promise.all(
    clients.map(async (client) => {
      while (left-- > 0) await adapter.invoke(source.next(), client, context)
    }),
  )
  const seconds = (performance.now() - startedAt) / 1000
  for (const client of clients) adapter.close!(client)
  await adapter.teardown!(context)
  return seconds
}
