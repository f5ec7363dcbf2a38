/** `npm run bench -- naive`: the CPU time of a step of random runs, against a loop that only calls the model's code. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { DEPTH_DEFAULT, Sampler } from '../../explore/index.js'
import { propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { suitesOf } from '../../runner/loading/index.js'
import { sampleLoad } from './load.js'
import { measureOnce } from './measure.js'
import { isNaivelyJudged, NaiveLoop, type ObserverTable, type RecordedRun, recordRun } from './naive-loop.js'
import { COMMAND, withTemporaryFolder } from './paths.js'
import { markdown, writeSection } from './results.js'
import { formatSignificant } from './spread.js'
import { formatCount, table } from './text.js'

const FAMILIES = ['raft', 'quorum-store', 'multi-leader', 'crdt-state', 'order-saga']
const CONFIG = 'general'
const WARM_UP = { seed: 1, start: 0, count: 100, depth: DEPTH_DEFAULT }
const MEASURED = { ...WARM_UP, start: WARM_UP.count, count: 400 }

const HEADER = ['copy of', 'steps', 'Faultline, µs', 'naive loop, µs', 'ratio']
const METHOD =
  `CPU time of all threads per step, over ${MEASURED.count} random runs of \`${CONFIG}\` after ${WARM_UP.count} to warm up; measured once. ` +
  "Each model is a copy from `init --from`, so Faultline guards it as a user's code. The naive loop repeats the same runs by " +
  'calling the handlers, observers and predicates directly, with no scheduler, interning, memoising, coverage or guard. ' +
  'Both judge only the `always`, `finally` and `history` properties.'

interface Trial {
  readonly steps: number
  /** CPU seconds. */
  readonly ours: number
  readonly naive: number
}

/** The loop goes first, because the guards' proxies would leave the model's code slower for it. */
function measureSuite(suite: Suite): Trial {
  const { protocol } = suite
  const properties = propertiesFor(suite, CONFIG).filter(isNaivelyJudged)
  const unobserved = { ...protocol, definition: { ...protocol.definition, observers: {} } }
  const recorder = new Sampler(unobserved, [], { config: CONFIG })
  const [warmUp, measured] = [WARM_UP, MEASURED].map((request) => {
    const runs: RecordedRun[] = []
    recorder.forEachRun(request, (run) => runs.push(recordRun(run, recorder.judge)) > 0)
    return runs
  })
  const repeat = (runs: readonly RecordedRun[]): void => {
    const loop = new NaiveLoop(recorder.system, (protocol.definition.observers ?? {}) as ObserverTable, properties)
    for (const run of runs) loop.repeat(run)
  }
  repeat(warmUp!)
  const naive = measureOnce(() => repeat(measured!)).cpu

  const sampler = new Sampler(protocol, properties, { config: CONFIG })
  const open = properties.map(({ name }) => name)
  sampler.batch({ ...WARM_UP, open })
  let steps = 0
  const ours = measureOnce(() => {
    steps = sampler.batch({ ...MEASURED, open }).steps
  }).cpu
  if (steps !== measured!.flatMap((run) => run.steps).length) throw new Error('the loop has repeated other runs')
  return { steps, ours, naive }
}

export async function benchNaive([mode, file]: readonly string[]): Promise<void> {
  if (mode === 'trial') {
    const [suite] = (await suitesOf(file!)).values()
    process.stdout.write(JSON.stringify(measureSuite(suite!)))
    return
  }
  const rows = FAMILIES.map((family) =>
    withTemporaryFolder((folder) => {
      execFileSync(process.execPath, [COMMAND, 'init', folder, '--from', family])
      const args = [process.argv[1]!, 'naive', 'trial', join(folder, `${family}.check.ts`)]
      const lines = execFileSync(process.execPath, args, { encoding: 'utf8' }).split('\n')
      const { steps, ours, naive }: Trial = JSON.parse(lines.at(-1)!)
      sampleLoad()
      const figures = [(1e6 * ours) / steps, (1e6 * naive) / steps, ours / naive]
      return [family, formatCount(steps), ...figures.map(formatSignificant)]
    }),
  )
  table(METHOD, HEADER, rows)
  writeSection({
    name: 'naive',
    title: 'Random runs compared with a naive loop',
    command: 'npm run bench -- naive',
    body: `${METHOD}\n\n${markdown(HEADER, rows)}`,
  })
}
