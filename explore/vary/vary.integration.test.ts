import * as fc from 'fast-check'
import { always, suite as suiteOf, type ViewOf, vocabulary } from 'faultline'
import { Set as ImmutableSet } from 'immutable'
import { describe, expect, test } from 'vitest'
import { drawValues } from '../../kernel/draws/index.js'
import type { Suite } from '../../properties/kinds/suite-types.js'
import * as models from '../../test/cli/models/dedup.js'
import { hasFailed, ScenarioChecker, type ScenarioPins, ScenarioSpace, summariseScenarios } from './index.js'
import { recombinedWorkloads } from './workloads.js'

function vary(suite: Suite, { seed = 1, scenarios = 40, pins = {} as ScenarioPins } = {}) {
  const checker = new ScenarioChecker(new ScenarioSpace(suite, suite.protocol, suite.properties, pins))
  const requests = Array.from({ length: scenarios }, (_, index) => ({ seed, index, runs: 40, depth: 200 }))
  const results = requests.map((request) => checker.check(request))
  const shrink = (property: string | undefined) => checker.shrink(requests[results.findIndex(hasFailed)]!, property)!
  return { results, shrink, ...summariseScenarios(suite.properties, results) }
}

const add = { f: 'add' }

describe('a failing scenario', () => {
  test.each([1, 2, 3])('shrinks to the smallest one in which the property should hold (seed %i)', (seed) => {
    const { verdict, shrink } = vary(models.derived, { seed })
    expect(verdict).toBe('invalid')
    const { config } = shrink(models.once.name).result.scenario
    const { window, clients, faults } = { ...models.dedup.definition.configs.default!, ...(config as object) }
    // With `window: 0`, one request would do, but that violation is expected.
    expect([window, clients.flat().length, faults]).toEqual([1, 2, { duplication: 1 }])
  })

  test('includes the workload and the faults that are not part of the configuration', () => {
    const { scenario } = vary(models.fixed).shrink(models.once.name).result
    expect({ ...scenario, workload: scenario.workload?.flat() }).toEqual({
      config: 'default',
      faults: { loss: 0 },
      workload: [add, add, add],
    })
  })

  test("is generated and shrunk by the suite's own arbitraries", () => {
    const { scenario } = vary(models.custom).shrink(models.once.name).result
    expect(scenario).toMatchObject({
      config: { window: 3 },
      faults: { duplication: 1 },
      workload: [[add, add, add, add]],
    })
  })

  test('can be an error of the model, which is neither a pass nor a violation', () => {
    const { verdict, shrink } = vary(models.throwing)
    expect(verdict).toBe('unknown')
    expect(shrink(undefined).result.error).toContain('the counter overflows')
  })
})

describe('the verdict', () => {
  test('is valid if every violation is expected, and remedies are among the scenarios', () => {
    const { verdict, counts, properties } = vary(models.correct)
    expect(verdict).toBe('valid')
    expect(Math.min(counts.passed, counts.refuted, counts.remedied)).toBeGreaterThan(0)
    expect(counts.passed + counts.refuted + counts.vacuous + counts.rejected).toBe(counts.generated)
    expect(properties).toMatchObject([{ status: 'held', held: counts.passed, refuted: counts.refuted }])
  })

  test.each([
    ['every scenario is rejected', models.rejecting, {}, { rejected: 40 }, /rejected every scenario/],
    ['every scenario is vacuous', models.idle, {}, { vacuous: 40 }, /vacuous/],
    ['a list of names cannot cover a violation', models.byName, {}, { failed: 0 }, /lists? only named configurations/],
    [
      'only expected violations were seen',
      models.derived,
      { fields: { window: 0, faults: { duplication: 1 } } },
      { passed: 0, failed: 0 },
      /no safety property was seen to hold/,
    ],
    [
      'nothing varies',
      models.derived,
      { fields: models.dedup.definition.configs.default! },
      { distinct: 1 },
      /the same/,
    ],
  ])('is unknown if %s', (_, suite, pins, counts, reason) => {
    expect(vary(suite, { pins })).toMatchObject({ verdict: 'unknown', counts, reason: expect.stringMatching(reason) })
  })
})

/** The deduplicating store with parts of its definition replaced, and a property that always holds. */
function patched(patch: object, scenarios = {}): Suite {
  const protocol = vocabulary<{ role: string }>().protocol({ ...models.dedup.definition, ...patch } as never)
  const holds = always<ViewOf<typeof models.dedup>>('holds', ({ nodes }) => nodes.store[0]!.total >= 0)
  return suiteOf(protocol, [holds as never], { scenarios })
}

test.each([
  ['cluster', { gateway: 1, store: 1 }],
  ['workload', [[add]]],
  ['faults', {}],
  ['bounds', {}],
])('an exception in `%s` fails the scenario instead of rejecting it', (option, value) => {
  const compute = ({ window }: { window: number }) => {
    if (window >= 3) throw new TypeError('a slip')
    return value
  }
  const { verdict, counts, shrink } = vary(patched({ [option]: compute }))
  expect([verdict, counts.rejected]).toEqual(['unknown', 0])
  expect(shrink(undefined).result).toMatchObject({
    error: `dedup: ${option} threw: a slip`,
    scenario: { config: { window: 3 } },
  })
})

test.each([
  ['faults', { duplicate: 1 }, /scenarios.faults: .*got duplicate/],
  ['config', { windows: 1 }, /scenarios.config: .*got windows/],
  ['config', { faults: { duplicate: 1 } }, /budgets of faults .*got duplicate/],
  ['config', { window: Infinity }, /config.window is Infinity/],
  ['config', 3, /expected an object/],
  ['workload', [[{ f: 'ad' }]], /scenarios.workload: .*got ad/],
  ['workload', [add], /one list of operations per client/],
])('a mistake in some values of the `%s` arbitrary is an error: %j', (part, value, message) => {
  expect(() => vary(patched({}, { [part]: fc.constantFrom(undefined, value) }))).toThrow(message)
})

test.each([
  ['a function', () => 1, () => 2],
  ['Infinity', 1, Infinity],
  ['not a plain object or array', ImmutableSet([1]), ImmutableSet([2])],
])('a named configuration with a field that is %s is checked by name only', (what, first, second) => {
  const { configs, fields } = models.dedup.definition
  const { results, firstRejection } = vary(
    patched({
      configs: { first: { ...configs.default, extra: first }, second: { ...configs.default, extra: second } },
      fields: { ...fields, extra: { about: 'a value that JSON cannot express' } },
    }),
    { scenarios: 100 },
  )
  const checked = results.filter(({ runs }) => runs > 0).map(({ scenario }) => scenario.config)
  expect(checked).toContain('second')
  expect(JSON.parse(JSON.stringify(checked))).toEqual(checked)
  expect(firstRejection).toContain(`config.extra is ${what}`)
  expect(structuredClone(results)).toEqual(results)
})

test('derived budgets never exceed those of the protocol, and pinned ones are kept', () => {
  const { results } = vary(models.fixed, { pins: { faults: { duplication: 0 } } })
  expect(new Set(results.map(({ scenario }) => JSON.stringify(scenario.faults)))).toEqual(
    new Set(['{"duplication":0}', '{"loss":0,"duplication":0}']),
  )
})

test('recombined workloads write each value once, and move operations between nodes', () => {
  const sample = [
    [
      { f: 'write', value: 1, at: 'a' },
      { f: 'put', value: 'x', at: 'a' },
    ],
    [{ f: 'read', at: 'b' }],
  ]
  const workloads = drawValues(recombinedWorkloads([sample]), { seed: 1, count: 200 }) as (typeof sample)[]
  for (const workload of workloads) {
    const values = workload.flat().flatMap((operation) => ('value' in operation ? [operation.value] : []))
    expect(new Set(values).size).toBe(values.length)
  }
  expect(workloads.flat(2)).toContainEqual({ f: 'write', value: 2, at: 'b' })
})
