/** The environment variables from which applications and migration tools usually take their connection to PostgreSQL. */

export type AddressPart = 'url' | 'host' | 'port' | 'user' | 'password' | 'database'

const PREFIXES = ['DB', 'DATABASE', 'POSTGRES', 'POSTGRESQL', 'PG', 'TYPEORM']

const SUFFIXES: readonly (readonly [AddressPart, readonly string[]])[] = [
  ['url', ['URL', 'URI', 'CONNECTION_STRING']],
  ['host', ['HOST', 'HOSTNAME']],
  ['port', ['PORT']],
  ['user', ['USER', 'USERNAME']],
  ['password', ['PASSWORD', 'PASS']],
  ['database', ['NAME', 'DATABASE', 'DB']],
]

/** The part of the address that each variable holds. */
export const CONNECTION_VARIABLES: ReadonlyMap<string, AddressPart> = new Map([
  ['PGHOST', 'host'],
  ['PGPORT', 'port'],
  ['PGUSER', 'user'],
  ['PGPASSWORD', 'password'],
  ['PGDATABASE', 'database'],
  ['DIRECT_URL', 'url'],
  ...SUFFIXES.flatMap(([part, suffixes]) =>
    PREFIXES.flatMap((prefix) => suffixes.map((suffix) => [`${prefix}_${suffix}`, part] as const)),
  ),
])
