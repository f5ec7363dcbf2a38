/**
 * A cycle that closes only under a view is a violation if the view is a bisimulation. A search verifies that in all its states. A run
 * has no such states, so its cycle is followed for many more turns, each of which must be a violation too.
 */
import type { State } from '../../kernel/index.js'
import { STRENGTH } from '../exhaust/liveness/fairness.js'
import type { RunValidator } from '../exhaust/liveness/lasso-run.js'
import { type LassoPath, LazyGraph } from '../exhaust/liveness/lazy-graph.js'

const TURNS = 128

export function repeatsUnderView(validator: RunValidator, path: LassoPath): boolean {
  const { property, steps, isGoal, strengthAt } = validator
  if (property.view === undefined) return true
  const graph = new LazyGraph(steps)
  const cycle = path.states.slice(path.start)
  const isLike = (state: State, position: number): boolean =>
    graph.vertexOf(cycle[position]!) === graph.vertexOf(state) && isGoal(state) === isGoal(cycle[position]!)
  const follow = (state: State | undefined, label: number, position: number): State | undefined => {
    if (state === undefined) return undefined
    const outcomes = graph.successorsOf(state).filter((next) => next.label === label && isLike(next.state, position))
    return (outcomes.find((next) => graph.isHiddenStep(state, next.state)) ?? outcomes[0])?.state
  }
  const labelAt = (position: number): number => path.labelAt(path.start + position)
  const taken = new Set(cycle.slice(1).map((_, position) => labelAt(position)))
  // Fair steps that change only what the view leaves out would still be taken.
  const hiddenLabels = cycle.map((state, position) =>
    graph
      .successorsOf(state)
      .filter(
        (next) =>
          strengthAt(next.label) !== STRENGTH.none && graph.vertexOf(next.state) === graph.vertexOf(cycle[position]!),
      )
      .flatMap(({ label }) => (taken.has(label) ? [] : label)),
  )
  let state = cycle.at(-1)
  for (let turn = 0; turn < TURNS; turn++) {
    const states: State[] = []
    for (const position of cycle.keys()) {
      if (position > 0) state = follow(state, labelAt(position - 1), position)
      for (const label of hiddenLabels[position]!) state = follow(state, label, position)
      if (state === undefined) return false
      states.push(state)
    }
    // A new graph, because a graph assumes that equivalent states enable the same steps.
    if (validator.starvedLabels({ states, start: 0, labelAt }, new LazyGraph(steps)).length > 0) return false
  }
  return true
}
