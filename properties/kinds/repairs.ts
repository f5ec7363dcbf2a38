/**
 * The suite option `repaired`, with which a design promises to keep a property that its base may violate. Such a property
 * loses its expectations when the suite is made, so every check and search treats it like any other that must hold.
 */
import { shownNames, suggestName } from '../../kernel/base/index.js'
import { type AnyProtocol, ModelError } from '../../kernel/index.js'
import { describeValue } from '../../kernel/value/index.js'
import { isAcceptedEverywhere } from './accepted-anomalies/index.js'
import { inheritedFrom, isListedByBase, isRepaired, variedProtocols } from './origin/index.js'
import type { AnyProperty } from './property-types.js'
import type { Suite } from './suite-types.js'
import { findProperty, isWaived } from './waivers.js'

/** The named configurations in which the suite permits a violation of the property. */
type ViolatingConfigs = (property: AnyProperty) => readonly string[]

/** For each repaired property, by name: the configurations that test the repair. */
type Repairs = NonNullable<Suite['repairedIn']>

/**
 * The promise belongs to the design, so its definition carries it, and a variant finds it through its base. The key is not
 * enumerable, because a protocol that is made by spreading the definition is another design.
 */
const PROMISED = Symbol.for('faultline.repaired')

const promisesOf = ({ definition }: AnyProtocol): Repairs => Reflect.get(definition, PROMISED) ?? {}

/** Returns the suite with the repairs that its option `repaired` lists, and with those that its bases have promised so far. */
export function withRepairs(declared: Suite, given: unknown, violatingConfigs: ViolatingConfigs): Suite {
  const suite = withInheritedRepairs(declared)
  if (given === undefined) return suite
  const isRepairable = (property: AnyProperty): boolean =>
    isRepaired(suite, property.name) || violatingConfigs(property).length > 0
  const names = resolveRepairs(suite, given, isRepairable)
  const added = suite.properties.filter(({ name }) => names.includes(name) && !isRepaired(suite, name))
  const repairs = Object.fromEntries(added.map((each) => [each.name, violatingConfigs(each)]))
  const made = withPromises(suite, repairs)
  const own = Object.fromEntries(names.map((name) => [name, made.repairedIn![name]!]))
  const value = { ...promisesOf(suite.protocol), ...own }
  Object.defineProperty(suite.protocol.definition, PROMISED, { value, configurable: true })
  return made
}

/**
 * A variant keeps the promises of its bases, unless it gives up the property or states an expectation of its own. The suite of
 * a base may be declared after the variant's, so whoever loads a suite calls this again. It returns the same suite if nothing is new.
 */
export function withInheritedRepairs(suite: Suite): Suite {
  const promised: Repairs = Object.assign({}, ...variedProtocols(suite.protocol).map(promisesOf))
  const added = suite.properties
    .filter(
      ({ name }) => Object.hasOwn(promised, name) && !isRepaired(suite, name) && !isAcceptedEverywhere(suite, name),
    )
    .filter((property) => inheritedFrom(suite, property) !== undefined || isListedByBase(suite, property))
  return withPromises(suite, Object.fromEntries(added.map(({ name }) => [name, promised[name]!])))
}

function withPromises(suite: Suite, repairs: Repairs): Suite {
  const names = Object.keys(repairs)
  if (names.length === 0) return suite
  return {
    ...suite,
    repaired: [...(suite.repaired ?? []), ...names],
    repairedIn: { ...suite.repairedIn, ...repairs },
    properties: suite.properties.map((each) => (names.includes(each.name) ? withoutExpectations(each) : each)),
  }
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
    if (isAcceptedEverywhere(suite, property.name) || isWaived(suite, property.name)) {
      const option = isAcceptedEverywhere(suite, property.name) ? 'acceptedAnomalies' : 'waived'
      throw refuse(
        `name properties that must hold, got '${key}', which is also in ${option}. Remove it from one of them`,
      )
    }
    if (isRepairable(property)) return property.name
    const others = suite.properties.filter((each) => !isAcceptedEverywhere(suite, each.name) && isRepairable(each))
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
