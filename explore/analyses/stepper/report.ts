/** Describes a run for the stepper page: the report of an unshrunk trace, and the events enabled next. */

import {
  isHistoryProperty,
  isLiveness,
  isQuiescenceProperty,
  isReachability,
} from '../../../kernel/base/property-kinds/index.js'
import type { State, System } from '../../../kernel/index.js'
import { systemKind } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { literalExplanation } from '../../../traces/explanation/index.js'
import {
  propertyTitle,
  recordDraft,
  type Trace,
  type TraceContext,
  traceProperty,
  type UnshrunkScenario,
} from '../../../traces/index.js'
import { describeOutcome } from '../../../traces/machine/index.js'
import { lanesOf } from '../../../traces/render/index.js'
import {
  createEventDescriber,
  type Report,
  reportOf,
  type StepperNext,
  type StepperResult,
  type StepTextCache,
} from '../../../traces/report/index.js'
import { evidenceOf } from '../../judging/evidence.js'
import { explain } from '../../judging/recorded.js'
import { isJudgedOn, type Option, optionsAt } from './alternatives.js'
import type { ReplayedPath, Session } from './session.js'

/** The fields of a trace that cannot be derived from its run. */
export interface TraceProvenance {
  readonly modelFile: string | null
  readonly unshrunk: UnshrunkScenario
}

export interface RunJudgement {
  /** The selected property, or else the one violated first, or else the suite's first. */
  readonly property: AnyProperty
  /** The step in which that property is first violated. */
  readonly step: number | undefined
  readonly violated: StepperResult['violated']
}

export function judgementOf({ judge, properties, targetProperty }: Session, { run }: ReplayedPath): RunJudgement {
  const violated = properties.flatMap((property) => {
    const step = judge.failsAt(run, property)
    return step === undefined ? [] : [{ property, step }]
  })
  const earliest = violated.reduce<(typeof violated)[number] | undefined>(
    (first, each) => (first === undefined || each.step < first.step ? each : first),
    undefined,
  )
  const property = targetProperty ?? earliest?.property ?? properties[0]!
  return {
    property,
    step: violated.find((each) => each.property === property)?.step,
    violated: violated.map(({ property: { name }, step }) => ({ property: name, step })),
  }
}

/** @param order keys of the lanes that keep their positions */
export function describeRun(
  session: Session,
  taken: ReplayedPath,
  origin: TraceProvenance,
  order: readonly string[],
  onTrace?: (trace: Trace) => void,
): StepperResult {
  const { run, skipped } = taken
  const judgement = judgementOf(session, taken)
  const trace = traceOf(session, taken, judgement, origin)
  onTrace?.(trace)
  const report = fullReport(trace, judgement, session.memory, order)
  return {
    report:
      judgement.step === undefined
        ? { ...report, isJudged: isJudgedOn(run, judgement.property, session.judge) }
        : report,
    path: trace.steps.map(({ event }) => event),
    skipped,
    next: enabledEventsOf(session, taken, trace),
    violated: judgement.violated,
    isQuiescent: session.judge.isQuiescent(run.last),
  }
}

export const traceOf = (
  session: Session,
  taken: ReplayedPath,
  judgement: RunJudgement,
  origin: TraceProvenance,
): Trace => ({
  ...recordDraft(taken.run, contextOf(session, taken, judgement, origin), taken.steps),
  fingerprint: '',
})

/** Returns the lane keys from left to right, as a counterexample with these steps would draw them. */
export const laneKeysOf = (session: Session, taken: ReplayedPath, origin: TraceProvenance): readonly string[] =>
  lanesOf(traceOf(session, taken, judgementOf(session, taken), origin)).lanes.map(({ key }) => key)

export function contextOf(
  session: Session,
  { run }: Pick<ReplayedPath, 'run'>,
  { property, step }: RunJudgement,
  { modelFile, unshrunk }: TraceProvenance,
): TraceContext {
  return {
    modelFile,
    property: traceProperty(property),
    ...(step === undefined ? { verdict: 'holds' } : {}),
    minimality: 'unshrunk',
    origin: { seed: null, run: null, steps: run.length, by: 'hand' },
    ...(step === undefined
      ? literalExplanation(describeUnviolated(session, run, property))
      : explain(run.prefix(step), property, session.judge)),
    unshrunk,
  }
}

function describeUnviolated({ judge }: Session, run: ReplayedPath['run'], property: AnyProperty): string[] {
  const name = `'${propertyTitle(property)}'`
  if (isLiveness(property)) return [`${name} can only be violated by a run that never ends; this one ends`]
  if (isReachability(property)) return [`${name} is ${judge.reaches(run, property) ? 'reached' : 'not reached'}`]
  if (isQuiescenceProperty(property) && !judge.isQuiescent(run.last, property))
    return [`${name} is judged only when nothing is left to do, and this run has not finished`]
  const result = isHistoryProperty(property) ? judge.verdict(property.checker, run.last) : undefined
  if (result?.verdict === 'unknown') return [`${name} is not decided: ${result.reason}`]
  return [`${name} is not violated in these steps`]
}

function fullReport(
  trace: Trace,
  { property, step }: RunJudgement,
  memory: StepTextCache,
  order: readonly string[],
): Report {
  const report: Report = { ...reportOf(trace, memory, order), verdict: step === undefined ? 'holds' : 'violated' }
  if (step === undefined) return report
  const isOver = step < trace.steps.length
  const cut = isOver ? { ...trace, steps: trace.steps.slice(0, step) } : trace
  const evidence = isHistoryProperty(property) ? evidenceOf(cut, report, property.checker) : undefined
  return {
    ...report,
    ...(isOver ? { ending: `violated after step ${step}` } : {}),
    ...(evidence === undefined ? {} : { evidence }),
  }
}

function enabledEventsOf({ system }: Session, { run }: ReplayedPath, trace: Trace): StepperNext[] {
  const choice = createEventDescriber(trace)
  return optionsAt(system, run.last).map((option) => {
    const { words, tone } = choice(option.event, run.length)
    return {
      event: option.event,
      isFault: option.isFault,
      words: words + alternativeWords(system, run.last, option),
      tone,
    }
  })
}

/** The alternatives of a machine's action have no names, so they are described by their outcome. */
export function alternativeWords(system: System, state: State, { event, choice, isSampled }: Option): string {
  const isNamed = systemKind(system).labelsAlternatives || !('choice' in event)
  return isNamed
    ? ''
    : `: ${describeOutcome(system, state, choice)}${isSampled ? ' (one of too many outcomes to list)' : ''}`
}
