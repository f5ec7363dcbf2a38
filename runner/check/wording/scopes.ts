/**
 * Reports the smaller scopes that a check proved, in words, as JSON and as commands. A *scope* is the configuration
 * with lower fault budgets or bounds, which a check tries when the declared ones give too many states. Such a proof
 * says nothing about the whole configuration, so the text must say exactly which faults and properties it covers.
 */

import type { ProvedScope, ScopeSearch } from '../../../explore/bounded/index.js'
import {
  BUDGETS,
  type BudgetName,
  comesWithCrash,
  eventOfBudget,
  isBound,
  recoveriesNeeded,
} from '../../../kernel/base/events/index.js'
import { listText } from '../../../kernel/base/index.js'
import { isReachability, isSafety } from '../../../kernel/base/property-kinds/index.js'
import type { Budgets } from '../../../kernel/index.js'
import { propertiesFor } from '../../../properties/kinds/index.js'
import { count } from '../../../traces/render/index.js'
import { ALL_SAFETY, selectsAllSafety } from '../../loading/property-selection.js'
import { shellCommand } from '../../platform/shell-command.js'
import type { ProvedScopeOutput } from '../result.js'
import type { TargetOutcome } from '../target-outcome.js'
import { errorBudgetOf } from './error-budget.js'
import { countOfBudget, faultKindsText } from './faults-text.js'
import { commandForTarget } from './target-commands.js'

const SHOWN_MAX = 3

/**
 * Returns the proved scopes, each with only those properties that still pass. Later work may have found a violation or
 * a doubt, and a proof in a smaller scope would then mislead.
 */
export function provedScopesOf({ scopes, properties }: TargetOutcome): ProvedScope[] {
  const hasPassed = (name: string): boolean => properties.some((each) => each.name === name && each.verdict === 'valid')
  return (scopes?.proved ?? [])
    .map((scope) => ({ ...scope, properties: scope.properties.filter(hasPassed) }))
    .filter((scope) => scope.properties.length > 0)
}

/**
 * Returns the limits of a scope in the form of `--faults` and `--bounds`. It lists each budget that is positive in
 * `declared`, even if the scope has 0, because a budget that the flags omit would keep its declared value.
 */
export function scopeLimits(budgets: Budgets, declared: Budgets): Pick<ProvedScopeOutput, 'faults' | 'bounds'> {
  const limits = BUDGETS.filter((name) => declared[name] > 0).map(
    (name) => [name, budgets[name] === Infinity ? null : budgets[name]] as const,
  )
  return {
    faults: Object.fromEntries(limits.filter(([name]) => !isBound(name))),
    bounds: Object.fromEntries(limits.filter(([name]) => isBound(name))),
  }
}

/**
 * Returns the `exhaust` command that searches a scope. It names the budgets in which the scope differs from the check.
 * It also names those of `overrides`, which the check got from flags, since `exhaust` would otherwise use the model's
 * own.
 */
export function scopeCommand(scope: ScopeSearch | ProvedScope, outcome: TargetOutcome, overrides: object = {}): string {
  const { budgets, isSymbolic } = scope
  const { target, properties } = outcome
  // In such a scope, the timers that a variant adds count against the bound on timeouts, instead of firing freely.
  const sharesBound = budgets.freeTimers !== outcome.budgets!.freeTimers
  const differs = (name: BudgetName): boolean =>
    (budgets[name] !== outcome.budgets![name] && !comesWithCrash(name, outcome.budgets![name])) ||
    name in overrides ||
    (name === 'timeout' && sharesBound)
  const named = Object.fromEntries(BUDGETS.map((name) => [name, Number(differs(name))])) as Budgets
  const flags = Object.entries(scopeLimits(budgets, named)).flatMap(([flag, limits]) =>
    Object.keys(limits).length === 0 ? [] : [`--${flag}`, JSON.stringify(limits)],
  )
  flags.push(...selectionFor(scope, target).flatMap((name) => ['--property', name]))
  if (isSymbolic) flags.push('--search', 'symbolic')
  if (properties.some(({ verdict }) => verdict === 'invalid')) flags.push('--all')
  return `${commandForTarget('exhaust', target, { config: target.config })} ${shellCommand(flags)}`.trimEnd()
}

/**
 * A smaller scope may be too small to reach a `sometimes`, the goal of a liveness property, or any state that tests a safety
 * property. So the command of a proof selects exactly what was proved. A larger scope may prove more, and gets all of safety.
 */
function selectionFor(scope: ScopeSearch | ProvedScope, { suite, config }: TargetOutcome['target']): readonly string[] {
  const names = scope.properties
  if (names.length === 1 && suite.properties.length > 1) return names
  const isProved = 'states' in scope
  if (isProved && propertiesFor(suite, config).some((each) => isSafety(each) && !names.includes(each.name)))
    return names
  if (suite.properties.every(isSafety)) return []
  return selectsAllSafety(suite, ALL_SAFETY) ? [ALL_SAFETY] : names
}

/** Example: `with 1 crash and no timeout`. A restart goes without saying, unless there are fewer than crashes. */
function scopeText(budgets: Budgets, declared: Budgets, hasErrors: boolean): string {
  const isImplied = (name: BudgetName): boolean => {
    const event = eventOfBudget(name)
    if (comesWithCrash(name, budgets[name])) return true
    return event.isImplied || (event.isRecovery && budgets[name] >= recoveriesNeeded(budgets, name))
  }
  const events = BUDGETS.filter((name) => budgets[name] > 0 && !isImplied(name))
  const lacksFaults = events.every(isBound) && BUDGETS.some((name) => !isBound(name) && declared[name] > 0)
  const sharesBound = budgets.freeTimers !== declared.freeTimers
  const parts = [
    ...(lacksFaults ? [hasErrors ? 'no fault other than errors' : 'no fault'] : []),
    ...events.map((name) =>
      budgets[name] === Infinity ? `any number of ${faultKindsText([name])}` : countOfBudget(name, budgets[name]),
    ),
    ...((declared.timeout > 0 || sharesBound) && budgets.timeout === 0 ? ['no timeout'] : []),
  ]
  return `with ${listText(parts) || 'no abandoned operation'}${sharesBound ? ', counting the added timers' : ''}`
}

/** What a scope leaves out, besides faults and timeouts. `total` counts the properties that could be proved. */
function qualifierOf({ properties, unreached, budgets }: ProvedScope, total: number, outcome: TargetOutcome): string {
  const { changeEffect, differingScopes } = outcome
  const isThisScope = (other: Budgets): boolean => BUDGETS.every((name) => other[name] === budgets[name])
  const isAsBase = changeEffect?.difference === 'steps' && differingScopes?.some(isThisScope) === false
  const some =
    properties.length === 1 ? `only '${properties[0]}'` : `${properties.length} of ${count(total, 'property')}`
  const missed = unreached.length === 1 ? `'${unreached[0]}'` : count(unreached.length, 'sometimes property')
  const parts = [
    ...(properties.length < total ? [some] : []),
    ...(unreached.length > 0 ? [`never reaching ${missed}`] : []),
    ...(isAsBase ? ['where no step differs from the base'] : []),
  ]
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`
}

/** Example: `only with 1 crash and no timeout, or with 1 lost message and 1 timeout`. */
export function provedScopesText(outcome: TargetOutcome, isVerbose: boolean): string | undefined {
  const scopes = provedScopesOf(outcome)
  if (scopes.length === 0) return undefined
  const total = outcome.properties.filter((each) => !isReachability(each)).length
  const shown = isVerbose ? scopes : scopes.slice(0, SHOWN_MAX)
  const hasErrors = errorBudgetOf(outcome.target) > 0
  const texts = shown.map(
    (scope) => scopeText(scope.budgets, outcome.budgets!, hasErrors) + qualifierOf(scope, total, outcome),
  )
  const more = shown.length === scopes.length ? [] : [`in ${count(scopes.length - shown.length, 'more scope')}`]
  return `only ${[...texts, ...more].join(', or ')}`
}
