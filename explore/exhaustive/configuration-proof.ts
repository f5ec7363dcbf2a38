/** Proves the configurations of the catalogue that no declared search proves, for the list of models. */
import { isSafety } from '../../kernel/base/property-kinds/index.js'
import { modelKind } from '../../kernel/index.js'
import { expectationIn, isSampledConfig, isSearchedIn } from '../../properties/internal.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { exhaustVerdictOf } from './explicit/conclude.js'
import { searchOf, symbolicSearchOf } from './sound-search.js'

interface Proof {
  readonly search: 'explicit' | 'symbolic'
  readonly states: number
}

/** Some seconds for each configuration, so that all records can be regenerated in minutes. */
const EXPLICIT_STATES = 100_000
const SYMBOLIC_WORK = 16_000_000
const EXCESS_VERTICES = 100_000
/** A long attempt takes up to about a minute. */
const LONG = { states: 10_000_000, work: 200_000_000, excessVertices: 1_000_000 }

/** Returns the first search that proves every safety property that `exhaust` includes and that is expected to hold, if any does. */
export function proveConfiguration(suite: Suite, config: string, isLong = false): Proof | undefined {
  const { protocol } = suite
  const properties = propertiesFor(suite, config).filter(
    (each) =>
      isSafety(each) && isSearchedIn(suite, each, config) && expectationIn(suite, each, config).type === 'holds',
  )
  if (properties.length === 0 || isSampledConfig(protocol, config)) return undefined
  const options = { system: { config }, reductions: { obsolete: true } }
  const explicit = (states: number) =>
    attempt('explicit', searchOf(protocol, properties, { ...options, limits: { states } }), properties)
  const symbolic = () => {
    if (!modelKind(protocol).hasFaults) return 'unfinished'
    const budget = isLong ? LONG : { work: SYMBOLIC_WORK, excessVertices: EXCESS_VERTICES }
    return attempt('symbolic', symbolicSearchOf(protocol, properties, { ...options, budget }), properties)
  }
  for (const search of [() => explicit(EXPLICIT_STATES), symbolic, ...(isLong ? [() => explicit(LONG.states)] : [])]) {
    const result = search()
    if (result !== 'unfinished') return result
  }
  return undefined
}

/** Returns `undefined` if the search finished without a proof, as with a vacuous pass. */
function attempt(
  kind: Proof['search'],
  search: ReturnType<typeof symbolicSearchOf>,
  properties: readonly AnyProperty[],
): Proof | 'unfinished' | undefined {
  const report = search.run()
  search.release()
  if (report.end !== 'complete') return 'unfinished'
  const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined))
  const isProved = verdicts.every(({ verdict, probedStates }) => verdict === 'valid' && !probedStates)
  return isProved ? { search: kind, states: report.distinct } : undefined
}
