/**
 * Decides which passes of a check are proofs, and which were cut short. A pass is a proof only if a search visited
 * every state of the requested configuration; a restriction or a smaller scope does not count. Reports ask this file
 * what they may claim, and the rounds ask it whether more work could still change a verdict.
 */

import type { ReductionDeclaration } from '../../explore/exhaustive/explicit/reduction/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import type { Ledger } from '../../explore/verdicts/ledger/index.js'
import { isLiveness, isReachability, isSafety, isScript } from '../../kernel/base/property-kinds/index.js'
import { isShipped } from '../../kernel/index.js'
import { levelsAmong, type Strongest, strongestDecided } from '../../properties/oracles/lattices/index.js'
import type { Target } from '../loading/targets.js'
import type { CheckedProperty } from './result.js'
import type { TargetAssessment } from './target-outcome.js'

/** Whether the property holds, not vacuously, in every state of a search that finished. */
export const holdsInAllStates = ({ ledger }: TargetAssessment, property: PropertyVerdict): boolean =>
  property.verdict === 'valid' && isSafety(property) && ledger.holdsEverywhere(property.name)

/** Whether a pass is a proof. One of liveness is, unless `upTo` names a limit on the behaviours that were checked. */
export const isPassProved = (
  assessment: TargetAssessment,
  property: TargetAssessment['properties'][number],
): boolean => (isLiveness(property) ? property.upTo === undefined : holdsInAllStates(assessment, property))

/**
 * Says what a complete search still assumes, if anything. A machine's `constraint` hides the states outside it. A
 * reduction hides states on the strength of `declarations`, which the search may not have been able to verify.
 */
export function proofConditionOf(
  target: Target,
  declarations?: readonly ReductionDeclaration[],
): 'constraint' | 'declarations' | undefined {
  if (toModel(target.protocol).hasConstraint) return 'constraint'
  return restsOnAssumption(target, declarations) ? 'declarations' : undefined
}

/**
 * Whether a complete search has shown that no run can decide the property otherwise. Completeness alone is not enough,
 * because a symbolic search does not judge every kind of property.
 */
export const isSearchedOut = (ledger: Ledger, property: Pick<PropertyVerdict, 'name' | 'kind'>): boolean =>
  isReachability(property) ? ledger.isUnreachable(property) : ledger.holdsEverywhere(property.name)

/**
 * Whether the target as a whole is proved: some safety property is expected to hold, and `holds` is true of all that
 * are.
 *
 * It is never proved if the search may have missed reachable states, because of a machine's constraint or of a
 * declaration that was only assumed. The declarations of shipped models are trusted, since their tests verify them.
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

export const restsOnAssumption = ({ protocol }: Target, declarations: readonly ReductionDeclaration[] = []): boolean =>
  !isShipped(protocol) && declarations.some(({ status }) => status === 'assumed')

/**
 * Whether further runs could change no verdict, apart from those of liveness. Scripts are ignored, since random runs
 * never judge them.
 */
export function isSafetySettled({ target, searched, properties, ledger }: TargetAssessment): boolean {
  const isTrusted = !restsOnAssumption(target, searched?.requested.declarations)
  const isProved = (each: PropertyVerdict): boolean =>
    isTrusted && isSearchedOut(ledger, each) && (isReachability(each) || each.verdict === 'valid')
  return properties.every(
    (each) => isLiveness(each) || isScript(each) || ledger.hasWitness(each.name) || isProved(each),
  )
}

export const isTargetProved = (assessment: TargetAssessment): boolean =>
  areAllProved(assessment, assessment.searched?.requested.declarations, (property) =>
    holdsInAllStates(assessment, property),
  )

/**
 * Whether some property has passed without a proof, after a violation ended the searches that might have refuted it.
 * That violation may be of another property, or in another configuration.
 */
export function isCutByViolation(assessment: TargetAssessment): boolean {
  return hasViolationEndedSearches(assessment) && assessment.properties.some((each) => isUnprovedPass(assessment, each))
}

/** Whether the property passed only a part of the work that was planned for it. Reports do not show that as a pass. */
export const isPassCutShort = (assessment: TargetAssessment, property: CheckedProperty): boolean =>
  (assessment.isCutShort === true || hasViolationEndedSearches(assessment)) && isUnprovedPass(assessment, property)

export const isUnprovedPass = (assessment: TargetAssessment, property: CheckedProperty): boolean =>
  property.verdict === 'valid' && !isReachability(property) && !isPassProved(assessment, property)

function hasViolationEndedSearches({ properties, target, isCutByOtherConfig }: TargetAssessment): boolean {
  const endsSearches = ({ name, verdict, expected, lemma }: PropertyVerdict): boolean =>
    verdict === 'invalid' && ((expected === 'holds' && !lemma) || name === target.caughtBy)
  return isCutByOtherConfig === true || properties.some((each) => !isScript(each) && endsSearches(each))
}

export const isLevelCutShort = (assessment: TargetAssessment): boolean =>
  levelsAmong(assessment.properties).some((each) => isPassCutShort(assessment, each))

/** The strongest levels that passed. There is no answer if the check of one of them was cut short. */
export const strongestPassed = (assessment: TargetAssessment): Strongest | undefined =>
  isLevelCutShort(assessment) ? undefined : strongestDecided(assessment.properties)
