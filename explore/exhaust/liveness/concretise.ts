/** Turns a lasso of the graph into a concrete run: the stem and one pass around the cycle. */
import {
  type AnyView,
  type ChosenEvent,
  describe,
  KernelBug,
  ModelError,
  protocolName,
  Run,
  type ScheduledEvent,
  System,
} from '../../../kernel/index.js'
import type { RelativeView } from '../../../properties/internal.js'
import type { Lasso } from './lasso.js'
import type { GraphStep } from './product-graph.js'
import type { StateGraph } from './state-graph.js'

/**
 * A run whose last state is equivalent to the state after `start` steps, so that the steps between can repeat forever.
 */
export interface LassoRun {
  readonly run: Run
  /** Length of the stem, in steps. Equals the run's length if the run stutters in its last state. */
  readonly start: number
  /** Whether it is proved to be shortest. Default: false. */
  readonly isShortest?: boolean
  /** Whether no single step can be removed. Default: false. */
  readonly isMinimal?: boolean
}

/** Builds the run on a system without a timeout budget, because an infinite behaviour exceeds any bound. */
export function concretiseLasso(system: System, { stem, cycle, isShortest }: Lasso, graph: StateGraph): LassoRun {
  const run = new Run(withoutTimeoutBound(system))
  let state: readonly number[] = [...graph.set.read(0)]
  for (const [i, step] of [...stem, ...cycle].entries()) {
    const found = findStep(system, graph, state, step)
    if (found === undefined) throw missingStep(system, i + 1, graph.steps.equivalence?.view)
    state = found.after
    const choice = run.resolve(found.event)
    if (choice === undefined)
      throw new KernelBug(`step ${i + 1} of a lasso cannot be taken: ${JSON.stringify(found.event)}`)
    run.take(choice)
  }
  return { run, start: stem.length, isShortest }
}

export function withoutTimeoutBound(system: System): System {
  const { cluster } = system
  if (cluster.budgets.timeout === Infinity || cluster.timers.names.length === 0) return system
  return new System(cluster.protocol, {
    config: cluster.configName ?? cluster.config,
    faults: { ...cluster.budgets, timeout: Infinity },
    ...(cluster.isWorkloadReplaced && cluster.workload !== null ? { workload: cluster.workload } : {}),
  })
}

function findStep(system: System, graph: StateGraph, state: readonly number[], { label, target }: GraphStep) {
  let found: { readonly event: ScheduledEvent; readonly after: readonly number[] } | undefined
  const isHidden = graph.vertexOf(state, state.length) === target
  graph.steps.of(state, {
    step: (candidate, words, length, event, alternative) => {
      if (found !== undefined || candidate !== label) return
      const after = Array.from(words.subarray(0, length))
      if (graph.vertexOf(after, length) !== target) return
      if (isHidden && !graph.steps.equivalence!.hidesDifference(state, after)) return
      const choice: ChosenEvent = { event, alternative }
      found = { event: describe(system, state, choice), after }
    },
    blocked: () => {},
  })
  return found
}

/** Only an unsound view can identify states that have different steps; otherwise this is a bug. */
function missingStep({ cluster }: System, step: number, view: RelativeView<AnyView> | undefined): Error {
  if (view === undefined) return new KernelBug(`step ${step} of a lasso matches no transition`)
  return new ModelError(
    protocolName(cluster.protocol),
    `expected states that are equal in the view '${view.name}' to have the same future, but step ${step} of a counterexample cannot be taken`,
  )
}
