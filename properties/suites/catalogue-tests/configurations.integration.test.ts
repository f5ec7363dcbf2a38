import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Judge, Schedules } from '../../../explore/index.js'
import { drawValues } from '../../../kernel/draws/index.js'
import { type Run, System } from '../../../kernel/index.js'
import { isThorough } from '../../../test/harness/thorough.js'
import { accepted, configurations } from '../../../test/suites/configurations.js'
import { catalogue } from '../../index.js'
import { requiredOutcome } from '../../internal.js'
import { type AnyProperty, expectationOf, isLiveness, propertiesFor } from '../../kinds/index.js'
import { expectationIn } from '../../kinds/suite.js'

const CONFIGURATIONS = isThorough ? 1000 : 8
const RUNS = isThorough ? 20 : 3
const DEPTH = 40

const declared = catalogue.filter(({ protocol }) => protocol.definition.fields !== undefined)

/** Returns the error that a property threw in a run, if any. */
function thrown(judge: Judge, run: Run, property: AnyProperty): string | undefined {
  if (property.kind === 'history') {
    judge.verdict(property.checker, run.last)
    return undefined
  }
  if (property.kind === 'step') return judge.thrownAt(run, run.length, property)
  return run.states.map((state) => judge.answer(property, state)).find((answer) => typeof answer === 'string')
}

describe.each(declared.map((suite) => [suite.protocol.name, suite] as const))('%s', (_, suite) => {
  const { protocol, properties } = suite
  const { configs } = protocol.definition

  it('states its conditions as predicates on fields, never as configuration names', () => {
    const byName = properties.filter(
      ({ only, refuted, appliesTo, refutedBecause }) =>
        (only !== undefined && appliesTo === undefined) || (refuted !== undefined && refutedBecause === undefined),
    )
    expect(byName.map(({ name }) => name)).toEqual([])
  })

  it('has the same expectations for a configuration given by name or as JSON', () => {
    for (const [name, config] of Object.entries(configs)) {
      const given = JSON.parse(JSON.stringify(config)) as object
      accepted(protocol, given)
      const judged = propertiesFor(suite, given)
      expect(
        judged.map((property) => [property.name, requiredOutcome(expectationIn(suite, property, given))]),
        name,
      ).toEqual(
        propertiesFor(suite, name).map((each) => [each.name, requiredOutcome(expectationIn(suite, each, name))]),
      )
      // The released `expectationOf` cannot say that there is no expectation.
      for (const each of judged)
        expect(expectationOf(each, name), each.name).toBe(requiredOutcome(expectationIn(suite, each, given)) ?? 'holds')
    }
  })

  it('evaluates its properties without an exception in any valid configuration', async () => {
    await fc.assert(
      fc.property(configurations(protocol), fc.nat(), (config, seed) => {
        const system = new System(protocol, { config: accepted(protocol, config) })
        const judge = new Judge(system)
        const judged = propertiesFor(suite, config).filter((property) => !isLiveness(property))
        for (const run of drawValues(new Schedules(() => system, DEPTH), { seed, count: RUNS }))
          for (const property of judged) expect(thrown(judge, run, property), property.name).toBeUndefined()
      }),
      { seed: 1, numRuns: CONFIGURATIONS },
    )
  })
})
