/** Takes the steps that led to a failed assertion or an exception on the recording model. */

import {
  type ChosenEvent,
  canonicalText,
  localJson,
  Run,
  replayEnabled,
  type State,
  type System,
  systemKind,
} from '../../../kernel/index.js'
import { listAlternatives } from '../../../kernel/system/draws/index.js'
import { FAILURE_MARKERS, type FailedAssertion, failureKindOf } from '../../../kernel/vocabulary/assertions/index.js'
import { failureKindNamed } from '../../../properties/kinds/failures/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { explanationFields, sentencesOf } from '../../../traces/explanation/index.js'
import { ReplayMismatch, systemOf, type Trace, traceKind } from '../../../traces/index.js'
import { machineTraceOf, storedChoicesOf, traceOfMachine } from '../../../traces/machine/index.js'
import type { ReplayVerdict } from '../../exhaustive/model/index.js'
import { followTrace } from '../../following/follow-trace.js'
import { Judge } from '../../judging/judge.js'
import { checkedTrace } from '../../judging/recorded.js'
import type { RecordingModel } from './recording.js'

/**
 * Returns a run that ends in a failed assertion. Returns `undefined` if these steps do not lead to one, as when it failed
 * in a call that no run of this configuration makes.
 */
export function reproduceAssertion(failed: FailedAssertion, property: AnyProperty, judge: Judge): Run | undefined {
  const { system } = judge
  const { schedule, machineSteps } = failed
  const run = machineSteps === undefined ? replayEnabled(system, schedule) : followStates(system, machineSteps, failed)
  // The failing event is missing if the error arose while the enabled events were listed, as it does for a machine.
  if (judge.failsAt(run, property) === undefined) takeStepTo(run, (state) => judge.answer(property, state) !== true)
  const failsAt = judge.failsAt(run, property)
  return failsAt === undefined ? continueToFailure(run, property, judge) : run.prefix(failsAt)
}

/** The steps that `continueToFailure` may try. */
const FURTHER_STEPS_MAX = 1_000

/** A test of quiescence or progress runs handlers ahead of its run, so the failure may lie a few steps beyond the schedule. */
function continueToFailure(start: Run, property: AnyProperty, judge: Judge): Run | undefined {
  const { system } = judge
  const queue = [start]
  const seen = new Set<string>()
  let stepsLeft = FURTHER_STEPS_MAX / (system.cluster.protocol.definition.runtime?.stepCost ?? 1)
  for (const run of queue)
    for (const choice of choicesAfter(run)) {
      if (stepsLeft-- <= 0) return undefined
      const longer = run.prefix(run.length)
      longer.take(choice)
      if (judge.answer(property, longer.last) !== true) return longer
      if (!seen.has(longer.last.join())) queue.push(longer)
      seen.add(longer.last.join())
    }
  return undefined
}

function* choicesAfter({ system, last }: Run): Iterable<ChosenEvent> {
  const events: number[] = []
  system.enabled(last, events, events)
  for (const event of events)
    for (const alternative of listAlternatives(system, last, event).alternatives) yield { event, alternative }
}

/**
 * An action may have several outcomes, so a machine's steps are identified by their choices, or else by their states. The schedule
 * of a random run ends with the failing step, if that made choices.
 */
function followStates(
  system: System,
  allSteps: NonNullable<FailedAssertion['machineSteps']>,
  failed: FailedAssertion,
): Run {
  const { schedule } = failed
  const run = new Run(system)
  const steps = allSteps.slice(1 - systemKind(system).setupSteps(system))
  for (let i = 0; i <= steps.length; i++) {
    const drawn = storedChoicesOf(schedule[i]) && run.resolve(schedule[i]!)
    const wanted = steps[i] && canonicalText({ ...steps[i]!.state, [FAILURE_MARKERS[failureKindOf(failed)]]: null })
    if (drawn !== undefined) run.take(drawn)
    else if (wanted !== undefined) takeStepTo(run, (next) => canonicalText(localJson(system, next[0]!)) === wanted)
  }
  return run
}

/** Extends the run by the first step whose successor is wanted, if one is found. */
function takeStepTo(run: Run, isWanted: (state: State) => boolean): void {
  for (const choice of choicesAfter(run))
    if (isWanted(run.system.successor(run.last, choice.event, choice.alternative))) {
      run.take(choice)
      return
    }
}

/** Any fix changes what the failing step does, so the trace of a changed model is followed as closely as possible. */
export function replayAssertion(given: Trace, { protocol, property }: RecordingModel): ReplayVerdict {
  const trace = given.machine ? withMarker(given, FAILURE_MARKERS[failureKindNamed(property.name)]) : given
  const system = systemOf(trace, protocol)
  const judge = new Judge(system)
  const setupSteps = systemKind(system).setupSteps(system)
  const exact = replayIfUnchanged(trace, system)
  const run =
    exact ?? (trace.machine ? traceKind(trace).replayEnabled(trace, system) : followTrace(trace, system, property)).run
  const end = judge.failsAt(run, property)
  const steps = Math.max(0, run.length - setupSteps)
  if (end === undefined) return { failsAt: undefined, followed: { steps } }
  const failing = run.prefix(end)
  const { modelFile, origin } = trace
  const current = checkedTrace(failing, property, judge, { modelFile, origin, minimality: 'unshrunk' })
  // The message or the line may have changed. A machine's trace has them in its last state, so it would differ.
  if (exact !== undefined) return { failsAt: end - setupSteps, explained: explanationFields(sentencesOf(current)) }
  return { failsAt: end - setupSteps, followed: { steps, trace: current } }
}

/** A trace of another property lacks the variable of the recording machine. */
function withMarker(trace: Trace, marker: string): Trace {
  const file = machineTraceOf(trace)
  return traceOfMachine({
    ...file,
    steps: file.steps.map((step) => ({ ...step, state: { [marker]: null, ...step.state } })),
  })
}

function replayIfUnchanged(trace: Trace, system: System): Run | undefined {
  try {
    return traceKind(trace).replay(trace, system)
  } catch (error) {
    if (error instanceof ReplayMismatch && !error.isEdited) return undefined
    throw error
  }
}
