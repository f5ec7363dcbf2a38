/** Finds the results of a server's step from its kernel transition. They are not part of the state, which must merge. */
import type { ServerStep } from './driver.js'
import type { ServerState } from './server-transition.js'
import type { ServerEdge } from './state-graph.js'

/** A message, or the label of a choice. The kernel interns states and messages, so their identity suffices. */
export type StepInput = object | string

const stepsFrom = new WeakMap<ServerState, (readonly [StepInput, ServerEdge])[]>()

export function rememberStep(before: ServerState, input: StepInput, edge: ServerEdge): void {
  const known = stepsFrom.get(before) ?? []
  if (!known.some(([each, taken]) => each === input && taken === edge)) stepsFrom.set(before, [...known, [input, edge]])
}

/** A step that reads the clock has one edge for each time. */
export function resultsOf(
  before: ServerState,
  input: StepInput,
  after: ServerState,
): Pick<ServerStep, 'results' | 'hasChanged'> | undefined {
  const edge = stepsFrom.get(before)?.find(([each, { to }]) => each === input && to.key === after.vertex)?.[1]
  return edge && { results: edge.step.results, hasChanged: edge.step.hasChanged || edge.to.data !== edge.from.data }
}

/** The statements of a step. Without `message`, it is one that the server took by itself. */
export function serverActivityOf(before: ServerState, message: unknown, after: ServerState): ServerStep['activity'] {
  const matches = (input: StepInput): boolean => (message === undefined ? typeof input === 'string' : input === message)
  return (
    stepsFrom.get(before)?.find(([input, { to }]) => matches(input) && to.key === after.vertex)?.[1].step.activity ?? []
  )
}
