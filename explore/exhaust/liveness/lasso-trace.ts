/** Records a lasso as a trace. */

import { type AnyView, KernelBug, viewOf } from '../../../kernel/index.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import { explanationFields, type SentencePart, type TraceExplanation } from '../../../traces/explanation/index.js'
import { recordTrace, replayTrace, type Trace, traceProperty } from '../../../traces/index.js'
import { downNodeSentences, guardedFields, traceReads, valueSentences, valuesRead } from '../../explanation/index.js'
import { Judge } from '../../judge.js'
import { citingSentences, guardedExplanation, pastOf } from '../../past.js'
import type { LassoRun } from './concretise.js'
import { lassoFlaw } from './lasso-run.js'

export function lassoTrace(lasso: LassoRun, property: LivenessProperty<AnyView>, modelFile: string | null): Trace {
  const { run, start, isShortest = false } = lasso
  const trace = recordTrace(run, {
    modelFile,
    property: traceProperty(property),
    minimality: isShortest ? 'shortest' : 'unshrunk',
    origin: { seed: null, run: null, steps: run.length },
    ...guardedFields(() => ({
      ...explainLasso(lasso, property),
      ...traceReads(run, (view) => [property.from?.(view), property.holds(view)]),
    })),
    lasso: { start, ...(property.view === undefined ? {} : { view: property.view.name }) },
  })
  const flaw = lassoFlaw({ run: replayTrace(trace, run.system), start }, property, new Judge(run.system))
  if (flaw !== undefined) throw new KernelBug(`a counterexample of '${property.name}' is invalid: ${flaw}`)
  return trace
}

export function explainLasso(
  { run, start }: LassoRun,
  property: LivenessProperty<AnyView>,
): Required<TraceExplanation> {
  const { explain } = property
  const values = () => valueSentences(valuesRead(run, property), 'In the last state, ')
  const custom = () => citingSentences((cite) => explain!(viewOf(run.system, run.last), pastOf(run, cite)) ?? [])
  const state = explain === undefined ? values() : guardedExplanation(property.name, custom, values)
  const cycle = { parts: describeCycle(run.length, start, property) }
  return explanationFields([...state, cycle, ...downNodeSentences(run, property, property.holds)])
}

function describeCycle(length: number, start: number, property: LivenessProperty<AnyView>): SentencePart[] {
  const { kind, view, title = property.name } = property
  const isPersistence = kind === 'eventuallyAlways'
  const never = isPersistence
    ? `and '${title}' ${start === length ? 'does not hold' : 'is violated infinitely often'}`
    : `and '${title}' is never satisfied`
  if (start === length)
    return [
      ...(length === 0 ? ['From the start'] : ['After ', { step: length }]),
      ` no step that fairness requires would change anything: it stays in this state forever, ${never}.`,
    ]
  const cycleText =
    start + 1 === length ? [{ step: length }, ' repeats'] : [{ step: start + 1 }, ' to ', { step: length }, ' repeat']
  const viewNote = view === undefined ? '' : ` (states compared by the view '${view.name}')`
  return [...cycleText, ` forever${viewNote}, ${never}.`]
}
