/** States the result of a short search with the conditions that the proof of an ordinary check would have. */
import type { CleanSearch } from '../../../explore/analyses/blame/index.js'
import type { Target } from '../../loading/targets.js'
import { limitProof } from '../deadlines/index.js'
import { proofConditionOf } from '../proof.js'
import type { ShortSearchOutput } from './result.js'

export function shortSearchOutput(
  target: Target,
  property: string,
  { runs, states, proof }: CleanSearch,
): ShortSearchOutput {
  if (proof === undefined) return { proved: false, runs, states }
  const { limits } = limitProof({ target, proved: [property], search: proof })
  const condition = proofConditionOf(target, proof.declarations)
  return { proved: true, runs, states, ...(limits && { proofLimits: limits }), ...(condition && { condition }) }
}
