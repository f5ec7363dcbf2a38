/** Decides what a check has proved. Only a complete search of the requested configuration counts. */
import type { ReductionDeclaration } from '../../explore/exhaust/reduction/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { toModel } from '../../explore/model/index.js'
import { isShipped } from '../../kernel/index.js'
import { isLiveness } from '../../properties/index.js'
import type { Target } from '../loading/targets.js'
import { hasWitness, type TargetOutcome } from './target-outcome.js'

export const isSafety = ({ kind }: Pick<PropertyVerdict, 'kind'>): boolean =>
  kind !== 'sometimes' && !isLiveness({ kind })

/** Whether the property holds, not vacuously, in every state of a search that finished. */
export function holdsInAllStates({ searched }: TargetOutcome, { name, verdict }: PropertyVerdict): boolean {
  return verdict === 'valid' && searched?.requested.isComplete === true && searched.requested.holding.includes(name)
}

/**
 * Whether `holds` is true of every safety property that is expected to hold, and there is one. A machine's constraint hides
 * reachable states from every search. So may a declaration that was only assumed, unless the tests of a shipped model check it.
 */
export function areAllProved<Verdict extends PropertyVerdict>(
  { target, properties }: { readonly target: Target; readonly properties: readonly Verdict[] },
  declarations: readonly ReductionDeclaration[] | undefined,
  holds: (property: Verdict) => boolean,
): boolean {
  if (restsOnAssumption(target, declarations)) return false
  const promised = properties.filter((property) => isSafety(property) && property.expected === 'holds')
  return promised.length > 0 && promised.every(holds) && !toModel(target.protocol).hasConstraint
}

const restsOnAssumption = ({ protocol }: Target, declarations: readonly ReductionDeclaration[] = []): boolean =>
  !isShipped(protocol) && declarations.some(({ status }) => status === 'assumed')

/** Whether no further run could change the verdict of a property other than liveness. */
export function isSafetySettled(outcome: TargetOutcome): boolean {
  const search = outcome.searched?.requested
  const isTrusted = search !== undefined && !restsOnAssumption(outcome.target, search.declarations)
  const isProved = (property: PropertyVerdict): boolean =>
    isTrusted && (holdsInAllStates(outcome, property) || search.unreachable.includes(property.name))
  return outcome.properties.every((property) => isLiveness(property) || hasWitness(property) || isProved(property))
}

export const isTargetProved = (outcome: TargetOutcome): boolean =>
  areAllProved(outcome, outcome.searched?.requested.declarations, (property) => holdsInAllStates(outcome, property))
