/** The one rule that derives the verdict of a property from what is known about it. */

import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { ModelError } from '../../../kernel/index.js'
import { failedAssertionOf } from '../../../kernel/vocabulary/assertions/index.js'
import type { AnyProperty } from '../../../properties/index.js'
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

/** The work that a pass rests on. The findings of all other work count as well. */
export type PassBasis = 'sampled' | 'searched'

const NOT_CHECKED: Gap = { cause: 'undecided', reason: 'not checked' }

/** No finite run violates liveness, so by default its pass rests on a search, and any other on the random runs. */
export function deriveVerdict(
  property: Kind,
  facts: StrongestFacts,
  basis: PassBasis = isLiveness(property) ? 'searched' : 'sampled',
): DerivedVerdict {
  if (facts.script !== undefined) return facts.script.verdict
  const { witness, stop, undecided, unexercised, sampled, searched } = facts
  const view = searched?.view === undefined ? {} : { view: searched.view }
  const unknown = ({ cause, reason }: Gap): DerivedVerdict => ({ ...view, verdict: 'unknown', cause, reason })
  if (witness !== undefined) return { ...view, verdict: witness.verdict, ...witness.origin }

  const [error, stall] = [unexplainedError(facts), openStall(property, facts)]
  if (error !== undefined) return unknown({ cause: 'interrupted', reason: reasonOfError(error) })
  // A limit takes nothing from a stall that was found before it.
  if (stop !== undefined && (stop.by !== 'limit' || stall === undefined))
    return unknown({ cause: stop.by === 'bail' ? 'bail' : 'interrupted', reason: stop.reason })
  if (stall !== undefined) return { ...unknown(stall.gap), ...stall.origin }

  const doubt = (undecided ?? unexercised)?.gap
  // A liveness search that ended before any behaviour tested the property leaves it to the ends of the random runs.
  const isLeftToRuns = isLiveness(property) && searched?.gap?.cause === 'limit' && searched.end !== 'complete'
  if (doubt === undefined && isLeftToRuns && sampled !== undefined && sampled.gap === undefined)
    return { ...view, verdict: 'valid', upTo: `${count(sampled.runs, 'random run')}, each continued fairly` }
  const own = gapOf(property, facts, basis)
  const isTestedLater = own?.cause === 'vacuous' && facts.later !== undefined
  const gap = doubt ?? (isTestedLater ? undefined : own)
  if (gap !== undefined) return unknown(gap)
  return { ...view, verdict: 'valid', ...(searched?.upTo !== undefined && { upTo: searched.upTo }) }
}

function gapOf({ kind }: Kind, facts: StrongestFacts, basis: PassBasis): Gap | undefined {
  const work = facts[basis]
  if (work === undefined) return NOT_CHECKED
  const complete = facts.searched?.end === 'complete' ? facts.searched : undefined
  // A complete search has seen every state of the runs, and knows better whether any could have violated the property.
  if (work.gap === undefined) return complete?.gap?.cause === 'vacuous' ? complete.gap : undefined
  const isUnreachable = isReachability({ kind }) && basis === 'sampled' && complete?.gap?.cause === 'limit'
  return isUnreachable && work.gap.cause === 'limit'
    ? { ...work.gap, reason: `${work.gap.reason}; more cannot help, because this configuration never reaches it` }
    : work.gap
}

/** A liveness search probes for a stall where its limit cuts behaviours short. A complete one follows them instead. */
export function openStall(property: Kind, { stall, searched }: StrongestFacts): StallFact | undefined {
  const isRefuted = isLiveness(property) && searched?.end === 'complete' && searched.gap?.cause !== 'no-progress'
  return isRefuted ? undefined : stall
}

/** A failed assertion arrives as an error, and stays one unless a run reproduces it. */
export const unexplainedError = ({ error, stop }: StrongestFacts): Error | undefined =>
  stop?.by === 'assertion' && failedAssertionOf(error?.error) !== undefined ? undefined : error?.error

/** Returns the reason of the verdict `unknown`, if the error only means that this machine lacks a tool. */
export const missingToolOf = (error: unknown): string | undefined =>
  error instanceof ModelError ? error.missingTool : undefined

const reasonOfError = (error: Error): string =>
  missingToolOf(error) ?? `stopped by an error: ${error.message.split('\n')[0]}`
