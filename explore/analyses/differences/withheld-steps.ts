/**
 * Finds the steps that were left out because they have no effect. If one has an effect in the base, the change is that the
 * model ignores its input, and no step that was taken shows this.
 */
import {
  catchModelError,
  EVENT,
  eventOf,
  ModelError,
  type State,
  type System,
  timeoutEvent,
} from '../../../kernel/index.js'
import { isDeliverable, STIMULUS, stimulusKind, stimulusOf } from '../../../kernel/system/index.js'

/** For a network that keeps ignored messages. Returns reaction ids. */
export function withheldIn(system: System, state: State): number[] {
  const { cluster, locals, reactions, at } = system
  const enabled: number[] = []
  system.enabled(state, enabled, [])
  const deliveries = state.flatMap((envelope, position) =>
    position >= at.network && isDeliverable(system, state, position) ? eventOf(EVENT.deliver, envelope) : [],
  )
  const mayTimeOut = (node: number): boolean =>
    cluster.repeats && locals.canStep(state[node]!) && system.budgetLeft(state, 'timeout') > 0
  const timeouts = [...cluster.nodes.keys()]
    .filter(mayTimeOut)
    .flatMap((node) => cluster.timers.in(locals.timersOf(state[node]!)).map((timer) => timeoutEvent(node, timer)))
  return [...deliveries, ...timeouts]
    .filter((event) => !enabled.includes(event))
    .flatMap((event) => reactions.idsFrom(system.alternatives(state, event)))
}

/** The system must have served only this search. It has dropped the obsolete messages, too. */
export function withheldInSearch(system: System, taken: readonly number[]): number[] {
  const { cluster, locals, reactions, obsolete } = system
  const starts = cluster.nodes.map((_, node) => reactions.start(node))
  const reached = new Set([...starts, ...taken.map((id) => reactions.reaction(id))].map(({ after }) => after))
  const withheld: number[] = []
  const kinds = [STIMULUS.receive, ...(cluster.repeats && cluster.budgets.timeout > 0 ? [STIMULUS.timeout] : [])]
  for (let id = 0; cluster.keepsIgnored && id < reactions.size; id++) {
    const { before, after, stimulus } = reactions.reaction(id)
    if (before === after && reached.has(before) && kinds.includes(stimulusKind(stimulus))) withheld.push(id)
  }
  for (let i = 0; i < obsolete.deadPairs.length; i += 2) {
    const [local, envelope] = [obsolete.deadPairs[i]!, obsolete.deadPairs[i + 1]!]
    if (!reached.has(local) || !locals.isUp(local)) continue
    const first = catchModelError(() => reactions.alternatives(local, stimulusOf(STIMULUS.receive, envelope), 0))
    if (first instanceof ModelError) continue
    // With a clock, the message may have an effect at a tick that is past.
    const { after, sends, completions } = reactions.reaction(first)
    if (after === local && sends.length + completions.length === 0) withheld.push(first)
  }
  return withheld
}
