/** The exhaustive searches that suites declare, and their comparable results, for testing that search modes agree. */
import { declaredSearch } from '../../explore/exhaustive/declared.js'
import type { ModelCheckerOptions } from '../../explore/exhaustive/explicit/model-checker.js'
import { catalogue } from '../../properties/index.js'
import { exhaustiveProperties } from '../../properties/internal.js'

/** The size limit, in states, of the declared searches that tests compare in several modes. */
export const SMALL_SEARCH_STATES = 20_000

export const smallSearches = catalogue.flatMap((suite) =>
  [null, ...suite.variants].flatMap((bug) =>
    (bug ?? suite).exhaustive
      .filter(({ found }) => found!.distinct <= SMALL_SEARCH_STATES)
      .map((exhaustive) => ({
        name: `${suite.protocol.name}${bug === null ? '' : `/${bug.protocol.variant}`} ${exhaustive.name}`,
        properties: exhaustiveProperties(suite, exhaustive),
        search: (options: ModelCheckerOptions) => declaredSearch(suite, bug, exhaustive, options),
      })),
  ),
)

/** Returns the report and the counterexamples of a search, without measurements. */
export function resultOf(search: ReturnType<typeof declaredSearch>) {
  const { storage: _, handlerCalls: __, fastest: ___, resumed: ____, ...report } = search.report()
  const traces = report.findings.flatMap(({ property, length }) => {
    const isViolated = search.model.properties.find(({ name }) => name === property)!.kind !== 'sometimes'
    return isViolated && length !== undefined ? [search.counterexample(property, { modelFile: null })] : []
  })
  return { report, traces }
}
