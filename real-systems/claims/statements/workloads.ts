/** Configurations that the claims and the system matrix share. */

/** One client for each node, which writes there and reads back. */
export const writeAndReadAt = (nodes: readonly string[], fields: object = {}): object[][] =>
  nodes.map((at, i) => [
    { f: 'write', ...fields, value: i + 1, at },
    { f: 'read', ...fields, at },
  ])

/** A read at the first leader, while another server can take over and accept a write. */
export const DEPOSED_LEADER = {
  clients: [[{ f: 'write', value: 1, at: 'server2' }], [{ f: 'read', at: 'server1' }]],
  timeouts: 1,
}

export const CASSANDRA_ONE = {
  readLevel: 1,
  writeLevel: 1,
  readRepair: 'none',
  clients: writeAndReadAt(['replica1', 'replica2', 'replica3']),
}

export const SINGLE_POSTGRESQL = {
  servers: 1,
  failover: null,
  clients: writeAndReadAt(['server', 'server'], { key: 'x' }),
  faults: { crash: 1, restart: 1 },
}

export const writeRequest = (at: string, value: number, fields: object = {}) => ({ f: 'write', ...fields, value, at })
export const readRequest = (at: string, fields: object = {}) => ({ f: 'read', ...fields, at })

/** A reader that moves to the successor of the first server, where it can miss a write that it has seen. */
export const readAcrossFailover = (fields: object = {}): object[][] => [
  [writeRequest('server1', 1, fields)],
  [readRequest('server1', fields), readRequest('server2', fields)],
]

/** Synchronous PostgreSQL whose failover stops the old primary first. */
export const FENCED_FAILOVER = {
  synchronousStandbys: { method: 'FIRST', count: 1, names: ['server2', 'server1'] },
  failover: { promotes: 'server2', stopsPrimary: true },
  clients: readAcrossFailover({ key: 'x' }),
}
