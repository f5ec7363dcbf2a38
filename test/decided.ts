/** Tests for suites that are small enough for exhaustive search to decide every property in every named scenario. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { protocolChecker } from '../explore/model/protocol-instance.js'
import { propertiesFor, type Suite } from '../properties/index.js'
import { expectationIn } from '../properties/kinds/suite.js'
import { configurations } from './configurations.js'
import { describeSuite, expected, sample } from './sampling.js'
import { isThorough } from './thorough.js'

function expectAsDeclared(suite: Suite, config: object): void {
  const properties = propertiesFor(suite, config)
  const { findings } = protocolChecker(suite.protocol, properties, { system: { config }, untilDecided: true }).run()
  for (const property of properties) {
    const { length, undecided } = findings.find((finding) => finding.property === property.name)!
    const found = undecided ?? ((length === undefined) === (property.kind === 'sometimes') ? 'refuted' : 'holds')
    expect(found, `${property.name}, in ${JSON.stringify(config)}`).toBe(
      expectationIn(suite, property, config)?.expected,
    )
  }
}

/**
 * Each property holds or is refuted as the suite declares. Thorough mode adds random configurations, and random runs.
 * The shortest counterexamples of planted bugs are proved in `explore/exhaust/agreement.integration.test.ts`.
 */
export function describeDecided(suite: Suite): void {
  const { protocol } = suite
  describe(`${protocol.name}, in every state`, () => {
    const general = Object.keys(protocol.definition.addedConfigs ?? {})
    const small = Object.entries(protocol.definition.configs).filter(([name]) => !general.includes(name))
    it.each(small)('%s is as declared', (_, config) => expectAsDeclared(suite, config))

    for (const config of general)
      it(`${config}, which is too large for a proof, is as declared in random runs`, () => {
        const { found } = sample(suite, { config, runs: 500 })
        expect([...found.keys()].sort()).toEqual(expected(suite, config).refuted.sort())
      })

    it.runIf(isThorough)('so are random configurations', () => {
      const drawn = fc.sample(configurations(protocol), { seed: 1, numRuns: 200 })
      for (const config of new Map(drawn.map((each) => [JSON.stringify(each), each])).values())
        expectAsDeclared(suite, config)
    })
  })
  if (isThorough) describeSuite(suite, 2000)
}
