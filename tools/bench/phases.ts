/** Measures the bugs that each phase of `check` finds per CPU second, within the limits of each round. Nothing is shrunk. */

import { searchBounded } from '../../explore/bounded/index.js'
import { DEPTH_DEFAULT, Sampler } from '../../explore/index.js'
import { isLiveness } from '../../kernel/base/property-kinds/index.js'
import { catalogue } from '../../properties/index.js'
import { suite } from '../../properties/kinds/index.js'
import { type DeepBug, heldOutBugs, tunedBugs } from './deep-bugs.js'
import { plantedBugsNamed } from './detection.js'
import { stepsToViolation } from './guided.js'
import { withTimes } from './measure.js'
import { markdown, writeSection } from './results.js'
import { formatCount, table } from './text.js'

const SEED = 1
const BATCH_RUNS = 20
const PLANTED = /^(raft|quorum-store|multi-leader|crdt-[a-z]+|[a-z]+-saga|two-phase-commit|idempotent-sink)\//
const HEADER = ['bugs', 'phase', 'limit', 'tried', 'found', 'CPU s', 'found per CPU s']
const METHOD =
  `Each phase runs alone, with seed ${SEED} and empty caches, at the limit of each round. A bug that a phase has found is not ` +
  'tried at its higher limits. The planted bugs are those of the flagship models, and the deep bugs those of `tools/bench/deep-bugs.ts`.'

/** Those of the rounds of one configuration. Guided search is also tried at the scale of the first round, which omits it. */
const LIMITS = { runs: [100, 1_000, 10_000], states: [2_000, 20_000, 200_000], guidedSteps: [4_000, 40_000, 300_000] }

type Finder = (bug: DeepBug, limit: number) => boolean

const findByRuns: Finder = ({ protocol, properties, config }, runs) => {
  const sampler = new Sampler(protocol, properties, { config })
  const open = properties.map(({ name }) => name)
  for (let start = 0; start < runs; start += BATCH_RUNS) {
    const { findings } = sampler.batch({ seed: SEED, start, count: BATCH_RUNS, depth: DEPTH_DEFAULT, open })
    if (findings.some(({ run }) => run !== undefined)) return true
  }
  return false
}

const findBySearch: Finder = ({ protocol, properties, config }, states) => {
  const known =
    catalogue.find((each) => each.protocol.name === protocol.name) ?? suite(protocol as never, properties as never)
  const options = { states, restrictionStates: 0, skipsSymbolic: true, modelFile: null }
  return (
    searchBounded(known, protocol, properties, { config }, options)?.facts.some(
      (fact) => 'trace' in fact && fact.trace,
    ) === true
  )
}

const findByGuidance: Finder = ({ protocol, properties, config }, steps) =>
  stepsToViolation(new Sampler(protocol, properties, { config }), 'phases', SEED, steps) <= steps

const PHASES = [
  ['random runs', 'runs', findByRuns],
  ['bounded search', 'states', findBySearch],
  ['guided search', 'guidedSteps', findByGuidance],
] as const

const plantedBugs = (): DeepBug[] =>
  plantedBugsNamed()
    .filter(({ name, property }) => PLANTED.test(name) && !isLiveness(property))
    .map(({ name, bug, property }) => ({ name, protocol: bug.protocol, config: bug.config, properties: [property] }))

function rowsOf(kind: string, bugs: readonly DeepBug[]): string[][] {
  return PHASES.flatMap(([phase, unit, find]) => {
    let open = bugs
    return LIMITS[unit].flatMap((limit) => {
      const tried = open.length
      if (tried === 0) return []
      const [missed, { cpu }] = withTimes(() => open.filter((bug) => !find(bug, limit)))
      open = missed
      const found = tried - missed.length
      return [[kind, phase, formatCount(limit), String(tried), String(found), cpu.toFixed(1), (found / cpu).toFixed(2)]]
    })
  })
}

export function benchPhases(): void {
  const title = 'Phases of a check: bugs found per CPU second'
  const rows = [...rowsOf('planted', plantedBugs()), ...rowsOf('deep', [...tunedBugs(), ...heldOutBugs()])]
  table(title, HEADER, rows)
  writeSection({
    name: 'phases',
    title,
    command: 'npm run bench -- phases',
    body: `${METHOD}\n\n${markdown(HEADER, rows)}`,
  })
}
