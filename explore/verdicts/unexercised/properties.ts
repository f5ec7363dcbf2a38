/**
 * Lists the properties of a suite that a check leaves out, each with the reason, so that nobody takes a pass to cover
 * them. An omission that the author evidently intended is only `info`. One that may surprise the user is a warning, as
 * when a variant inherits an `only` condition that was written for the configurations of its base.
 */
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { declarationOf } from '../../../kernel/guards/index.js'
import { canonicalText, isShipped, predicateOf, toJson } from '../../../kernel/index.js'
import {
  type Exhaustive,
  exhaustiveExpectation,
  exhaustiveProperties,
  nameOfConfig,
} from '../../../properties/internal.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../../properties/kinds/index.js'
import { inheritedFrom, isInheritedByChangedCode, replacedRules } from '../../../properties/kinds/origin/index.js'
import { propertyTitle } from '../../../traces/index.js'
import { namesText, type Unexercised } from './unexercised.js'

export interface SuiteSelection {
  readonly suite: Suite
  readonly config: string | object
  /** Present if the suite declares this configuration for exhaustive search. */
  readonly exhaustive?: Exhaustive | undefined
}

/**
 * Lists the properties that an `only` condition or the `without` of a declared search excludes. Returns nothing if
 * `checked` lacks some applicable property: the user has then selected properties, as with `--property`, and knows that
 * others are left out.
 */
export function excludedProperties(
  { suite, config, exhaustive }: SuiteSelection,
  checked: readonly { readonly name: string }[],
): Unexercised[] {
  const applicable = exhaustive === undefined ? propertiesFor(suite, config) : exhaustiveProperties(suite, exhaustive)
  if (checked.length < applicable.length) return []
  const isNamed = exhaustive !== undefined || nameOfConfig(suite.protocol, config) !== undefined
  const excluded = propertiesFor(suite, null).filter((property) => !applicable.includes(property))
  const omitted = excluded.filter(({ name }) => exhaustive?.without?.includes(name))
  const inapplicable = excluded.filter((property) => !omitted.includes(property))
  // A declared search may alter some fields of a named configuration. If that configuration already excludes the
  // property, the exclusion is judged there, so that the altered fields do not cause a warning.
  const excludingConfig = (property: AnyProperty): string | object =>
    exhaustive === undefined || propertiesFor(suite, exhaustive.config).includes(property) ? config : exhaustive.config
  const unforeseen = inapplicable.filter(
    (property) =>
      !isConfigChosenByAuthor(suite, property, isNamed) &&
      !isExcludedInOrigin(suite, property, excludingConfig(property)),
  )
  // Only leaving out a property that should hold weakens the proof of a search, and deserves a warning. Leaving out a
  // known violation or a `sometimes` does not.
  const promised = omitted.filter(
    (each) => !isReachability(each) && exhaustiveExpectation(suite, each, exhaustive!).type === 'holds',
  )
  const byWithout = "listed in this search's `without`"
  const byOnly = 'an `only` condition excludes this configuration'
  return [
    ...entryFor(unforeseen, 'warning', byOnly + staleConditionText(suite, unforeseen)),
    ...entryFor(
      inapplicable.filter((property) => !unforeseen.includes(property)),
      'info',
      byOnly,
    ),
    ...entryFor(promised, 'warning', byWithout),
    ...entryFor(
      omitted.filter((each) => !promised.includes(each)),
      'info',
      byWithout,
    ),
  ]
}

/**
 * Adds a caution if the variant replaces rules. An inherited `only` condition was written for the original rules, and
 * may test fields of the configuration that the new ones no longer use.
 */
function staleConditionText(suite: Suite, properties: readonly AnyProperty[]): string {
  const origins = properties.flatMap((property) => inheritedFrom(suite, property) ?? [])
  const rules = [...new Set(origins.flatMap((origin) => replacedRules(origin, suite.protocol)))]
  return rules.length === 0 ? '' : `; it assumes the original ${namesText('rule', 'rules', rules)}`
}

/** A property that needs more than the mapping of an implementation supplies. */
export interface UnsupportedProperty {
  readonly property: AnyProperty
  readonly needs: string
}

/**
 * Returns one entry for each thing that the mapping lacks, with the properties that need it. If none of the model's own
 * guarantees is left in `checked`, a further entry makes the remaining passes vacuous.
 */
export function unsupportedProperties(
  { protocol, properties }: Suite,
  unsupported: readonly UnsupportedProperty[],
  checked: readonly Pick<AnyProperty, 'name' | 'kind'>[],
): Unexercised[] {
  if (unsupported.length === 0) return []
  const builtIn = protocol.definition.runtime?.properties.map(({ name }) => name) ?? []
  const hasGuarantee = checked.some((each) => !isReachability(each) && !builtIn.includes(each.name))
  const entries = [...new Set(unsupported.map(({ needs }) => needs))].sort().flatMap((needs) => {
    const names = unsupported.flatMap((each) => (each.needs === needs ? [each.property.name] : []))
    const group = properties.filter(({ name }) => names.includes(name))
    return entryFor(group, 'warning', `the mapping lacks ${needs}`).map((entry) => ({ ...entry, needs }))
  })
  if (hasGuarantee) return entries
  const message = "the mapping supports none of the model's guarantees"
  return [{ kind: 'property', names: [], status: 'excluded', severity: 'vacuous', message }, ...entries]
}

export const propertiesLeftToCheck = (properties: readonly AnyProperty[]): Unexercised[] =>
  entryFor(properties, 'warning', 'left out of this search by default; use `check`, or select one with --property')

export const scriptsOutOfScope = (scripts: readonly AnyProperty[]): Unexercised[] =>
  entryFor(
    scripts,
    'warning',
    'this scope changes the configuration of the script; use `check`, or select it with --property',
  )

export const propertiesNotInCheckpoint = (properties: readonly AnyProperty[]): Unexercised[] =>
  entryFor(properties, 'warning', 'the checkpoint was written without them; a search without --resume checks them')

/**
 * Whether the author of the property's `only` condition also wrote this configuration, and so meant to exclude it. A
 * `sometimes` promises nothing, so even an inherited one is accepted as long as some configuration still checks it.
 */
function isConfigChosenByAuthor(suite: Suite, property: AnyProperty, isNamed: boolean): boolean {
  // A property of an installed package has no location.
  const isForeign = isShipped(predicateOf(property)) || declarationOf(property)?.location === undefined
  const isInherited = (isForeign && !isShipped(suite.protocol)) || isInheritedByChangedCode(suite, property)
  if (isReachability(property)) return !isInherited || property.only?.length !== 0
  return isNamed && !isInherited
}

/**
 * Whether the exclusion is inherited unchanged: the original protocol has a configuration with the same values, and the
 * suite still checks the property in another one.
 */
function isExcludedInOrigin(suite: Suite, property: AnyProperty, config: string | object): boolean {
  const [origin, name] = [inheritedFrom(suite, property), nameOfConfig(suite.protocol, config)]
  if (origin === undefined || name === undefined || property.only?.length === 0) return false
  const own = textOf(suite.protocol.definition.configs[name]!)
  return Object.values(origin.definition.configs).some((each) => textOf(each) === own)
}

/** Every excluded property of every target compares all named configurations. */
const configTexts = new WeakMap<object, string>()
const textOf = (config: object): string => configTexts.getOrInsertComputed(config, () => canonicalText(toJson(config)))

function entryFor(
  properties: readonly AnyProperty[],
  severity: Unexercised['severity'],
  reason: string,
): Unexercised[] {
  if (properties.length === 0) return []
  const titles = properties.map((property) => `'${propertyTitle(property)}'`)
  const message = `${namesText('property', 'properties', titles)} ${titles.length === 1 ? 'is' : 'are'} not checked: ${reason}`
  return [{ kind: 'property', names: properties.map(({ name }) => name), status: 'excluded', severity, message }]
}
