/** What a suite declares to go wrong, in its configurations and by its planted bugs, each with the check that shows it. */
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { expectationIn, expectedReason } from '../../properties/internal.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { levelsAmong, weakestAmong } from '../../properties/oracles/lattices/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import type { SystemDesign } from '../descriptions/index.js'

export interface DeclaredAnomaly {
  /** The suite's sentence on how it happens. */
  readonly cause: string
  /** The title of a property that it violates. */
  readonly property: string
  /** Absent for a planted bug in the configuration that its suite names. */
  readonly config?: string
  readonly bug?: string
  /** Whether a check without `--property` might draw another violation of the configuration. */
  readonly needsProperty: boolean
}

/** The violations that matter to a user of the design: neither those of lemmas, nor goals that cannot be reached. */
export const expectedViolations = (suite: Suite, config: string): AnyProperty[] =>
  propertiesFor(suite, config).filter(
    (each) => !each.lemma && !isReachability(each) && expectationIn(suite, each, config).type === 'violated',
  )

/** One anomaly for each reason that the suite gives. */
export function anomaliesIn(suite: Suite, config: string): DeclaredAnomaly[] {
  const reasonOf = (property: AnyProperty) => expectedReason(expectationIn(suite, property, config))
  const properties = propertiesFor(suite, config)
  const mayFail = properties.filter((each) => expectationIn(suite, each, config).type !== 'holds')
  const levels = levelsAmong(properties)
  const byCause = new Map<string, AnyProperty[]>()
  for (const each of expectedViolations(suite, config))
    byCause.getOrInsertComputed(reasonOf(each)!, () => []).push(each)
  return [...byCause].map(([cause, violated]) => {
    const plain = violated.find((each) => !levels.includes(each))
    const property = plain === undefined ? weakestAmong(levels, violated)[0]! : propertyTitle(plain)
    // The name of a level says less about the harm, so a check must not draw one in place of the plain property.
    const mayDrawLevel = plain !== undefined && violated.some((each) => levels.includes(each))
    return { cause, property, config, needsProperty: mayDrawLevel || mayFail.some((each) => reasonOf(each) !== cause) }
  })
}

/** Each cause once, in the first configuration that has it. */
export function configAnomalies(suite: Suite): DeclaredAnomaly[] {
  const all = Object.keys(suite.protocol.definition.configs).flatMap((config) => anomaliesIn(suite, config))
  return all.filter(({ cause }, i) => all.findIndex((other) => other.cause === cause) === i)
}

export const bugAnomalies = ({ variants, properties }: Suite): DeclaredAnomaly[] =>
  variants.map(({ protocol, about, caughtBy }) => {
    const property = findTitle(properties, caughtBy)
    return { cause: about ?? `violates '${property}'`, property, bug: protocol.variant!, needsProperty: false }
  })

/** What the suite of a design's model declares about that design. */
export function anomalyOfDesign(suite: Suite, { config, bug, property }: SystemDesign): DeclaredAnomaly {
  if (bug !== undefined) return { ...bugAnomalies(suite).find((each) => each.bug === bug)!, config }
  return anomaliesIn(suite, config).find((each) => property === undefined || each.property === property)!
}

/** The arguments of `check`. `target` names the suite. */
export const checkArguments = (target: string, { bug, config, property, needsProperty }: DeclaredAnomaly): string[] => [
  bug === undefined ? target : `${target}/${bug}`,
  ...(config === undefined ? [] : ['--config', config]),
  ...(needsProperty ? ['--property', property] : []),
]
