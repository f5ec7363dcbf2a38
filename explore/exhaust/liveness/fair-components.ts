/**
 * Fair cycle detection by recursive decomposition into strongly connected components. A run can repeat all states and edges of
 * such a component forever, so the component is tested as a whole.
 *
 * Source: Emerson & Lei, "Modalities for model checking" (1987); Lichtenstein & Pnueli, "Checking that finite state
 * concurrent programs satisfy their linear specification" (1985).
 */
import { ComponentSearch } from '../../../checkers/graphs/index.js'
import { RecurrentSet, STRENGTH, type Strengths } from './fairness.js'
import type { TransitionGraph } from './graph.js'

/** Whether a fair behaviour may stutter at the vertex forever: it is expanded, and no fair label is enabled. */
export function canStutter({ offsets, labels, open }: TransitionGraph, vertex: number, strengths: Strengths): boolean {
  if (open[vertex] === 1) return false
  for (let edge = offsets[vertex]!; edge < offsets[vertex + 1]!; edge++)
    if (strengths[labels[edge]!] !== STRENGTH.none) return false
  return true
}

/** Returns the maximal fair, strongly connected subsets of `vertices`. */
export function fairComponents(graph: TransitionGraph, vertices: readonly number[], strengths: Strengths): number[][] {
  const components = new ComponentSearch(graph)
  const region = new Int32Array(graph.size)
  const fair: number[][] = []
  const work: (readonly number[])[] = [vertices]
  let part = 0
  for (let candidates = work.pop(); candidates !== undefined; candidates = work.pop()) {
    part++
    for (const vertex of candidates) region[vertex] = part
    for (const component of components.of(candidates, region, part)) {
      part++
      for (const vertex of component) region[vertex] = part
      const starved = recurrentSetOf(graph, component, region).starvedLabels((label) => strengths[label]!)
      if (starved.length === 0) fair.push(component)
      // A weakly fair label that is always enabled and never taken is also starved in every subset.
      else if (starved.every((label) => strengths[label] === STRENGTH.strong)) {
        // A fair behaviour cannot revisit a state that enables an untaken, strongly fair label.
        const avoided = new Set(starved)
        const rest = component.filter((vertex) => !isAnyEnabled(graph, vertex, avoided))
        if (rest.length > 1) work.push(rest)
      }
    }
  }
  return fair
}

function recurrentSetOf(graph: TransitionGraph, component: readonly number[], region: Int32Array): RecurrentSet {
  const { offsets, labels, targets } = graph
  const recurrent = new RecurrentSet()
  for (const vertex of component) {
    recurrent.addState(enabledLabelsAt(graph, vertex))
    for (let edge = offsets[vertex]!; edge < offsets[vertex + 1]!; edge++) {
      const target = targets[edge]!
      if (target >= 0 && region[target] === region[vertex]) recurrent.addStep(vertex, labels[edge]!, target)
    }
  }
  return recurrent
}

export function enabledLabelsAt({ offsets, labels }: TransitionGraph, vertex: number): number[] {
  const enabled: number[] = []
  for (let edge = offsets[vertex]!; edge < offsets[vertex + 1]!; edge++)
    if (labels[edge] !== enabled.at(-1)) enabled.push(labels[edge]!)
  return enabled
}

function isAnyEnabled({ offsets, labels }: TransitionGraph, vertex: number, wanted: ReadonlySet<number>): boolean {
  for (let edge = offsets[vertex]!; edge < offsets[vertex + 1]!; edge++) if (wanted.has(labels[edge]!)) return true
  return false
}

export function isEnabledAt({ offsets, labels }: TransitionGraph, vertex: number, wanted: number): boolean {
  for (let edge = offsets[vertex]!; edge < offsets[vertex + 1]!; edge++) if (labels[edge] === wanted) return true
  return false
}
