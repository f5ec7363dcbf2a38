/** Evaluates the goal or the trigger of a liveness property in the states of a cluster. */
import { declarationOf, makeWarning } from '../../../kernel/guards/index.js'
import type { AnyView, State } from '../../../kernel/index.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Judge, PropertyAnswer } from '../../judging/judge.js'

type Property = LivenessProperty<never>
type Condition = Property['holds']

const invariants = new WeakMap<Condition, Map<string, AnyProperty>>()

/** A predicate of a liveness property, in the form by which a judge memoises it. */
export function asInvariant({ name, lemma = false }: Property, condition: Condition): AnyProperty {
  const known = invariants.getOrInsertComputed(condition, () => new Map<string, AnyProperty>())
  const holds = condition as (view: AnyView) => boolean
  return known.getOrInsertComputed(`${lemma} ${name}`, (): AnyProperty => ({ kind: 'always', name, holds, lemma }))
}

/**
 * An exception in a lemma must not end the check of the contract, so it counts against the lemma: its trigger holds, and its
 * goal does not. A lemma that passes all the same would pass with any answers in those states.
 */
export function livenessPredicate(
  judge: Judge,
  property: Property,
  role: 'holds' | 'from',
): (state: State) => PropertyAnswer {
  const invariant = asInvariant(property, property[role]!)
  return (state) => {
    const answer = judge.answer(invariant, state)
    if (typeof answer === 'boolean' || !property.lemma) return answer
    judge.system.cluster.guards.diagnostics.warn(
      makeWarning(
        'throwing-predicate',
        `the lemma '${property.name}' counts as ${role === 'from' ? 'triggered' : 'not fulfilled'} where ${answer}`,
        declarationOf(property)?.location ?? { file: '', line: 0, column: 0 },
      ),
    )
    return role === 'from'
  }
}
