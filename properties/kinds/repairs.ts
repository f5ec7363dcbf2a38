/**
 * The suite option `repaired`, with which a design promises to keep a property that its base may violate. Such a property
 * loses its expectations when the suite is made, so every check and search treats it like any other that must hold.
 */
import { shownNames, suggestName } from '../../kernel/base/index.js'
import { ModelError } from '../../kernel/index.js'
import { describeValue } from '../../kernel/value/index.js'
import { inheritedFrom, isAccepted, variedProtocols } from './origin/index.js'
import type { AnyProperty } from './property-types.js'
import type { Suite } from './suite-types.js'
import { findProperty, isWaived } from './waivers.js'

/** The named configurations in which the suite permits a violation of the property. */
type ViolatingConfigs = (property: AnyProperty) => readonly string[]

/** By the definition of a protocol: the names that its suites list in `repaired`. */
const promises = new WeakMap<object, readonly string[]>()

/** Returns the suite with the repairs that its option `repaired` lists, and with those that its bases have promised. */
export function withRepairs(suite: Suite, given: unknown, violatingConfigs: ViolatingConfigs): Suite {
  const { protocol, properties } = suite
  const inherited = inheritedRepairs(suite)
  const isRepairable = (property: AnyProperty): boolean =>
    inherited.includes(property.name) || violatingConfigs(property).length > 0
  const own = given === undefined ? [] : resolveRepairs(suite, given, isRepairable)
  const repaired = [...new Set([...inherited, ...own])]
  if (repaired.length === 0) return suite
  promises.set(protocol.definition, [...(promises.get(protocol.definition) ?? []), ...own])
  return {
    ...suite,
    repaired,
    repairedIn: Object.fromEntries(
      properties.filter(({ name }) => repaired.includes(name)).map((each) => [each.name, violatingConfigs(each)]),
    ),
    properties: properties.map((each) => (repaired.includes(each.name) ? withoutExpectations(each) : each)),
  }
}

/** A variant keeps the promises of its bases, unless it gives up the property or states an expectation of its own. */
function inheritedRepairs(suite: Suite): string[] {
  const promised = variedProtocols(suite.protocol).flatMap(({ definition }) => promises.get(definition) ?? [])
  return suite.properties
    .filter(({ name }) => promised.includes(name) && !isAccepted(suite, name))
    .filter((property) => inheritedFrom(suite, property) !== undefined)
    .map(({ name }) => name)
}

/** Validates the option, which may have titles too, and returns the names of its properties. */
function resolveRepairs(suite: Suite, given: unknown, isRepairable: (property: AnyProperty) => boolean): string[] {
  const refuse = (problem: string) => new ModelError(suite.protocol.name, `expected repaired to ${problem}`)
  if (!Array.isArray(given) || given.some((key) => typeof key !== 'string'))
    throw refuse(`be ['name of a property'], got ${describeValue(given)}`)
  const names = suite.properties.map(({ name }) => name)
  return given.map((key: string) => {
    const property = findProperty(suite.properties, key)
    if (property === undefined) throw refuse(`name properties, got '${key}'; ${suggestName(key, names)}`)
    if (isAccepted(suite, property.name) || isWaived(suite, property.name)) {
      const option = isAccepted(suite, property.name) ? 'acceptedAnomalies' : 'waived'
      throw refuse(
        `name properties that must hold, got '${key}', which is also in ${option}. Remove it from one of them`,
      )
    }
    if (isRepairable(property)) return property.name
    const others = suite.properties.filter((each) => !isAccepted(suite, each.name) && isRepairable(each))
    const choices = others.length === 0 ? '' : `. These may be violated: ${shownNames(others.map(({ name }) => name))}`
    throw refuse(
      `name properties with an expected violation, got '${key}', which must already hold in every named configuration. Remove it, or add a configuration in which the base violates it${choices}`,
    )
  })
}

function withoutExpectations(property: AnyProperty): AnyProperty {
  // A spread would evaluate the lazy `only` and `refuted`.
  const {
    refuted: _refuted,
    refutedBecause: _refutedBecause,
    expectation: _expectation,
    expectationByName: _expectationByName,
    ...others
  }: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(property)
  return Object.defineProperties({}, others) as AnyProperty
}
