/** Measures what step properties add to a search: the same search with and without them, each in a process of its own. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { measureProcess } from './measure.js'
import { COMMAND } from './paths.js'
import { markdown, writeSection } from './results.js'
import { formatCount, table } from './text.js'

/** Written as a user would, so the guards apply. Each suite adds one property to those that are not about steps. */
const MODEL = `
import { everyStep, suite } from 'faultline'
import { transactionCommitSpec, twoPhaseCommitSpec } from 'faultline/models/specs'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { machineSpecs, machineSuite, propertiesOf, refines, writtenOnce } from 'faultline/properties'

const safety = (properties) => properties.filter(({ kind }) => kind === 'always' || kind === 'sometimes')
const protocol = (...added) => suite(twoPhaseCommit, [...safety(propertiesOf(twoPhaseCommit)), ...added])
const spec = machineSpecs.find(({ machine }) => machine.name === twoPhaseCommitSpec.name)
const machine = (...added) => machineSuite(twoPhaseCommitSpec, [...safety(spec.properties), ...added])
const stateOf = ({ vote, decision }) =>
  decision === 'commit' ? 'committed' : decision === 'abort' ? 'aborted' : vote === 'yes' ? 'prepared' : 'working'

export const protocolPlain = protocol()
export const protocolNode = protocol(everyStep('final', writtenOnce('participant', 'decision')))
export const protocolGeneral = protocol(
  everyStep('final', (before, after) =>
    before.nodes.participant.every(({ decision }, i) => decision === null || after.nodes.participant[i].decision === decision)),
)
export const protocolRefinement = protocol(
  refines(transactionCommitSpec, ({ nodes }) => ({ rmState: (rm) => stateOf(nodes.participant[rm.slice(2) - 1]) })),
)
export const machinePlain = machine()
export const machineGeneral = machine(
  everyStep('final', (before, after) => before.tmState === 'init' || after.tmState === before.tmState),
)
export const machineRefinement = machine(refines(transactionCommitSpec, ({ rmState }) => ({ rmState }), { config: (c) => c }))
`

const SEARCHES = [
  {
    name: 'two-phase-commit three-willing',
    flags: [
      '--config',
      'three-willing',
      '--search',
      'breadth-first',
      '--reductions',
      'obsolete',
      '--states',
      '5000000',
    ],
    plain: 'protocolPlain',
    added: { 'per node': 'protocolNode', general: 'protocolGeneral', refinement: 'protocolRefinement' },
  },
  {
    name: 'specs/two-phase-commit nine',
    flags: ['--config', 'nine'],
    plain: 'machinePlain',
    added: { general: 'machineGeneral', refinement: 'machineRefinement' },
  },
] as const

const REPEATS = 3
const HEADER = ['search', 'step property', 'states', 's CPU without', 's CPU with', 'ratio']
const METHOD = `The least CPU time of ${REPEATS} runs of \`exhaust --workers 1\`, with the suite's invariants.`

export function benchSteps(): void {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-steps-'))
  const file = join(folder, 'model.mjs')
  writeFileSync(file, MODEL)
  const measure = (target: string, flags: readonly string[]): { cpu: number; states: number } => {
    const args = ['exhaust', target, '--model-file', file, '--workers', '1', '--json', '--no-database', ...flags]
    const runs = Array.from({ length: REPEATS }, () => measureProcess(COMMAND, args))
    const { distinct } = JSON.parse(runs[0]!.stdout) as { distinct: number }
    return { cpu: Math.min(...runs.map(({ cpu }) => cpu)), states: distinct }
  }
  try {
    const rows = SEARCHES.flatMap(({ name, flags, plain, added }) => {
      const without = measure(plain, flags).cpu
      return Object.entries(added).map(([form, target]) => {
        const { cpu, states } = measure(target, flags)
        return [name, form, formatCount(states), without.toFixed(1), cpu.toFixed(1), (cpu / without).toFixed(2)]
      })
    })
    table(METHOD, HEADER, rows)
    const section = { name: 'steps', title: 'Step properties', command: 'npm run bench -- steps' }
    writeSection({ ...section, body: `${METHOD}\n\n${markdown(HEADER, rows)}` })
  } finally {
    rmSync(folder, { recursive: true })
  }
}
