/**
 * Finds the shipped models that show an anomaly or violate a level, such as `write-skew` or `serializable`. It searches
 * what the suites declare about their expected violations and planted bugs, so a new model needs no entry here.
 */
import { levelNamed } from '../../checkers/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { protocolName } from '../../kernel/index.js'
import { propertiesFor, type Suite } from '../../properties/index.js'
import { expectationIn, expectedReason } from '../../properties/internal.js'

/** A configuration that must violate some properties, or a planted bug. */
interface KnownViolation {
  readonly suite: Suite
  /** The arguments of `check` that find it. */
  readonly args: readonly string[]
  /** The name of the configuration or the bug. */
  readonly name: string
  /** The properties that a configuration violates. Empty for a planted bug. */
  readonly properties: readonly string[]
  /** The suite's sentences on why it happens. In a configuration, each belongs to one property. */
  readonly reasons: readonly { readonly text: string; readonly property?: string }[]
}

export interface ViolationMatches {
  /** Present if the checks were chosen because they violate this property, and not because they mention the words. */
  readonly property?: string
  /**
   * Set if the query is an alias of the level `property`, or an anomaly that it forbids. The checks violate that level, but
   * need not show that anomaly.
   */
  readonly isImplied?: true
  /** The arguments of `check`, for at most one violation of each protocol. The best match is first. */
  readonly checks: readonly (readonly string[])[]
}

/** Uses the most exact kind of match that finds anything. */
export function findKnownViolations(query: string, suites: readonly Suite[]): ViolationMatches | undefined {
  const wanted = stemsOf(query)
  if (wanted.length === 0) return undefined
  const known = suites.flatMap(knownViolationsOf)
  const isWanted = (text: string): boolean => stemsOf(text).join() === wanted.join()
  const hasPhrase = (text: string): boolean => `,${stemsOf(text)},`.includes(`,${wanted},`)
  const mentioning = (matches: (text: string) => boolean) => known.flatMap((each) => narrowedTo(matches, each) ?? [])
  const violated = known.flatMap(({ properties }) => properties)
  const direct =
    violationsOf(violated.find(isWanted), known) ?? matchesOf([...mentioning(isWanted), ...mentioning(hasPhrase)])
  if (direct !== undefined) return direct
  // Another name of a level, such as PL-3, or an anomaly that a level forbids, such as G2-item.
  const implied = violationsOf(levelNamed(query), known)
  return implied && { ...implied, isImplied: true }
}

/** A configuration may violate several properties. If only the reason of one matches, the check selects that property. */
function narrowedTo(matches: (text: string) => boolean, known: KnownViolation): KnownViolation | undefined {
  if (matches(known.name)) return known
  const reason = known.reasons.find(({ text }) => matches(text))
  if (reason?.property === undefined || known.properties.length === 1) return reason && known
  return { ...known, args: [...known.args, '--property', reason.property] }
}

/** The configurations that violate the least come first, because they show what only this property forbids. */
function violationsOf(property: string | undefined, known: readonly KnownViolation[]): ViolationMatches | undefined {
  if (property === undefined) return undefined
  const found = known.filter(({ properties }) => properties.includes(property))
  const matches = matchesOf(found.sort((a, b) => a.properties.length - b.properties.length))
  return matches && { property, checks: matches.checks.map((args) => [...args, '--property', property]) }
}

function matchesOf(found: readonly KnownViolation[]): ViolationMatches | undefined {
  const firsts = found.filter(({ suite }, i) => found.findIndex((other) => other.suite === suite) === i)
  return firsts.length === 0 ? undefined : { checks: firsts.map(({ args }) => args) }
}

function knownViolationsOf(suite: Suite): KnownViolation[] {
  const configs = Object.keys(suite.protocol.definition.configs).flatMap((name) => {
    const violated = propertiesFor(suite, name).filter(
      (property) => !isReachability(property) && expectationIn(suite, property, name).type === 'violated',
    )
    if (violated.length === 0) return []
    const reasons = violated.flatMap((property) => {
      const text = expectedReason(expectationIn(suite, property, name))
      return text === undefined ? [] : { text, property: property.name }
    })
    const properties = violated.map((property) => property.name)
    return { suite, args: [suite.protocol.name, '--config', name], name, properties, reasons }
  })
  const bugs = suite.variants.map(({ protocol, about }) => ({
    suite,
    args: [protocolName(protocol)],
    name: protocol.variant!,
    properties: [],
    reasons: about === undefined ? [] : [{ text: about }],
  }))
  return [...configs, ...bugs]
}

/**
 * The words of a text, in a form that is the same for `reads` and `read`, for `serializability` and `serialisable`, and for
 * `causal consistency` and `causal`.
 */
const stemsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[a-z\d]+/g) ?? [])
    .filter((word) => word !== 'consistency')
    .map((word) => word.replace(/i[sz]ab(le|ility)$/, 'izable').replace(/(?<=...)s$/, ''))
