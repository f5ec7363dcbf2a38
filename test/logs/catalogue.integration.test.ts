/** The logs of random runs of every shipped protocol are never refused, and nearly all are accepted. */
import { expect, test } from 'vitest'
import { System } from '../../kernel/index.js'
import { catalogue, type Suite } from '../../properties/index.js'
import { logFormat } from '../../properties/kinds/logs/index.js'
import { checkRecords, HIDINGS, linesOfRun, randomFrom, randomRun } from './generate.js'

/** The configuration with the most kinds of fault. Byzantine messages are not supported. */
function configOf({ protocol }: Suite): string | undefined {
  const kinds = Object.keys(protocol.definition.configs).map((config) => {
    const { budgets } = new System(protocol, { config }).cluster
    return { config, count: budgets.byzantine > 0 ? -1 : Object.values(budgets).filter((limit) => limit > 0).length }
  })
  const best = kinds.reduce((a, b) => (b.count > a.count ? b : a))
  return best.count < 0 ? undefined : best.config
}

async function checkCatalogue(runs: number, steps: number, hidingsPerRun: number): Promise<void> {
  const [refused, undecided] = [[] as string[], [] as string[]]
  const hidings = Object.entries(HIDINGS)
  let total = 0
  for (const suite of catalogue) {
    const config = configOf(suite)
    const random = randomFrom(suite.protocol.name)
    for (let i = 0; config !== undefined && i < runs; i++) {
      const lines = linesOfRun(randomRun(new System(suite.protocol, { config }), steps, random))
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

test('accepts two logs of each shipped protocol', () => checkCatalogue(1, 40, 2))

test('accepts 99% of the logs of the shipped protocols, and refuses none', { tags: ['long'], timeout: 600_000 }, () =>
  checkCatalogue(3, 80, Object.keys(HIDINGS).length),
)
