/** Names the steps that would end a violating cycle if fairness forced them. */
import { TooManyOutcomes } from '../../../kernel/base/index.js'
import type { State } from '../../../kernel/index.js'
import type { ExplanationSentence } from '../../../traces/explanation/index.js'
import { STRENGTH } from './fairness.js'
import type { LassoValidator } from './lasso-validator.js'
import { type LabelledSuccessor, type LassoPath, LazyGraph } from './lazy-graph.js'

const NAMED_MAX = 3

/** Steps that lead straight to the goal are named alone. The others are named only if weak fairness would force them. */
export function unforcedStepSentences<View>(validator: LassoValidator<View>, path: LassoPath): ExplanationSentence[] {
  const { steps, strengthAt, isGoal } = validator
  const graph = new LazyGraph(steps)
  const recurrent = graph.recurrentSetOf(path)
  const waiting = path.states.slice(path.start).filter((state) => !isGoal(state))
  const successors = waiting.flatMap((state) => knownSuccessors(graph, state))
  const possible = successors.filter(({ label }) => !steps.labels[label]!.isFault)
  const starvedIf = (strength: number, among: typeof possible): number[] =>
    recurrent.starvedLabels(() => strength).filter((label) => among.some((each) => each.label === label))
  const toGoal = possible.filter(({ state }) => isGoal(state))
  const decisive = starvedIf(STRENGTH.strong, toGoal)
  const continuous = starvedIf(STRENGTH.weak, decisive.length > 0 ? toGoal : possible)
  const namesOf = (labels: readonly number[]): string => {
    const names = [...new Set(labels.map((label) => `'${steps.labels[label]!.name}'`))].sort()
    const more = names.length > NAMED_MAX ? [`${names.length - NAMED_MAX} more`] : []
    return [...names.slice(0, NAMED_MAX), ...more].join(', ')
  }
  if (continuous.length > 0)
    return [{ parts: [`Always possible here, but left out of the property's fairness: ${namesOf(continuous)}.`] }]
  if (decisive.length === 0) return []
  const isWeak = decisive.every((label) => strengthAt(label) === STRENGTH.weak)
  const consequence = isWeak ? 'weak fairness does not' : 'only strong fairness would'
  const sentence = `A step that reaches the goal is possible only now and then, so ${consequence} force it: ${namesOf(decisive)}.`
  return [{ parts: [sentence] }]
}

/** The sentences are only a hint, so they pass over a state with an action that is too wide to list. */
function knownSuccessors(graph: LazyGraph, state: State): LabelledSuccessor[] {
  try {
    return graph.successorsOf(state)
  } catch (error) {
    if (error instanceof TooManyOutcomes) return []
    throw error
  }
}
