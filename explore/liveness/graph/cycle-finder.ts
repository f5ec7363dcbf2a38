/** Finds short cycles within a strongly connected set of vertices. */

import { isEnabledAt } from './fair-components.js'
import { BEYOND_BOUND, type TransitionGraph } from './graph.js'
import type { GraphStep } from './product-graph.js'

/** A cycle must take each required label or, unless `mustTake` holds for it, pass through a vertex that disables it. */
interface CycleRequirements {
  readonly required: ReadonlySet<number>
  readonly mustTake: (label: number) => boolean
}

export class CycleFinder {
  constructor(
    readonly graph: TransitionGraph,
    /** Remaining edge visits for shortest-cycle searches. */
    public edgeBudget: number,
  ) {}

  /** Returns a shortest cycle through a vertex that has at least two steps. */
  shortest(at: number, inside: ReadonlySet<number>): GraphStep[] | undefined {
    return this.#shortestPath(at, inside, (_, target, source) => target === at && source !== at)
  }

  /**
   * Builds a fair cycle greedily: moves to the nearest edge that meets a requirement until none is left, then returns.
   */
  cycleThrough(
    at: number,
    inside: ReadonlySet<number>,
    { required, mustTake }: CycleRequirements,
  ): GraphStep[] | undefined {
    const left = new Set(required)
    const steps: GraphStep[] = []
    const satisfy = (label: number, target: number): boolean => {
      let isProgress = left.delete(label)
      for (const wanted of [...left])
        if (!mustTake(wanted) && !isEnabledAt(this.graph, target, wanted))
          isProgress = left.delete(wanted) || isProgress
      return isProgress
    }
    satisfy(BEYOND_BOUND, at)
    let here = at
    while (left.size > 0) {
      const path = this.#shortestPath(
        here,
        inside,
        (label, target) =>
          left.has(label) || [...left].some((wanted) => !mustTake(wanted) && !isEnabledAt(this.graph, target, wanted)),
      )
      if (path === undefined) return undefined
      for (const step of path) satisfy(step.label, step.target)
      steps.push(...path)
      here = path.at(-1)!.target
    }
    if (here === at && steps.length > 0) return steps
    const back = this.#shortestPath(here, inside, (_, target) => target === at)
    return back && [...steps, ...back]
  }

  /** Breadth-first search for a non-empty path whose last edge satisfies `isWanted`. */
  #shortestPath(
    from: number,
    inside: ReadonlySet<number>,
    isWanted: (label: number, target: number, source: number) => boolean,
  ): GraphStep[] | undefined {
    const { offsets, labels, targets } = this.graph
    const before = new Map<number, { readonly vertex: number; readonly step: GraphStep }>()
    const queue = [from]
    for (const vertex of queue)
      for (let edge = offsets[vertex]!; edge < offsets[vertex + 1]!; edge++) {
        this.edgeBudget--
        const target = targets[edge]!
        if (target === BEYOND_BOUND || !inside.has(target)) continue
        const step = { label: labels[edge]!, target }
        if (isWanted(step.label, target, vertex)) return [...pathBack(before, from, vertex), step]
        if (before.has(target) || target === from) continue
        before.set(target, { vertex, step })
        queue.push(target)
      }
    return undefined
  }
}

function pathBack(
  before: ReadonlyMap<number, { readonly vertex: number; readonly step: GraphStep }>,
  from: number,
  to: number,
): GraphStep[] {
  const steps: GraphStep[] = []
  for (let at = to; at !== from;) {
    const { vertex, step } = before.get(at)!
    steps.unshift(step)
    at = vertex
  }
  return steps
}
