/** Describes the steps in which a server drops or repeats a request, or gives a response that is not true. */
import { Set } from 'immutable'
import { isOutage, type Observation } from './observers.js'
import { isRoster, type Roster } from './roster.js'
import type { Command } from './state.js'

type Unstarted = Pick<Command, 'op' | 'servers'> & { readonly f: string }

/** The request with this id, if it arrives in this step or was waiting before it. */
function findUnstarted(op: string, { event: { operation }, before }: Observation): Unstarted | undefined {
  if (operation?.id !== op) return before.requested.find((command) => command.op === op)
  return { op, f: operation.f, servers: Set([operation.value].flat().filter((id) => typeof id === 'string')) }
}

/** A request either still waits, or was answered or appended. */
export function findMishandledRequest(observation: Observation): string | undefined {
  const { node, event, before, after, completed } = observation
  if (isOutage(observation)) return undefined
  const unstarted = [...before.requested.map(({ op }) => op), ...(event.operation ? [event.operation.id] : [])]
  for (const id of unstarted) {
    const isWaiting = after.requested.some(({ op }) => op === id)
    const isStarted =
      completed.some(({ operation }) => operation === id) ||
      after.log.some((entry) => entry.type !== 'no-op' && entry.op === id)
    if (isWaiting && isStarted) return `${node} started ${id}, and left it in the queue to start it again.`
    if (!isWaiting && !isStarted) return `${node} neither answered, started nor queued ${id}.`
  }
  return undefined
}

export function findUnstartedTransfer(observation: Observation): string | undefined {
  const { node, after, completed } = observation
  const target = completed
    .map(({ operation, type }) => (type === 'ok' ? findUnstarted(operation, observation) : undefined))
    .flatMap((request) => (request?.f === 'transfer' ? request.servers.toArray() : []))
    .find((id) => id !== node && id !== after.transferee)
  return target && `${node} accepted a transfer to ${target}, and did not begin it.`
}

function isImpossible({ f, servers }: Unstarted, { members, learners }: Roster): boolean {
  if (f === 'transfer') return !members.isSuperset(servers)
  if (f === 'remove') return members.isSubset(servers)
  if (f === 'reconfigure') return servers.isEmpty()
  return (f === 'addLearner' || f === 'rejoin') && servers.some((id) => members.has(id) || learners.has(id))
}

/** A failure promises that the request has no effect, so it must not have been started. */
export function findWrongRefusal(observation: Observation): string | undefined {
  const { node, event, before, after, completed } = observation
  for (const { operation, type } of completed) {
    if (type !== 'fail') continue
    const request = findUnstarted(operation, observation)
    if (request === undefined) return `${node} reported that ${operation} failed, although it may still be committed.`
    // One step may pass through several memberships.
    const appended = after.log
      .toArray()
      .filter(isRoster)
      .filter(({ index }) => index > before.membership.index)
    const hasCause = [before.membership, ...appended].some((membership) => isImpossible(request, membership))
    if (!hasCause && event.operation?.f !== 'reset') return `${node} refused a valid ${request.f} operation.`
  }
  return undefined
}
