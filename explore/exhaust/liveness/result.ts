/** Decides a liveness property on a graph: finds a violating lasso, or detects a vacuous pass. */
import type { LivenessKind, LivenessProperty } from '../../../properties/internal.js'
import { canStutter, fairComponents, type Strengths } from './fair.js'
import type { TransitionGraph } from './graph.js'
import type { FairnessLabel } from './labels.js'
import { fairLasso, type Lasso } from './lasso.js'
import { type Obligation, ProductGraph } from './product-graph.js'

export interface LivenessFinding {
  readonly property: string
  /** Length of the violating lasso, stem plus cycle, in steps. */
  readonly length?: number
  /** Why the property could not be checked. */
  readonly undecided?: string
  /** Set if the search for cycles was interrupted, for example by a time limit. */
  readonly isStopped?: true
  /** Number of states in which a pending obligation arises. */
  readonly nonVacuousStates: number
  /** Why a pass would be vacuous. */
  readonly vacuous?: string
  /** Number of states with a pending obligation whose successors a bound hides. Absent if 0. */
  readonly cut?: number
  /** Name of the view under which states were identified. */
  readonly view?: string
}

export interface LivenessResult {
  readonly finding: LivenessFinding
  /** A fair behaviour that violates the property. */
  readonly lasso?: Lasso
  /** The vertices with a pending obligation whose successors a bound hides, and the paths to them. */
  readonly frontier?: { readonly vertices: readonly number[]; readonly product: ProductGraph }
}

/** `labels` describes the edge labels of the graph. */
export function livenessResult(
  { name, kind, view }: Pick<LivenessProperty<never>, 'name' | 'kind' | 'view'>,
  graph: TransitionGraph,
  obligation: Obligation,
  strengths: Strengths,
  labels: readonly FairnessLabel[],
): LivenessResult {
  const { product, lasso, vacuous } = analyse(kind, graph, obligation, strengths)
  const vertices = product.truncatedVertices(strengths, (label) => labels[label]!.isBounded)
  const cut = vertices.length
  const finding: LivenessFinding = {
    property: name,
    nonVacuousStates: product.obligationCount,
    ...(lasso === undefined ? {} : { length: lasso.stem.length + lasso.cycle.length }),
    ...(cut === 0 ? {} : { cut }),
    ...(view === undefined ? {} : { view: view.name }),
    ...(vacuous === undefined ? {} : { vacuous }),
  }
  return lasso === undefined ? { finding, frontier: { vertices, product } } : { finding, lasso }
}

interface Analysis {
  readonly product: ProductGraph
  readonly lasso: Lasso | undefined
  readonly vacuous?: string
}

function analyse(kind: LivenessKind, graph: TransitionGraph, obligation: Obligation, strengths: Strengths): Analysis {
  if (kind === 'eventuallyAlways') return analysePersistence(graph, obligation, strengths)
  const product = new ProductGraph(graph, obligation)
  return { product, lasso: fairLasso(graph, product, strengths), ...vacuity({ kind }, product) }
}

/** A fair behaviour violates `eventuallyAlways` if it visits states that falsify the predicate infinitely often. */
function analysePersistence(graph: TransitionGraph, { isFulfilled }: Obligation, strengths: Strengths): Analysis {
  const product = new ProductGraph(graph, { isFulfilled: () => false })
  const lasso = fairLasso(graph, product, strengths, (vertex) => !isFulfilled(vertex))
  if (lasso !== undefined) return { product, lasso }
  if (product.vertices.every(isFulfilled)) return { product, lasso, vacuous: 'it holds in every state, from the start' }
  const hasFairBehaviour =
    product.vertices.some((vertex) => canStutter(graph, vertex, strengths)) ||
    fairComponents(graph, product.vertices, strengths).length > 0
  return hasFairBehaviour ? { product, lasso } : { product, lasso, vacuous: 'every behaviour ends at a bound' }
}

function vacuity(
  { kind }: { readonly kind: LivenessKind },
  { obligationCount, immediatelyFulfilledCount, fulfilled }: ProductGraph,
): { readonly vacuous?: string } {
  if (obligationCount > 0)
    return fulfilled > 0 ? {} : { vacuous: 'every behaviour on which it is still pending ends at a bound' }
  if (kind === 'eventually') return { vacuous: 'it holds from the start' }
  if (immediatelyFulfilledCount === 0) return { vacuous: 'no reachable state requires it' }
  return { vacuous: 'it already holds in every state that requires it' }
}
