/** Derives the verdict of each property from a search report. */
import { RECOVERIES } from '../../../kernel/base/events/index.js'
import {
  isLiveness,
  isPersistence,
  isQuiescenceProperty,
  isReachability,
  obligationTypeOf,
} from '../../../kernel/base/property-kinds/index.js'
import type { Expectation } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { count } from '../../../traces/render/index.js'
import { withheldVerdictOf } from '../../judging/reservations.js'
import { type PropertyVerdict, verdictSubject } from '../../judging/results.js'
import { undecidedWaitOf } from '../../judging/undecided-wait.js'
import { type UnknownCause, type UnknownVerdict, unknownVerdict } from '../../judging/unknown-cause.js'
import { noProgressVerdict } from '../../liveness/progress/index.js'
import type { SearchReport } from './search-report.js'

/** The limits of a liveness pass. */
export interface LivenessCut {
  readonly bounds: string
  /** Whether they cut short a run that was still waiting for the goal. */
  readonly isWaiting: boolean
  /** Set if such a run leaves the machine's constraint, so that no larger search can give a pass. */
  readonly leavesConstraint?: true
}

export interface ExhaustVerdict extends Omit<PropertyVerdict, 'run'> {
  /** Length of the run to the deciding state: a violation, or the witness of a `sometimes`. */
  readonly length?: number
  /** The bounds up to which a liveness property is valid, if they cut off pending obligations. */
  readonly upTo?: string
  /** For a valid `finally`: the number of states from which progress was checked, if these are only a sample. */
  readonly probedStates?: number
  /** Name of the abstraction under which states were identified in the cycle search. */
  readonly view?: string
}

type Finding = SearchReport['findings'][number]

/** Returns the depth, in steps, up to which every reachable state was checked. */
export function coveredSteps({ end, order, statesPerDepth }: SearchReport): number {
  // A symbolic search knows no distances, and an incomplete depth-first search may have skipped shallow states.
  if (order === 'symbolic' || (order === 'depth-first' && end !== 'complete' && end !== 'depth')) return 0
  // A search that stopped within a level has seen only part of the next one.
  const isLastLevelComplete = end === 'complete' || end === 'depth' || end === 'violation' || end === 'reached'
  return Math.max(0, statesPerDepth.length - (isLastLevelComplete ? 1 : 2))
}

function describeCoverage(report: SearchReport): string {
  const judged = `${count(report.judged, 'state')} judged`
  if (report.order === 'symbolic') return judged
  return report.order === 'depth-first'
    ? `${judged}, depth first`
    : `${judged}, among them all within ${count(coveredSteps(report), 'step')}`
}

const WIDE_SAFETY_ADVICE = 'a search needs fewer options, unlike the random runs of check'
/** A run cannot tell that it is stuck while a wide action may still have an outcome. */
const WIDE_LIVENESS_ADVICE =
  'a pass needs fewer options; the random runs of check find a deadlock only if each action tests its condition before it chooses'

/** `interrupted` is the reason why the search was cut short, if any. `report` is absent if the search never began. */
export function exhaustVerdictOf(
  property: AnyProperty,
  report: SearchReport | undefined,
  expected: Expectation | null,
  interrupted: string | undefined,
): ExhaustVerdict {
  const found = report?.findings.find((candidate) => candidate.property === property.name)
  const view = found?.view === undefined ? {} : { view: found.view }
  const common = { ...verdictSubject(property), expected, ...view }
  const unknown = (cause: UnknownCause, reason: string) => ({ ...common, ...unknownVerdict(cause, reason) })
  if (!report) return unknown('interrupted', interrupted ?? 'the search never began')
  const finding = found!
  const isReached = isReachability(property) && finding.threw === undefined
  if (finding.length !== undefined) {
    const threw = finding.threw === undefined ? {} : { reason: finding.threw }
    return { ...common, verdict: isReached ? 'valid' : 'invalid', ...threw, length: finding.length }
  }
  const wait = undecidedWaitOf(property, report.diagnostics)
  if (finding.isStalled) return { ...common, ...noProgressVerdict(property, finding.probeError, wait) }
  if (report.isTooWide)
    return unknown('limit', `${report.reason}; ${isLiveness(property) ? WIDE_LIVENESS_ADVICE : WIDE_SAFETY_ADVICE}`)
  if (report.end === 'stop' || report.end === 'running')
    return unknown(
      'interrupted',
      `${interrupted ?? report.reason ?? 'the search did not end'}; ${describeCoverage(report)}`,
    )
  if (report.end === 'violation') return unknown('undecided', describeEndByViolation(property, report))
  if (isLiveness(property)) return livenessVerdict(property, finding, report, common, unknown)
  if ((report.order === 'symbolic' ? report.distinct : report.generated) === 1 && !report.isAlive)
    return unknown(
      'vacuous',
      'nothing can happen at the start (no message to deliver, no timer, no client operation), so there is one state',
    )
  if (isReached) return unreachedVerdict(report, common, unknown)
  if (finding.undecided !== undefined) return unknown('undecided', finding.undecided)
  if (!report.isAlive) return unknown('vacuous', 'only faults are possible, and no handler ran')
  if (wait !== undefined) return unknown('no-progress', wait)
  const withheld = withheldVerdictOf(property, report.activity)
  if (withheld !== undefined) return { ...common, ...withheld }
  if (finding.nonVacuousStates > 0)
    return { ...common, verdict: 'valid', ...(finding.probedStates && { probedStates: finding.probedStates }) }
  if (isQuiescenceProperty(property) && report.quiescentStates === 0 && report.end !== 'complete')
    return unknown('limit', `no quiescent state before the limit of the search: ${describeLimitHit(report)}`)
  if (finding.vacuous !== undefined) return unknown('vacuous', finding.vacuous)
  if (isQuiescenceProperty(property))
    return unknown('vacuous', `none of ${count(report.distinct, 'state')} is quiescent`)
  return unknown('vacuous', 'no state could have violated it')
}

type Unknown<T> = (cause: UnknownCause, reason: string) => T & UnknownVerdict

function livenessVerdict<T extends object>(
  { kind }: AnyProperty,
  finding: Finding,
  report: SearchReport,
  common: T,
  unknown: Unknown<T>,
) {
  const { undecided, isStopped, vacuous, cut, cutBy = [], pendingExit } = finding
  if (undecided !== undefined)
    return unknown(isStopped ? 'interrupted' : 'undecided', `${undecided}; infinite behaviours were not checked`)
  // A run that waits forever while a number grows has no cycle within the constraint, so finding none proves nothing.
  if (pendingExit !== undefined) {
    const reason = `no violation within the constraint, but '${pendingExit}' leaves it while a run is still waiting`
    return unknown('undecided', report.end === 'complete' ? reason : `${reason}; searched ${describeLimitHit(report)}`)
  }
  // Only an `eventually` that holds from the start is vacuous whatever lies beyond the limit.
  if (
    vacuous !== undefined &&
    report.end !== 'complete' &&
    (obligationTypeOf({ kind }) !== 'initial' || finding.nonVacuousStates > 0)
  )
    return unknown('limit', `the search reached its limit before any run tested it: ${describeLimitHit(report)}`)
  if (cutBy.length === 0 || (cut === undefined && vacuous !== undefined))
    return vacuous === undefined ? { ...common, verdict: 'valid' as const } : unknown('vacuous', vacuous)
  const bounds = describeBounds(report, cutBy)
  const upTo = cut === undefined ? bounds : `${bounds}; cut off while still waiting in ${count(cut, 'state')}`
  return vacuous === undefined
    ? { ...common, verdict: 'valid' as const, upTo }
    : unknown('vacuous', `${vacuous} (${isPersistence({ kind }) ? `up to ${bounds}` : upTo})`)
}

export function livenessCutOf(property: string, report: SearchReport): LivenessCut | undefined {
  const { cutBy, cut, pendingExit } = report.findings.find((each) => each.property === property) ?? {}
  if (pendingExit !== undefined) return { bounds: 'the constraint', isWaiting: true, leavesConstraint: true }
  return cutBy && { bounds: describeBounds(report, cutBy), isWaiting: cut !== undefined }
}

/** Lists the limits that cut behaviours short: those of the search, and those that keep the protocol finite. */
function describeBounds(report: SearchReport, cutBy: readonly string[]): string {
  const { budgets } = report
  const isSpent = (name: keyof typeof budgets): boolean =>
    cutBy.includes(name) || (name === 'timeout' && cutBy.includes('limit') && budgets.timeout > 0)
  const spent = (['timeout', ...RECOVERIES] as const).filter((name) => budgets[name] < Infinity && isSpent(name))
  return (
    [
      describeLimit(report) || [],
      spent.map((name) => `${name} ≤ ${budgets[name]}`),
      cutBy.includes('constraint') && report.end === 'complete' ? 'the constraint' : [],
      cutBy.includes('tick') ? 'the last tick of the clock' : [],
    ]
      .flat()
      .join(', ') || 'spent budgets'
  )
}

function unreachedVerdict<T extends object>(report: SearchReport, common: T, unknown: Unknown<T>) {
  const where = `in none of ${count(report.distinct, 'state')}`
  if (report.end !== 'complete') return unknown('limit', `not reached: ${where}, ${describeLimitHit(report)}`)
  return {
    ...common,
    verdict: 'invalid' as const,
    reason: `not reached: in none of ${count(report.distinct, 'reachable state')}`,
  }
}

/** Explains an undecided property. Breadth-first search has checked every level up to the violation. */
function describeEndByViolation({ kind }: AnyProperty, report: SearchReport): string {
  const steps = report.order === 'breadth-first' ? count(coveredSteps(report), 'step') : count(report.judged, 'state')
  if (isLiveness({ kind })) return `not judged: the search stopped at a violation within ${steps}; --all continues`
  const known = isReachability({ kind })
    ? `not reached in ${steps}`
    : `${report.order === 'symbolic' ? 'not violated in' : 'holds up to'} ${steps}`
  return `${known}, where the search stopped at ${nameEndingViolation(report)}; --all continues`
}

export const nameEndingViolation = ({ until, untilTitle = until }: SearchReport): string =>
  until === undefined ? 'the first violation' : `the violation of '${untilTitle}'`

/** Returns `12 steps` or `50,000 states, depth first`, or an empty string if no limit was hit. */
export function describeLimit(report: SearchReport): string {
  if (report.end === 'depth') return count(coveredSteps(report), 'step')
  if (report.end !== 'states') return ''
  const states = count(report.distinct, 'state')
  return report.order === 'depth-first'
    ? `${states}, depth first`
    : `${states} (all within ${count(coveredSteps(report), 'step')})`
}

/** The same after `up to`. */
export const describeLimitHit = (report: SearchReport): string =>
  describeLimit(report) && `up to ${describeLimit(report)}`
