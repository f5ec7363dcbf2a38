/** Tests for suites that are small enough for exhaustive search to decide every property in every named scenario. */

import { describe, expect, it } from 'vitest'
import { protocolChecker } from '../../explore/exhaustive/model/protocol-instance.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { drawValues } from '../../kernel/draws/index.js'
import { requiredOutcome } from '../../properties/internal.js'
import { propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { expectationIn } from '../../properties/kinds/suite.js'
import { configurations } from './configurations.js'
import { describeSuite, expected, type SuiteTraits, sample } from './sampling.js'

/** Some random configurations have more states than fit into memory. */
const RANDOM_STATES_MAX = 1_000_000
/** Searching the random configurations of a large model, such as Multi-Paxos, can exceed the default timeout. */
const RANDOM_CONFIGS_MS = 3_600_000

/** Returns whether every property was decided. If the state limit ends the search, only those with a witness are compared. */
function expectAsDeclared(suite: Suite, config: object, limits: { states?: number } = {}): boolean {
  const properties = propertiesFor(suite, config)
  const search = protocolChecker(suite.protocol, properties, { system: { config }, untilDecided: true, limits })
  const { findings, end } = search.run()
  search.release()
  for (const property of properties) {
    const { length, undecided } = findings.find((finding) => finding.property === property.name)!
    if (end === 'states' && length === undefined) continue
    const found = undecided ?? ((length === undefined) === isReachability(property) ? 'refuted' : 'holds')
    const declared = requiredOutcome(expectationIn(suite, property, config))
    expect(declared ? [declared] : ['holds', 'refuted'], `${property.name}, in ${JSON.stringify(config)}`).toContain(
      found,
    )
  }
  return end !== 'states'
}

/**
 * Each property holds or is refuted as the suite declares. Long tests add random configurations, and random runs.
 * The shortest counterexamples of planted bugs are proved in `explore/exhaustive/explicit/agreement.integration.test.ts`.
 */
export function describeDecided(suite: Suite, traits?: SuiteTraits): void {
  const { protocol } = suite
  describe(`${protocol.name}, in every state`, () => {
    const general = Object.keys(protocol.definition.sampledConfigs ?? {})
    const small = Object.entries(protocol.definition.configs).filter(([name]) => !general.includes(name))
    it.each(small)('%s is as declared', (_, config) => expect(expectAsDeclared(suite, config)).toBe(true))

    for (const config of general)
      it(`${config}, which is too large for a proof, is as declared in random runs`, () => {
        const { found } = sample(suite, { config, runs: 500 })
        expect([...found.keys()].sort()).toEqual(expected(suite, config).refuted.sort())
      })

    it('so are random configurations', { tags: ['long'], timeout: RANDOM_CONFIGS_MS }, () => {
      const drawn = drawValues(configurations(protocol, Object.fromEntries(small)), { seed: 1, count: 200 })
      const distinct = [...new Map(drawn.map((each) => [JSON.stringify(each), each])).values()]
      const decided = distinct.filter((config) => expectAsDeclared(suite, config, { states: RANDOM_STATES_MAX }))
      expect(decided.length).toBeGreaterThan(distinct.length / 2)
    })
  })
  describe('in random runs', { tags: ['long'] }, () => describeSuite(suite, 2000, traits))
}
