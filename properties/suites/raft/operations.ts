/** Relates the clients' operations to the servers and their logs. */
import type { History } from '../../../checkers/history/index.js'
import type { NodeId } from '../../../kernel/index.js'
import type { Log } from '../../../models/raft/index.js'
import { derived, derivedFromHistory } from '../../oracles/derived.js'
import { operationIdAt } from '../../oracles/operations.js'

interface Operation {
  readonly f: string
  readonly value?: unknown
}
interface Invocation extends Operation {
  readonly id: string
}
interface Config {
  readonly clients: readonly (readonly (Operation & { readonly at?: NodeId })[])[]
}
interface View {
  readonly history: History
  readonly config: Config
  readonly ids: { readonly server: readonly NodeId[] }
}

/** Copied once, because the guards call a predicate twice whenever it reads an object of the configuration. */
const requestsOf = derived(({ clients }: Config) =>
  Array.from(clients.flat(), ({ f, value, at }) => ({ f, value, at })),
)

const invocationsOf = derivedFromHistory((history): readonly Invocation[] => {
  const pending = new Map<unknown, Invocation>()
  for (const [i, { process, type, f, value }] of [...history].entries()) {
    pending.delete(process)
    if (type === 'invoke') pending.set(process, { id: operationIdAt(history, i), f, value })
  }
  return [...pending.values()]
})

/** The operations in progress. A history does not name their servers, so each lists those of all equal requests. */
export function pendingOperations({ history, config, ids }: View) {
  return invocationsOf(history).map(({ id, f, value }) => {
    const equal = requestsOf(config).filter((each) => each.f === f && `${each.value ?? ''}` === `${value ?? ''}`)
    return { id, f, value, servers: equal.length === 0 ? ids.server : equal.flatMap(({ at }) => at ?? ids.server) }
  })
}

/** Whether the entries contain the operation. If none has its id, they must contain every write of its value. */
export function isAppliedWrite({ id, f, value }: Invocation, applied: Log, config: Config): boolean {
  if (f !== 'write') return false
  const requests = requestsOf(config).filter((each) => each.f === f && each.value === value)
  const ids = new Set(
    applied.flatMap((entry) => (entry.type === 'write' && entry.value === value ? [String(entry.op)] : [])),
  )
  return ids.has(id) || ids.size >= Math.max(1, requests.length)
}
