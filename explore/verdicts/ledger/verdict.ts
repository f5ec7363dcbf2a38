/**
 * The one rule that derives the verdict of a property from the facts in a ledger.
 *
 * A witness decides the property whatever else is known, because a run is proof by itself. Without one, a pass needs
 * both work that could have found a violation, and the absence of any reason to distrust that work. Everything else is
 * `unknown`, with the first reason that applies: an error, a stop, a stall, a doubt, or a gap in the work.
 */

import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { ModelError } from '../../../kernel/index.js'
import { failedAssertionOf } from '../../../kernel/vocabulary/assertions/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { count } from '../../../traces/render/index.js'
import type { PropertyVerdict } from '../../judging/results.js'
import type { Gap, RunOrigin, StallFact } from './facts.js'
import type { StrongestFacts } from './strongest.js'

type Kind = Pick<AnyProperty, 'kind'>

export interface DerivedVerdict
  extends Pick<PropertyVerdict, 'verdict' | 'cause' | 'failedLine' | 'pendingTimers'>,
    RunOrigin {
  readonly upTo?: string
}

/**
 * The work that a pass rests on. A witness, stall or doubt from any other work counts all the same. `proof` stands for
 * the search if that was complete, so that no runs are needed beside it, and otherwise for the default.
 */
export type PassBasis = 'sampled' | 'searched' | 'proof'
type Work = Exclude<PassBasis, 'proof'>

const NOT_CHECKED: Gap = { cause: 'undecided', reason: 'not checked' }

/**
 * By default, the pass of a liveness property rests on a search, because no finite run can violate it. The pass of any
 * other property rests on the random runs.
 */
export function deriveVerdict(property: Kind, facts: StrongestFacts, given?: PassBasis): DerivedVerdict {
  if (facts.script !== undefined) return facts.script.verdict
  const basis = workOf(property, facts, given)
  const { witness, stop, undecided, unexercised, sampled, searched } = facts
  const view = searched?.view === undefined ? {} : { view: searched.view }
  const unknown = ({ cause, reason }: Gap): DerivedVerdict => ({ ...view, verdict: 'unknown', cause, reason })
  if (witness !== undefined) return { ...view, verdict: witness.verdict, ...witness.origin }

  const [error, stall] = [unexplainedError(facts), openStall(property, facts)]
  if (error !== undefined) return unknown({ cause: 'interrupted', reason: reasonOfError(error) })
  // If a limit ended the work after a stall had been found, the stall is reported: it tells the user more than the
  // limit does.
  if (stop !== undefined && (stop.by !== 'limit' || stall === undefined))
    return unknown({
      cause: stop.by === 'bail' || stop.by === 'skipped' ? stop.by : 'interrupted',
      reason: stop.reason,
    })
  if (stall !== undefined) return { ...unknown(stall.gap), ...stall.origin }

  // A doubt forbids a pass however much work was done, so every path to `valid` below must test it.
  const doubt = (undecided ?? unexercised)?.gap
  // A liveness search may reach its limit before any behaviour has tested the property. The pass can then rest on the
  // random runs instead, each of which was continued fairly, and `upTo` says so.
  const isLeftToRuns = isLiveness(property) && searched?.gap?.cause === 'limit' && searched.end !== 'complete'
  if (doubt === undefined && isLeftToRuns && sampled !== undefined && sampled.gap === undefined)
    return { ...view, verdict: 'valid', upTo: `${count(sampled.runs, 'random run')}, each continued fairly` }
  const gap = doubt ?? afterLaterSearch(gapOf(property, facts, basis), facts, basis)
  if (gap !== undefined) return unknown(gap)
  return { ...view, verdict: 'valid', ...(searched?.upTo !== undefined && { upTo: searched.upTo }) }
}

/**
 * A property that nothing tested within the clock's horizon still passes if a search past the horizon has tested it.
 * If the pass rests on a search, that later search must be complete too.
 */
function afterLaterSearch(gap: Gap | undefined, { later }: StrongestFacts, basis: Work): Gap | undefined {
  if (gap?.cause !== 'vacuous' || later === undefined) return gap
  if (basis === 'sampled' || later.isProved) return undefined
  const remedy = "past the clock's horizon, a partial search tested it and found no violation, which `check` accepts"
  return { ...gap, reason: `${gap.reason}; ${remedy}` }
}

function workOf(property: Kind, { searched }: StrongestFacts, basis: PassBasis | undefined): Work {
  if (basis === 'sampled' || basis === 'searched') return basis
  return isLiveness(property) || (basis === 'proof' && searched?.end === 'complete') ? 'searched' : 'sampled'
}

/** Says why the work that `basis` names gives no pass, or returns `undefined` if it gives one. */
function gapOf({ kind }: Kind, facts: StrongestFacts, basis: Work): Gap | undefined {
  const work = facts[basis]
  if (work === undefined) return NOT_CHECKED
  const complete = facts.searched?.end === 'complete' ? facts.searched : undefined
  // The states of a complete search include those of every run. If it found that none could have violated the property,
  // the pass is vacuous, whatever the runs reported.
  if (work.gap === undefined) return complete?.gap?.cause === 'vacuous' ? complete.gap : undefined
  const isUnreachable = isReachability({ kind }) && basis === 'sampled' && complete?.gap?.cause === 'limit'
  if (!isUnreachable || work.gap.cause !== 'limit') return work.gap
  if (complete.deadline !== undefined) return complete.gap
  const outlook = complete.isBounded
    ? 'no run within the bounds of this configuration reaches it, but one with higher bounds may'
    : 'more cannot help, because this configuration never reaches it'
  return { ...work.gap, reason: `${work.gap.reason}; ${outlook}` }
}

/**
 * Returns the property's stall, unless a search has refuted it. A stall only means that a probe found no way to finish.
 * A complete liveness search has followed every behaviour to its end, so it overrules the probe, unless it found a
 * stall itself.
 */
export function openStall(property: Kind, { stall, searched }: StrongestFacts): StallFact | undefined {
  const isRefuted = isLiveness(property) && searched?.end === 'complete' && searched.gap?.cause !== 'no-progress'
  return isRefuted ? undefined : stall
}

/**
 * Returns the error that ended the work, if it is still to be reported as one. A failed assertion first arrives as an
 * error. Once a run has reproduced it, a `stop` by `assertion` is added, and it is reported as a violation instead.
 */
export const unexplainedError = ({ error, stop }: StrongestFacts): Error | undefined =>
  stop?.by === 'assertion' && failedAssertionOf(error?.error) !== undefined ? undefined : error?.error

/** Returns the reason of the verdict `unknown`, if the error only means that this machine lacks a tool. */
export const missingToolOf = (error: unknown): string | undefined =>
  error instanceof ModelError ? error.missingTool : undefined

const reasonOfError = (error: Error): string =>
  missingToolOf(error) ?? `stopped by an error: ${error.message.split('\n')[0]}`
