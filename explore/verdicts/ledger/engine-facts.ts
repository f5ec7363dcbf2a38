/**
 * Translates the results of random runs, exhaustive search and guided search into the ledger's facts. Each engine
 * reports in a form of its own, and the rule in `verdict.ts` knows none of them. This file also decides when random
 * runs that found no violation are still no evidence for a pass.
 */
import { isBound } from '../../../kernel/base/events/index.js'
import {
  isHistoryProperty,
  isInvariant,
  isQuiescenceProperty,
  isReachability,
  PROPERTY_KINDS,
} from '../../../kernel/base/property-kinds/index.js'
import type { DiagnosticReport } from '../../../kernel/guards/index.js'
import { PROTOCOL_KIND } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { exhaustVerdictOf, livenessCutOf } from '../../exhaustive/explicit/conclude.js'
import type { SearchReport } from '../../exhaustive/explicit/search-report.js'
import type { Activity } from '../../judging/coverage/activity.js'
import { withheldVerdictOf } from '../../judging/reservations.js'
import type { PropertyVerdict } from '../../judging/results.js'
import { undecidedWaitOf } from '../../judging/undecided-wait.js'
import { unknownVerdict } from '../../judging/unknown-cause.js'
import { noProgressVerdict } from '../../liveness/progress/index.js'
import type { GuidedRequest, GuidedResult } from '../../random/guided/index.js'
import type { PropertyFindings } from '../../random/sample/conclude.js'
import { type Unexercised, withoutVacuousPasses } from '../unexercised/index.js'
import type { Gap, LedgerFact, RunOrigin, RunSource, StallFact, UndecidedFact, WitnessFact } from './facts.js'

function witnessOf({ name, kind }: AnyProperty, source: RunSource, origin: RunOrigin, threw?: string): WitnessFact {
  const verdict = PROPERTY_KINDS[kind].witnessVerdict
  return { type: 'witness', property: name, source, verdict, origin: { ...(threw && { reason: threw }), ...origin } }
}

/**
 * Returns a fact for each way in which some state escaped the property: the engine could not judge the state, an
 * operation of a simulated program may or may not wait forever there, or the property itself said that it could not
 * decide.
 *
 * `reason` is the engine's own. It describes a reachable state only for invariants, histories and `finally`. For any
 * other kind it means that this engine cannot judge the property at all. That must not withdraw a pass that another
 * engine has earned, so it yields no fact.
 */
export function undecidedFacts(
  property: AnyProperty,
  reason: string | undefined,
  { diagnostics, activity }: { diagnostics?: DiagnosticReport | undefined; activity?: Activity | undefined } = {},
): UndecidedFact[] {
  const isOfState =
    reason !== undefined && (isInvariant(property) || isHistoryProperty(property) || isQuiescenceProperty(property))
  // A property *withholds* its verdict by reporting that it could not decide a state, or that its pass is vacuous. Only
  // the first is a fact here. A vacuous pass is a gap of the runs or search that saw it, and more work may close that.
  const [wait, withheld] = [undecidedWaitOf(property, diagnostics), withheldVerdictOf(property, activity)]
  const gaps: Gap[] = [
    ...(isOfState ? [unknownVerdict('undecided', reason)] : []),
    ...(wait === undefined ? [] : [unknownVerdict('no-progress', wait)]),
    ...(withheld?.cause === 'undecided' ? [withheld] : []),
  ]
  return gaps.map((gap) => ({ type: 'undecided', property: property.name, gap }))
}

/** The facts of all random runs so far. */
export function factsOfRuns(findings: PropertyFindings, terms = PROTOCOL_KIND.terms): LedgerFact[] {
  const observed = { diagnostics: findings.diagnostics.toReport(), activity: findings.activity }
  return findings.properties.flatMap((property): LedgerFact[] => {
    const { name } = property
    const { run, stall, undecided, threw } = findings.of(name)
    if (run !== undefined) return [witnessOf(property, 'run', { run }, threw)]
    // A stall that is proved is a violation. One that is not proved only makes the verdict `unknown`.
    if (stall?.isProved) return [witnessOf(property, 'probe', { run: stall.run })]
    const gap = stall && noProgressVerdict(property, stall.error, undecidedWaitOf(property, observed.diagnostics))
    return [
      ...(gap ? [{ type: 'stall', property: name, source: 'run', origin: { run: stall.run }, gap } as const] : []),
      ...undecidedFacts(property, undecided, observed),
      { type: 'sampled', property: name, runs: findings.runs, gap: gapOfRuns(property, findings, terms.noStep) },
    ]
  })
}

/** Says why runs without a witness give no pass. Returns `undefined` if some run could have violated the property. */
function gapOfRuns(property: AnyProperty, findings: PropertyFindings, noStep: string): Gap | undefined {
  const { runs, steps, coverage, activity } = findings
  const { nonVacuousRuns, vacuous, busy } = findings.of(property.name)
  if (steps === 0) return unknownVerdict('vacuous', noStep)
  if (isReachability(property)) return unknownVerdict('limit', `not reached in ${runs} ${runs === 1 ? 'run' : 'runs'}`)
  if (!coverage.hasRunHandler) return unknownVerdict('vacuous', 'only faults occurred, and no handler ran')
  const withheld = withheldVerdictOf(property, activity)
  if (withheld !== undefined || nonVacuousRuns > 0) return withheld
  const fallback = isQuiescenceProperty(property)
    ? `none of ${runs} runs became quiescent${busy ? `: in the first, ${busy}` : ''}`
    : 'no run could have violated it'
  return unknownVerdict('vacuous', vacuous ?? fallback)
}

export interface SearchDetails {
  /** The state limit of the search. */
  readonly limit: number
  /** The trace of the property's violation or stall, if the search found one. */
  readonly trace?: Trace | undefined
  /** Why the search was cut short, if it was. */
  readonly interrupted?: string | undefined
}

/**
 * The facts of a search of the requested configuration, as opposed to a restriction or a smaller scope of it, whose
 * passes say nothing about the whole. `report` is absent if the search never began.
 */
export function factsOfSearch(
  property: AnyProperty,
  report: SearchReport | undefined,
  { limit, trace, interrupted }: SearchDetails,
): LedgerFact[] {
  const { name } = property
  const result = exhaustVerdictOf(property, report, null, interrupted)
  // `upTo` and `view` qualify a result for liveness, and are passed on to the report: `upTo` has the limits within
  // which the pass holds, and `view` names the abstraction by which the search for cycles compared states.
  const { verdict, length, reason, upTo, view } = result
  const finding = report?.findings.find((each) => each.property === name)
  const searched = { type: 'searched', property: name, limit, end: report?.end ?? 'stop', view } as const
  if (length !== undefined) {
    // The trace's length is preferred, because the trace of a proved stall continues past the state that the search
    // found.
    const witness = witnessOf(property, 'search', { searchedSteps: trace?.steps.length ?? length }, reason)
    // A run to a `sometimes` normally makes it valid. If its predicate threw in that state, the search calls it
    // invalid.
    return [searched, { ...witness, ...(verdict === 'invalid' && { verdict }), trace } as WitnessFact]
  }
  // The only result that is `invalid` without a run is a `sometimes` that a complete search never reached. In the
  // ledger only a run can make it `invalid`, so this becomes a gap, which needs a cause. It gets `limit`, the cause
  // that random runs give for a `sometimes` that they did not reach, although no limit ended this search.
  // `Ledger.isUnreachable` recognises the case by that cause together with the end `complete`.
  const gap = verdict === 'valid' ? undefined : { cause: result.cause ?? 'limit', reason: reason! }
  const deadline = verdict === 'invalid' ? report?.deadlines?.[0] : undefined
  return [
    {
      ...searched,
      gap,
      ...(deadline !== undefined && { deadline, gap: gapBeforeDeadline(reason!, deadline) }),
      ...(isReachability(property) && mayHaveMetBound(report?.activity) && { isBounded: true }),
      upTo,
      cut: report && livenessCutOf(name, report),
      isPartlyProbed: result.probedStates !== undefined,
    },
    ...(finding?.isStalled
      ? [{ type: 'stall', property: name, source: 'search', origin: {}, gap: gap!, trace } as const]
      : []),
    ...undecidedFacts(property, finding?.undecided, report),
    // A larger search probes from other states, and must not pass because it misses this step.
    ...(finding?.pendingExit === undefined ? [] : [{ type: 'undecided', property: name, gap: gap! } as const]),
  ]
}

const mayHaveMetBound = (activity: Activity | undefined): boolean =>
  activity !== undefined && (activity.budgets.some(isBound) || activity.unfiredTimers !== undefined)

/** The horizon ends a search, but not time, so a `sometimes` may be reachable only after a deadline. */
const gapBeforeDeadline = (reason: string, deadline: number): Gap =>
  unknownVerdict('limit', `${reason} within the clock's horizon, but a deadline lies at tick ${deadline}`)

/**
 * Guided search does not track whether its states could have violated a property. So it yields only findings, and never
 * a fact on which a pass could rest.
 */
export function factsOfGuidedSearch(
  properties: readonly AnyProperty[],
  { strategy, seed }: Pick<GuidedRequest, 'strategy' | 'seed'>,
  result: GuidedResult,
): (WitnessFact | StallFact | UndecidedFact)[] {
  const stallsOf = (property: AnyProperty): StallFact[] => {
    if (result.wait === undefined || !isQuiescenceProperty(property)) return []
    const { path, steps, reason } = result.wait
    const [origin, gap] = [{ guided: { strategy, seed, steps } }, unknownVerdict('no-progress', reason)]
    return [{ type: 'stall', property: property.name, source: 'guided', origin, path, gap }]
  }
  return properties.flatMap((property): (WitnessFact | StallFact | UndecidedFact)[] => {
    const finding = result.findings.find((each) => each.property === property.name)
    if (finding === undefined)
      return [...stallsOf(property), ...undecidedFacts(property, result.undecided.get(property.name), result)]
    const { steps, path, threw } = finding
    return [{ ...witnessOf(property, 'guided', { guided: { strategy, seed, steps } }, threw), path }]
  })
}

/** Returns a fact for each of `verdicts` that becomes `unknown` because of something that was never exercised. */
export const factsOfUnexercised = (
  verdicts: readonly PropertyVerdict[],
  unexercised: readonly Unexercised[],
): LedgerFact[] =>
  withoutVacuousPasses(verdicts, unexercised).flatMap((judged, i) =>
    judged === verdicts[i]
      ? []
      : [{ type: 'unexercised', property: judged.name, gap: { cause: judged.cause!, reason: judged.reason! } }],
  )
