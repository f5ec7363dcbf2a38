/**
 * No expectation may say "holds" merely because time ends at the horizon. A check does not search the catalogue beyond it, but it does
 * search each variant and copy, and would blame those for a violation that their base has too.
 */
import { expect, test } from 'vitest'
import { DeadlineSearcher } from '../../../explore/bounded/deadline-searcher.js'
import { searchPastDeadlines } from '../../../explore/bounded/past-deadlines.js'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError, System } from '../../../kernel/index.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { catalogue } from '../../catalogue.js'
import type { AnyProperty, Suite } from '../../kinds/index.js'
import { expectationIn, propertiesFor } from '../../kinds/suite.js'

const OPTIONS = { states: 10_000, steps: 4_000, seed: 1, until: [], modelFile: null, shouldStop: () => false }

const configurations = catalogue
  .filter(({ protocol }) => protocol.definition.clock !== undefined)
  .flatMap((suite) =>
    Object.keys(suite.protocol.definition.configs).map((config) => ({ name: suite.protocol.name, config, suite })),
  )

const promisedIn = (suite: Suite, config: string | object): AnyProperty[] =>
  propertiesFor(suite, config).filter((each) => isSafety(each) && expectationIn(suite, each, config).type === 'holds')

splitCases(configurations, oneIn(16), (cases) =>
  test.each(cases)('$name keeps the promises of $config at later times', ({ suite, config }) => {
    const { witnesses } = searchPastDeadlines(suite.protocol, promisedIn(suite, config), { config }, OPTIONS)
    expect(witnesses.map(({ trace }) => trace.property.name)).toEqual([])
  }),
)

/** The valid configurations that differ in one field. A grace period also gets a value beyond the horizon. */
function neighboursOf({ protocol }: Suite, name: string): object[] {
  const { fields = {}, configs } = protocol.definition
  const config = configs[name]!
  const beyond = new System(protocol, { config: name }).cluster.clock!.horizon + 3
  return Object.entries(fields)
    .flatMap(([key, field]) => {
      const { values, least, tried } = field as { values?: unknown[]; least?: number; tried?: unknown }
      const options = values ?? (typeof tried === 'number' ? [least, tried, ...(key === 'grace' ? [beyond] : [])] : [])
      return options.filter((value) => value !== Reflect.get(config, key)).map((value) => ({ ...config, [key]: value }))
    })
    .filter((each) => !(catchModelError(() => new System(protocol, { config: each })) instanceof ModelError))
}

splitCases(
  configurations.filter(({ config }) => !config.startsWith('general')),
  ({ name }, index) => name === 'cassandra-store' && index % 4 === 0,
  (cases) =>
    test.each(cases)(
      'the neighbours of $config keep the promises of $name at later times',
      ({ suite, config: name }) => {
        for (const config of neighboursOf(suite, name)) {
          const searcher = new DeadlineSearcher(suite.protocol, { config }, OPTIONS)
          const { witnesses } = searcher.leap(16, promisedIn(suite, config), 2_000)
          const late = witnesses.filter(({ trace }) => trace.steps.at(-1)!.time! > searcher.declared)
          expect
            .soft(
              late.map(({ trace }) => trace.property.name),
              JSON.stringify(config),
            )
            .toEqual([])
        }
      },
    ),
)
