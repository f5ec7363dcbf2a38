/**
 * Checks that exhaustive search agrees with sampling on the catalogue's declared configurations. Every planted bug is
 * found at the length that shrinking reaches, and every expectation holds in every state.
 */
import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { requiredOutcome } from '../../../properties/internal.js'
import type { Exhaustive } from '../../../properties/kinds/exhaustive.js'
import type { PlantedBug, Suite } from '../../../properties/kinds/index.js'
import { exhaustiveExpectation, exhaustiveProperties } from '../../../properties/kinds/suite.js'
import { splitCases } from '../../../test/harness/long-cases.js'
import { tries } from '../../../test/harness/thorough.js'
import { SMALL_SEARCH_STATES } from '../../../test/searches/declared.js'
import { releaseAfterTest } from '../../../test/searches/release.js'
import { replayTrace } from '../../../traces/index.js'
import { declaredSearch, recordedCountsOf } from '../declared.js'
import type { ProtocolChecker, ProtocolSearchOptions } from '../model/protocol-instance.js'

/** A search that exceeds its recorded size fails. */
const LARGEST = 1_000_000
const LIMIT = { limits: { states: LARGEST } }
/** The unreduced comparison has a low state limit, since it may have many times as many states. */
const UNREDUCED = { limits: { states: tries(1_000, 4_000) }, checkReductions: true, reductions: {} }

interface Declared {
  readonly name: string
  readonly suite: Suite
  readonly bug: PlantedBug | null
  readonly exhaustive: Exhaustive
}

const declared: readonly Declared[] = catalogue.flatMap((suite) =>
  [null, ...suite.variants].flatMap((bug) =>
    (bug ?? suite).exhaustive.map((exhaustive) => ({
      name: `${suite.protocol.name}${bug === null ? '' : `/${bug.protocol.variant}`} ${exhaustive.name}`,
      suite,
      bug,
      exhaustive,
    })),
  ),
)
const withinLimit = declared.filter(
  ({ exhaustive }) => !exhaustive.large && exhaustive.found!.distinct <= LIMIT.limits.states,
)
const sizeOf = ({ exhaustive }: Declared): number => exhaustive.found!.distinct
/** Every landing has the smallest configuration of each protocol and planted bug. */
const isSmallest = ([, one]: readonly [string, Declared]): boolean =>
  sizeOf(one) <= SMALL_SEARCH_STATES &&
  withinLimit.every((other) => other.bug !== one.bug || other.suite !== one.suite || sizeOf(other) >= sizeOf(one))

/** Without any reduction declaration, the reduced and unreduced searches are the same. */
const isReducible = ({ suite, bug }: Declared): boolean =>
  Object.values((bug ?? suite).protocol.definition.roles).some(
    ({ definition: { obsolete, symmetric } }) => obsolete !== undefined || symmetric === true,
  )

const searched = ({ suite, bug, exhaustive }: Declared, more?: ProtocolSearchOptions) => {
  const search = releaseAfterTest(declaredSearch(suite, bug, exhaustive, more))
  return { search, report: search.run() }
}

/** Too large for a test. `faultline exhaust` itself compares these with their records. */
const LONGEST = ['raft/commits-earlier-terms figure-8-from-start', 'raft-lease/lease-ignores-skew three-ticks']

test('every protocol and planted bug declares an exhaustive configuration with recorded counts', () => {
  for (const suite of catalogue)
    for (const { exhaustive } of [suite, ...suite.variants]) {
      expect(exhaustive.length).toBeGreaterThan(0)
      for (const { found } of exhaustive) expect(found).toBeDefined()
    }
  const largest = declared.filter(({ exhaustive }) => exhaustive.found!.distinct > LARGEST && !exhaustive.large)
  expect(largest.map(({ name }) => name)).toEqual(LONGEST)
})

test('a recorded search of a protocol has a violation exactly if one is expected', () => {
  for (const { name, suite, exhaustive } of declared.filter(({ bug }) => bug === null)) {
    const isExpected = exhaustiveProperties(suite, exhaustive).some(
      (property) => exhaustiveExpectation(suite, property, exhaustive).type === 'violated',
    )
    expect.soft(exhaustive.found!.length !== undefined, name).toBe(isExpected)
  }
})

const named = (ones: readonly Declared[]) => ones.map((one) => [one.name, one] as const)
const bugs = named(withinLimit.filter(({ bug }) => bug !== null))
splitCases(bugs, isSmallest, (cases) => {
  test.each(cases)('%s: the shortest counterexample has the recorded length', (_, one) => {
    const { bug, exhaustive } = one
    const { search, report } = searched(one, LIMIT)
    expect(report.end).toBe('violation')
    expect(recordedCountsOf(report, search.model.properties)).toEqual(exhaustive.found)
    const { length } = exhaustive.found!
    if (exhaustive.name === bug!.config) expect(bug!.shortest).toBe(length)
    // Fewer operations and faults cannot shorten a counterexample, but a lease of fewer ticks can.
    else if (!('lease' in (exhaustive.fields ?? {}))) expect(length).toBeGreaterThanOrEqual(bug!.shortest!)
    replays(search, bug!.caughtBy, length!)
    if (!isReducible(one)) return
    const unreduced = searched(one, UNREDUCED)
    const found = unreduced.report.findings.find(({ property }) => property === bug!.caughtBy)!
    if (found.length !== undefined) replays(unreduced.search, bug!.caughtBy, length!)
    else expect(unreduced.report.distinct).toBeGreaterThanOrEqual(UNREDUCED.limits.states)
  })
})

function replays(search: ProtocolChecker, name: string, length: number): void {
  const trace = search.counterexample(name, { modelFile: null, shouldStop: () => true })
  expect(trace).toMatchObject({ minimality: 'shortest', origin: { seed: null, run: null, steps: length } })
  expect(trace.steps).toHaveLength(length)
  const property = search.model.properties.find((candidate) => candidate.name === name)!
  expect(search.model.judge.failsAt(replayTrace(trace, search.model.space.system), property)).toBe(length)
}

const protocols = named(withinLimit.filter(({ bug }) => bug === null))
splitCases(protocols, isSmallest, (cases) => {
  test.each(cases)('%s: matches the recorded counts and the expectation of each property', (_, one) => {
    const { suite, exhaustive } = one
    const properties = exhaustiveProperties(suite, exhaustive)
    const expectations = properties.map(
      (property) => requiredOutcome(exhaustiveExpectation(suite, property, exhaustive)) ?? undefined,
    )
    const { report } = searched(one, LIMIT)
    const found = recordedCountsOf(report, properties)
    expect(found).toEqual(exhaustive.found)
    expect(report.end).toMatch(/^(complete|violation)$/)
    const decided = properties.map(({ name, kind }, i) => {
      const { length, undecided } = report.findings.find(({ property }) => property === name)!
      // A search decides nothing after its first violation.
      if (length === undefined && report.end === 'violation') return expectations[i]
      return undecided ?? ((length === undefined) === (kind === 'sometimes') ? 'refuted' : 'holds')
    })
    expect(decided).toEqual(expectations)
    if (!isReducible(one)) return
    const unreduced = searched(one, UNREDUCED).report
    for (const { property, length } of unreduced.findings) {
      const known = report.findings.find((finding) => finding.property === property)!
      if (length === undefined) continue
      expect([property, length]).toEqual([property, known.length ?? length])
    }
    if (unreduced.end === 'complete') expect(unreduced.distinct).toBeGreaterThanOrEqual(report.distinct)
  })
})
