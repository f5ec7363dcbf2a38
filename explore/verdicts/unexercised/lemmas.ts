/**
 * Lists the lemmas that get a remark instead of a verdict: those that the suite waives, and inherited ones that a
 * changed model no longer exercises. A lemma describes the internals of the original design, so a correct change may
 * make it irrelevant.
 */
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { isInheritedByChangedCode, originalsOfProperty } from '../../../properties/kinds/origin/index.js'
import { findTitle, propertyTitle } from '../../../traces/index.js'
import type { PropertyVerdict } from '../../judging/results.js'
import type { Unexercised } from './unexercised.js'

export const waivedLemmas = ({ waived = {}, properties }: Suite): Unexercised[] =>
  Object.entries(waived).map(([name, reason]) => ({
    kind: 'property',
    names: [name],
    status: 'excluded',
    severity: 'info',
    message: `lemma '${findTitle(properties, name)}' is waived: ${reason}`,
  }))

/**
 * Finds the inherited lemmas that are unreached or vacuous, as when the change has removed the situation that they
 * describe. That is not held against the model, provided that some other `sometimes` was reached. Without that
 * condition, a model that does nothing at all could pass.
 */
export function outgrownLemmas(
  suite: Suite,
  verdicts: readonly PropertyVerdict[],
  unreachable: readonly string[] = [],
): Unexercised[] {
  if (!verdicts.some((each) => isReachability(each) && each.verdict === 'valid')) return []
  return verdicts.flatMap((each): Unexercised[] => {
    const isUnreached = isReachability(each) && (each.cause === 'limit' || unreachable.includes(each.name))
    if (!each.lemma || !(isUnreached || each.cause === 'vacuous') || !isInheritedProperty(suite, each.name)) return []
    const message = `the original's lemma '${propertyTitle(each)}' is no longer ${isUnreached ? 'reached' : 'put to the test'}, which does not count as a failure`
    const status = unreachable.includes(each.name) ? 'impossible' : 'unobserved'
    return [{ kind: 'property', names: [each.name], status, severity: 'warning', message }]
  })
}

/** Whether a variant or an edited copy has the property from a base with other code. */
export const isInheritedProperty = (suite: Suite, name: string): boolean =>
  originalsOfProperty(suite, name).length > 0 ||
  suite.properties.some((each) => each.name === name && isInheritedByChangedCode(suite, each))
