/**
 * Sweeps the shipped suites in generated worlds. A variant is blamed for any failure in a world, so what a suite expects to hold
 * must hold for its own model at every size.
 */
import { describe, expect, test } from 'vitest'
import { ScenarioSpace, WorldChecker, type WorldFailure } from '../../explore/vary/index.js'
import type { ViewOf } from '../../kernel/index.js'
import type { quorumStore } from '../../models/quorum-store/index.js'
import { catalogue } from '../../properties/index.js'
import { type AnyProperty, always, type Suite } from '../../properties/kinds/index.js'
import { PHASE_BUDGETS } from '../../runner/check/budgets.js'
import { tries } from '../harness/thorough.js'
import { CONTRACT_FIELDS } from '../suites/contract-fields.js'

const DEPTH = 1_000

/**
 * The models for which about half of the worlds get no runs. Either they have so few sizes that a world often equals a named
 * configuration, or most of their settings are expected to violate every safety property.
 */
const OFTEN_UNJUDGED: readonly string[] = [
  'commit-visibility',
  'event-order',
  'gray-failure',
  'polled-source',
  'raft-byzantine',
  'replication-lag',
  'scheduler-lock',
  'wallet',
]

interface Sweep {
  readonly worlds: number
  readonly judged: number
  readonly failure?: WorldFailure
}

/** Checks the worlds of a seed, in the order of `check`, until the work is spent or one fails. */
function sweep(suite: Suite, seed: number, work: number): Sweep {
  const checker = new WorldChecker(new ScenarioSpace(suite, suite.protocol, suite.properties))
  let [worlds, judged, spent] = [0, 0, 0]
  while (spent < work) {
    const request = { seed, index: worlds++, depth: DEPTH }
    const first = checker.check(request)
    // A large world may need more steps to finish than the first walk has, so a suspected stall gets the next longer one.
    const suspected = first.failure?.symptom === 'stall' ? first.failure.property! : undefined
    const result = suspected === undefined ? first : checker.check({ ...request, cleared: { [suspected]: 1 } })
    spent += result.work
    judged += result.extent.count
    if (result.failure !== undefined) return { worlds, judged, failure: result.failure }
  }
  return { worlds, judged }
}

const repeatCommand = ({ protocol }: Suite, { config, seed, path }: WorldFailure): string =>
  `faultline check ${protocol.name} --config '${JSON.stringify(config)}' --seed ${seed} --path ${path} --depth ${DEPTH}`

function expectSound(suite: Suite, seed: number, work: number, leastJudged: number): void {
  const { worlds, judged, failure } = sweep(suite, seed, work)
  if (failure !== undefined)
    expect.fail(`'${failure.property ?? 'the model'}' fails in a world: ${repeatCommand(suite, failure)}`)
  expect(judged / worlds, 'the share of judged worlds').toBeGreaterThanOrEqual(leastJudged)
}

const models = catalogue.map((suite) => {
  const { name } = suite.protocol
  return { name, suite, hasContract: name in CONTRACT_FIELDS, leastJudged: OFTEN_UNJUDGED.includes(name) ? 0.2 : 0.5 }
})

test.each(models)('$name meets its expectations in a few worlds', ({ suite, hasContract, leastJudged }) => {
  // Among the ten or so worlds of the smaller sample, the share varies widely.
  if (hasContract) expectSound(suite, 1, 6_000, leastJudged)
  else expectSound(suite, 1, 2_000, leastJudged / 2)
})

describe.each(models)('$name', { tags: ['long'] }, ({ suite, hasContract, leastJudged }) => {
  const seeds = Array.from({ length: hasContract ? tries(3, 10) : tries(2, 4) }, (_, i) => i + 1)
  test.each(seeds)('meets its expectations in the worlds of a default check with seed %i', (seed) =>
    expectSound(suite, seed, PHASE_BUDGETS.worlds.default, leastJudged),
  )
})

describe('the sweep fails', () => {
  const { suite } = models.find(({ name }) => name === 'quorum-store')!

  test('for an expectation that is wrong only in large worlds', () => {
    const hasFewVersions = always<ViewOf<typeof quorumStore>>('every version has one digit', ({ nodes }) =>
      nodes.replica.every(({ copies }) => copies.every(({ counter }) => counter < 10)),
    )
    const wrong = { ...suite, properties: [hasFewVersions as AnyProperty] }
    expect(() => expectSound(wrong, 1, PHASE_BUDGETS.worlds.default, 0.5)).toThrow(
      "'every version has one digit' fails in a world: faultline check quorum-store --config",
    )
  })

  test('if most worlds go unjudged', () => {
    expect(() => expectSound({ ...suite, properties: [] }, 1, 300, 0.5)).toThrow('the share of judged worlds')
  })
})
