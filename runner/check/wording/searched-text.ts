/**
 * Describes the bounded search that follows the random runs: what it proved, where it stopped, and how to continue.
 * Whether a safety property is reported as `proved` or merely as `passed` depends on that search, so those words are
 * here too.
 */

import type { RequestedSearch, RestrictedSearch } from '../../../explore/bounded/index.js'
import { relianceText } from '../../../explore/exhaustive/explicit/reduction/index.js'
import { toModel } from '../../../explore/exhaustive/model/index.js'
import { isLiveness, isSafety, isScript } from '../../../kernel/base/property-kinds/index.js'
import type { ReductionName } from '../../../kernel/system/index.js'
import { count } from '../../../traces/render/index.js'
import { applicableFaults } from '../../loading/fault-budgets.js'
import { holdsInAllStates } from '../proof.js'
import type { CheckContext } from '../report-context.js'
import type { CheckedProperty } from '../result.js'
import type { TargetOutcome } from '../target-outcome.js'
import { isTooWideToExhaust, livenessPassText } from './liveness-text.js'
import { commandForTarget } from './target-commands.js'

/** Example: `every state within 9 steps (199,974 states); restricted to no operations, loss 0 (26 states)`. */
export function searchedText({ searched, target }: TargetOutcome): string | undefined {
  if (searched === undefined) return undefined
  return [
    requestedText(searched.requested, constraintQualifier(target)),
    ...searched.restricted.map(restrictedText),
  ].join('; ')
}

/** Qualifies a result for a machine with a constraint, beyond which states are not explored. */
export const constraintQualifier = ({ protocol }: Pick<TargetOutcome['target'], 'protocol'>): string =>
  toModel(protocol).hasConstraint ? ' within the constraint' : ''

function requestedText(search: RequestedSearch, within: string): string {
  const { order, isComplete, steps, states, declarations, error } = search
  const what = isComplete ? 'every reachable state' : `every state within ${count(steps, 'step')}`
  const size = `${count(states, 'state')}${order === 'symbolic' ? ', symbolic' : ''}`
  const ending = error === undefined ? '' : `, until an error in the model: ${error}`
  return `${what}${within} (${size})${relianceText(declarations)}${ending}`
}

function restrictedText({ restriction, states }: RestrictedSearch): string {
  const { operations, budgets, timersAt, onlyStateChanges } = restriction
  const limits = [
    ...(operations === undefined ? [] : [`${count(operations, 'operation')} per client`]),
    ...Object.entries(budgets).map(([name, limit]) => `${name} ${limit}`),
    ...(timersAt === undefined ? [] : [`timers at ${timersAt.join(' and ')}`]),
    ...(onlyStateChanges ? ['deliveries that change a node'] : []),
  ]
  return `restricted to ${limits.join(', ')} (${count(states, 'state')})`
}

/** The outcome of a valid property other than a `sometimes`: `proved`, or `passed` and within which limits. */
export function passText(outcome: TargetOutcome, property: CheckedProperty): string {
  if (isLiveness(property)) return livenessPassText(property, constraintQualifier(outcome.target))
  if (isScript(property)) return 'can be followed'
  return holdsInAllStates(outcome, property)
    ? `proved${constraintQualifier(outcome.target)}`
    : `passed ${count(outcome.runs, 'run')}`
}

const REDUCTION_ASSUMPTIONS: Readonly<Record<ReductionName, string>> = {
  obsolete: 'messages the model declares obsolete have no effect',
  symmetry: 'whatever the model declares symmetric is interchangeable',
}

/**
 * Says which declarations the proofs of these targets take on trust. Example: `The proof assumes that messages the model
 * declares obsolete have no effect.` A verified declaration does not limit a proof, so only `--verbose` names it.
 */
export function proofRelianceText(outcomes: readonly TargetOutcome[]): string | undefined {
  const proofs = outcomes.filter((outcome) => outcome.properties.some((each) => holdsInAllStates(outcome, each)))
  const assumptions = proofs
    .flatMap(({ searched }) => searched!.requested.declarations)
    .filter(({ status }) => status === 'assumed')
    .map(({ reduction }) => REDUCTION_ASSUMPTIONS[reduction])
  if (assumptions.length === 0) return undefined
  return `The proof assumes that ${[...new Set(assumptions)].join(', and that ')}.`
}

/** Returns the command that searches the remaining states, or `undefined` if none is needed or can. */
export function furtherSearch(outcome: TargetOutcome, context: CheckContext): string | undefined {
  const { searched, properties, ledger } = outcome
  const hasFinding = properties.some((each) => isSafety(each) && ledger.finding(each)?.source === 'search')
  if (searched === undefined || hasFinding || searched.requested.isComplete) return undefined
  return isTooWideToExhaust(outcome) ? undefined : allStatesCommand(outcome, context)
}

/** The safety properties that passed without a proof. Even a complete search may leave some: a symbolic one does not judge every kind. */
export const unprovedPasses = (outcome: TargetOutcome): CheckedProperty[] =>
  outcome.properties.filter((each) => isSafety(each) && each.verdict === 'valid' && !holdsInAllStates(outcome, each))

export function allStatesCommand({ target }: TargetOutcome, { faults }: CheckContext): string {
  const { config } = target
  const { configs } = target.protocol.definition
  const isOnly = Object.keys(configs).length === 1 && typeof config === 'string' && target.suite.exhaustive.length === 0
  return commandForTarget('exhaust', target, {
    ...(isOnly ? {} : { config }),
    faults: applicableFaults(target, faults),
  })
}
