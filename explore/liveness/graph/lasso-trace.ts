/** Records a lasso as a trace. */

import { isPersistence } from '../../../kernel/base/property-kinds/index.js'
import { type AnyView, KernelBug, systemKind, viewOf } from '../../../kernel/index.js'
import { listedRun } from '../../../kernel/internal.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import {
  type ExplanationSentence,
  explanationFields,
  type SentencePart,
  type TraceExplanation,
} from '../../../traces/explanation/index.js'
import {
  recordTrace,
  replayTrace,
  type Trace,
  traceProperty,
  type UnshrunkScenario,
  unshrunkScenarioOf,
} from '../../../traces/index.js'
import { withoutStartStep } from '../../../traces/machine/index.js'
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
import type { LassoRun } from './concretise.js'
import { lassoFlaw, lassoPathOf, type RunValidator, runValidatorsOf } from './lasso-run.js'
import { unforcedStepSentences } from './unforced-steps.js'

export function lassoTrace(
  found: LassoRun,
  declared: LivenessProperty<AnyView>,
  modelFile: string | null,
  origin: Trace['origin'] = { seed: null, run: null, steps: found.run.length },
  unshrunk: UnshrunkScenario = unshrunkScenarioOf(found.run.system),
): Trace {
  const lasso = { ...found, run: listedRun(found.run) }
  const { run, start, isShortest = false } = lasso
  const { property } = violatedInstance(lasso, declared)
  const trace = recordTrace(run, {
    modelFile,
    property: traceProperty(property),
    minimality: isShortest ? 'shortest' : lasso.isMinimal ? '1-minimal' : 'unshrunk',
    origin,
    unshrunk,
    ...guardedFields(() => ({
      ...explainLasso(lasso, property),
      ...traceReads(run, (view) => [property.from?.(view), property.holds(view)]),
    })),
    lasso: { start, ...(property.view === undefined ? {} : { view: property.view.name }) },
  })
  const flaw = lassoFlaw({ run: replayTrace(trace, run.system), start }, property, new Judge(run.system))
  if (flaw !== undefined) throw new KernelBug(`a counterexample of '${property.name}' is invalid: ${flaw}`)
  const setupSteps = systemKind(run.system).setupSteps(run.system)
  return withoutStartStep({ ...trace, lasso: { ...trace.lasso, start: start - setupSteps } })
}

function violatedInstance(lasso: LassoRun, property: LivenessProperty<AnyView>): RunValidator {
  const validators = runValidatorsOf(property, new Judge(lasso.run.system))
  return validators.find((each) => each.flawOf(lassoPathOf(lasso, each.steps)) === undefined) ?? validators[0]!
}

/** Names the value of `forEach` for which the property is violated. */
export const subjectSentences = ({ subject }: Pick<LivenessProperty<never>, 'subject'>): ExplanationSentence[] =>
  subject === undefined ? [] : [{ parts: [`The property fails for ${subject}.`] }]

export function explainLasso(lasso: LassoRun, declared: LivenessProperty<AnyView>): Required<TraceExplanation> {
  const { run, start } = lasso
  const validator = violatedInstance(lasso, declared)
  const { property } = validator
  const { explain } = property
  const values = () => valueSentences(valuesRead(run, property), 'In the last state, ')
  const custom = () => citingSentences((cite) => explain!(viewOf(run.system, run.last), pastOf(run, cite)) ?? [])
  const state = explain === undefined ? values() : guardedExplanation(property.name, custom, values)
  const cycle = { parts: describeCycle(run.length, start, property) }
  return explanationFields([
    ...subjectSentences(property),
    ...state,
    cycle,
    ...unforcedStepSentences(validator, lassoPathOf(lasso, validator.steps)),
    ...blockedClientSentences(run, property),
    ...downNodeSentences(run, property, property.holds),
  ])
}

function describeCycle(length: number, start: number, property: LivenessProperty<AnyView>): SentencePart[] {
  const { kind, view, title = property.name } = property
  const mustPersist = isPersistence({ kind })
  const never = mustPersist
    ? `and '${title}' ${start === length ? 'does not hold' : 'is violated infinitely often'}`
    : `and '${title}' is never satisfied`
  const viewNote = view === undefined ? '' : ` (states compared by the view '${view.name}')`
  if (start === length)
    return [
      ...(length === 0 ? ['From the start'] : ['After ', { step: length }]),
      ` no step that fairness requires would change anything${viewNote}: it stays in this state forever, ${never}.`,
    ]
  const cycleText =
    start + 1 === length ? [{ step: length }, ' repeats'] : [{ step: start + 1 }, ' to ', { step: length }, ' repeat']
  return [...cycleText, ` forever${viewNote}, ${never}.`]
}
