/** Records, explains and replays the run into a stall. */
import {
  isLiveness,
  isPersistence,
  isQuiescenceProperty,
  type KindJudgedOn,
} from '../../../kernel/base/property-kinds/index.js'
import { type AnyView, type Run, type System, viewOf } from '../../../kernel/index.js'
import { timeoutsSpentBy } from '../../../kernel/internal.js'
import { instancesOf, type LivenessProperty } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { explanationFields, type SentencePart, type TraceExplanation } from '../../../traces/explanation/index.js'
import { propertyTitle, recordTrace, type Trace, traceProperty, unshrunkScenarioOf } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'
import {
  blockedClientSentences,
  downNodeSentences,
  guardedFields,
  traceReads,
  valueSentences,
  valuesRead,
} from '../../judging/explanation/index.js'
import { Judge } from '../../judging/judge.js'
import { citingSentences, guardedExplanation, pastOf } from '../../judging/past.js'
import { violationSentences } from '../../judging/recorded.js'
import type { ReplayVerdict, ShortestOptions } from '../../judging/results.js'
import { forEachScopeOf } from '../graph/cluster-steps.js'
import type { LassoRun } from '../graph/concretise.js'
import { fairnessLabelOf } from '../graph/labels.js'
import { lassoTrace } from '../graph/lasso-trace.js'
import { isWaitingForTime, mayRelyOn, progressGoal } from './goal.js'
import { LassoFinder } from './lasso-finder.js'
import { ProgressProbe } from './probe.js'
import {
  continueStall,
  endlessRunFlaw,
  endsInStall,
  isProvedStall,
  isRecovery,
  listedStall,
  type Stall,
  shrinkStall,
} from './stall.js'
import { shrinkUndecidedWait } from './undecided-wait.js'

type PredicateProperty = Exclude<AnyProperty, { readonly kind: KindJudgedOn<'histories'> }>

interface StallTraceOptions extends ShortestOptions, Pick<Trace['origin'], 'seed' | 'run'> {
  /** Set if the caller has shrunk the run by a stricter test, so that further shrinking could lead to another stall. */
  readonly keepsStem?: boolean
}

/** `found` ends in a stalled state. The trace has the verdict `unknown` unless the violation is proved. */
export function stallTrace(
  given: Run,
  property: AnyProperty,
  {
    modelFile,
    unshrunk = unshrunkScenarioOf(given.system),
    shouldStop,
    seed,
    run: index,
    keepsStem,
  }: StallTraceOptions,
): Trace {
  const found = listedStall(given, property)
  const stall =
    shrinkUndecidedWait(found, property, shouldStop) ??
    (keepsStem ? continueStall(found, property) : shrinkStall(found, property, shouldStop))
  const { run, cycleStart } = stall
  if (cycleStart !== undefined && isLiveness(property)) {
    const lasso = { run, start: cycleStart }
    return lassoTrace(
      keepsStem ? lasso : shrunkLasso(lasso, found.system, property, shouldStop),
      property,
      modelFile,
      { seed, run: index, steps: run.length },
      unshrunkScenarioOf(given.system),
    )
  }
  return recordTrace(run, {
    modelFile,
    unshrunk,
    property: traceProperty(property),
    ...(isProvedStall(stall) ? {} : { verdict: 'unknown' }),
    ...(cycleStart === undefined ? {} : { lasso: { start: cycleStart } }),
    minimality: 'unshrunk',
    origin: { seed, run: index, steps: Math.max(found.length, run.length) },
    ...guardedFields(() => ({
      ...(stall.endsViolated
        ? explainDeadEnd(run, property, found.system)
        : explainStall(stall, property as PredicateProperty)),
      ...traceReads(run, (property as PredicateProperty).holds),
    })),
  })
}

/** Shrinking a stall removes steps only from its stem. Once the continuation has closed a cycle, the whole run can be shrunk. */
function shrunkLasso(
  lasso: LassoRun,
  system: System,
  property: LivenessProperty<AnyView>,
  shouldStop: () => boolean = () => false,
): LassoRun {
  for (const finder of LassoFinder.allOf(system, property)) {
    const confirmed = finder.confirm(lasso)
    if (confirmed !== undefined) return finder.shrink(confirmed, shouldStop)
  }
  return lasso
}

/** Judges the replayed run of an endless `finally` trace, or of a trace whose verdict is `unknown`. */
export function replayStall(run: Run, { lasso }: Trace, property: AnyProperty, judge: Judge): ReplayVerdict {
  if (lasso === undefined) {
    const instances = isLiveness(property) ? instancesOf(property, forEachScopeOf(run.system)) : [property]
    return { failsAt: undefined, ...(instances.some((each) => endsInStall(run, each, judge)) && { isStalled: true }) }
  }
  const lengths = { stem: lasso.start, cycle: run.length - lasso.start }
  const reason = endlessRunFlaw({ run, start: lasso.start }, property, judge)
  return reason === undefined
    ? { failsAt: lasso.start, lasso: lengths }
    : { failsAt: undefined, lasso: lengths, reason }
}

/** A trace of an earlier release may stop at the horizon, before a deadline. It still shows a violation if waiting does not help. */
export const failsDespiteWaiting = (run: Run, property: AnyProperty, judge: Judge): boolean =>
  isWaitingForTime(judge, run.last, property) && isProvedStall(continueStall(run, property))

/** `bounded` is the system that the user asked for. */
function explainDeadEnd(run: Run, property: AnyProperty, bounded: System): Required<TraceExplanation> {
  const timeouts = timeoutsSpentBy(run)
  const { timeout } = bounded.cluster.budgets
  const note = `The run takes ${count(timeouts, 'timeout')}, which exceeds the bound timeout ≤ ${timeout}. It is reported because a run within the bound reaches a state from which no way to satisfy '${propertyTitle(property)}' was found, even with fresh timeouts and no more faults.`
  const { horizon } = bounded.cluster.clock ?? { horizon: Infinity }
  const isLate = run.system.timeAt(run.last) > horizon
  return explanationFields([
    ...violationSentences(run, property, new Judge(run.system)),
    ...(timeouts > timeout ? [{ parts: [note] }] : []),
    ...(isLate
      ? [{ parts: [`The run waits for a deadline beyond the clock's horizon, which is tick ${horizon}.`] }]
      : []),
  ])
}

/** The kinds of step and recovery that are possible at the end of the run, but that the property may not rely on. */
function unforcedKinds({ system, last }: Run, property: AnyProperty): string[] {
  const [steps, faults]: [number[], number[]] = [[], []]
  system.enabled(last, steps, faults)
  const unforced = [...steps, ...faults.filter(isRecovery)].filter((event) => !mayRelyOn(property, system, event))
  return [...new Set(unforced.map((event) => `'${fairnessLabelOf(system, event).name}'`))]
}

function describeObstacle(continued: Run, stalledAt: number, property: AnyProperty): string {
  const run = continued.prefix(stalledAt)
  const judge = new Judge(run.system)
  const probe = new ProgressProbe(judge, progressGoal([property]), 'normal')
  const result = probe.probe(run.last)
  if (probe.error !== undefined) return `The model fails further on: ${probe.error}.`
  const unfair = unforcedKinds(run, property)
  if (unfair.length > 0)
    return `The property's fairness does not force ${unfair.join(' or ')}, so that may never happen.`
  const shown = continued.states.slice(stalledAt)
  if (isQuiescenceProperty(property) && shown.every((state) => judge.answer(property, state) === true))
    return `'${propertyTitle(property)}' holds meanwhile, but the messages never stop, so it is never judged.`
  if (result === 'unreachable')
    return 'There is none, but no run was found that shows the violation within the other bounds.'
  return run.system.cluster.clock === null
    ? 'That is short of a proof, as when a counter keeps the states from repeating.'
    : "That is short of a proof, because time goes on for ever beyond the clock's horizon."
}

function explainStall(stall: Stall, property: PredicateProperty): Required<TraceExplanation> {
  const { run, stalledAt, cycleStart, wait } = stall
  if (wait !== undefined) return explanationFields([{ parts: ['After ', { step: stalledAt }, `, ${wait}.`] }])
  const ignored = new Judge(run.system).ignoredTimersOf(property)
  const others = ignored.length === 0 ? '' : ` other than ${ignored.join(' and ')}`
  const subject = isLiveness(property) && property.subject !== undefined ? ` for ${property.subject}` : ''
  const title = `'${propertyTitle(property)}'${subject}`
  const from: SentencePart[] = stalledAt === 0 ? ['From the start'] : ['After ', { step: stalledAt }]
  const parts =
    cycleStart === undefined
      ? [
          ...from,
          `, no ${isLiveness(property) ? '' : 'quiescent '}state was found in which ${title} holds`,
          isPersistence(property) ? ' and stays satisfied' : '',
          ', even with fresh timeouts and no more faults. ',
          describeObstacle(run, stalledAt, property),
          ...(stalledAt < run.length ? [' The run goes on as in ', ...stepRange(stalledAt, run.length), '.'] : []),
        ]
      : [
          ...(cycleStart < run.length ? [...stepRange(cycleStart, run.length), ' can repeat forever. '] : []),
          `Without a further fault, no run from there becomes quiescent or satisfies ${title}, however often timers${others} fire.`,
        ]
  const state = valueSentences(valuesRead(run, property), 'In the last state, ')
  return explanationFields([
    { parts },
    ...guardedExplanation(
      property.name,
      () => customExplanation(run, property) ?? state,
      () => state,
    ),
    ...blockedClientSentences(run, property),
    ...downNodeSentences(run, property, property.holds),
  ])
}

/** The `explain` of a `finally` is written for quiescent states, and may contradict one that is not. */
function customExplanation(run: Run, property: PredicateProperty): ReturnType<typeof citingSentences> | undefined {
  const { explain } = property
  if (explain === undefined || !isLiveness(property)) return undefined
  return citingSentences((cite) => explain(viewOf(run.system, run.last), pastOf(run, cite)) ?? [])
}

const stepRange = (after: number, last: number): SentencePart[] =>
  after + 1 === last ? [{ step: last }] : [{ step: after + 1 }, ' to ', { step: last }]
