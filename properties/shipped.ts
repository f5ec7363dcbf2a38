/** Typed access to the properties of shipped protocols, for use in a user's own suite. */
import { ModelError, unknownNameError, type ViewOf } from '../kernel/index.js'
import type { AnyProperty, Property } from './kinds/property-types.js'
import { suitesAround } from './shipped-suites.js'

/**
 * Returns the named properties of a shipped protocol, or all of them if no name is given. Their expected violations
 * excuse only the counterexamples that the shipped protocol has too. Without names, the check of an implementation leaves
 * out the properties that need more than its mapping supplies, and lists them.
 *
 *     suite(myRaft, propertiesOf(raft, 'election safety'))
 * @throws ModelError if the protocol is not shipped, or has no property of a given name
 */
export function propertiesOf<P extends { readonly name: string }>(
  protocol: P,
  ...names: readonly string[]
): Property<ViewOf<P>>[] {
  if (typeof protocol?.name !== 'string')
    throw new ModelError(
      'propertiesOf',
      "expected a shipped protocol; the properties of a suite are in its field 'properties'",
    )
  const suites = suitesAround(protocol.name)
  const shipped = suites.find((suite) => suite.protocol.name === protocol.name)
  if (shipped === undefined) {
    const protocols = suites.map((suite) => suite.protocol.name)
    throw unknownNameError('propertiesOf', 'a shipped protocol', protocol.name, protocols)
  }
  const known = shipped.properties.map(({ name }) => name)
  return (names.length === 0 ? known : names).map((name) => {
    const property = shipped.properties[known.indexOf(name)] ?? shipped.properties.find(({ title }) => title === name)
    if (property === undefined) throw unknownNameError('propertiesOf', `a property of ${protocol.name}`, name, known)
    const detached = detachConfigNames(property)
    return (names.length === 0 ? { ...detached, isOptional: true } : detached) as unknown as Property<ViewOf<P>>
  })
}

/**
 * The conditions of a shipped property are functions, from which its suite has derived lists of names. Those are dropped,
 * because a derived protocol may have other configurations.
 */
function detachConfigNames({ only: _only, refuted: _refuted, ...rest }: AnyProperty): AnyProperty {
  return rest
}
