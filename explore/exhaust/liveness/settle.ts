/** What a graph says of a promise: a fair behaviour that breaks it, or why its pass would say nothing. */
import type { LivenessKind, LivenessProperty } from '../../../properties/liveness.js'
import { fairComponents, mayStay, type Strengths } from './fair.js'
import type { TransitionGraph } from './graph.js'
import type { FairnessLabel } from './labels.js'
import { fairLasso, type Lasso } from './lasso.js'
import { Owed, type Promise } from './owed.js'

/** What is known of a liveness property once a search is over. */
export interface LivenessFinding {
  readonly property: string
  /** Steps of the stem and of one round of the cycle of a fair behaviour that violates it. */
  readonly length?: number
  /** Why it could not be judged. */
  readonly undecided?: string
  /** States in which it begins to be owed. */
  readonly telling: number
  readonly vacuous?: string
  /** States in which it is still owed and a bound hides what may come. Absent where there are none. */
  readonly cut?: number
  /** What was declared to count as the same state. */
  readonly view?: string
}

export interface JudgedPromise {
  readonly finding: LivenessFinding
  /** A fair behaviour that violates it. */
  readonly lasso?: Lasso
}

/** `labels` are those of the steps in the graph. */
export function livenessResult(
  { name, kind, view }: Pick<LivenessProperty<never>, 'name' | 'kind' | 'view'>,
  graph: TransitionGraph,
  promise: Promise,
  strengths: Strengths,
  labels: readonly FairnessLabel[],
): JudgedPromise {
  const { owed, lasso, vacuous } = settled(kind, graph, promise, strengths)
  const cut = owed.cut(strengths, (label) => labels[label]!.isBounded)
  const finding: LivenessFinding = {
    property: name,
    telling: owed.begun,
    ...(lasso === undefined ? {} : { length: lasso.stem.length + lasso.cycle.length }),
    ...(cut === 0 ? {} : { cut }),
    ...(view === undefined ? {} : { view: view.name }),
    ...(vacuous === undefined ? {} : { vacuous }),
  }
  return lasso === undefined ? { finding } : { finding, lasso }
}

interface Settled {
  readonly owed: Owed
  readonly lasso: Lasso | undefined
  readonly vacuous?: string
}

function settled(kind: LivenessKind, graph: TransitionGraph, promise: Promise, strengths: Strengths): Settled {
  if (kind === 'eventuallyAlways') return settledForEver(graph, promise, strengths)
  const owed = new Owed(graph, promise)
  return { owed, lasso: fairLasso(graph, owed, strengths), ...vacuity({ kind }, owed) }
}

/** That it holds forever from some moment on is broken by what comes back, again and again, to where it does not hold. */
function settledForEver(graph: TransitionGraph, { isKept }: Promise, strengths: Strengths): Settled {
  const owed = new Owed(graph, { isKept: () => false })
  const lasso = fairLasso(graph, owed, strengths, (vertex) => !isKept(vertex))
  if (lasso !== undefined) return { owed, lasso }
  if (owed.vertices.every(isKept)) return { owed, lasso, vacuous: 'it holds in every state, from the start' }
  const goesOn =
    owed.vertices.some((vertex) => mayStay(graph, vertex, strengths)) ||
    fairComponents(graph, owed.vertices, strengths).length > 0
  return goesOn ? { owed, lasso } : { owed, lasso, vacuous: 'every behaviour ends at a bound' }
}

/** Why a pass of the property would say nothing; empty where it says something. */
function vacuity(
  { kind }: { readonly kind: LivenessKind },
  { begun, keptAtOnce, kept }: Owed,
): { readonly vacuous?: string } {
  if (begun > 0) return kept > 0 ? {} : { vacuous: 'every behaviour on which it is still pending ends at a bound' }
  if (kind === 'eventually') return { vacuous: 'it holds from the start' }
  if (keptAtOnce === 0) return { vacuous: 'no reachable state requires it' }
  return { vacuous: 'it already holds in every state that requires it' }
}
