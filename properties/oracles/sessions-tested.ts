/**
 * Determines which session guarantees a workload exercises. A guarantee that it does not exercise holds vacuously. One
 * that it exercises across two nodes is certain to fail if those nodes can lag.
 */
import type { ConsistencyLevel } from '../../checkers/index.js'

type Clients = readonly (readonly { readonly f: string; readonly at?: string }[])[]
type Workload = { readonly clients: Clients }

/** The two operations, in order, with which one client exercises each guarantee. */
const TESTED_BY = {
  'writes-follow-reads': ['read', 'write'],
  'monotonic-writes': ['write', 'write'],
  'monotonic-reads': ['read', 'read'],
  'read-your-writes': ['write', 'read'],
} as const satisfies Partial<Record<ConsistencyLevel, readonly ['read' | 'write', 'read' | 'write']>>
type Guarantee = keyof typeof TESTED_BY
const GUARANTEES = Object.keys(TESTED_BY) as Guarantee[]

const kindOf = (f: string): 'read' | 'write' => (f === 'read' ? 'read' : 'write')

/** With `elsewhere`, the two operations must go to different nodes. */
export function sessionsTested(clients: Clients, { elsewhere = false } = {}): Guarantee[] {
  return GUARANTEES.filter((guarantee) => {
    const [first, then] = TESTED_BY[guarantee]
    return clients.some((requests) =>
      requests.some(
        (later, i) =>
          kindOf(later.f) === then &&
          requests.slice(0, i).some(({ f, at }) => kindOf(f) === first && (!elsewhere || at !== later.at)),
      ),
    )
  })
}

export function sessionsUntested(clients: Clients): Guarantee[] {
  const tested = sessionsTested(clients)
  return GUARANTEES.filter((guarantee) => !tested.includes(guarantee))
}

/** Read guarantees that fail when a client moves to a node that lags behind the previous one. */
export const violatedByLag = (clients: Clients): Guarantee[] =>
  sessionsTested(clients, { elsewhere: true }).filter((guarantee) => TESTED_BY[guarantee][1] === 'read')

export const readsAcrossNodes = ({ clients }: Workload): boolean => violatedByLag(clients).includes('monotonic-reads')

/**
 * The guarantees of nodes that apply writes in one order. A reader that goes back in time can still see a write and then miss
 * an earlier one. In that case only the guarantees that no client exercises are certain to hold.
 */
export const orderedLevels = ({ clients }: Workload, mayGoBack: boolean): Guarantee[] =>
  (['monotonic-writes', 'writes-follow-reads'] as const).filter(
    (level) => !mayGoBack || sessionsUntested(clients).includes(level),
  )

export const hasOperation = (clients: Clients, kind: 'read' | 'write', at?: string): boolean =>
  clients.some((requests) =>
    requests.some((request) => kindOf(request.f) === kind && (at ?? request.at) === request.at),
  )

/** Read-only clients. They can observe writes that have not yet been acknowledged to the writer. */
export const readers = (clients: Clients): Clients =>
  clients.filter((requests) => requests.every(({ f }) => kindOf(f) === 'read'))
