/** Finds the checks of shipped models that show an anomaly, such as `write-skew`, or violate a property, such as `serializable`. */
import { levelNamed } from '../../../checkers/index.js'
import { findTypo } from '../../../kernel/base/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { protocolName } from '../../../kernel/index.js'
import { expectationIn, expectedReason } from '../../../properties/internal.js'
import { propertiesFor, type Suite } from '../../../properties/kinds/index.js'
import { propertyTitle } from '../../../traces/index.js'
import { type AnomalyCheck, LISTED_ANOMALIES, type ListedAnomaly } from './table.js'

/** A property that a configuration must violate, or a planted bug. */
export interface KnownViolation {
  readonly suite: Suite
  /** The arguments of `check` that find it. */
  readonly args: readonly string[]
  /** The name of the configuration or the bug. */
  readonly name: string
  /** The title of the property. Absent for a planted bug. */
  readonly property?: string
  /** The suite's sentence on how it happens. */
  readonly cause?: string
}

export interface AnomalyMatch {
  /** The usual name of the anomaly, or the title of the property. */
  readonly name: string
  readonly definition: string
  /** The best is first. */
  readonly checks: readonly KnownViolation[]
  /** Set if the checks need not show what the query names. The definition then says how they are related to it. */
  readonly isOnlyRelated?: true
}

export const listedAnomalyNames = (): string[] => LISTED_ANOMALIES.map(({ name }) => name)

/** Finds an anomaly by one of its names, or else a property by its title. */
export function findAnomaly(query: string, suites: readonly Suite[]): AnomalyMatch | undefined {
  const known = suites.flatMap(knownViolationsOf)
  const named = LISTED_ANOMALIES.find((anomaly) => isCalled(anomaly, query))
  if (named !== undefined) {
    const find = (check: AnomalyCheck) => known.filter(({ args }) => args.join() === argumentsOf(check).join())
    return { name: named.name, definition: named.definition, checks: named.checks.flatMap(find) }
  }
  const title = known.find(({ property }) => property !== undefined && hasSameWords(property, query))?.property
  if (title === undefined) return undefined
  return { name: title, definition: 'A property that these designs violate.', checks: violationsOf(title, known) }
}

/** The anomaly whose name the query misspells. */
export const findMisspeltAnomaly = (query: string): string | undefined => findTypo(query, listedAnomalyNames())

/** A part of a protocol's name, such as `paxos`, finds nothing, since it more likely means that protocol. */
export function findRelatedViolations(query: string, suites: readonly Suite[]): AnomalyMatch | undefined {
  const wanted = stemsOf(query)
  if (wanted.length === 0 || suites.some(({ protocol }) => protocol.name.includes(query.toLowerCase())))
    return undefined
  const related = (definition: string, checks: readonly KnownViolation[]): AnomalyMatch | undefined =>
    checks.length === 0 ? undefined : { name: query, definition, checks, isOnlyRelated: true }
  const known = suites.flatMap(knownViolationsOf)
  const hasPhrase = (text = ''): boolean => `,${stemsOf(text)},`.includes(`,${wanted},`)
  const mentioning = firstOfEachSuite([
    ...known.filter(({ name }) => hasSameWords(name, query)),
    ...known.filter(({ name, cause }) => hasPhrase(name) || hasPhrase(cause)),
  ])
  if (mentioning.length > 0)
    return related('These checks find a violation whose name or description mentions it.', mentioning)
  // Another name of a level, such as PL-3, or an anomaly that a level forbids, such as G-single.
  const level = levelNamed(query)
  if (level === undefined) return undefined
  return related(
    `It stands for the level '${level}'. These checks violate that level, but may show any anomaly that it forbids.`,
    violationsOf(level, known),
  )
}

/** The configurations that violate the least come first, because they show what only this property forbids. */
function violationsOf(property: string, known: readonly KnownViolation[]): KnownViolation[] {
  const countViolated = ({ suite, name }: KnownViolation): number =>
    known.filter((other) => other.suite === suite && other.name === name).length
  const found = known.filter((each) => each.property === property)
  return firstOfEachSuite(found.sort((a, b) => countViolated(a) - countViolated(b)))
}

const firstOfEachSuite = (found: readonly KnownViolation[]): KnownViolation[] =>
  found.filter(({ suite }, i) => found.findIndex((other) => other.suite === suite) === i)

const argumentsOf = (check: AnomalyCheck): string[] =>
  typeof check === 'string' ? [check] : [check[0], '--config', check[1], '--property', check[2]]

function knownViolationsOf(suite: Suite): KnownViolation[] {
  const ofConfigs = Object.keys(suite.protocol.definition.configs).flatMap((name) =>
    propertiesFor(suite, name).flatMap((each) => {
      const expectation = expectationIn(suite, each, name)
      if (isReachability(each) || expectation.type !== 'violated') return []
      const [property, cause] = [propertyTitle(each), expectedReason(expectation)]
      const args = argumentsOf([suite.protocol.name, name, property])
      return { suite, args, name, property, ...(cause !== undefined && { cause }) }
    }),
  )
  const ofBugs = suite.variants.map(({ protocol, about }) => ({
    suite,
    args: [protocolName(protocol)],
    name: protocol.variant!,
    ...(about !== undefined && { cause: about }),
  }))
  return [...ofConfigs, ...ofBugs]
}

/** The words may come in any order, or in the usual order without separators. */
function isCalled({ name, aliases }: ListedAnomaly, query: string): boolean {
  const sorted = (text: string): string => stemsOf(text).sort().join()
  return [name, ...aliases].some((each) => sorted(each) === sorted(query) || hasSameWords(each, query))
}

const hasSameWords = (a: string, b: string): boolean => stemsOf(a).join('') === stemsOf(b).join('')

/**
 * The words of a text, in a form that is the same for `reads` and `read`, for `serializability` and `serialisable`, and for
 * `causal consistency` and `causal`.
 */
const stemsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[a-z\d]+/g) ?? [])
    .filter((word) => !['consistency', 'anomaly', 'problem'].includes(word))
    .map((word) => word.replace(/i[sz]ab(le|ility)$/, 'izable').replace(/(?<=ss)es$|(?<=..[^s])s$/, ''))
