/** Compares symbolic with explicit search on a share of the catalogue's recorded searches, without symmetry. */
import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { exhaustiveSystem } from '../../../properties/kinds/exhaustive.js'
import { exhaustiveProperties } from '../../../properties/kinds/suite.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { expectSameAsExplicit, runSymbolic } from '../../../test/searches/symbolic.js'
import { reductionsFor } from '../index.js'

/** Larger state spaces are compared with their records instead of a new explicit search. */
const EXPLICIT_STATES_MAX = 30_000
const BUG_POLLS_MAX = 1_500
const PROOF_POLLS_MAX = 15_000
const ONE_IN = 16

const searches = catalogue.flatMap((suite) =>
  [null, ...suite.variants].flatMap((bug) =>
    (bug ?? suite).exhaustive
      .filter(({ large }) => !large)
      .map((exhaustive) => ({
        name: `${suite.protocol.name}${bug === null ? '' : `/${bug.protocol.variant}`} ${exhaustive.name}`,
        ...{ suite, bug, exhaustive },
      })),
  ),
)

splitCases(searches, oneIn(ONE_IN), (cases) => {
  test.for(cases)('$name', { timeout: 600_000 }, ({ suite, bug, exhaustive }) => {
    const protocol = bug?.protocol ?? suite.protocol
    const properties = exhaustiveProperties(suite, exhaustive)
    const { obsolete = false } = reductionsFor(properties, exhaustive)
    const options = { system: exhaustiveSystem(suite.protocol, exhaustive), reductions: { obsolete } }
    const record = exhaustive.found!
    const compared =
      record.distinct <= EXPLICIT_STATES_MAX
        ? expectSameAsExplicit(protocol, properties, options, EXPLICIT_STATES_MAX)
        : undefined
    const isViolated = record.length !== undefined
    const { search, report, verdicts } =
      compared ??
      runSymbolic(
        protocol,
        properties,
        { ...options, until: bug?.caughtBy },
        isViolated ? BUG_POLLS_MAX : PROOF_POLLS_MAX,
      )
    const isReducedAlike = !exhaustive.symmetry && report.declarations.every(({ status }) => status !== 'dropped')
    if (!isViolated) {
      expect(report.end).toBe('complete')
      expect(verdicts.filter(({ verdict }) => verdict === 'invalid')).toEqual([])
      if (isReducedAlike) expect(report.distinct).toBe(record.distinct)
      else expect(report.distinct).toBeGreaterThanOrEqual(record.distinct)
    }
    const caught = verdicts.find(({ name }) => name === bug?.caughtBy)
    expect(caught?.verdict).not.toBe('valid')
    // Building a trace replays it twice.
    if (caught?.verdict === 'invalid') {
      const trace = search.counterexample(caught.name, { modelFile: null })
      expect(trace.minimality).toBe('1-minimal')
    }
  })
})
