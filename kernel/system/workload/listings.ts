/** The options that are left in a state of an open workload, and the listed workloads that they stand for. */
import type { Json } from '../../base/json.js'
import { invokedCount } from '../client-word.js'
import { clientOf, optionOf } from '../events.js'
import type { State } from '../layout.js'
import type { SystemTables } from '../tables.js'
import type { ClientWorkload, WorkloadEntry, WorkloadJson, WorkloadOperation } from './entries.js'

/** One listed workload of an open one: the option of each entry, by client and position. */
export type Listing = readonly (readonly number[])[]

export const areNodesDown = (system: SystemTables, state: State, { nodes }: WorkloadOperation): boolean =>
  !nodes.some((node) => system.isUp(state, node))

/** Whether no node can take the operation now, because each is down or paused. */
export const isBlocked = ({ locals }: SystemTables, state: State, { nodes }: WorkloadOperation): boolean =>
  !nodes.some((node) => locals.canStep(state[node]!))

/** Whether the client may be waiting for a node, although it could invoke another option. */
export function hasBlockedOption(system: SystemTables, state: State, c: number): boolean {
  const { options = [] } = system.nextEntryOf(state, c) ?? {}
  return options.length > 1 && options.some((option) => isBlocked(system, state, option))
}

/** The entries with several options that are not yet invoked. */
export const openEntriesLeft = ({ cluster, at }: SystemTables, state: State): WorkloadEntry[] =>
  cluster.clients.flatMap((entries, c) =>
    entries.slice(invokedCount(state[at.clients + c]!)).filter(({ options }) => options.length > 1),
  )

/** Whether an enabled `invoke` event takes the option of this listing. */
export function isListedInvocation(system: SystemTables, state: State, event: number, listing: Listing): boolean {
  const c = clientOf(event)
  return optionOf(event) === listing[c]![invokedCount(state[system.at.clients + c]!)]
}

/** Whether some client cannot rest, because the option of this listing is next and has a node that is up. */
export const hasListedWork = (system: SystemTables, state: State, listing: Listing): boolean =>
  listing.some((options, c) => {
    const entry = system.nextEntryOf(state, c)
    return entry !== undefined && !areNodesDown(system, state, entry.options[options[entry.position]!]!)
  })

/** An option as the workload gives it, with all of its fields. The workload must be open, and is therefore JSON. */
export function declaredOperationOf(
  { clients, workload }: ClientWorkload,
  { client, position, option }: Pick<WorkloadOperation, 'client' | 'position' | 'option'>,
): { readonly [field: string]: Json } {
  const entry = workload![client]![position] as { readonly anyOf: { readonly [field: string]: Json }[] }
  return clients[client]![position]!.options.length > 1 ? entry.anyOf[option]! : entry
}

export const listedWorkloadOf = (open: ClientWorkload, listing: Listing): WorkloadJson =>
  listing.map((options, client) =>
    options.map((option, position) => declaredOperationOf(open, { client, position, option })),
  )
