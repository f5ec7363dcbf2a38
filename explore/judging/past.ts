/** The view of a violating run that explanations receive. */
import type { History } from '../../checkers/history/index.js'
import { stringifyThrown, withCitations } from '../../kernel/base/index.js'
import { findUserCaller, locationSuffix } from '../../kernel/guards/index.js'
import { type AnyView, ModelError, type Run, stepEffects, viewOf } from '../../kernel/index.js'
import { NAME_CAUSE, type Past } from '../../properties/internal.js'
import {
  type CausePhrase,
  citeStep,
  type ExplanationSentence,
  partToText,
  type StepCitation,
} from '../../traces/explanation/index.js'

type Cite = (citation: StepCitation | CausePhrase) => string

/** Calls an `explain` function, and returns its sentences with the citations that it made through `cite`. */
export function citingSentences(write: (cite: Cite) => string | readonly string[]): ExplanationSentence[] {
  const sentences = withCitations<StepCitation | CausePhrase>(partToText, (cite) => [write(cite)].flat().map(String))
  return sentences.map((parts) => ({ parts }))
}

/** Returns the sentences of a property's own `explain`. If that throws, the violation is shown with `fallback` and a warning. */
export function guardedExplanation(
  property: string,
  explain: () => ExplanationSentence[],
  fallback: () => ExplanationSentence[],
): ExplanationSentence[] {
  try {
    return explain()
  } catch (thrown) {
    const error = thrown instanceof ModelError && thrown.cause !== undefined ? thrown.cause : thrown
    const problem =
      error instanceof Error ? error.message + locationSuffix(findUserCaller(error)) : stringifyThrown(error)
    return [...fallback(), { parts: [`Warning: the explain function of '${property}' threw: ${problem}`] }]
  }
}

/** A number that is not a step, such as -1, is printed as given and cites nothing. */
const stepText = (step: number, cite: Cite): string =>
  Number.isInteger(step) && step > 0 ? cite({ step }) : partToText(citeStep(step))

/** Creates the views of earlier states lazily. */
export function pastOf(run: Run, cite: Cite = partToText): Past<AnyView> {
  let steps: readonly number[] | undefined
  const position = (index: number): string => {
    steps ??= clientHistory(run).steps
    return stepText(steps[index] ?? run.length, cite)
  }
  const clients = run.system.cluster.clients.length
  // A client continues as a new process after `info`, but keeps its name.
  const process = (number: number): string => `client${(number % clients) + 1}`
  return buildPast(run.length, (step) => viewOf(run.system, run.states[step]!), { position, process }, cite)
}

/** Builds the past of a run of `length` steps. `viewAfter` returns the view after a step. */
export function buildPast<View>(
  length: number,
  viewAfter: (step: number) => View,
  naming: Past<View>['naming'],
  cite: Cite,
): Past<View> {
  const views: View[] = []
  const view = (step: number): View => {
    views[step] ??= viewAfter(step)
    return views[step]
  }
  const holdsAt = (step: number, holds: (view: View) => boolean): boolean => {
    try {
      return holds(view(step))
    } catch {
      // The data that the predicate reads may not exist yet at this step.
      return false
    }
  }
  const since = (holds: (view: View) => boolean): number => {
    let next = holdsAt(length, holds)
    for (let step = length; step > 0; step -= 1) {
      const before = holdsAt(step - 1, holds)
      if (next && !before) return step
      next = before
    }
    return 0
  }
  const past: Past<View> = { since, view, at: (step) => stepText(step, cite), naming }
  return Object.assign(past, { [NAME_CAUSE]: (cause: string, text: string) => cite({ cause, text }) })
}

/** Returns the history in the order in which it happened, with each event's step, counted from 1. */
export function clientHistory(run: Run): { history: History; steps: number[] } {
  const events = run.choices.map((choice, i) => stepEffects(run.system, run.states[i]!, choice).events)
  return { history: events.flat(), steps: events.flatMap((added, i) => added.map(() => i + 1)) }
}
