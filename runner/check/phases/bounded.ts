/**
 * The bounded search, which visits the states of the configuration up to a limit, and proves its safety properties if
 * it finishes.
 *
 * It reads from the ledger which properties are still open. For a planted bug, it looks only at the one that must catch
 * it. It adds the witnesses that it finds and the extent of the search to the ledger, and keeps the rest of its result
 * in `evidence.searched`.
 *
 * It follows the random runs, which find most bugs for less work. It precedes the other searches, because a complete
 * search makes most of them needless, and they read `evidence.searched` to learn that.
 */
import { runPhases } from '../../../explore/verdicts/ledger/index.js'
import { assertionsPlaceholder } from '../../../properties/internal.js'
import { count } from '../../../traces/render/index.js'
import { warn } from '../../platform/environment.js'
import { awaitJob, SHRINK_GRACE } from '../../workers/deadline.js'
import type { CheckPhase } from '../check-state.js'
import { searchErrorOf } from '../counterexamples/assertions.js'
import { decisiveAmong } from '../goal.js'
import { isSearchedOut } from '../proof.js'
import { extendedStatesOf } from '../proofs/extended-search.js'
import { requiresProof } from '../proofs/requirement.js'
import { searchesAssertions } from './runs.js'
import { unshrunkFindings } from './shrink.js'

export const searchWithinLimit: CheckPhase = {
  async run(state) {
    const { target, ledger, wire, evidence } = state
    const { pool, stop } = state.inputs
    const { searchStates: states, restrictionStates, skipsSymbolic = false, callsMax } = state.round
    const open = target.properties.filter(({ name }) => !ledger.hasWitness(name))
    if (searchesAssertions(state)) open.push(assertionsPlaceholder)
    const properties = open.map(({ name }) => name).filter((name) => (target.caughtBy ?? name) === name)
    if (properties.length === 0 || states === 0 || state.isRoundNeedless || stop.reason() !== undefined) return
    // A complete breadth-first search would leave the same properties open again.
    const isJudged = (name: string): boolean =>
      evidence.searched?.requested.order === 'breadth-first' && ledger.about(name).searched?.end === 'complete'
    if (open.every((property) => isSearchedOut(ledger, property) || isJudged(property.name))) return
    // The search for a required proof has had more states than any round gives.
    if (requiresProof(target) && open.every(({ name }) => (ledger.about(name).searched?.limit ?? 0) >= states)) return
    const extendedStates = extendedStatesOf(state)
    state.announce(`search of up to ${count(extendedStates ?? states, 'state')}`)
    const limits = { states, ...(extendedStates && { extendedStates }), ...(callsMax && { callsMax }) }
    const options = { ...limits, restrictionStates, skipsSymbolic, until: decisiveAmong(state.plan.goal, target) }
    const job = pool.run({ type: 'bounded', target: { ...wire, properties }, ...options })
    const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
    if ('lost' in result) {
      if (stop.reason() === undefined && state.verdicts(open).some(({ verdict }) => verdict === 'valid')) {
        evidence.isCutShort = true
        warn(`the search after the random runs did not finish: ${result.lost}`)
      }
    } else if (result.answer !== null) {
      const { facts, ...searched } = result.answer
      evidence.searched = searched
      ledger.add(...facts)
      // A search that had already found a violation reports a model error instead of throwing it.
      const error = searchErrorOf(searched.requested)
      if (error !== undefined) throw error
    }
  },
}

/** Runs the search and `shrink` at once, since neither needs the other's result. */
export const besideBoundedSearch = (shrink: CheckPhase): CheckPhase => ({
  isMandatory: true,
  async run(state) {
    // The first job gets the worker that ran the last batch, which has that batch's steps in its cache. The search of a
    // simulation gains most from them, so it goes first, unless shrinking needs all the workers.
    const isSimulated = state.target.protocol.definition.runtime !== undefined
    const isSearchFirst = isSimulated && unshrunkFindings(state).length < state.round.window
    const phases = isSearchFirst ? [searchWithinLimit, shrink] : [shrink, searchWithinLimit]
    await Promise.all(phases.map((phase) => runPhases([phase], state)))
  },
})
