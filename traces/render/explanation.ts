/** The explanation of a trace, with a default for one that has none. */
import { type ExplanationSentence, type SentencePart, sentencesOf } from '../explanation/index.js'
import { propertyTitle } from '../property.js'
import type { Trace } from '../trace.js'
import { isViolation } from './lasso.js'

/** Returns the trace's explanation, or a default sentence if it has none. A plain run needs none. */
export const reasonsOf = (trace: Trace): readonly ExplanationSentence[] =>
  trace.why.length > 0 || trace.origin.by === 'run' ? sentencesOf(trace) : [{ parts: defaultReason(trace) }]

function defaultReason(trace: Trace): SentencePart[] {
  const { steps, property } = trace
  const name = `“${propertyTitle(property)}”`
  if (!isViolation(trace)) return [`${name} is not violated in these steps.`]
  return steps.length === 0
    ? [`${name} does not hold in the initial state.`]
    : [`${name} does not hold after step `, { step: steps.length }, '.']
}
