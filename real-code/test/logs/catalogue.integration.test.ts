/** The logs of random runs of every shipped protocol and machine are never refused, and nearly all are accepted. */
import { expect, test } from 'vitest'
import { compactionSuite } from '../../../examples/designs/compaction.js'
import { migrationSuite } from '../../../examples/designs/migration.js'
import { type Run, System } from '../../../kernel/index.js'
import { actorSpecs, catalogue, machineSpecs } from '../../../properties/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { logFormat } from '../../../properties/kinds/logs/index.js'
import { SUITE_PARSER } from '../../../runner/loading/index.js'
import { parseArgument } from '../../../runner/options/index.js'
import { checkRecords, HIDINGS, type Hidings, linesOfRun, randomFrom, randomRun } from './generate.js'
import { linesOfMachineRun, MACHINE_HIDINGS } from './generate-machines.js'

interface Subjects<Line> {
  readonly suites: readonly Suite[]
  readonly linesOf: (run: Run) => Line[]
  readonly hidings: Hidings<Line>
}

const PROTOCOLS = { suites: [...catalogue, ...actorSpecs], linesOf: linesOfRun, hidings: HIDINGS }
const MACHINES = {
  suites: [...machineSpecs, compactionSuite, migrationSuite].map((suite) =>
    parseArgument('a suite', suite, SUITE_PARSER),
  ),
  linesOf: linesOfMachineRun,
  hidings: MACHINE_HIDINGS,
}

/** The configuration with the most kinds of fault. Byzantine messages are not supported. */
function configOf({ protocol }: Suite): string | undefined {
  const kinds = Object.keys(protocol.definition.configs).map((config) => {
    const { budgets } = new System(protocol, { config }).cluster
    return { config, count: budgets.byzantine > 0 ? -1 : Object.values(budgets).filter((limit) => limit > 0).length }
  })
  const best = kinds.reduce((a, b) => (b.count > a.count ? b : a))
  return best.count < 0 ? undefined : best.config
}

async function checkLogs<Line>(
  subjects: Subjects<Line>,
  runs: number,
  steps: number,
  hidingsPerRun = Object.keys(subjects.hidings).length,
): Promise<void> {
  const [refused, undecided] = [[] as string[], [] as string[]]
  const hidings = Object.entries(subjects.hidings)
  let total = 0
  for (const suite of subjects.suites) {
    const config = configOf(suite)
    const random = randomFrom(suite.protocol.name)
    for (let i = 0; config !== undefined && i < runs; i++) {
      const lines = subjects.linesOf(randomRun(new System(suite.protocol, { config }), steps, random))
      for (let j = 0; lines.length > 0 && j < hidingsPerRun; j++) {
        const [hidden, hide] = hidings[total++ % hidings.length]!
        const { files, options } = hide(lines, random)
        const { output } = await checkRecords(logFormat(suite, { config, ...options }), files, {
          states: 20_000,
          expected: true,
        })
        const broken = output.properties.filter(({ verdict }) => verdict !== 'valid')
        const summary = `${suite.protocol.name} ${config}, run ${i}, without ${hidden}: ${JSON.stringify([output.reason, output.stuck, broken])}`
        if (output.conformance === 'invalid') refused.push(summary)
        else if (output.verdict !== 'valid') undecided.push(summary)
      }
    }
  }
  expect(refused).toEqual([])
  expect(undecided.length, undecided.join('\n')).toBeLessThanOrEqual(total / 100)
}

test('accepts two logs of each shipped protocol', () => checkLogs(PROTOCOLS, 1, 40, 2))

test('accepts logs of each shipped machine', () => checkLogs(MACHINES, 1, 20))

test('accepts 99% of the logs of the shipped protocols, and refuses none', { tags: ['long'], timeout: 600_000 }, () =>
  checkLogs(PROTOCOLS, 3, 80),
)

test('does so for the shipped machines', { tags: ['long'], timeout: 600_000 }, () => checkLogs(MACHINES, 5, 60))
