/**
 * Settles inherited expectations once the verdicts are known. They permit the base's violations, and require none,
 * except that what the base rules out must stay impossible.
 */
import type { PropertyVerdict } from '../../../explore/index.js'
import {
  acceptsConfig,
  type BaseComparison,
  type InheritedExpectation,
  renamesOf,
} from '../../../explore/verdicts/inherited/index.js'
import { listText } from '../../../kernel/base/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { isShipped, predicateOf, protocolName } from '../../../kernel/index.js'
import { expectedReason, nameOfConfig, requiredOutcome } from '../../../properties/internal.js'
import { acceptsByName } from '../../../properties/kinds/accepted-anomalies/index.js'
import type { AnyProperty, Suite } from '../../../properties/kinds/index.js'
import { functionAdvice, type ListOption, silentLists } from '../../../properties/kinds/name-lists/index.js'
import {
  baseOfProperty,
  hasSameCode,
  isInheritedByChangedCode,
  isViolationAGuarantee,
  originalsOfProperty,
  type PropertyBase,
} from '../../../properties/kinds/origin/index.js'
import { isAcceptedAt } from '../../loading/accepted.js'
import { expectationAt, expectedViolationReason, type Target } from '../../loading/targets.js'

type Comparison = Pick<BaseComparison, 'status' | 'reason' | 'compared' | 'rules' | 'permutation'>

const NOT_COMPARED: Comparison = { status: 'unknown', reason: 'the check ended before the comparison', compared: 0 }

const propertyNamed = ({ suite }: Target, name: string): AnyProperty | undefined =>
  suite.properties.find((property) => property.name === name)

const bases = new WeakMap<Target, Map<string, PropertyBase | null>>()

/** Returns the base from which the target inherits an excuse for violating the property, if it does. */
export function excusingBase(target: Target, name: string): PropertyBase | undefined {
  const known = bases.getOrInsertComputed(target, () => new Map<string, PropertyBase | null>())
  return known.getOrInsertComputed(name, () => findExcusingBase(target, name)) ?? undefined
}

function findExcusingBase(target: Target, name: string): PropertyBase | null {
  const property = propertyNamed(target, name)
  const base = property && target.caughtBy === null ? baseOfProperty(target.suite, property) : undefined
  if (property === undefined || base === undefined || expectationAt(target, property).type === 'holds') return null
  if (isAcceptedAt(target, name)) return null
  const { copiedSuite, candidates = [base.property] } = base
  if (copiedSuite === undefined) return base
  return candidates.some((original) => isCopiedExpectation(target, copiedSuite, original)) ? base : null
}

/** A copy's expectation is its author's own where the shipped suite has none, or cannot have the configuration. */
function isCopiedExpectation(target: Target, shipped: Suite, property: AnyProperty): boolean {
  const { config, protocol, exhaustive } = target
  const { configs } = protocol.definition
  const renames = renamesOf(protocol, shipped.protocol)
  const isNamed = typeof config === 'string'
  const name = isNamed ? renames.configNameInBase(config) : 'unnamed'
  const namesake = isNamed ? renames.namesakeOf(config) : undefined
  const fields = renames.configInBase(isNamed ? configs[config]! : { ...Object.values(configs)[0], ...config })
  const expectsViolation = (values: object): boolean => {
    const definition = { ...shipped.protocol.definition, configs: { [name]: values } }
    const suite = { ...shipped, protocol: { ...shipped.protocol, definition } }
    // The values already include the fields of an exhaustive scope, but not its budgets.
    const scope = exhaustive && { exhaustive: { name, config: name, faults: exhaustive.faults ?? {} } }
    return expectedReason(expectationAt({ ...target, ...scope, suite, config: name }, property)) !== undefined
  }
  try {
    if (namesake !== undefined && expectsViolation(namesake)) return true
    return acceptsConfig(shipped.protocol, fields) && expectsViolation(fields)
  } catch {
    // The shipped expectation reads a field that the copy has removed, so it says nothing about this configuration.
    return false
  }
}

/** Whether a violation of the property is excused only if the base has it too. No run violates a `sometimes`. */
export function needsComparison(target: Target, name: string): boolean {
  const base = excusingBase(target, name)
  return base !== undefined && !isReachability(base.property) && !hasSameCode(base.protocol, target.protocol)
}

/** A `sometimes` that is violated without a run. One that throws has the run to that state. */
const isUnreachable = (
  found: PropertyVerdict & { readonly length?: number; readonly searchedSteps?: number },
): boolean => isReachability(found) && found.length === undefined && found.searchedSteps === undefined

/** A property that throws is broken, which is not the violation that its suite declares. */
export function withoutExcusedThrow<Verdict extends PropertyVerdict>(target: Target, found: Verdict): Verdict {
  if (found.verdict !== 'invalid' || found.reason === undefined || target.caughtBy !== null) return found
  return isUnreachable(found) ? found : { ...found, expected: 'holds' }
}

/** Returns `undefined` unless the verdict is a violation of which the property's lists of names cannot speak. */
function asUnlisted<Verdict extends PropertyVerdict>(target: Target, found: Verdict): Verdict | undefined {
  const property =
    found.verdict === 'invalid' && target.caughtBy === null ? propertyNamed(target, found.name) : undefined
  const lists = property === undefined ? [] : silentLists(expectationAt(target, property))
  // No expectation could excuse a predicate that throws, but the property may not apply here at all.
  const hasThrown = withoutExcusedThrow(target, found) !== found
  if (hasThrown ? !lists.includes('only') : lists.length === 0) return undefined
  return unlisted(found, lists)
}

const unlisted = <Verdict extends PropertyVerdict>(found: Verdict, lists: readonly ListOption[]): Verdict => ({
  ...found,
  verdict: 'unknown',
  cause: 'unlisted',
  reason: `violated, but ${functionAdvice(lists)}`,
})

/** Sets `expected` and `inherited` of a decided property that inherits an excuse, or that may be violated and is. */
export function settleExpectation<Verdict extends PropertyVerdict>(
  target: Target,
  found: Verdict,
  comparison = NOT_COMPARED,
): Verdict {
  const checked = asUnlisted(target, found) ?? withoutExcusedThrow(target, found)
  if (checked !== found) return checked
  const inherited = inheritedExpectation(target, found, comparison)
  if (inherited === undefined) {
    const isExcused = found.verdict === 'invalid' && expectedViolationReason(target, found) !== undefined
    return isExcused ? { ...found, expected: 'refuted' } : found
  }
  const isUnnamed = nameOfConfig(target.protocol, target.config) === undefined
  if (inherited.status === 'lapsed' && isUnnamed && acceptsByName(target.suite, found.name))
    return unlisted({ ...found, expected: 'holds' }, ['acceptedAnomalies'])
  const excuse = inherited.because === undefined ? null : 'refuted'
  const expected = { applies: excuse, unknown: null, lapsed: 'holds', 'not-violated': 'holds' } as const
  return { ...found, expected: expected[inherited.status], inherited }
}

/** Returns `undefined` if the expectation is the suite's own, or does not affect how this verdict counts. */
function inheritedExpectation(
  target: Target,
  { name, verdict }: PropertyVerdict,
  { status, reason, compared, rules, permutation }: Comparison,
): InheritedExpectation | undefined {
  const base = excusingBase(target, name)
  if (base === undefined || verdict === 'unknown') return undefined
  const property = propertyNamed(target, name)!
  // An expectation that may be the user's own still requires its violation.
  if (verdict === 'valid' && (isViolationAGuarantee(property) || base.candidates !== undefined)) return undefined
  const declared = expectationAt(target, property)
  const because = expectedReason(declared)
  const common = { from: protocolName(base.protocol), ...(because !== undefined && { because }) }
  if (verdict === 'valid') return requiredOutcome(declared) === null ? undefined : { ...common, status: 'not-violated' }
  if (!needsComparison(target, name)) return { ...common, status: 'applies' }
  const details = {
    ...(reason !== undefined && { reason }),
    ...(rules && { rules }),
    ...(permutation && { permutation }),
  }
  return { ...common, status, compared, ...details }
}

/** Examples: `a and b exchanged`, `a as b, b as c and c as a`. */
function permutationText(permutation: Readonly<Record<string, string>>): string {
  const moves = Object.entries(permutation)
  return moves.length === 2
    ? `${listText(moves.map(([node]) => node))} exchanged`
    : listText(moves.map(([node, counterpart]) => `${node} as ${counterpart}`))
}

/** One clause for a report. Example: `inherited from quorum-store`. */
export function inheritedText({ from, status, reason, permutation }: InheritedExpectation): string {
  switch (status) {
    case 'applies':
      return `inherited from ${from}${permutation === undefined ? '' : `, with ${permutationText(permutation)}`}`
    case 'not-violated':
      return `the expected violation of ${from} was not found`
    case 'lapsed':
      return `a new anomaly, not inherited from ${from}`
    case 'unknown': {
      // A check that goes on to its end decides this, so there is nothing to accept yet.
      const advice = reason === NOT_COMPARED.reason ? '' : '; the suite option acceptedAnomalies skips this comparison'
      return `it is unknown whether this is inherited from ${from}: ${reason}${advice}`
    }
  }
}

/** Explains a violation that is not shown to be inherited. */
export const unexcusedText = ({ status, from, reason }: InheritedExpectation): string =>
  status === 'lapsed'
    ? `the original ${from} cannot violate this property with the same operations, faults and choices`
    : `it is unknown whether this is inherited from ${from}: ${reason}`

/** Whether a comparison with the base was made, and has no answer. Only giving up the property then leads to a verdict. */
export const isLeftOpen = (inherited: InheritedExpectation | undefined): boolean =>
  inherited?.status === 'unknown' && inherited.reason !== NOT_COMPARED.reason

/** Whether the property is a part of the contract that a variant or an edited copy has from its base. */
export function isInheritedGuarantee(target: Target, name: string): boolean {
  const { suite } = target
  const property = propertyNamed(target, name)
  if (property === undefined || property.lemma) return false
  if (originalsOfProperty(suite, name).length > 0) return true
  return (
    suite.protocol.variant !== null && (isShipped(predicateOf(property)) || isInheritedByChangedCode(suite, property))
  )
}
