/**
 * An open workload is the union of its listed ones: it has their histories, and each of its verdicts follows from theirs.
 * SOUNDNESS_CASES and SOUNDNESS_SEED select a longer or different run.
 */
import { expect, test } from 'vitest'
import { check, exhaust, replay } from '../../../api/index.js'
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProperty, suite } from '../../../properties/kinds/index.js'
import { tries } from '../../harness/thorough.js'
import { precedence, written } from '../../reference/state.js'
import { searchNaively } from '../oracle.js'
import { listedWorkloadsOf, type OpenScenario, propertiesFor, protocolWith, randomScenario } from './open-protocol.js'

const CASES = Number(process.env.SOUNDNESS_CASES ?? tries(6, 300))
const FIRST_SEED = Number(process.env.SOUNDNESS_SEED ?? 1)
const STATES_MAX = 20_000

const [read, write, spin, stop, wait] = [
  { f: 'read' },
  { f: 'write', value: 2 },
  { f: 'spin' },
  { f: 'stop' },
  { f: 'wait' },
] as const

const SCENARIOS: readonly (readonly [string, OpenScenario])[] = [
  ['an option whose node is gone', { workload: [[{ anyOf: [read, write] }]], faults: { crash: 1, restart: 0 } }],
  ['an option whose node is paused', { workload: [[{ anyOf: [read, stop] }]], faults: { pause: 1, resume: 0 } }],
  // No search invokes the second operation, so only the probe of progress can find that one option never finishes.
  ['an option beyond the bound', { workload: [[wait, { anyOf: [read, spin, write] }]], bounds: { timeout: 1 } }],
  ...Array.from({ length: CASES }, (_, i) => [`seed ${FIRST_SEED + i}`, randomScenario(FIRST_SEED + i)] as const),
]

const suiteOf = (scenario: OpenScenario, properties: readonly AnyProperty[]) =>
  suite(protocolWith(scenario) as never, properties as never)

interface Judged {
  readonly name: string
  readonly verdict: string
  readonly cause?: string
}

/** A run that is evidence for the property or against it. A stall blames the protocol too. */
const hasEvidence = (property: AnyProperty, results: readonly Judged[]): boolean =>
  results.some(
    ({ name, verdict, cause }) =>
      name === property.name &&
      (isReachability(property) ? verdict === 'valid' : verdict === 'invalid' || cause === 'no-progress'),
  )

const namesWithEvidence = (properties: readonly AnyProperty[], results: readonly Judged[]): string[] =>
  properties.filter((property) => hasEvidence(property, results)).map(({ name }) => name)

function historiesOf(scenario: OpenScenario): string[] {
  const { levels, isComplete } = searchNaively(protocolWith(scenario), STATES_MAX)
  expect(isComplete).toBe(true)
  return levels.flat().map(({ history }) => written(precedence(history)))
}

test.each(SCENARIOS)('an open workload is the union of its listed ones: %s', async (_, open) => {
  const listed = listedWorkloadsOf(open.workload).map((workload) => ({ ...open, workload }))
  const histories = historiesOf(open)
  expect(new Set(histories)).toEqual(new Set(listed.flatMap(historiesOf)))

  const all = propertiesFor(open.workload.flat().length)
  const union: Judged[] = []
  for (const scenario of listed)
    union.push(...(await exhaust(suiteOf(scenario, all), { all: true, workers: 1 })).properties)

  for (const search of ['breadth-first', 'depth-first', 'symbolic'] as const) {
    const properties = all.filter((property) => search === 'breadth-first' || !isLiveness(property))
    const subject = suiteOf(open, properties)
    const result = await exhaust(subject, { search, all: true, workers: 1 })
    expect(result.distinct, search).toBe(histories.length)
    expect(namesWithEvidence(properties, result.properties), search).toEqual(namesWithEvidence(properties, union))
    for (const trace of result.traces) {
      const label = `${search}: ${trace.property.name}`
      expect(
        listed.map(({ workload }) => workload),
        label,
      ).toContainEqual(trace.workload?.operations)
      const { verdict } = await replay(JSON.parse(JSON.stringify(trace)), { suite: subject })
      expect(verdict, label).toBe(trace.verdict ?? 'invalid')
    }
  }

  // Random and guided runs may miss a violation, but blame nothing that every listed workload satisfies.
  const holding = all.filter((property) => !isReachability(property) && !hasEvidence(property, union))
  if (holding.length === 0) return
  const { targets } = await check(suiteOf(open, holding), { seed: 1, runs: 40, depth: 20, guided: 200, states: 0 })
  expect(namesWithEvidence(holding, targets[0]!.properties)).toEqual([])
})
