/**
 * Searches the time beyond the clock's horizon, which is the last time that the other searches reach.
 *
 * It reads the deadlines that the bounded search met (`evidence.searched`), and which properties have passed or are
 * unreached so far. It adds the facts of `explore/bounded/deadline-facts.ts` to the ledger, and notes the searches
 * themselves for the report.
 *
 * It is the first closing phase. It needs the last bounded search, and the phases after it must still compare and
 * report its violations.
 */
import type { DeadlineRequest, PastDeadlines } from '../../../explore/bounded/index.js'
import type { PropertyVerdict } from '../../../explore/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { workloadCountOf } from '../../../kernel/system/workload/index.js'
import { type WireTarget, wireTarget } from '../../loading/wire-target.js'
import { answerTo, SHRINK_GRACE } from '../../workers/deadline.js'
import { BEYOND, isJudgedPastHorizon } from '../beyond/policy.js'
import type { SharedPhase, SharedState } from '../check-state.js'
import { breaksContract, decisiveAmong } from '../goal.js'
import { factsOfSuspicions } from './direct.js'

declare module '../../workers/messages.js' {
  interface CommandJobs {
    deadlines: { readonly type: 'deadlines'; readonly target: WireTarget; readonly request: DeadlineRequest }
  }
  interface Answers {
    deadlines: PastDeadlines
  }
}

/** After a proof, each search gets a multiple of its states, if that is more than the policy gives for each listed workload. */
const STATES = { perProvedState: 8, max: 500_000 }

/** A later step may violate a property that has passed, test one that was vacuous, or reach a `sometimes`. */
const isOpen = ({ kind, verdict, cause }: PropertyVerdict): boolean =>
  isReachability({ kind }) ? verdict !== 'valid' : verdict === 'valid' || cause === 'vacuous'

export const searchLaterHorizons: SharedPhase = {
  async run(state) {
    const { target, ledger, evidence, plan, inputs } = state
    const search = evidence.searched?.requested
    // A `sometimes` that no state within the horizon satisfies may still be reached here.
    if (search === undefined || breaksContract(state.verdicts().filter((each) => !ledger.isUnreachable(each)))) return
    // Another configuration has failed, and the user will change the model next. So the search is worthwhile only if
    // this configuration would otherwise be reported as proved.
    if (evidence.isCutByOtherConfig && !search.isComplete) return
    const properties = target.properties.filter(
      (each) => isJudgedPastHorizon(target, each) && state.verdicts([each]).every(isOpen),
    )
    if (properties.length === 0 || inputs.stop.reason() !== undefined) return
    if (plan.hasStandInForDeadlines && !search.isComplete && !awaitsLaterTimes(state, state.verdicts(properties)))
      return state.note({ skipsDeadlines: true })
    state.announce('search past deadlines')
    const { protocol, config, workload } = target
    const { deadlines } = search
    const limits = BEYOND.deadlines.limitsAt(plan.scaleRuns ?? plan.runs)
    const workloads = workloadCountOf(buildCluster(protocol, { config, ...(workload && { workload }) }))
    const wanted = Math.max(limits.states * workloads, deadlines ? STATES.perProvedState * search.states : 0)
    const states = Math.min(wanted, STATES.max, plan.searchStates)
    const request = { ...limits, deadlines, states, seed: plan.seed, until: decisiveAmong(plan.goal, target) }
    const wire = wireTarget({ ...target, properties }, plan.faults)
    const found = await answerTo(inputs, { type: 'deadlines', target: wire, request }, SHRINK_GRACE)
    if (found === undefined || found.searches.length === 0) return
    state.note({ laterSearches: found.searches })
    ledger.add(...found.facts)
  },
}

/**
 * Whether the configuration might fail or stay unknown for lack of this search: a property lacks its expected result, a guard has a
 * suspicion that a later state may clear, or an edit may have moved a saved failure to a later time.
 */
const awaitsLaterTimes = (state: SharedState, open: readonly PropertyVerdict[]): boolean =>
  open.some(({ verdict, expected }) => verdict !== 'valid' || expected === 'refuted') ||
  factsOfSuspicions(state).length > 0 ||
  state.inputs.reruns !== undefined
