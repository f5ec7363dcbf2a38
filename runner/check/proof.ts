/** Decides what a check has proved. Only a complete search of the requested configuration counts. */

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

export const isPassProved = (
  assessment: TargetAssessment,
  property: TargetAssessment['properties'][number],
): boolean => (isLiveness(property) ? property.upTo === undefined : holdsInAllStates(assessment, property))

/** What keeps a complete search from being a plain proof. */
export function proofConditionOf(
  target: Target,
  declarations?: readonly ReductionDeclaration[],
): 'constraint' | 'declarations' | undefined {
  if (toModel(target.protocol).hasConstraint) return 'constraint'
  return restsOnAssumption(target, declarations) ? 'declarations' : undefined
}

/** Whether a complete search has left nothing to find. It may leave a property open: a symbolic one does not judge every kind. */
export const isSearchedOut = (ledger: Ledger, property: Pick<PropertyVerdict, 'name' | 'kind'>): boolean =>
  isReachability(property) ? ledger.isUnreachable(property) : ledger.holdsEverywhere(property.name)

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

/** Whether properties passed without a proof, and a violation of another, or in another configuration, has ended the searches that might have refuted them. */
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
