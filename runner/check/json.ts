/**
 * Converts the outcomes of `check` into what `--json` prints and the library returns. `result.ts` documents the fields,
 * whose names are a public interface.
 */

import { toModel } from '../../explore/exhaustive/model/index.js'
import { textOrJson } from '../../kernel/base/index.js'
import { budgetsJson } from '../../kernel/system/index.js'
import { strongestHolding } from '../../properties/oracles/lattices/index.js'
import { configName, expectedViolationReason } from '../loading/targets.js'
import { currentEnvironment } from '../platform/environment.js'
import { relativeTo } from '../platform/file-names.js'
import { constantText, contractFirst, isHarmlessBug, type RunSummary } from '../summary/index.js'
import { progressGapJson } from '../summary/progress-gap.js'
import { blameJson } from './blame/wording.js'
import { adviceJson } from './counterexamples/advice.js'
import { breaksContract, endsSuite } from './goal.js'
import { isCutByViolation, isLevelCutShort, isTargetProved } from './proof.js'
import { type CheckContext, plannedRuns } from './report-context.js'
import type {
  CheckOutput,
  CounterexampleOutput,
  FailedWorldOutput,
  RaisedBoundsOutput,
  TargetOutput,
  WorldsOutput,
} from './result.js'
import { checkAssumptions, checkEvidence } from './summary.js'
import type { RaisedBoundsOutcome, WorldsOutcome } from './target-outcome.js'
import { savedFailureFile, type TargetOutcome } from './target-outcome.js'
import { guidedCommand } from './wording/commands.js'
import { furtherLivenessSearch } from './wording/liveness-text.js'
import { provedScopesOf, scopeCommand, scopeLimits } from './wording/scopes.js'
import { furtherSearch } from './wording/searched-text.js'
import { unexercisedJson } from './wording/unexercised.js'
import { warningsJson } from './wording/warnings.js'
import { worldCommand, worldNeeds } from './wording/worlds-text.js'

export function checkJson(outcomes: readonly TargetOutcome[], context: CheckContext, summary: RunSummary): CheckOutput {
  const notTried = outcomes.flatMap((outcome) => {
    const command = furtherLivenessSearch(outcome, context)
    const { target } = outcome
    return command === undefined ? [] : [{ target: target.name, config: configName(target), ...commandJson(command) }]
  })
  return {
    ...summaryJson(summary),
    ...(summary.onlyLemmas && { onlyLemmas: summary.onlyLemmas }),
    targets: outcomes.map((outcome) => targetJson(outcome, context)),
    ...(context.checkFiles && { checkFiles: context.checkFiles }),
    ...warningsJson(outcomes),
    ...(notTried.length === 0 ? {} : { notTried }),
  }
}

export const summaryJson = ({
  verdict,
  asExpected,
  basis,
  isQuick,
}: RunSummary): Pick<CheckOutput, 'verdict' | 'asExpected' | 'exitCodeBy' | 'quick'> => ({
  verdict,
  asExpected,
  exitCodeBy: basis,
  ...(isQuick && { quick: true }),
})

/** The command line cannot be relied on to find a suite that was passed as an object. */
const commandJson = (command: string | undefined): { readonly command?: string } =>
  command === undefined || currentEnvironment().inMemory !== undefined ? {} : { command }

const STRONGEST_LEVEL_FIELDS = { isolation: 'strongestIsolation', consistency: 'strongestConsistency' } as const

function targetJson(outcome: TargetOutcome, context: CheckContext): TargetOutput {
  const { target, properties, world, worlds } = outcome
  const { scheduler } = context
  const [seed, depth] = [world?.seed ?? context.seed, world?.depth ?? outcome.depth ?? context.depth]
  const counterexampleOf = (name: string) => counterexampleJson(outcome, name, context)
  const ranked = breaksContract(properties) ? properties.toSorted(contractFirst) : properties
  // For a planted bug, prefer the property that must catch it.
  const names = [...(target.caughtBy === null ? [] : [target.caughtBy]), ...ranked.map(({ name }) => name)]
  const strongest = isLevelCutShort(outcome) ? undefined : strongestHolding(properties)
  const { limits: proofLimits } = checkEvidence(outcome)
  const first = names.map(counterexampleOf).find((found) => found !== undefined)
  const modelFile = context.checkFiles && relativeTo('.', target.reference.file)
  return {
    target: target.name,
    ...(modelFile && { file: modelFile }),
    config: typeof target.config === 'string' || target.isWorld ? textOrJson(target.config) : configName(target),
    verdict: outcome.verdict,
    asExpected: outcome.asExpected,
    ...(isHarmlessBug(outcome) && { noLongerCaught: true }),
    proved: isTargetProved(outcome),
    provedScopes: provedScopesOf(outcome).map((scope) => ({
      ...scopeLimits(scope.budgets, outcome.budgets!),
      states: scope.states,
      properties: scope.properties,
      unreached: scope.unreached,
      ...commandJson(scopeCommand(scope, outcome, context.faults)),
    })),
    assumptions: checkAssumptions(outcome),
    ...(proofLimits && { proofLimits }),
    ...progressGapJson(target),
    ...(outcome.skipsDeadlines && { deadlinesSkipped: true }),
    ...(outcome.isCutShort && { stoppedEarly: true }),
    ...(isCutByViolation(outcome) && { endedByViolation: true }),
    // `steps` is a soft limit: no batch starts after it is reached.
    bounds: {
      // A target may have made more runs than were planned, because its share grows when other configurations are
      // proved.
      runs: Math.max(
        outcome.hasEndedQuickly ||
          outcome.isCutByOtherConfig ||
          (context.goal && endsSuite(context.goal, target, outcome.properties)) ||
          outcome.depth !== undefined ||
          world !== undefined
          ? 0
          : plannedRuns(target, context),
        outcome.runs,
      ),
      ...(outcome.stepsMax === undefined ? {} : { steps: outcome.stepsMax }),
      depth,
      ...budgetsJson(outcome.budgets),
    },
    runs: outcome.runs,
    ...(outcome.lateRuns === 0 ? {} : { lateRuns: outcome.lateRuns }),
    steps: outcome.steps,
    seed,
    scheduler,
    seconds: rounded(outcome.seconds),
    memoHitRate: rounded(outcome.memoHitRate),
    properties: properties.map((property) => {
      const found = counterexampleOf(property.name)
      const because = expectedViolationReason(target, property)
      const { guided } = property
      return {
        ...property,
        ...(guided && {
          guided: { ...guided, ...commandJson(guidedCommand(target, property.name, guided, context)) },
        }),
        ...(because === undefined ? {} : { because }),
        ...(found === undefined ? {} : { counterexample: found }),
        ...adviceJson(outcome, property.name),
        ...blameJson(outcome, property.name),
      }
    }),
    ...unexercisedJson(outcome),
    ...(outcome.change && { change: outcome.change }),
    ...(outcome.changeEffect && { changeEffect: outcome.changeEffect }),
    ...(outcome.tolerance && { tolerance: outcome.tolerance }),
    ...searchJson(outcome, context),
    ...(outcome.guided && { guided: outcome.guided }),
    ...(strongest === undefined ? {} : { [STRONGEST_LEVEL_FIELDS[strongest.lattice]]: strongest.levels }),
    ...(first === undefined ? {} : { counterexample: first }),
    ...(outcome.raisedBounds && { raisedBounds: raisedBoundsJson(outcome.raisedBounds, context) }),
    ...(worlds && { worlds: worldsJson(worlds, context) }),
    ...(outcome.unreachedConstants && { unreachedConstants: outcome.unreachedConstants.map(constantText) }),
    ...(world && { world: failedWorldJson(outcome) }),
    ...(outcome.error && { error: outcome.error.message }),
    ...(target.notSampled?.length ? { notSampled: target.notSampled.map(({ name, kind }) => ({ name, kind })) } : {}),
    ...(outcome.coverage === undefined ? {} : { coverage: outcome.coverage }),
    ...(outcome.coverage && toModel(target.protocol).neverRanJson(outcome.coverage.handlersNever)),
    ...(outcome.saved === undefined ? {} : { saved: outcome.saved }),
  }
}

function counterexampleJson(
  outcome: TargetOutcome,
  name: string,
  { files }: CheckContext,
): CounterexampleOutput | undefined {
  const trace = outcome.counterexamples.get(name)
  if (!trace) return undefined
  const file = files.get(outcome)?.get(name)
  const saved = savedFailureFile(outcome.saved, name)
  const { minimality, origin, lasso, stream } = trace
  return {
    property: name,
    length: trace.steps.length,
    minimality,
    ...(stream === undefined ? { run: origin.run } : { run: null, stream }),
    ...(lasso && { lasso: { stem: lasso.start, cycle: trace.steps.length - lasso.start } }),
    ...(file === undefined ? {} : { trace: file }),
    ...(saved === undefined ? {} : { from: saved }),
  }
}

export const worldsJson = (
  { count, largest, unreached, undecided, interrupted, advice }: WorldsOutcome,
  context: CheckContext,
): WorldsOutput => ({
  count,
  largest,
  ...(unreached.length > 0 && { unreachedConstants: unreached.map(constantText) }),
  ...(Object.keys(undecided).length > 0 && { undecided }),
  ...(interrupted !== undefined && { interrupted }),
  ...(advice && { advice: targetJson(advice, context) }),
})

function failedWorldJson(outcome: TargetOutcome): FailedWorldOutput {
  const { raised } = outcome.target
  const { option, advice } = outcome.world!
  return {
    needs: worldNeeds(outcome),
    ...(raised && { raised }),
    ...(option !== undefined && { option }),
    ...(advice && { assumptionAdvice: advice }),
    ...(outcome.world!.isSharedByBase && { sharedByBase: true }),
    ...commandJson(worldCommand(outcome)),
  }
}

export const raisedBoundsJson = (
  { runs, bounds, nodes, interrupted, advice }: RaisedBoundsOutcome,
  context: CheckContext,
): RaisedBoundsOutput => ({
  runs,
  bounds,
  ...(nodes !== undefined && { nodes }),
  ...(interrupted !== undefined && { interrupted }),
  ...(advice && { advice: targetJson(advice, context) }),
})

/** Reports the search that followed the runs. */
function searchJson(outcome: TargetOutcome, context: CheckContext): Pick<TargetOutput, 'search'> {
  const { searched, target } = outcome
  if (searched === undefined) return {}
  const command = furtherSearch(outcome, context)
  const { config } = target
  const restricted = searched.restricted.map(({ restriction, isComplete, states, steps, unconfirmed }) => ({
    ...{ config, requested: false, restriction, search: 'breadth-first' as const },
    ...{ complete: isComplete, states, steps, holding: [] },
    ...(unconfirmed.length === 0 ? {} : { unconfirmed }),
  }))
  const { order, isComplete, states, steps, holding, declarations, error } = searched.requested
  const requested = {
    ...{ config, requested: true, search: order, complete: isComplete, states, steps, holding },
    ...(declarations.length === 0 ? {} : { declarations }),
    ...(error === undefined ? {} : { error }),
  }
  const settings = [...restricted, requested]
  return { search: { settings, ...commandJson(command) } }
}

export const rounded = (number: number): number => Math.round(number * 10_000) / 10_000
