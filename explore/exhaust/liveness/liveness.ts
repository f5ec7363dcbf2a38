/** Judging liveness on what a search explored. */
import { ModelError } from '../../../kernel/index.js'
import type { LivenessProperty } from '../../../properties/liveness.js'
import type { States } from '../states.js'
import { strengthsOf } from './labels.js'
import type { Lasso } from './lasso.js'
import type { Promise } from './owed.js'
import { type JudgedPromise, type LivenessFinding, livenessResult } from './settle.js'
import { StateGraph } from './state-graph.js'
import type { FairModel } from './steps.js'

type Property = LivenessProperty<never>

/** What was explored: a set that begins with the initial states, and how many of its first ones are expanded. */
interface Explored {
  readonly set: States
  readonly initial: number
  readonly expanded: number
}

interface Judged extends JudgedPromise {
  readonly graph?: StateGraph
}

export class Liveness {
  readonly #graphs = new Map<Property['view'], StateGraph>()
  readonly #judged = new Map<string, Judged>()

  /** Throws `ModelError` when a property asks for fairness that there is not. */
  constructor(
    readonly model: FairModel,
    readonly properties: readonly Property[],
  ) {
    for (const { name, fairness } of properties) {
      const flaw = fairness && model.fairnessFlaw(fairness)
      if (flaw !== undefined) throw new ModelError(model.name, `property '${name}': ${flaw}`)
    }
  }

  /** Judges all of them, unless `pulse` gives a reason to stop. */
  run(explored: Explored, pulse: () => string | undefined): void {
    for (const property of this.properties) this.#judged.set(property.name, this.#judge(property, explored, pulse))
    // Only those with counterexamples are needed once more.
    this.#graphs.clear()
  }

  /** What is known of a property by now; nothing of one that is not about liveness. */
  finding(property: string): LivenessFinding | undefined {
    return this.#judged.get(property)?.finding
  }

  /** A behaviour that violates a property, and the graph in which it is one; `undefined` where there is none. */
  lasso(property: string): { readonly lasso: Lasso; readonly graph: StateGraph } | undefined {
    const { lasso, graph } = this.#judged.get(property) ?? {}
    return lasso && { lasso, graph: graph! }
  }

  #judge(property: Property, { set, initial, expanded }: Explored, pulse: () => string | undefined): Judged {
    let graph = this.#graphs.get(property.view)
    if (graph === undefined) {
      graph = new StateGraph(set, this.model.stepsIn(property.view))
      const undecided = graph.build(initial, expanded, pulse)
      if (undecided !== undefined) return { finding: { property: property.name, telling: 0, undecided } }
      this.#graphs.set(property.view, graph)
    }
    const { labels } = graph.steps
    const strengths = strengthsOf(property.fairness ?? this.model.fairness, labels)
    return { ...livenessResult(property, graph.graph!, this.#promise(property, graph), strengths, labels), graph }
  }

  /** What is promised, by vertex. Throws `ModelError` where the property sees what its view leaves out. */
  #promise(property: Property, graph: StateGraph): Promise {
    const isKept = this.#byVertex(property, property.holds, graph)
    return property.from === null ? { isKept } : { begins: this.#byVertex(property, property.from, graph), isKept }
  }

  #byVertex({ name, view }: Property, holds: Property['holds'], graph: StateGraph) {
    const { set } = graph
    const asked = this.model.asked(name, holds)
    const answers = new Int8Array(graph.graph!.size).fill(-1)
    const state: number[] = []
    const answer = (index: number): number => {
      set.load(index, state)
      return asked(state) ? 1 : 0
    }
    for (let index = 0; view !== undefined && index < set.size; index++) {
      const vertex = graph.vertexAt(index)
      const now = answer(index)
      if (answers[vertex] !== -1 && answers[vertex] !== now)
        throw new ModelError(
          this.model.name,
          `expected property '${name}' to have one value in states that are equal in its view '${view.name}', got two ` +
            'of which it holds in one only: it must not read what the view leaves out (observers, history, absolute numbers)',
        )
      answers[vertex] = now
    }
    return (vertex: number): boolean => {
      if (answers[vertex] === -1) answers[vertex] = answer(graph.firstOf(vertex))
      return answers[vertex] === 1
    }
  }
}
