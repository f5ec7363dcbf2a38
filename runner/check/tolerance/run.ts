/** `check --tolerance`: adds a table of faults to each target that has passed, and the triggers to each that has a violation. */
import type { CleanSearch } from '../../../explore/analyses/blame/index.js'
import { isQuiescenceProperty, isReachability, isScript } from '../../../kernel/base/property-kinds/index.js'
import { modelKind } from '../../../kernel/index.js'
import { propertyTitle, type Trace } from '../../../traces/index.js'
import { wireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import { optionalPart } from '../../platform/optional-part.js'
import { answerTo, type JobRunner } from '../../workers/deadline.js'
import { unlessStopped } from '../blame/add-blame.js'
import { shortSearchOutput } from '../blame/short-search.js'
import { THOROUGH_FACTOR } from '../budgets.js'
import { hasUnexpectedViolation } from '../goal.js'
import type { CheckFlags } from '../options.js'
import { type CheckContext, countsTowardsVerdict } from '../report-context.js'
import type { TargetOutcome } from '../target-outcome.js'
import { faultTableOf, type RowEffort } from './fault-table.js'
import type { ToleranceOutput, TriggersOutput } from './result.js'

/** For each row, and for each search for a trigger. */
const EFFORT = { default: { runs: 300, states: 30_000 }, quick: { runs: 100, states: 10_000 } }

export async function addTolerance(
  runner: JobRunner,
  outcomes: readonly TargetOutcome[],
  flags: CheckFlags,
  context: CheckContext,
): Promise<TargetOutcome[]> {
  const hasFailed = ({ target, properties }: TargetOutcome): boolean =>
    countsTowardsVerdict(target, context) && (target.caughtBy !== null || hasUnexpectedViolation(properties))
  const results: TargetOutcome[] = []
  for (const outcome of outcomes) {
    const { target } = outcome
    // A failure ends the work on the other configurations of its suite, so their passes say little.
    const isCutShort = outcomes.some(
      (other) => other.target.suite === target.suite && other.target.caughtBy === null && hasFailed(other),
    )
    const isSkipped =
      !countsTowardsVerdict(target, context) ||
      (isCutShort && !(hasFailed(outcome) && outcome.counterexamples.size > 0))
    results.push(
      isSkipped ? outcome : { ...outcome, tolerance: await toleranceOf(runner, outcome, flags, hasFailed(outcome)) },
    )
  }
  return results
}

async function toleranceOf(
  runner: JobRunner,
  outcome: TargetOutcome,
  flags: CheckFlags,
  hasFailed: boolean,
): Promise<ToleranceOutput> {
  const { protocol } = outcome.target
  if (!modelKind(protocol).hasFaults) return { reason: 'a plain machine models its faults as actions' }
  if (outcome.error !== undefined) return { reason: 'the check ended with an error' }
  const stopped = runner.stop.reason()
  if (stopped !== undefined) return { reason: stopped }
  reportPhase({ name: 'table of faults' })
  const usual = EFFORT[flags.quick ? 'quick' : 'default']
  const scale = (flags.thorough ? THOROUGH_FACTOR : 1) / (protocol.definition.runtime?.stepCost ?? 1)
  const effort = {
    runs: flags.runs ?? Math.ceil(usual.runs * scale),
    states: flags.states ?? Math.ceil(usual.states * scale),
  }
  const trace = firstViolationOf(outcome)
  const triggers = trace && (await triggersOf(runner, outcome, trace, flags, effort))
  const faults = hasFailed ? undefined : await faultTableOf(runner, outcome, flags, effort)
  if (faults !== undefined || triggers !== undefined)
    return { ...(faults && { faults }), ...(triggers && { triggers }) }
  return {
    reason:
      runner.stop.reason() ??
      (trace === undefined ? 'no property is expected to hold' : 'the search for triggers did not finish'),
  }
}

/** The violation that fails the target comes first, then those of the contract, and then the shortest. */
function firstViolationOf({ target, properties, counterexamples }: TargetOutcome): Trace | undefined {
  const ranked = properties
    .filter(
      (each) =>
        each.verdict === 'invalid' && !isReachability(each) && !isScript(each) && counterexamples.has(each.name),
    )
    .map(({ name, expected, lemma }) => ({
      trace: counterexamples.get(name)!,
      rank: (name === target.caughtBy ? 0 : expected === 'holds' ? 2 : 4) + Number(lemma === true),
    }))
  return ranked.sort((a, b) => a.rank - b.rank || a.trace.steps.length - b.trace.steps.length)[0]?.trace
}

/** That a forbidden timer never fires is the subject of the search, and no condition of its proof. */
function withoutForbidden(search: CleanSearch, forbidden: readonly string[]): CleanSearch {
  const { proof } = search
  const unfiredTimers = proof?.activity?.unfiredTimers?.filter((timer) => !forbidden.includes(`timer ${timer}`))
  return unfiredTimers === undefined
    ? search
    : { ...search, proof: { ...proof!, activity: { ...proof!.activity!, unfiredTimers } } }
}

async function triggersOf(
  runner: JobRunner,
  { target }: TargetOutcome,
  trace: Trace,
  { faults }: CheckFlags,
  limits: RowEffort,
): Promise<TriggersOutput | undefined> {
  const effort = { ...limits, runWork: Infinity, rolloutWork: limits.states, calls: Infinity }
  const job = { type: 'triggers', target: wireTarget(target, faults), trace, effort } as const
  const found = await optionalPart('the triggers', answerTo<'triggers'>(runner, job).catch(unlessStopped(runner)))
  if (!found) return undefined
  const { property } = trace
  const { failsWith, listsTimers, isCutShort, forbidsTimers } = found
  return {
    property: propertyTitle(property),
    failsWith,
    without: found.without.map(({ ingredients, search }) => ({
      ingredients,
      ...(search && { search: shortSearchOutput(target, property.name, withoutForbidden(search, ingredients)) }),
    })),
    listsTimers,
    ...(forbidsTimers && isQuiescenceProperty(property) && { skipsWaitingRuns: true }),
    ...(isCutShort && { cutShort: true }),
  }
}
