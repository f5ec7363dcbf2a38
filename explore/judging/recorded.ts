/** Records a run as a trace with an explanation. */

import { withDistinctValues } from '../../kernel/base/index.js'
import {
  isHistoryProperty,
  isQuiescenceProperty,
  isStepProperty,
  type KindJudgedOn,
  type PropertyJudgedOn,
} from '../../kernel/base/property-kinds/index.js'
import { type AnyView, KernelBug, type Run, viewOf } from '../../kernel/index.js'
import { listedRun } from '../../kernel/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import {
  citedSteps,
  citeStep,
  type ExplanationSentence,
  explanationFields,
  type TraceExplanation,
} from '../../traces/explanation/index.js'
import {
  propertyTitle,
  recordTrace,
  replayTrace,
  type Trace,
  type TraceContext,
  traceProperty,
  unshrunkScenarioOf,
} from '../../traces/index.js'
import { withoutStartStep } from '../../traces/machine/index.js'
import { withViolatingExit } from './constraint-exits.js'
import {
  blockedClientSentences,
  downNodeSentences,
  guardedFields,
  lastChanges,
  traceReads,
  valueSentences,
  valuesRead,
} from './explanation/index.js'
import { Judge } from './judge.js'
import { citingSentences, clientHistory, guardedExplanation, pastOf } from './past.js'

type PredicateProperty = Exclude<AnyProperty, { readonly kind: KindJudgedOn<'histories'> }>

/** Explains and records a violating run. The trace is validated by two step-by-step replays. */
export function checkedTrace(
  given: Run,
  property: AnyProperty,
  judge: Judge,
  context: Omit<TraceContext, 'property' | 'why'>,
): Trace {
  const run = judge.leaps.untilDecidingTick(given, property)
  if (run.system.cluster.isOpen) {
    const listed = listedRun(run)
    const unshrunk = context.unshrunk ?? unshrunkScenarioOf(run.system)
    return checkedTrace(listed, property, new Judge(listed.system), { ...context, unshrunk })
  }
  const withExit = withViolatingExit(judge, run, property)
  if (withExit !== run) return checkedTrace(withExit, property, judge, withFurtherStep(context))
  const fields = {
    ...context,
    property: traceProperty(property),
    ...guardedFields(() => ({ ...explain(run, property, judge), ...readsOf(run, property, judge) })),
  }
  const trace = recordTrace(run, fields)
  // A schedule cannot leave a machine's constraint, but the state before the exit answers for it.
  const scheduled = run.system.native?.isBeyondConstraint(run.last) ? run.prefix(run.length - 1) : run
  for (let i = 0; i < 2; i++) {
    const replayed = replayTrace(scheduled === run ? trace : recordTrace(scheduled, fields), run.system)
    const { seed, run: number } = context.origin
    if (judge.failsAt(replayed, property) !== scheduled.length)
      throw new KernelBug(`a counterexample of '${property.name}' (seed ${seed}, run ${number}) did not replay`)
  }
  if (!isStepProperty(property)) return withoutStartStep(trace)
  const steps = judge.stepsOf(property)
  const whole = steps.withViolatingLoop(run)
  if (whole === run) return withoutStartStep(steps.annotate(trace, run))
  return withoutStartStep(recordTrace(whole, withFurtherStep(fields)))
}

/** A self-loop, or an exit from the constraint, is appended after the search for a shorter run, which did not count it. */
const withFurtherStep = <Context extends Pick<TraceContext, 'minimality' | 'origin'>>(context: Context): Context => ({
  ...context,
  minimality: context.minimality === 'shortest' ? '1-minimal' : context.minimality,
  origin: { ...context.origin, steps: context.origin.steps + 1 },
})

function readsOf(run: Run, property: AnyProperty, judge: Judge): Pick<TraceContext, 'reads'> {
  if (isHistoryProperty(property)) return {}
  return traceReads(run, readerOf(run, property, judge))
}

const readerOf = (run: Run, property: PredicateProperty, judge: Judge): ((view: AnyView) => unknown) =>
  isStepProperty(property) ? judge.stepsOf(property).readerOf(run) : property.holds

export function reachedTrace(
  run: Run,
  property: PredicateProperty,
  context: Omit<TraceContext, 'property' | 'why' | 'verdict'>,
): Trace {
  return withoutStartStep(
    recordTrace(run, {
      ...context,
      property: traceProperty(property),
      verdict: 'holds',
      ...guardedFields(() => ({
        ...explanationFields(describeValues(run, property, 'holds')),
        ...traceReads(run, property.holds),
      })),
    }),
  )
}

export const explain = (run: Run, property: AnyProperty, judge: Judge): Required<TraceExplanation> =>
  guardedFields(() => explanationFields(violationSentences(run, property, judge)))

export function violationSentences(given: Run, property: AnyProperty, judge: Judge): ExplanationSentence[] {
  const run = withViolatingExit(judge, judge.leaps.untilDecidingTick(given, property), property)
  if (isHistoryProperty(property)) return withDistinctValues(() => explainHistory(run, property.checker))
  return [
    ...explainPredicate(run, property, judge),
    ...blockedClientSentences(run, property),
    ...downNodeSentences(run, property, readerOf(run, property, judge)),
  ]
}

function explainPredicate(run: Run, property: PredicateProperty, judge: Judge): ExplanationSentence[] {
  if (isStepProperty(property)) return judge.stepsOf(property).explain(run)
  const answer = judge.answer(property, run.last)
  if (typeof answer === 'string') return [{ parts: [answer] }]
  const { explain: explainer } = property
  const values = () => describeValues(run, property, 'does not hold')
  if (explainer === undefined) return values()
  const custom = (): ExplanationSentence[] => {
    const sentences = citingSentences((cite) => explainer(viewOf(run.system, run.last), pastOf(run, cite)))
    const changes = citedSteps(sentences).length > 0 ? [] : lastChanges(run, (view) => explainer(view, pastOf(run)))
    return [...sentences, ...changes]
  }
  return guardedExplanation(property.name, () => withDistinctValues(custom), values)
}

/** Falls back to the verdict if the property reads nothing that can be shown. */
function describeValues(
  run: Run,
  property: PredicateProperty,
  verdict: 'holds' | 'does not hold',
): ExplanationSentence[] {
  const lead = isQuiescenceProperty(property) ? 'When nothing is left to do, ' : ''
  const sentences = valueSentences(valuesRead(run, property), lead)
  if (sentences.length > 0) return sentences
  return [{ parts: [`${lead}'${propertyTitle(property)}' ${verdict} `, citeStep(run.length), '.'] }]
}

function explainHistory(
  run: Run,
  checker: PropertyJudgedOn<AnyProperty, 'histories'>['checker'],
): ExplanationSentence[] {
  const result = checker.check(clientHistory(run).history)
  if (result.verdict !== 'invalid') return [{ parts: [`${checker.name}: ${result.verdict}`] }]
  const { evidence, reason } = result
  const sentences =
    evidence === undefined
      ? []
      : guardedExplanation(
          checker.name,
          () => citingSentences((cite) => checker.explain?.(evidence, pastOf(run, cite).naming) ?? []),
          () => [{ parts: [reason] }],
        )
  return sentences.length > 0 ? sentences : [{ parts: [reason] }]
}
