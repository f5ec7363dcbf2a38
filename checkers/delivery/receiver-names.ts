/** Says who received the messages of a request: its node, or its client. */
import type { History, Operation } from '../history/index.js'
import { originOf } from '../history/origins.js'
import { calledNodeOf, lifetimesOf } from '../tally/index.js'

/** Returns the name of a node, or the number of a process. */
export type ReceiverNaming = (request: Operation) => string | number

export const byNode =
  (history: History): ReceiverNaming =>
  (request) =>
    calledNodeOf(request, history) ?? request.process

export const byProcess: ReceiverNaming = ({ process }) => process

/** The reader makes up the process numbers of a file without clients, so they tell no receivers apart. */
export const namesClients = (history: History): boolean => !originOf(history)?.recorded.defaults.unnamedClients

/**
 * Returns a naming by clients, if that groups the requests differently from their nodes. A process that begins after the
 * only retired one of its node continues that client, as in Jepsen.
 * @param requests in the order of their invocations
 */
export function findNamingByClient(requests: readonly Operation[], history: History): ReceiverNaming | undefined {
  if (!namesClients(history) || requests.every((request) => calledNodeOf(request, history) === undefined))
    return undefined
  const lifetimes = lifetimesOf(history)
  const nodeOf = byNode(history)
  /** By process: the first process of its client. */
  const clients = new Map<number, number>()
  /** By node: the processes that retire, and that no other has continued yet. */
  const retiring = new Map<string | number, Set<number>>()
  for (const request of requests) {
    const { process } = request
    if (clients.has(process)) continue
    const { startedAt, retiredAt } = lifetimes.get(process)!
    const candidates = retiring.getOrInsertComputed(nodeOf(request), () => new Set<number>())
    const retired = [...candidates].filter((other) => lifetimes.get(other)!.retiredAt < startedAt)
    const predecessor = retired.length === 1 ? retired[0] : undefined
    clients.set(process, predecessor === undefined ? process : clients.get(predecessor)!)
    if (predecessor !== undefined) candidates.delete(predecessor)
    if (Number.isFinite(retiredAt)) candidates.add(process)
  }
  const clientOf: ReceiverNaming = ({ process }) => clients.get(process)!
  const countOf = (naming: ReceiverNaming): number => new Set(requests.map(naming)).size
  const pairs = countOf((request) => `${clientOf(request)} ${nodeOf(request)}`)
  return pairs === countOf(clientOf) && pairs === countOf(nodeOf) ? undefined : clientOf
}
