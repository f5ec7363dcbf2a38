/** The reverse of shrinking a workload, which removes clients, renumbers them, and moves operations between them. */
import { canonicalText, type Json, type System } from '../../kernel/index.js'
import type { LabelledEvent } from '../follow/index.js'
import { type NameMap, renameLabel } from './naming.js'
import { nameOfClient } from './scenario.js'

const ASSIGNMENTS_MAX = 4

interface ClientAssignment {
  readonly labels: readonly LabelledEvent[]
  /** The client that took the latest operation of each recorded one. */
  readonly names: NameMap
  /** The number of operations that each client of the target has invoked. */
  readonly invoked: readonly number[]
  /** Counts the keys and values that differ, and the changes of client. */
  readonly distance: number
}

/** Returns the best ways to give each invocation to a client of `target` whose next operation is of that kind. */
export function assignClients(labels: readonly LabelledEvent[], target: System): (readonly LabelledEvent[])[] {
  let best: ClientAssignment[] = [
    { labels: [], names: new Map(), invoked: target.cluster.clients.map(() => 0), distance: 0 },
  ]
  for (const label of labels)
    best = best
      .flatMap((assignment) => extendAssignment(assignment, label, target))
      .sort((a, b) => a.distance - b.distance)
      .slice(0, ASSIGNMENTS_MAX)
  return best.map((assignment) => assignment.labels)
}

function extendAssignment(assignment: ClientAssignment, label: LabelledEvent, { cluster }: System): ClientAssignment[] {
  const { labels, names, invoked, distance } = assignment
  const { scheduled } = label
  if (scheduled.type !== 'invoke') return [{ ...assignment, labels: [...labels, renameLabel(label, names)] }]
  const { client, operation } = scheduled
  const differ = (a: Json = null, b: Json = null): number => Number(canonicalText(a) !== canonicalText(b))
  return cluster.clients.flatMap((entries, c) => {
    const similar = entries[invoked[c]!]?.options.filter(({ f }) => f === operation.f) ?? []
    if (similar.length === 0) return []
    const differences = similar.map(({ key, value }) => differ(key, operation.key) + differ(value, operation.value))
    const name = nameOfClient(c)
    const renamed = new Map([...names, [client, name]])
    return {
      labels: [...labels, renameLabel(label, renamed)],
      names: renamed,
      invoked: invoked.with(c, invoked[c]! + 1),
      distance: distance + Math.min(...differences) + differ(names.get(client) ?? name, name),
    }
  })
}
