/** Validates the client operations of a user-supplied configuration (one list per client) before a cluster is built. */

/** Type of an operation's field; `?` marks it as optional. */
type ValueKind = 'text' | 'number' | 'text or number' | 'text or null' | 'text?' | 'number?'
/** The fields of each operation, apart from `f` and `at`. */
export type Operations = Readonly<Record<string, Readonly<Record<string, ValueKind>>>>

const kindOf = (value: unknown): string =>
  value === null ? 'null' : typeof value === 'string' ? 'text' : Number.isFinite(value) ? 'number' : 'another'

const hasKind = (value: unknown, kind: ValueKind): boolean =>
  value === undefined ? kind.endsWith('?') : kind.replace('?', '').split(' or ').includes(kindOf(value))

/** Builds the `flaw` validator of a `clients` field, which returns the expected and the actual value. */
export const clientsValidator =
  (operations: Operations) =>
  (clients: readonly unknown[]): string | undefined => {
    const nonList = clients.find((client) => !Array.isArray(client))
    if (nonList !== undefined) return `a list of operations for each client, got ${JSON.stringify(nonList)}`
    for (const operation of clients.flat()) {
      const { f, ...given } = Object(operation) as { f?: unknown; [field: string]: unknown }
      const known = typeof f === 'string' && Object.hasOwn(operations, f) ? operations[f] : undefined
      if (known === undefined)
        return `operations with an f (${Object.keys(operations).join(', ')}), got ${JSON.stringify(operation)}`
      const [field, kind] = Object.entries(known).find(([name, kind]) => !hasKind(given[name], kind)) ?? []
      const odd = Object.keys(given).find((name) => name !== 'at' && !Object.hasOwn(known, name))
      if (odd !== undefined) return `${f} operations without ${odd}, got ${JSON.stringify(operation)}`
      if (field !== undefined) return `${f} operations with a ${field} (${kind}), got ${JSON.stringify(operation)}`
    }
    return undefined
  }
