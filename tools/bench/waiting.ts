/** Counts the failing runs of each scheduler on simulations whose bugs need a client, a fault or a message that waits. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { DEPTH_DEFAULT, Sampler, schedulerNamed } from '../../explore/index.js'
import { checkPlan } from '../../runner/check/index.js'
import { dataFolder } from './histories.js'
import { markdown, writeSection } from './results.js'
import { formatCount, table } from './text.js'

interface WaitingBug {
  readonly name: string
  /** Relative to the folder `design-reviews` of the conformance data. */
  readonly file: string
  readonly config: string
  readonly property: string
}

const BUGS: readonly WaitingBug[] = [
  {
    name: 'a heartbeat shortens a claim, and the next ones are late',
    file: 'scheduler/atf.check.ts',
    config: 'slow-start',
    property: 'no concurrent execution',
  },
  {
    name: 'a crash between the two writes of a migration (`dual-write-crash`)',
    file: 'dual-write-crash/sim.check.ts',
    config: 'v4',
    property: 'linearizable',
  },
]

const SCHEDULERS = ['portfolio', 'late', 'delays']
const SEEDS = 5
/** As many as the runs with late messages in a default check of a simulation. */
const RUNS_PER_SEED = 200

const TITLE = 'Bugs that need waiting'
const METHOD =
  `Failing runs among ${formatCount(SEEDS * RUNS_PER_SEED)}, with seeds 1 to ${SEEDS}. Both designs are simulations from the conformance data. ` +
  '`delays` was tuned on the first, with another seed.'

export async function benchWaiting(): Promise<void> {
  const folder = join(dataFolder, 'design-reviews')
  if (!existsSync(folder)) throw new Error(`expected the designs at ${folder}; set FAULTLINE_CONFORMANCE_DATA`)
  const rows: string[][] = []
  for (const bug of BUGS) rows.push([bug.name, ...(await countFailingRuns(bug, folder)).map(formatCount)])
  const header = ['bug', ...SCHEDULERS.map((name) => `\`${name}\``)]
  table(TITLE, header, rows)
  const body = `${METHOD}\n\n${markdown(header, rows)}`
  writeSection({ name: 'waiting', title: TITLE, command: 'npm run bench -- waiting', isDeterministic: true, body })
}

/** Returns one count for each scheduler. */
async function countFailingRuns(bug: WaitingBug, folder: string): Promise<number[]> {
  const plan = await checkPlan([join(folder, bug.file)], { config: bug.config, seed: 1, workers: 1, database: false })
  const { protocol, config, properties } = plan.groups[0]!.targets[0]!
  const property = properties.find(({ name }) => name === bug.property)
  if (property === undefined) throw new Error(`expected the property '${bug.property}' in ${bug.file}`)
  return SCHEDULERS.map((name) => {
    const sampler = new Sampler(protocol, [property], { config }, schedulerNamed(name))
    let failing = 0
    for (let seed = 1; seed <= SEEDS; seed++)
      sampler.forEachRun({ seed, start: 0, count: RUNS_PER_SEED, depth: DEPTH_DEFAULT }, (run) => {
        if (sampler.judge.failsAt(run, property) !== undefined) failing++
        return true
      })
    return failing
  })
}
