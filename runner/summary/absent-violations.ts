/** Names the violations that a variant or an edited copy may have, as its base does, and that a check did not find. */
import { isUntestedGuarantee } from '../../explore/verdicts/unexercised/index.js'
import { listText } from '../../kernel/base/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { propertyTitle } from '../../traces/index.js'
import { changedBaseOf } from '../loading/changed-base.js'
import { progressGapOf } from './progress-gap.js'
import type { TargetResult } from './target-result.js'

/** Of one changed model. */
export interface AbsentViolations {
  readonly target: string
  readonly base: string
  /** The titles of the properties that the base violates in some checked configuration, and that passed in all of them. */
  readonly titles: readonly string[]
}

const NAMED_MAX = 3

/**
 * Leaves out a model with an unexpected result, whose check may have ended early. It also leaves out one in which no step
 * differed from the base's: that has the base's violations, and the check has merely missed them.
 */
export function findAbsentViolations(results: readonly TargetResult[]): AbsentViolations[] {
  const configs = results.filter(({ target }) => target.caughtBy === null)
  return [...new Set(configs.map(({ target }) => target.suite))].flatMap((suite) => {
    const own = configs.filter(({ target }) => target.suite === suite)
    if (changedBaseOf(suite) === undefined || own.some((each) => each.asExpected === false || each.isSkipped)) return []
    const changed = own.filter(({ changeEffect }) => changeEffect?.difference !== 'none')
    const verdicts = own.flatMap(({ properties }) => properties)
    const absent = changed
      // Where nothing judges progress, the violation may be gone because nothing happens.
      .filter(({ target }) => progressGapOf(target) === undefined)
      .filter((each) => !hasVacuousGuarantee(each))
      .flatMap(({ properties }) => properties)
      .filter((each) => each.inherited?.status === 'not-violated' && !isReachability(each))
      .filter(({ name }) => verdicts.every((each) => each.name !== name || each.verdict === 'valid'))
    if (absent.length === 0) return []
    const titles = [...new Set(absent.map(propertyTitle))]
    return { target: own[0]!.target.name, base: absent[0]!.inherited!.from, titles }
  })
}

/** Such a configuration may lack a violation only because the change never gets into the situation. It is no sign of a repair. */
const hasVacuousGuarantee = ({ target, properties, unexercised = [] }: TargetResult): boolean =>
  properties.some(isUntestedGuarantee) ||
  target.suite.properties.some(
    ({ name, lemma }) =>
      !lemma &&
      unexercised.some(
        ({ kind, names, status }) => kind === 'property' && status === 'impossible' && names.includes(name),
      ),
  )

/** It claims no repair, since the violation may be rare, or occur in a configuration that was not checked. */
export function absentViolationsText({ target, base, titles }: AbsentViolations): string {
  const quoted = titles.map((title) => `'${title}'`)
  const rest = quoted.length - NAMED_MAX
  const names = listText(rest <= 1 ? quoted : [...quoted.slice(0, NAMED_MAX), `${rest} more`])
  const which = titles.length === 1 ? 'it' : 'one'
  return `No violation of ${names} was found in ${target}, although ${base} is expected to have one. If your design repairs ${which}, list it in the suite's option \`repaired\`, so that a violation fails in every configuration.`
}
