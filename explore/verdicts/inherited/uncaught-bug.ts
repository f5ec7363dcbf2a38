/**
 * Tests whether a property of an edited copy has become too weak to catch a planted bug.
 *
 * A copy may stop catching a planted bug for two reasons: the edit has made the bug harmless, or it has weakened the
 * property. To tell them apart, the copy's property is checked on the bug in the original model, where the bug is known
 * to do harm. Only a weakened property misses it there too.
 */
import { isScript } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError } from '../../../kernel/index.js'
import { exhaustiveProperties } from '../../../properties/internal.js'
import type { AnyProperty, Suite } from '../../../properties/kinds/index.js'
import { declaredSearch } from '../../exhaustive/declared.js'

/** A rewritten property may notice the bug a few steps later, so it gets more states than the original needed. */
const STATES = { perRecordedState: 4, min: 20_000 }

/**
 * Whether the copy's `property` fails to catch the planted bug `variant` of the original suite. The answer is also
 * false if the search cannot tell, as when the property was adapted to the copy and cannot read the states of the
 * original.
 */
export function missesOriginalBug(
  original: Suite,
  variant: string,
  property: AnyProperty,
  shouldStop: () => boolean,
): boolean {
  const bug = original.variants.find(({ protocol }) => protocol.variant === variant)
  // `found` is the result that the suite records for an exhaustive search of this scope. It has a `length` if that
  // search caught the bug, and `distinct` is the number of states that it needed.
  const scope = bug?.exhaustive.find(({ found }) => found?.length !== undefined)
  if (bug === undefined || scope === undefined || isScript(property)) return false
  const suite = { ...original, properties: [property] }
  const states = Math.max(STATES.min, STATES.perRecordedState * scope.found!.distinct)
  const isMissed = (): boolean => {
    if (exhaustiveProperties(suite, scope).length === 0) return false
    const search = declaredSearch(suite, bug, scope, { until: property.name, limits: { states } })
    try {
      const { end, findings } = search.run(() => (shouldStop() ? 'stopped' : undefined))
      return (end === 'complete' || end === 'states') && findings.every(({ length }) => length === undefined)
    } finally {
      search.release()
    }
  }
  return catchModelError(isMissed) === true
}
