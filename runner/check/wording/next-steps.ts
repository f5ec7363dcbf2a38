/**
 * Chooses the commands that a report suggests after a pass that is not a proof: an exhaustive search, a proof of a
 * smaller scope, or a check with more effort. A suggestion should be able to finish. So a search of all states is not
 * suggested if the check's own search hit its limit while its levels were still growing fast (`isGrowing`), or while a part
 * of its state was growing without a bound.
 */
import { BUDGETS } from '../../../kernel/base/events/index.js'
import { modelKind } from '../../../kernel/index.js'
import { withCommas } from '../../../traces/render/index.js'
import { shellCommand } from '../../platform/shell-command.js'
import { RUNS_DEFAULT } from '../options.js'
import type { CheckContext } from '../report-context.js'
import type { TargetOutcome } from '../target-outcome.js'
import { commandForFiles } from './commands.js'
import { runGrowthText } from './costly-steps.js'
import { furtherLivenessSearch, isTooWideToExhaust } from './liveness-text.js'
import { provedScopesOf, scopeCommand } from './scopes.js'
import { allStatesCommand, unprovedPasses } from './searched-text.js'
import { commandForTarget, commandInSetting } from './target-commands.js'

export interface NextStep {
  /** A few words that say what the command adds. */
  readonly purpose: string
  readonly command: string
}

/**
 * Suggests how to prove the safety properties that only passed. If all states are too many, it falls back on the next
 * larger scope than those that were proved, and then on a scope that the suite declares for a proof.
 */
export function proofStep(outcome: TargetOutcome, context: CheckContext): NextStep | undefined {
  const { target, searched, scopes, properties } = outcome
  if (target.caughtBy !== null || unprovedPasses(outcome).length === 0) return undefined
  // If the check made no search of real code, the code is too slow for one or cannot be searched, so none is suggested.
  if (searched === undefined && target.protocol.definition.runtime !== undefined) return undefined
  const isUnbounded = unboundedGrowthOf(outcome) !== undefined || runGrowthText(outcome) !== undefined
  if (!searched?.requested.isGrowing && !isUnbounded && !isTooWideToExhaust(outcome)) {
    const all = properties.some(({ verdict }) => verdict === 'invalid') ? ' --all' : ''
    return { purpose: 'all states', command: allStatesCommand(outcome, context) + all }
  }
  if (scopes?.next !== undefined)
    return { purpose: 'a larger proof', command: scopeCommand(scopes.next, outcome, context.faults) }
  const bounded = isUnbounded ? provedBoundOf(outcome) : undefined
  if (bounded !== undefined)
    return { purpose: 'a proof with a bound', command: scopeCommand(bounded, outcome, context.faults) }
  const declared = target.suite.exhaustive.find(
    ({ name, config }) => name.startsWith('proof-') && config === target.config,
  )
  if (declared !== undefined)
    return { purpose: 'a proof', command: commandForTarget('exhaust', target, { config: declared.name }) }
  return undefined
}

/** More runs and larger searches, for a configuration that no command is likely to prove. */
export function effortStep(outcome: TargetOutcome, context: CheckContext): NextStep | undefined {
  const { faults, runs, property = [] } = context
  const { target, hasEndedQuickly } = outcome
  const isUnproved = unprovedPasses(outcome).length > 0 || Boolean(outcome.unfinishedLiveness?.length)
  if (target.caughtBy !== null || !isUnproved || runs > RUNS_DEFAULT) return undefined
  const command = commandInSetting('check', target, faults)
  // The other properties may have known violations, which would look like a failure of the selected ones.
  const selected = [property].flat().flatMap((name) => ['--property', name])
  const selection = selected.length === 0 ? '' : ` ${shellCommand(selected)}`
  const basis = context.isByExpectation ? ' --expected' : ''
  if (hasEndedQuickly)
    return { purpose: 'a full check', command: (commandForFiles(target, context) ?? command) + selection + basis }
  if (runs !== RUNS_DEFAULT) return undefined
  return { purpose: 'ten times the effort', command: `${command}${selection} --thorough` }
}

/** Liveness is searched explicitly and without reductions, so the command is given only where the states are known to be few enough. */
const LIVENESS_STATES_MAX = 10_000_000

export function livenessStep(outcome: TargetOutcome, context: CheckContext): NextStep | undefined {
  const search = outcome.searched?.requested
  const command = furtherLivenessSearch(outcome, context)
  const mayFinish = search !== undefined && !search.isGrowing && search.states < LIVENESS_STATES_MAX
  return command !== undefined && mayFinish ? { purpose: 'liveness', command } : undefined
}

const hasEndlessTimeouts = ({ target, budgets }: TargetOutcome): boolean =>
  modelKind(target.protocol).hasFaults && budgets?.timeout === Infinity

/** Without endless timeouts or large states, a deep search more likely has a long way to go than no end. */
function unboundedGrowthOf(outcome: TargetOutcome) {
  const search = outcome.searched?.requested
  return hasEndlessTimeouts(outcome) || search?.isCostly ? search?.unbounded : undefined
}

/** A proved scope that differs from the configuration only in its bound on timeouts. */
const provedBoundOf = (outcome: TargetOutcome) =>
  provedScopesOf(outcome).find(({ budgets }) =>
    BUDGETS.every((name) => name === 'timeout' || budgets[name] === outcome.budgets![name]),
  )

/** Suggests what would let the search finish. */
export const searchHints = (outcome: TargetOutcome): string[] =>
  [boundHint(outcome), obsoleteHint(outcome)].filter((hint) => hint !== undefined)

function searchGrowthText(outcome: TargetOutcome): string | undefined {
  const growth = unboundedGrowthOf(outcome)
  if (growth === undefined || unprovedPasses(outcome).length === 0) return undefined
  const part = growth.part.replace(/^variable /, 'values of ')
  return `The search ended at ${withCommas(growth.to)} ${part}, and found ever more.`
}

/** Names what grows. A bound is advised if the check has made a proof with it, or if the growth has made the runs slow. */
function boundHint(outcome: TargetOutcome): string | undefined {
  const finding = searchGrowthText(outcome) ?? runGrowthText(outcome)
  if (finding === undefined) return undefined
  const bound = hasEndlessTimeouts(outcome) ? provedBoundOf(outcome)?.budgets.timeout : undefined
  if (bound !== undefined)
    return `${finding} For a proof, bound the timeouts: declare \`bounds: { timeout: ${bound} }\` in the protocol.`
  if (runGrowthText(outcome) === undefined) return finding
  if (!modelKind(outcome.target.protocol).hasFaults)
    return `${finding} Bound them with a \`constraint\` in the machine.`
  return hasEndlessTimeouts(outcome)
    ? `${finding} Bound the timeouts with \`bounds\` in the protocol.`
    : `${finding} Bound what the nodes store and send.`
}

/**
 * Suggests declaring messages `obsolete` if many of their deliveries had no effect, since a search can then skip them.
 */
function obsoleteHint({ scopes }: TargetOutcome): string | undefined {
  if (scopes?.idle === undefined) return undefined
  const { role, type, idle, deliveries } = scopes.idle
  const percent = Math.round((100 * idle) / deliveries)
  return `${percent}% of the deliveries of ${type} to ${role} in a sample of runs changed nothing. Declare those \`obsolete\` in that role, and a proof needs fewer states.`
}
