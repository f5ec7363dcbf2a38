/** The names of the tests that `testSuite` declares. */

import { isReachability, isScript } from '../kernel/base/property-kinds/index.js'
import { protocolName } from '../kernel/index.js'
import type { AnyProperty, Suite } from '../properties/index.js'
import { expectationIn } from '../properties/internal.js'
import { inheritedFrom, isViolationAGuarantee } from '../properties/kinds/origin/index.js'
import { isEditedCopy } from '../runner/loading/index.js'
import { findTitle, propertyTitle } from '../traces/index.js'

export interface TestName {
  /** Calls the property by its title, as reports do. */
  readonly current: string
  /** The name in version 0.1.0, which has the property's `name`, and says that a `sometimes` "holds". Filters may use it. */
  readonly former: string
}

/** What a test claims of a property that is expected to be valid, to be invalid, or to be either. */
interface Claims {
  readonly valid: string
  readonly invalid: string
  readonly either: string
}

const GUARANTEE: Claims = { valid: 'holds', invalid: 'is refuted', either: 'may be violated' }
const REACHABILITY: Claims = { valid: 'is reachable', invalid: 'is unreachable', either: 'may be unreachable' }

export function propertyTestName(suite: Suite, property: AnyProperty, config: string): TestName {
  const claims = isReachability(property) && !isScript(property) ? REACHABILITY : GUARANTEE
  return {
    current: `${config}: '${propertyTitle(property)}' ${claimText(suite, property, config, claims)}`,
    former: `${config}: '${property.name}' ${claimText(suite, property, config, GUARANTEE)}`,
  }
}

export const bugTestName = ({ properties }: Suite, { protocol, caughtBy }: Suite['variants'][number]): TestName => ({
  current: `${protocol.variant} is caught by '${findTitle(properties, caughtBy)}'`,
  former: `${protocol.variant} is caught by '${caughtBy}'`,
})

export const waiverTestName = ({ properties }: Suite, lemma: string, reason: string): TestName => ({
  current: `'${findTitle(properties, lemma)}' is waived: ${reason}`,
  former: `'${lemma}' is waived: ${reason}`,
})

function claimText(suite: Suite, property: AnyProperty, config: string, { valid, invalid, either }: Claims): string {
  const { type } = expectationIn(suite, property, config)
  if (type !== 'violated')
    return {
      holds: isScript(property) ? 'can be followed' : valid,
      'may-be-violated': either,
      undeclared: 'has no expectation',
    }[type]
  const origin = isViolationAGuarantee(property) ? undefined : inheritedFrom(suite, property)
  // Whether a copy's expectation is inherited is known only once the shipped suite has been loaded.
  if (origin === undefined && isEditedCopy(suite)) return 'is violated only as expected'
  return origin === undefined
    ? `${invalid}, as expected`
    : `${valid}, or ${invalid} as in ${protocolName(origin)} (inherited)`
}
