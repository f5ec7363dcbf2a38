/** A simple breadth-first search, for the kernel's state vectors and for any other successor function. */

import type { State, System } from '../../kernel/index.js'
import * as client from '../../kernel/system/client-word.js'
import { FLAG } from '../../kernel/system/index.js'
import type { ReferenceEvent, ReferenceState } from './state.js'

export interface Explored {
  /** The successors of each expanded state, all by name. */
  readonly successors: ReadonlyMap<string, ReadonlySet<string>>
  readonly distinct: number
  /** The initial state and all successors, including repeats. */
  readonly generated: number
  /** States on the longest shortest path. */
  readonly depth: number
  readonly isComplete: boolean
}

/** Expands whole levels until no state is new, or more than `distinctMax` are known. */
export function breadthFirst<S>(
  initial: S,
  successorsOf: (state: S) => readonly S[],
  nameOf: (state: S) => string,
  distinctMax = Infinity,
): Explored {
  const successors = new Map<string, ReadonlySet<string>>()
  const first = nameOf(initial)
  const known = new Set([first])
  let level: (readonly [string, S])[] = [[first, initial]]
  let generated = 1
  let depth = 0
  for (; level.length > 0 && known.size <= distinctMax; depth++) {
    const next: (readonly [string, S])[] = []
    for (const [state, value] of level) {
      const names = new Set<string>()
      for (const successor of successorsOf(value)) {
        generated++
        const name = nameOf(successor)
        names.add(name)
        if (!known.has(name)) next.push([name, successor])
        known.add(name)
      }
      successors.set(state, names)
    }
    level = next
  }
  return { successors, distinct: known.size, generated, depth, isComplete: level.length === 0 }
}

/** Returns all successors, including repeats, with the messages in flight in canonical order. */
export function successorsOf(system: System, state: State): State[] {
  const events: number[] = []
  system.enabled(state, events, events)
  return events.flatMap((event) =>
    Array.from({ length: system.alternativeCount(state, event) }, (_, alternative) =>
      sorted(system, system.successor(state, event, alternative)),
    ),
  )
}

export function sorted(system: System, state: State): State {
  const { fifo } = system.cluster
  const tail = state.slice(system.at.network)
  // The sort is stable, so each FIFO link keeps its order.
  tail.sort(fifo ? (a, b) => system.messages.linkOf(a) - system.messages.linkOf(b) : (a, b) => a - b)
  return [...state.slice(0, system.at.network), ...tail]
}

/** Explores the reachable states of a system. */
export function reachable(system: System, distinctMax?: number): Explored {
  return breadthFirst(
    sorted(system, system.initial),
    (state) => successorsOf(system, state),
    (state) => state.join(),
    distinctMax,
  )
}

/** Decodes a state vector into the representation of the reference implementation. */
export function decoded(system: System, state: State): ReferenceState {
  const { cluster, locals, messages, at, histories, splits } = system
  const nodes = cluster.nodes.map(({ id }, i) => {
    const timers = cluster.timers.labelsIn(locals.timersOf(state[i]!))
    const marks = Object.entries(FLAG).flatMap(([name, bit]) =>
      name !== 'up' && locals.has(state[i]!, bit) ? name : [],
    )
    return [
      id,
      { state: locals.stateOf(state[i]!), disk: locals.diskOf(state[i]!), timers, up: system.isUp(state, i), marks },
    ] as const
  })
  const names = Object.keys(at.budgets) as (keyof typeof at.budgets)[]
  const time = system.timeAt(state)
  const partition = state[at.partition]!
  const ages = system.ages?.of(state[at.ages]!, system.inFlight(state))
  return {
    nodes: Object.fromEntries(nodes),
    flight: system.inFlight(state).map((envelope, i) => ({
      from: cluster.nodes[messages.senderOf(envelope)]!.id,
      to: cluster.nodes[messages.receiverOf(envelope)]!.id,
      message: messages.bodyOf(envelope),
      age: ages?.[i] ?? 0,
    })),
    clients: cluster.clients.map((_, c) => {
      const word = state[at.clients + c]!
      const openAt = client.isPending(word) ? cluster.nodes[client.pendingNode(word)]!.id : null
      return {
        ended: client.workloadPosition(word),
        openAt,
        option: client.pendingOption(word),
        deaths: client.incarnationOf(word),
      }
    }),
    history: histories.eventsOf(state[at.history]!) as readonly ReferenceEvent[],
    groups: partition === 0 ? null : splits[partition - 1]!.groups,
    time,
    skews: Object.fromEntries(cluster.nodes.map(({ id }, i) => [id, system.nowAt(state, i) - time])),
    budgets: Object.fromEntries(names.map((name) => [name, system.budgetLeft(state, name)])),
  }
}

/** Returns the length of the shortest run to a state that satisfies `test`. */
export function shortestTo(system: System, test: (state: State) => boolean): number {
  const initial = sorted(system, system.initial)
  const known = new Set([initial.join()])
  let level: State[] = [initial]
  for (let length = 0; level.length > 0; length++) {
    if (level.some(test)) return length
    level = level.flatMap((state) =>
      successorsOf(system, state).filter((successor) => {
        const isNew = !known.has(successor.join())
        known.add(successor.join())
        return isNew
      }),
    )
  }
  throw new Error('expected a reachable state that satisfies the test, got none')
}
