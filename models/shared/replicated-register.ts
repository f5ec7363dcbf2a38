/** The configuration fields shared by stores that replicate one register through a leader's log. */
import type { Faults, Fields, NodeId } from '../../kernel/index.js'
import { findUnknownNode, idsOf, requestsValidator } from './requests.js'

export type RegisterOperation = { f: 'read' } | { f: 'write'; value: number }
export type RegisterRequest = RegisterOperation & { at?: NodeId }

export interface RegisterConfig {
  servers: number
  clients: readonly (readonly RegisterRequest[])[]
  faults: Faults
  /** The budget of election timeouts. Runs start with server1 as the established leader, so 0 means no failover. */
  timeouts: number
}

export const readAt = (at: NodeId): RegisterRequest => ({ f: 'read', at })
export const writeAt = (at: NodeId, value: number): RegisterRequest => ({ f: 'write', value, at })

export const FIRST_LEADER = 'server1'

/** The server that receives all operations of a client, if there is one. */
export function homeServer(requests: readonly RegisterRequest[]): NodeId | undefined {
  const home = requests[0]?.at
  return typeof home === 'string' && requests.every(({ at }) => at === home) ? home : undefined
}

const validateOperations = requestsValidator({ read: {}, write: { value: 1 } })

/** Properties identify a write by its value. */
function findRepeatedValue(clients: RegisterConfig['clients']): string | undefined {
  const values = clients.flat().flatMap((request) => (request.f === 'write' ? [request.value] : []))
  const repeated = values.find((value, i) => values.indexOf(value) < i)
  return repeated === undefined ? undefined : `writes of distinct values, got ${repeated} twice`
}

/** `more` holds the faults that the protocol allows besides crashes, partitions and pauses. */
export const registerFields = (more: Faults = {}): Fields<RegisterConfig> => ({
  servers: { about: 'number of servers', least: 2, tried: 4 },
  clients: {
    about: 'the operations of each client; at names the server that receives each',
    tried: [
      [
        [writeAt('server1', 1), readAt('server1')],
        [writeAt('server2', 2), readAt('server2'), readAt('server2')],
      ],
    ],
    flaw: (clients) => validateOperations(clients) ?? findRepeatedValue(clients),
  },
  faults: {
    about: 'fault budgets',
    budgets: { crash: 1, restart: 1, partition: 1, heal: 1, pause: 1, resume: 1, ...more },
  },
  timeouts: { about: 'number of election timeouts; server1 leads at the start', least: 0, tried: 3 },
})

/** The parts of a protocol definition that follow from a `RegisterConfig`. */
export const registerScenario = {
  cluster: ({ servers }: RegisterConfig) => ({ server: servers }),
  conflict: ({ servers, clients }: RegisterConfig) => findUnknownNode(clients, idsOf('server', servers)),
  workload: ({ clients }: RegisterConfig) => clients,
  // A leader acknowledges only what a quorum has stored, and a new one recovers the rest, so safety never rests on the
  // last messages of a server that crashes. The models whose links may lose messages check that with `loss`.
  faults: ({ faults }: RegisterConfig): Faults => ({ unsent: 0, ...faults }),
  bounds: ({ timeouts }: RegisterConfig) => ({ timeout: timeouts }),
  simpler: { operations: 'optional', listedOnly: true },
} as const

export const isQuorum = (count: number, { servers }: RegisterConfig): boolean => 2 * count > servers
