/**
 * Adds the change at fault to the first unexpected violation of each suite. It runs after the check, so it delays no counterexample,
 * and changes no verdict.
 */
import type { ShortEffort } from '../../../explore/analyses/blame/index.js'
import type { PropertyVerdict } from '../../../explore/index.js'
import { isQuiescenceProperty, isReachability, isScript } from '../../../kernel/base/property-kinds/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import type { FaultBudgets } from '../../loading/fault-budgets.js'
import { expected, type Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import { optionalPart } from '../../platform/optional-part.js'
import { answerTo, type JobRunner } from '../../workers/deadline.js'
import type { AdvisedOutcome } from '../counterexamples/advice.js'
import { keepProperties } from '../target-outcome.js'
import type { Blame, WithBlame } from './result.js'
import { shortSearchOutput } from './short-search.js'

interface Violations extends AdvisedOutcome, WithBlame {
  readonly target: Target
  readonly properties: readonly PropertyVerdict[]
  readonly counterexamples: ReadonlyMap<string, Trace>
}

export interface BlameRequest {
  readonly faults: FaultBudgets
  /** The limit that a flag gave, if any. */
  readonly states: number | undefined
  /** For each target, the property whose counterexample the report has drawn. Default: the shortest one counts. */
  readonly drawn?: ReadonlyMap<Target, string | undefined> | undefined
  /** Writes the other run, and returns its path. */
  readonly save: (target: Target, trace: Trace) => string | undefined
}

/** Together, the searches must add little to a check that fails at once. Rollouts find the most for their work. */
const EFFORT: ShortEffort = { runs: 100, runWork: 300, rolloutWork: 5_000, states: 10_000, calls: 1_000 }

export async function addBlame<Outcome extends Violations>(
  runner: JobRunner,
  outcomes: readonly Outcome[],
  request: BlameRequest,
): Promise<Outcome[]> {
  const blames = new Map<Outcome, Blame | undefined>()
  for (const own of Map.groupBy(outcomes, ({ target }) => target.suite).values()) {
    const failures = own.flatMap((outcome) => blameableTraces(outcome).map((trace) => ({ outcome, trace })))
    const first =
      request.drawn === undefined
        ? (failures.find(({ outcome, trace }) => !isLemma(outcome, trace)) ?? failures[0])
        : failures.find(({ outcome, trace }) => request.drawn!.get(outcome.target) === trace.property.name)
    if (first !== undefined && runner.stop.reason() === undefined)
      blames.set(first.outcome, await findBlameOf(runner, first.outcome, first.trace, request))
  }
  return outcomes.map((outcome) => (blames.get(outcome) ? { ...outcome, blame: blames.get(outcome)! } : outcome))
}

const isLemma = ({ properties }: Violations, { property }: Trace): boolean =>
  properties.some(({ name, lemma }) => name === property.name && lemma)

/**
 * The shortest come first. A property that the base violates too would fail with every change undone, in a run that the suite
 * expects. Real code is too slow to search again.
 */
function blameableTraces({ target, properties, counterexamples }: Violations): Trace[] {
  if (target.caughtBy !== null || target.protocol.definition.runtime !== undefined) return []
  return properties
    .filter((each) => each.verdict === 'invalid' && each.expected === 'holds' && each.inherited === undefined)
    .filter((each) => !isScript(each) && !isReachability(each))
    .flatMap(({ name }) => counterexamples.get(name) ?? [])
    .toSorted((a, b) => a.steps.length - b.steps.length)
}

async function findBlameOf(
  runner: JobRunner,
  { target, advice }: Violations,
  trace: Trace,
  { faults, states = Infinity, save }: BlameRequest,
): Promise<Blame | undefined> {
  const { name: property } = trace.property
  reportPhase({ name: 'search for the change at fault' })
  const effort = { ...EFFORT, states: Math.min(EFFORT.states, states) }
  // A remedy is a change of settings that has had a longer recheck.
  const triesSettings = advice?.get(property)?.status !== 'fix'
  const isGoal = (each: AnyProperty): boolean =>
    (isReachability(each) || isQuiescenceProperty(each)) &&
    !each.lemma &&
    each.name !== property &&
    expected(target, each) === 'holds'
  const job = {
    type: 'blame',
    target: wireTarget(keepProperties(target, isGoal), faults),
    trace,
    effort,
    triesSettings,
  } as const
  const found = await optionalPart('the change at fault', answerTo<'blame'>(runner, job).catch(unlessStopped(runner)))
  if (!found) return undefined
  // The hint about durable fields gives that advice, and only if the other properties still hold.
  const repairs = found.repairs
    .filter(({ change }) => change.type !== 'durable')
    .map((each) => ({
      change: each.change,
      ...(each.loses !== undefined && { loses: each.loses }),
      ...shortSearchOutput(target, property, each),
    }))
  if (found.other === undefined) return repairs.length === 0 ? undefined : { property, repairs }
  const { change, trace: otherTrace } = found.other
  const file = save(target, otherTrace)
  const alsoFails = {
    change,
    length: otherTrace.steps.length,
    takes: found.takes,
    ...(file !== undefined && { trace: file }),
  }
  return { property, repairs, alsoFails, otherTrace }
}

/** A search throws when it is asked to stop. */
export const unlessStopped =
  ({ stop }: JobRunner) =>
  (error: unknown): undefined => {
    if (stop.reason() === undefined) throw error
  }
