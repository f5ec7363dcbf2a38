/** Derives the suite that an author would have after adding a property to `acceptedAnomalies`. */
import { withConfigNames } from '../conditions.js'
import { bindProperty } from '../origin/index.js'
import type { Suite } from '../suite-types.js'
import { withWeakerProperties } from '../weaker.js'

/** The result also has the weaker properties that take the place of this one. */
export function withAcceptedAnomaly(given: Suite, name: string): Suite {
  const { protocol, properties } = given
  const acceptedAnomalies = { ...given.acceptedAnomalies, [name]: 'given up' }
  const weaker = withWeakerProperties(properties, acceptedAnomalies)
    .slice(properties.length)
    .map((each) => bindProperty(each, protocol, (property) => withConfigNames(property, protocol.definition.configs)))
  return { ...given, acceptedAnomalies, properties: [...properties, ...weaker] }
}
