/**
 * Proves from the reactions of a complete search that no cycle consists of deliveries alone. Then every state leads to one
 * in which only timers are left, and only those states need a probe.
 *
 * In such a cycle, each reaction lies on a cycle of its node's local states, and each message that is consumed is also sent.
 * Reactions that fail either test are removed until none is left, which is the proof, or until none can be removed.
 */

import { NO_MORE, StronglyConnected } from '../../../checkers/graphs/index.js'
import { hasPermanentFault } from '../../../kernel/base/events/index.js'
import type { System } from '../../../kernel/index.js'
import { STIMULUS, stimulusKind, stimulusOperand } from '../../../kernel/system/index.js'
import type { NodeRenaming } from '../../state-space/node-renaming.js'

interface LocalEdge {
  readonly before: number
  readonly after: number
  /** The envelope that the step removes from the network, if any. */
  readonly consumes: number | undefined
  readonly sends: readonly number[]
}

/** `taken` lists the ids of the search's reactions. Under symmetry, each stands for all of its images by `renamings`. */
export function alwaysDrains(
  system: System,
  taken: Iterable<number>,
  renamings: readonly NodeRenaming[] = [],
): boolean {
  const { reactions, cluster } = system
  const localOrbit = (id: number): number => Math.min(id, ...renamings.map((renaming) => renaming.local(id)))
  const envelopeOrbit = (id: number): number => Math.min(id, ...renamings.map((renaming) => renaming.envelope(id)))
  let edges: LocalEdge[] = []
  for (const id of taken) {
    const { before, after, stimulus, sends } = reactions.reaction(id)
    const kind = stimulusKind(stimulus)
    if (kind !== STIMULUS.receive && kind !== STIMULUS.proceed) continue
    // A repeating network only gains messages, so there a cycle must change some node.
    if (cluster.repeats && before === after) continue
    const consumes =
      kind === STIMULUS.receive && !cluster.repeats ? envelopeOrbit(stimulusOperand(stimulus)) : undefined
    edges.push({ before: localOrbit(before), after: localOrbit(after), consumes, sends: sends.map(envelopeOrbit) })
  }
  for (let count = Infinity; edges.length > 0 && edges.length < count;) {
    count = edges.length
    edges = onLocalCycles(edges, system.locals.size)
    const sent = new Set(edges.flatMap(({ sends }) => sends))
    edges = edges.filter(({ consumes }) => consumes === undefined || sent.has(consumes))
  }
  return edges.length === 0
}

/**
 * Proves that every state of a complete search leads to a quiescent one, so that none needs a probe. The caller ensures that
 * no recovery budget runs out.
 *
 * A network that repeats messages and keeps ignored ones only gains messages. If no delivery or timeout lies on a cycle of
 * local states, nodes change finitely often. So a run that recovers from every fault and takes each step that has an effect
 * ends, and a state without such a step is quiescent.
 */
export function alwaysSettles(system: System, taken: Iterable<number>, renamings: readonly NodeRenaming[]): boolean {
  const { repeats, keepsIgnored, clock, budgets, protocol, timers } = system.cluster
  // A bound on timeouts or on the time hides steps from the search.
  const isBounded = clock !== null || (timers.names.length > 0 && budgets.timeout < Infinity)
  if (!repeats || !keepsIgnored || hasPermanentFault(budgets) || isBounded || protocol.definition.runtime !== undefined)
    return false
  const localOrbit = (id: number): number => Math.min(id, ...renamings.map((renaming) => renaming.local(id)))
  const edges: LocalEdge[] = []
  for (const id of taken) {
    const { before, after, stimulus, completions } = system.reactions.reaction(id)
    const kind = stimulusKind(stimulus)
    // A step that only responds can be repeated for ever, so it counts as a cycle.
    if ((kind === STIMULUS.receive || kind === STIMULUS.timeout) && (before !== after || completions.length > 0))
      edges.push({ before: localOrbit(before), after: localOrbit(after), consumes: undefined, sends: [] })
  }
  return onLocalCycles(edges, system.locals.size).length === 0
}

function onLocalCycles(edges: readonly LocalEdge[], locals: number): LocalEdge[] {
  const targets: number[][] = []
  for (const { before, after } of edges) {
    targets[before] ??= []
    targets[before].push(after)
  }
  const componentOf = new Int32Array(locals)
  new StronglyConnected(locals).each(
    (local, edge) => targets[local]?.[edge] ?? NO_MORE,
    (members, start, end) => {
      for (let i = start; i < end; i++) componentOf[members[i]!] = members[start]!
    },
  )
  return edges.filter(({ before, after }) => componentOf[before] === componentOf[after])
}
