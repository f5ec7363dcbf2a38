/**
 * Exact decision procedure for read uncommitted through causal, given unambiguous reads and no flaw that refutes the
 * level. A level holds iff the ordering constraints that it forces are acyclic.
 *
 * Sources: Biswas & Enea (2019), for polynomial time; Møldrup & Pavlogiannis, "AWDIT: an optimal weak database
 * isolation tester" (2025), for the reduced edge sets. Unlike AWDIT, each round sorts the known edges topologically and
 * adds only the constraints that this order violates. The level holds once there are none. The loop terminates because
 * each round adds a new edge.
 */

import type { Limits } from '../../verdict.js'
import { type BaseLevel, type Decision, type ExtraOrder, type LevelRule, Stopped } from '../levels/index.js'
import { AMBIGUOUS_WRITER, type Observations } from '../observations/index.js'
import { Causal } from './causal.js'
import { type CausalAlgorithm, InferenceContext } from './context.js'
import { ForcedEdges } from './forced.js'
import { precedenceFrom } from './precedence.js'
import { nodesOf, sufficientNodes } from './proof.js'
import { forceReadAtomic } from './read-atomic.js'
import { forceReadCommitted } from './read-committed.js'
import { type TopologicalOrder, topologicalOrder } from './topological-order.js'

export const weakLevels = ['read-uncommitted', 'read-committed', 'read-atomic', 'causal'] as const
export type WeakLevel = (typeof weakLevels)[number]

const ALGORITHM = 'order inference'

export function isWeakLevel({ base, order }: LevelRule): boolean {
  return weakOf(base) !== undefined && order !== 'real-time'
}

const weakOf = (base: BaseLevel): WeakLevel | undefined => weakLevels.find((level) => level === base)

export function decideWeak(observations: Observations, rule: LevelRule, limits: Limits): Decision {
  return decideWeakLevels(observations, [rule], limits)[0]!
}

/** Decides several levels, strongest first, sharing indexes and skipping the levels that a valid one implies. */
export function decideWeakLevels(
  observations: Observations,
  rules: readonly LevelRule[],
  limits: Limits,
  algorithm?: CausalAlgorithm,
): Decision[] {
  const contexts = new Map<ExtraOrder, InferenceContext>()
  const decided = new Map<string, Decision>()
  // Strength of the strongest valid level per extra order.
  const valid = new Map<ExtraOrder, number>()
  const strongestFirst = rules.toSorted((a, b) => strength(b) - strength(a))
  for (const rule of strongestFirst) {
    const id = idOf(rule)
    const level = weakOf(rule.base)
    if (decided.has(id)) continue
    if (level === undefined || rule.order === 'real-time') {
      decided.set(id, { verdict: 'unknown', reason: `${rule.level} is not decided by ${ALGORITHM}` })
      continue
    }
    if ((valid.get(rule.order) ?? -1) >= strength(rule)) {
      decided.set(id, { verdict: 'valid', algorithm: ALGORITHM })
      continue
    }
    const context =
      contexts.get(rule.order) ?? new InferenceContext(observations, rule.order === 'session', limits, algorithm)
    contexts.set(rule.order, context)
    const decision = decideOne(context, level, rule)
    if (decision.verdict === 'valid') valid.set(rule.order, strength(rule))
    decided.set(id, decision)
  }
  return rules.map((rule) => decided.get(idOf(rule))!)
}

const strength = ({ base }: LevelRule) => weakLevels.indexOf(base as WeakLevel)
const idOf = ({ base, order, definition }: LevelRule) => `${base} ${order} ${definition}`

function decideOne(context: InferenceContext, level: WeakLevel, rule: LevelRule): Decision {
  try {
    const nodes = refute(context, level, rule)
    if (nodes) return { verdict: 'invalid', algorithm: ALGORITHM, nodes }
  } catch (thrown) {
    if (!(thrown instanceof Stopped)) throw thrown
    return { verdict: 'unknown', reason: 'order inference was stopped before it finished' }
  }
  if (context.observations.readWriter.includes(AMBIGUOUS_WRITER) && level !== 'read-uncommitted')
    return { verdict: 'unknown', reason: 'several transactions wrote the same value, and one of them was read' }
  return { verdict: 'valid', algorithm: ALGORITHM }
}

/** Returns a core that refutes the level, or `undefined` if the level holds. */
function refute(context: InferenceContext, level: WeakLevel, rule: LevelRule): readonly number[] | undefined {
  const { observations, bySession } = context
  const byReads = level !== 'read-uncommitted'
  const base = byReads ? context.base : context.unread
  const forced = new ForcedEdges(observations)
  const { direct, transitive } = constraintsOf(context, level, rule)
  let isDirectMet = direct === undefined
  for (let before = 0; ;) {
    context.watch.poll()
    const known = precedenceFrom(observations.count, forced.from, forced.to, forced.length)
    const sequence = topologicalOrder(context.estimatedOrder, base, known)
    if (!sequence) {
      const starts = forced.from.slice(before, forced.length)
      // The shortest cycle may use edges that agreed with the order, so collect those too.
      forced.filterBy(undefined)
      direct?.(forced)
      return sufficientNodes(context, { observations, bySession, byReads, base, forced, starts })
    }
    forced.filterBy(sequence.rank)
    before = forced.length
    if (!isDirectMet) direct?.(forced)
    // Run the expensive transitive pass only once the direct constraints hold.
    isDirectMet ||= forced.length === before
    if (isDirectMet) transitive?.(forced, sequence)
    if (forced.impossible) return nodesOf(context, forced.impossible)
    if (forced.length === before) return undefined
  }
}

/** A level's constraint generators. Each adds the edges that the current order violates. */
interface Constraints {
  /** Constraints from direct reads and session order. */
  readonly direct?: (forced: ForcedEdges) => void
  /** Constraints from transitive visibility, if the level has any. */
  readonly transitive?: (forced: ForcedEdges, sequence: TopologicalOrder) => void
}

function constraintsOf(context: InferenceContext, level: WeakLevel, { definition }: LevelRule): Constraints {
  const readAtomic = (forced: ForcedEdges) => forceReadAtomic(context, forced)
  if (level === 'read-atomic') return { direct: readAtomic }
  if (level === 'causal') {
    const causal = new Causal(context)
    return { direct: readAtomic, transitive: (forced, sequence) => causal.force(forced, sequence) }
  }
  const isMonotonic = level === 'read-committed' && definition === 'biswas-enea'
  return isMonotonic ? { direct: (forced) => forceReadCommitted(context, forced) } : {}
}
