/** Ranks the commands that a report of `check` may suggest. */

import { schedulerDefault } from '../../explore/index.js'
import { isHistoryProperty } from '../../kernel/base/property-kinds/index.js'
import { type CheckContext, type CheckedProperty, checkEvidence, type TargetOutcome } from '../../runner/check/index.js'
import {
  clockSteps,
  commandForTarget,
  effortStep,
  livenessStep,
  type NextStep,
  proofStep,
  provedScopesOf,
  scopeCommand,
  type Unchecked,
  unprovedPasses,
} from '../../runner/check/wording/index.js'
import { applicableFaults, type Target } from '../../runner/loading/index.js'
import { SEED_DEFAULT } from '../../runner/options/index.js'
import { faultlineCommand, isVerbose } from '../../runner/platform/index.js'
import { count } from '../../traces/render/index.js'
import { expectedViolations } from './anomalies.js'

export const stepsThatCheck = (unchecked: readonly Unchecked[]): NextStep[] =>
  unchecked.flatMap(({ purpose, command }) => (purpose && command ? { purpose, command } : []))

/**
 * The first configuration of most shipped models is the safe one, so its pass says little about the design that a user has. The
 * pointer to what can go wrong comes second, where every report shows it, and replaces the step to the next configuration.
 */
export function withAnomaliesStep(
  target: Target,
  settings: readonly Unchecked[],
  steps: readonly NextStep[],
): readonly NextStep[] {
  const { suite, reference, caughtBy, config, exhaustive } = target
  if (reference.file !== null || caughtBy !== null) return steps
  const others = Object.keys(suite.protocol.definition.configs).filter(
    (name) => name !== (exhaustive?.config ?? config) && expectedViolations(suite, name).length > 0,
  )
  if (others.length === 0 && suite.variants.length === 0) return steps
  const where = others.length > 0 ? count(others.length, 'other configuration') : 'an implementation'
  const pointer = { purpose: `what can go wrong in ${where}`, command: faultlineCommand('list', reference.suite) }
  const replaced = settings.find(({ isNextConfig }) => isNextConfig)?.command
  const kept = steps.filter(({ command }) => command !== replaced)
  return [...kept.slice(0, 1), pointer, ...kept.slice(1)]
}

/** A checkpoint fits only the search that wrote it, so the command repeats every argument, except for a limit that was reached. */
export function resumeStep(argv: readonly string[], needsMemory: boolean, end: string | undefined): NextStep {
  const limit = end === 'states' || end === 'depth' ? `--${end}` : undefined
  const isLimit = (word: string, i: number): boolean =>
    limit !== undefined && (word.split('=')[0] === limit || argv[i - 1] === limit)
  return {
    purpose: needsMemory ? 'raise --memory-limit, and continue' : 'continue',
    command: faultlineCommand(...argv.filter((word, i) => word !== '--resume' && !isLimit(word, i)), '--resume'),
  }
}

/** Of several configurations, the first stands for all. `undrawn` are the targets whose expected violations the report only counts. */
export function nextSteps(
  configs: readonly TargetOutcome[],
  settings: readonly Unchecked[],
  context: CheckContext,
  undrawn: readonly TargetOutcome[],
): NextStep[] {
  // If the change took effect somewhere, more work is best spent there.
  const isIdle = (outcome: TargetOutcome): boolean =>
    outcome.changeEffect?.difference === 'none' &&
    configs.some(
      ({ target, changeEffect }) => target.suite === outcome.target.suite && changeEffect?.difference === 'steps',
    )
  const first = (stepOf: typeof proofStep): NextStep[] =>
    configs
      .filter((each) => stepOf === effortStep || !isIdle(each))
      .flatMap((each) => stepOf(each, context) ?? [])
      .slice(0, 1)
  const wider = stepsThatCheck(settings)
  const repetitions = (isVerbose() ? configs : []).flatMap((outcome) =>
    provedScopesOf(outcome).map((scope) => ({
      purpose: 'repeat a proof',
      command: scopeCommand(scope, outcome, context.faults),
    })),
  )
  const effort = first(effortStep)
  // A quick check has left out work that was asked for, which matters more than any wider scope.
  const isQuick = configs.some(({ hasEndedQuickly }) => hasEndedQuickly)
  return [
    ...violationStep(undrawn, context),
    ...(isQuick ? effort : []),
    ...wider.slice(0, 1),
    ...clockSteps(configs.map(checkEvidence)),
    ...first(proofStep),
    ...first(livenessStep),
    ...(configs.length > 1 ? first(wholeBudgetStep) : []),
    ...wider.slice(1),
    ...(isQuick ? [] : effort),
    ...repetitions,
  ]
}

/** The configurations of a file share the default runs, so one that is not proved may deserve a check of its own. */
function wholeBudgetStep(outcome: TargetOutcome, { groups, quick, faults }: CheckContext): NextStep | undefined {
  const { target, runs } = outcome
  const whole = groups?.find(({ targets }) => targets.includes(target))?.shareOf?.(target, [target]).runs ?? 0
  if (quick !== undefined || runs >= whole || unprovedPasses(outcome).length === 0) return undefined
  const command = commandForTarget('check', target, { config: target.config, faults: applicableFaults(target, faults) })
  return { purpose: `${count(whole, 'run')} for one`, command }
}

export const isUndeclared = ({ target }: TargetOutcome, { verdict, expected, inherited }: CheckedProperty): boolean =>
  target.caughtBy === null && verdict === 'invalid' && expected === null && inherited === undefined

/** Draws one of the violations that do not count: one without an expectation, or else an expected one. */
function violationStep(outcomes: readonly TargetOutcome[], { scheduler, seed, faults }: CheckContext): NextStep[] {
  const undeclared = outcomes.find((each) => each.properties.some((property) => isUndeclared(each, property)))?.target
  const known = outcomes.flatMap(({ target, properties }) =>
    properties
      .filter(({ verdict, expected }) => verdict === 'invalid' && expected === 'refuted')
      .map(({ kind }) => ({ kind, target })),
  )
  // Prefer a history violation of an unmodified protocol, which interests most users.
  const preferred =
    known.find(({ kind, target }) => target.caughtBy === null && isHistoryProperty({ kind })) ?? known[0]
  const shown = undeclared ?? preferred?.target
  if (shown === undefined || outcomes.some(({ asExpected }) => asExpected === false)) return []
  const violation = undeclared === undefined ? 'an expected violation' : 'a violation with no expectation'
  const [what, setting] = shown.caughtBy === null ? [violation, { config: shown.config }] : ['a planted bug', {}]
  const how =
    (seed === SEED_DEFAULT ? '' : ` --seed ${seed}`) +
    (scheduler === schedulerDefault.name ? '' : ` --scheduler ${scheduler}`)
  const command = commandForTarget('check', shown, { ...setting, faults: applicableFaults(shown, faults) })
  return [{ purpose: `see ${what}`, command: command + how }]
}
