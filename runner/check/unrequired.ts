/**
 * Lets an inherited property be vacuous in one configuration. A change may remove, in some scenario, the very situation that
 * the property describes: a coordinator that prepares one participant at a time leaves nobody prepared if the first refuses.
 *
 * A property that is blind to the changed model, because it reads a field that the change no longer uses, is vacuous too. But
 * it is so everywhere. So the property is forgiven only if another configuration of the same check has tested it.
 */
import { isInheritedProperty, isPass, type Unexercised } from '../../explore/verdicts/unexercised/index.js'
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { isListedByBase } from '../../properties/kinds/origin/index.js'
import { propertyTitle } from '../../traces/index.js'
import { configName } from '../loading/targets.js'
import type { CheckedProperty } from './result.js'
import { concludeTarget, type TargetAssessment, type TargetOutcome } from './target-outcome.js'

/** Whether a complete search has shown that no state of this configuration requires an inherited property. */
export function isUnrequired(assessment: TargetAssessment, property: CheckedProperty): boolean {
  const { target, ledger, properties, searched: search } = assessment
  if (property.cause !== 'vacuous' || target.caughtBy !== null || target.isWorld) return false
  const { searched, unexercised, undecided } = ledger.about(property.name)
  const isVacuous = searched?.end === 'complete' && searched.gap?.cause === 'vacuous' && !(unexercised ?? undecided)
  // These may well require it: a run that never ends, one that a bound has cut while it waited, and a later time.
  const isUnjudged = isQuiescenceProperty(property) || searched?.cut?.isWaiting || search?.requested.deadlines?.length
  // Where nothing happens at all, every property is vacuous.
  return isVacuous && !isUnjudged && properties.some(isPass) && isFromBase(target.suite, property.name)
}

const isFromBase = (suite: Suite, name: string): boolean =>
  isInheritedProperty(suite, name) || suite.properties.some((each) => each.name === name && isListedByBase(suite, each))

const hasTested = ({ properties }: TargetOutcome, name: string): boolean =>
  properties.some((each) => each.name === name && each.verdict !== 'unknown')

/** Replaces the verdict of each such property by a warning that names the configuration which has tested it. */
export function withoutUnrequired(outcomes: readonly TargetOutcome[]): TargetOutcome[] {
  return outcomes.map((outcome) => {
    const unrequired = outcome.properties.filter((each) => isUnrequired(outcome, each))
    if (unrequired.length === 0) return outcome
    const configs = outcomes.filter(
      ({ target }) => target.suite === outcome.target.suite && target.caughtBy === null && !target.isWorld,
    )
    const remarks = unrequired.flatMap((property): Unexercised[] => {
      const tester = configs.find((each) => hasTested(each, property.name))
      if (tester === undefined) return []
      const message = `no state here requires the original's property '${propertyTitle(property)}', which ${configName(tester.target)} has tested`
      return [{ kind: 'property', names: [property.name], status: 'impossible', severity: 'warning', message }]
    })
    const checked = outcome.checked.filter(({ name }) => !remarks.some(({ names }) => names.includes(name)))
    const unexercised = [...(outcome.unexercised ?? []), ...remarks]
    const concluded =
      remarks.length === 0 ? outcome : concludeTarget({ ...outcome, checked, unexercised }, outcome.ledger)
    const properties = concluded.properties.map((each) =>
      isUnrequired(concluded, each) && appliesElsewhere(configs, each.name)
        ? { ...each, reason: `${each.reason}; a check of all configurations accepts that, if another one tests it` }
        : each,
    )
    return { ...concluded, properties }
  })
}

/** Whether the property applies to a named configuration that the check has left out. */
function appliesElsewhere(checked: readonly TargetOutcome[], name: string): boolean {
  const { suite } = checked[0]!.target
  return Object.keys(suite.protocol.definition.configs)
    .filter((config) => !checked.some(({ target }) => target.config === config))
    .some((config) => propertiesFor(suite, config).some((each) => each.name === name))
}
