/** Counts the seeds with which `check` finds the bug in a model file, by default and with `--thorough`. */

import { basename, dirname } from 'node:path'
import { searchBounded } from '../../explore/bounded/index.js'
import { Sampler } from '../../explore/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { checkPlan } from '../../runner/check/index.js'
import { expected } from '../../runner/loading/index.js'
import { stepsToViolation } from './guided.js'
import { median } from './measure.js'
import { markdown, writeSection } from './results.js'
import { formatCount } from './text.js'

export const SEEDS_USAGE = 'seeds <model file> …'

const SEEDS = 20
const HEADER = ['bug', 'found by', 'default', '`--thorough`', 'median steps', 'most steps']
const METHOD =
  `Seeds from 1 to ${SEEDS} that find the bug, with the budgets that \`check\` plans for its file. The bounded search does not ` +
  'depend on the seed, so it runs once. If it finds nothing, guided search runs for each seed until the violation. The default ' +
  'search is a prefix of the thorough one, so one search answers both. Random runs and the exhaustive liveness search are left out, ' +
  'which makes the counts lower bounds. A bug is named after the folder of its file. The files are not part of the repository, and the search was tuned on them, with other seeds.'

export async function benchSeeds(files: readonly string[]): Promise<void> {
  if (files.length === 0) throw new Error(`expected ${SEEDS_USAGE}, got no file`)
  const rows: string[][] = []
  for (const file of files) {
    rows.push([basename(dirname(file)), ...(await countSeeds(file))])
    process.stdout.write(`${rows.at(-1)!.join(' | ')}\n`)
  }
  const body = [METHOD, markdown(HEADER, rows)].join('\n\n')
  const command = `npm run bench -- ${SEEDS_USAGE}`
  writeSection({ name: 'seeds', title: 'Deep bugs: seeds that find them', command, isDeterministic: true, body })
}

async function countSeeds(file: string): Promise<string[]> {
  const groupOf = async (thorough: boolean) =>
    (await checkPlan([file], { seed: 1, workers: 1, database: false, thorough })).groups[0]!
  const [{ targets, sampling }, thorough] = [await groupOf(false), await groupOf(true)]
  if (targets.length !== 1) throw new Error(`expected one configuration in ${file}, got ${targets.length}`)
  const target = targets[0]!
  const { suite, protocol, config, properties: safety, notSampled: liveness = [] } = target
  const deciding = [...safety, ...liveness].filter(
    (property) => !isReachability(property) && expected(target, property) === 'holds',
  )
  const bounded = searchBounded(
    suite,
    protocol,
    safety,
    { config },
    { states: sampling!.searchStates, modelFile: null },
  )
  if (bounded?.facts.some((fact) => fact.type === 'witness' && deciding.some(({ name }) => name === fact.property)))
    return ['bounded search', String(SEEDS), String(SEEDS), '-', '-']

  const sampler = new Sampler(protocol, deciding, { config })
  const [budget, thoroughBudget] = [sampling!.guided!.steps, thorough.sampling!.guided!.steps]
  const steps = Array.from({ length: SEEDS }, (_, i) => stepsToViolation(sampler, 'phases', i + 1, thoroughBudget))
  const counts = [budget, thoroughBudget].map((limit) => String(steps.filter((each) => each <= limit).length))
  const spread = [median(steps), Math.max(...steps)].map((each) => (Number.isFinite(each) ? formatCount(each) : '-'))
  return ['guided search', ...counts, ...spread]
}
