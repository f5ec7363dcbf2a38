/**
 * Keeps the timers that a variant adds from making its search endless.
 *
 * Such timers are normally *free*: they fire without spending the bound on timeouts, which was written for the base's
 * own timers (`kernel/system/free-timers.ts`). That can make the state space too large, or infinite. If the free search
 * does not finish, this falls back on a second search, in which all timers *share* the bound, and the report says so.
 * Every run within the shared bound is also a run of the free search, so a violation that either finds is real.
 */
import { hasEndlessTimer } from '../../explore/bounded/index.js'
import { exhaustVerdictOf, type SearchReport } from '../../explore/exhaustive/index.js'
import { PROOF_STATES } from '../../explore/index.js'
import { System } from '../../kernel/index.js'
import { addedTimersOf } from '../../kernel/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'
import { loadWireTarget, type WireTarget } from '../loading/wire-target.js'
import type { Answers } from '../workers/messages.js'
import type { SearchRequest } from './request.js'

type Answer = Answers['exhaust']
type Search = (target: WireTarget, request: SearchRequest) => Promise<Answer>

/**
 * The state limit of the search with the shared bound, when it is made in reserve. It has to come before the free
 * search, which may use up all time or memory. It is wasted if the free search finishes, so it must be short.
 */
const RESERVE_STATES = 1_000_000

export async function searchWithFallback(target: WireTarget, request: SearchRequest, search: Search): Promise<Answer> {
  const { protocol, properties, options } = await loadWireTarget(target)
  if (addedTimersOf(protocol.definition).length === 0) return search(target, request)
  const system = new System(protocol, options)
  if (system.freeTimers === undefined || system.cluster.budgets.timeout === Infinity) return search(target, request)
  const shared = { ...target, faults: { ...target.faults, freeTimers: 0 } }
  // A check goes on with random runs where a search was cut short, so it takes only findings from the smaller scope.
  if (request.keepsScope) {
    const free = await search(target, request)
    if (!hasHitLimit(free.report)) return free
    return withFindingsOf(free, asPartOfFreeSearch(await search(shared, request)), properties)
  }
  // The free search is not expected to finish, so it only gets a short time in which to find a violation. It borrows
  // `PROOF_STATES` for its size, which is about a second of search; nothing is proved here.
  if (hasEndlessTimer(system)) {
    const free = await search(target, limitedTo(PROOF_STATES, request))
    return hasHitLimit(free.report) ? combined(await search(shared, request), free, properties) : free
  }
  // A search with a checkpoint needs no reserve: if it is cut short, the user will resume it.
  if (request.checkpoint !== undefined) return search(target, request)
  const reserve = await search(shared, limitedTo(RESERVE_STATES, request))
  const free = await search(target, request)
  if (!isCutShort(free.report)) return free
  if (['complete', 'violation'].includes(reserve.report.end)) return combined(reserve, free, properties)
  // A reserve that reached its own limit proves nothing, but it may have gone past a violation, such as that of a lemma.
  return withFindingsOf(free, asPartOfFreeSearch(reserve), properties)
}

const asPartOfFreeSearch = (shared: Answer): Answer => ({
  ...shared,
  counterexamples: new Map([...shared.counterexamples].map(([name, trace]) => [name, inFreeSearch(trace)])),
})

/** The shortest run within the shared bound need not be the shortest once the added timers are free. */
const inFreeSearch = (trace: Trace): Trace =>
  trace.minimality === 'shortest' ? { ...trace, minimality: '1-minimal' } : trace

const limitedTo = (states: number, { limits, order, ...request }: SearchRequest): SearchRequest => ({
  ...request,
  limits: { ...limits, states: Math.min(states, limits.states ?? Infinity) },
  order: order === 'depth-first' ? order : 'breadth-first',
  checkpoint: undefined,
  disk: undefined,
})

/**
 * Whether a limit or an interrupt ended the search before it had an answer. `reached` is an answer too: the search
 * looked only for a run to one `sometimes`, and found it.
 */
const isCutShort = ({ end, error }: SearchReport): boolean =>
  error === undefined && !['complete', 'violation', 'reached'].includes(end)

const hasHitLimit = (report: SearchReport): boolean => isCutShort(report) && report.end !== 'stop'

/** Returns the result of the search with the shared bound, and records how far the free search got. */
function combined(shared: Answer, free: Answer, properties: readonly AnyProperty[]): Answer {
  const answer = withFindingsOf(shared, free, properties)
  // Why a property is vacuous with the shared bound may be untrue of the larger search, so that one gives the reason.
  const findings = answer.report.findings.map((each, i) => {
    const { vacuous } = free.report.findings[i]!
    return each.vacuous === undefined || vacuous === undefined ? each : { ...each, vacuous }
  })
  return { ...answer, report: { ...answer.report, findings, freeTimerStates: free.report.distinct } }
}

/**
 * Returns the result of `main`, plus the runs and stalls that only `other` found. A property that only `other` has put to the
 * test is not vacuous.
 */
function withFindingsOf(main: Answer, other: Answer, properties: readonly AnyProperty[]): Answer {
  const passes = (name: string, { report }: Answer): boolean =>
    properties.some((each) => each.name === name && exhaustVerdictOf(each, report, null, undefined).verdict === 'valid')
  const findings = main.report.findings.map((own, i) => {
    const found = [own, other.report.findings[i]!]
    const withRun = found.find(({ length }) => length !== undefined) ?? found.find(({ isStalled }) => isStalled)
    if (withRun !== undefined || passes(own.property, main) || !passes(own.property, other)) return withRun ?? own
    const { vacuous: _, ...tested } = own
    return { ...tested, nonVacuousStates: found[1]!.nonVacuousStates }
  })
  const isFromOther = (name: string): boolean =>
    findings.some((each, i) => each.property === name && each !== main.report.findings[i])
  return {
    ...main,
    report: { ...main.report, findings },
    counterexamples: new Map([
      ...main.counterexamples,
      ...[...other.counterexamples].filter(([name]) => isFromOther(name)),
    ]),
  }
}
