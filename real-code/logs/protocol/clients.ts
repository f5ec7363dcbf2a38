/**
 * Assigns the operations of a log to the kernel's clients, here called lanes. The kernel must know all operations before the search
 * has ordered them, and a lane takes its own in order. So a lane holds operations of one sequence only, and at most `OPERATIONS_MAX`.
 */

import type { Json } from '../../../kernel/index.js'
import { CLIENTS_MAX, isOpenEntry, OPERATIONS_MAX } from '../../../kernel/system/workload/index.js'
import { describeValue } from '../../../kernel/value/index.js'
import { type Line, lineError } from '../lines.js'

/** An operation's lane, and its position there. */
export type Seat = readonly [lane: number, position: number]

export interface OperationLanes {
  readonly workload: readonly (readonly Json[])[]
  /** By the `operation` of a line. */
  readonly logged: ReadonlyMap<object | undefined, Seat>
  /** The operations of each client whose invocations have no lines, in order. */
  readonly unlogged: readonly (readonly Seat[])[]
  /** The lanes that unnamed clients share. A new operation there says nothing about the one before. */
  readonly shared: ReadonlySet<number>
}

/** Operations without a client may overlap, so they take this many lanes in turn. */
const SHARED_LANES = 128

const NUMBERED_CLIENT = /^client([1-9]\d{0,2})$/

export const isInvocation = ({ type = 'invoke', operation }: Line['fields']): boolean =>
  type === 'invoke' && operation !== undefined

type Operation = { readonly id?: unknown; readonly at?: unknown }

export function assignLanes(
  sequences: readonly (readonly Line[])[],
  unloggedClients: readonly (readonly Operation[])[],
  pending: readonly Operation[],
): OperationLanes {
  const invocations = sequences.map((lines) => lines.filter(({ fields }) => isInvocation(fields)))
  const names = new Set(invocations.flat().map(({ fields }) => fields.client))
  // A client that has one of the kernel's names gets that lane, so that reports call it as the log does.
  const reserved = [...names].reduce(
    (most, name) => Math.max(most, Number(NUMBERED_CLIENT.exec(name ?? '')?.[1] ?? 0)),
    0,
  )
  const workload: Json[][] = Array.from({ length: reserved }, () => [])
  const [current, counts, ids] = [new Map<string, number>(), new Map<string, number>(), new Set<unknown>()]

  /** `owner` identifies the operations that are known to follow each other. */
  function seat(
    where: Line | string,
    owner: string,
    name: string | undefined,
    { id: given, ...request }: Operation,
  ): Seat {
    if (isOpenEntry(request) || typeof (request as { f?: unknown }).f !== 'string')
      throw lineError(where, `expected one operation with its f, got ${describeValue(request)}`)
    let lane = current.get(owner)
    if (lane === undefined || workload[lane]!.length === OPERATIONS_MAX) {
      const own = Number(NUMBERED_CLIENT.exec(name ?? '')?.[1] ?? 0) - 1
      lane = workload[own]?.length === 0 ? own : workload.push([]) - 1
      if (lane >= CLIENTS_MAX)
        throw lineError(where, `expected at most ${CLIENTS_MAX} clients, got more; leave client out`)
      current.set(owner, lane)
    }
    const position = workload[lane]!.length
    const client = name ?? `client${lane + 1}`
    counts.set(client, (counts.get(client) ?? 0) + 1)
    const id = given ?? `${client}#${counts.get(client)}`
    if (ids.has(id)) throw lineError(where, `expected each operation to have its own id, got ${id} again`)
    ids.add(id)
    const isOwn = client === `client${lane + 1}` && id === `${client}#${position + 1}`
    workload[lane]!.push((isOwn ? request : { ...request, $identity: { id, client } }) as Json)
    return [lane, position]
  }

  const unlogged = unloggedClients.map((operations, c) => {
    const seats: Seat[] = []
    for (const operation of operations)
      seats.push(seat('workload', `workload ${c}`, seats[0] && `client${seats[0][0] + 1}`, operation))
    return seats
  })
  const [logged, shared] = [new Map<object | undefined, Seat>(), new Set<number>()]
  const unnamed = invocations.map((lines) => lines.filter(({ fields }) => fields.client === undefined).length)
  const unnamedInAll = unnamed.reduce((sum, count) => sum + count, 0)
  for (const [i, lines] of invocations.entries()) {
    const laneCount = Math.ceil(Math.max((SHARED_LANES * unnamed[i]!) / unnamedInAll, unnamed[i]! / OPERATIONS_MAX))
    let turn = 0
    for (const line of lines) {
      const { client, node, operation } = line.fields
      const owner = client === undefined ? `${i} lane ${turn++ % laneCount}` : `${i} client ${client}`
      logged.set(operation, seat(line, owner, client, { ...operation, at: node } as Operation))
      if (client === undefined) shared.add(current.get(owner)!)
    }
  }
  for (const operation of pending) seat('start', 'pending', undefined, operation)
  return { workload, logged, unlogged, shared }
}
