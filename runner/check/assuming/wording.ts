/** Puts statements into words, as advice to make them. */

import { type AssumptionAdvice, stringLiteral, valueLiteral } from '../../../kernel/base/assumption-advice/index.js'
import type { BudgetName } from '../../../kernel/base/events/index.js'
import { listText } from '../../../kernel/base/index.js'
import { nameOfConfig } from '../../../properties/internal.js'
import type { AllowedWaits } from '../../../properties/kinds/deadlock/index.js'
import type { WorldLimits } from '../../../properties/kinds/world-limits/index.js'
import { count } from '../../../traces/render/index.js'
import { type Statements, withLimits } from '../../loading/statements.js'
import type { Target } from '../../loading/targets.js'
import { countOfBudget } from '../wording/faults-text.js'
import { fieldSizeText } from '../worlds/exceeded-sizes.js'

type Settings = Readonly<Record<string, unknown>>

/** For a `finally` that fails only with more attempts than the model declares. It comes before the advice to limit them. */
export const GIVING_UP_ADVICE: AssumptionAdvice = {
  question: 'May the real system give up, as it does in this run?',
  edit: 'allow that outcome in the predicate.',
  unchecked: 'that it succeeds in the end',
}

/** `settings` are those of the failed world, if there is one. */
export function adviceToState(target: Target, statements: Statements, settings: Settings = {}): AssumptionAdvice[] {
  const { durableSends = [], maxDelay, related, allowsProgrammingErrors, waits = [], accepted } = statements
  // A rule that relates some numbers usually bounds the others too, as a quorum's does the number of replicas.
  const isInRule = ([field]: [string, unknown]): boolean => related !== undefined && typeof settings[field] === 'number'
  const { rule = [], limits = [] } = Object.groupBy(Object.entries(statements.limits ?? {}), (entry) =>
    isInRule(entry) ? 'rule' : 'limits',
  )
  return [
    ...durableSends.map(durableSendsAdvice),
    ...(maxDelay === undefined ? [] : [maxDelayAdvice(maxDelay)]),
    ...(related === undefined ? [] : [conflictAdvice([...related, ...rule.map(([field]) => field)], settings)]),
    ...(limits.length === 0 ? [] : [limitsAdvice(target, Object.fromEntries(limits) as WorldLimits)]),
    ...(allowsProgrammingErrors ? [PROGRAMMING_ERRORS_ADVICE] : []),
    ...waits.map(waitsAdvice),
    ...(accepted === undefined ? [] : [acceptanceAdvice(target, accepted)]),
  ]
}

const durableSendsAdvice = (role: string): AssumptionAdvice => ({
  question: `Does the real ${role} already store its messages with its writes?`,
  edit: 'give that role the option durableSends: true',
  unchecked: `crashes that lose a message of ${role}`,
})

const maxDelayAdvice = (maxDelay: number): AssumptionAdvice => ({
  question: `Does every real message arrive within ${count(maxDelay, 'tick')}, or never?`,
  edit: `add this option to the clock, or a lower bound that you know: maxDelay: ${maxDelay}`,
  unchecked: 'longer delays',
})

function conflictAdvice(names: readonly string[], settings: Settings): AssumptionAdvice {
  const fields = Object.keys(settings).filter((field) => names.includes(field))
  const values = listText(fields.map((field) => `${field} = ${valueLiteral(settings[field])}`))
  const rule = fields.length === 1 ? `for ${fields[0]}` : `that relates ${listText(fields)}`
  return {
    question: `Does the real system rule out ${values}${fields.length === 1 ? '' : ' together'}?`,
    edit: `write the rule ${rule} in the protocol's \`conflict\`.`,
    unchecked: 'the configurations that it rejects',
  }
}

/** The option as it must read afterwards, since it replaces the one that the suite has. */
export const worldsOptionWith = ({ suite }: Target, limits: WorldLimits): string =>
  valueLiteral({ worlds: withLimits(suite.worlds || {}, limits) })

function limitsAdvice(target: Target, limits: WorldLimits): AssumptionAdvice {
  const sizes = Object.entries(limits).flatMap(([field, limit]) =>
    typeof limit === 'number'
      ? fieldSizeText(target.protocol, field, limit)
      : Object.entries(limit!).map(([budget, most]) => countOfBudget(budget as BudgetName, most!)),
  )
  return {
    question: `Does the real system have at most ${listText(sizes)}${limits.bounds ? ' in a whole run' : ''}?`,
    edit: `add this option to the suite: ${worldsOptionWith(target, limits)}`,
    unchecked: 'all runs with more',
  }
}

function waitsAdvice({ process, labels, defaultWait }: AllowedWaits): AssumptionAdvice {
  const listed = [...(defaultWait === undefined ? [] : [defaultWait]), ...labels]
  const option = valueLiteral(Object.fromEntries(listed.map((label) => [label, true])))
  return {
    question: `May the real ${process} wait at ${listText(labels, 'or')} forever?`,
    edit: `${defaultWait === undefined ? 'add to its option' : 'give its sequence the option'} mayWait: ${option}`,
    unchecked: 'deadlocks in which it waits there',
  }
}

/** Gives up the property in the target's configuration, and in no other. */
function acceptanceAdvice({ suite, protocol, config }: Target, name: string): AssumptionAdvice {
  const named = nameOfConfig(protocol, config)
  const before = suite.acceptedAnomalies?.[name]
  const conditions = Object.entries(config).flatMap(([field, value]) =>
    typeof value === 'object' ? [] : `config.${field} === ${valueLiteral(value)}`,
  )
  const where =
    named === undefined
      ? `(config) => ${[...(conditions.length === 0 ? ['yourCondition(config)'] : conditions), "'your reason'"].join(' && ')}`
      : valueLiteral({ ...(typeof before === 'object' && before), [named]: 'your reason' })
  return {
    question: `Does the real system give up this guarantee in ${named ?? 'such a configuration'}?`,
    edit: `add this option to the suite: acceptedAnomalies: { ${stringLiteral(name)}: ${where} }`,
    unchecked: 'it there',
  }
}

const PROGRAMMING_ERRORS_ADVICE: AssumptionAdvice = {
  question: 'Does the real program throw such an error on purpose?',
  edit: 'give the simulation the option checks: { programmingErrors: false }',
  unchecked: 'its methods for errors of this kind',
}
