/** A PostgreSQL primary with streaming standbys. Nothing promotes a standby: PostgreSQL has no failover of its own. */
import { plural } from '../../checkers/tally/index.js'
import { findPostgresqlTool, POSTGRESQL_USER, PostgresqlProcess } from './postgresql-server.js'
import { type ClusterSettings, hostList, type LaunchContext, type LocalSystem, type Topology } from './topology.js'

const DEFAULTS: ClusterSettings = {
  // The workloads deadlock often, and the default of 1 s would leave the clients waiting most of the time.
  deadlock_timeout: '20ms',
  wal_retrieve_retry_interval: '200ms',
  // Serialization failures would push the cause of a crash out of the log's tail.
  log_min_messages: 'log',
  log_min_error_statement: 'panic',
  // A crashed backend ends the server, and is reported instead of passing unnoticed.
  restart_after_crash: 'off',
}
const REPORTED = ['synchronous_commit', 'synchronous_standby_names', 'fsync', 'deadlock_timeout']

const quote = (text: string): string => `'${text.replaceAll("'", "''")}'`

/** Accepts a value with or without the quotes of postgresql.conf. */
const configLine = ([name, value]: [string, string]): string =>
  `${name} = ${/^'(?:[^'\\]|'')*'$/.test(value) ? value : quote(value.replaceAll('\\', '\\\\'))}\n`

async function launch(context: LaunchContext): Promise<Topology<PostgresqlProcess>> {
  const { names, settings, network, password } = context
  const servers: PostgresqlProcess[] = []
  for (const name of names) servers.push(new PostgresqlProcess({ ...(await context.serverOptions(name)), password }))
  const [primary, ...standbys] = servers as [PostgresqlProcess, ...PostgresqlProcess[]]
  await primary.initialize(
    Object.entries({ ...DEFAULTS, ...settings })
      .map(configLine)
      .join(''),
  )
  await primary.start()
  // One at a time, because a backup's checkpoint can remove WAL that another has yet to reserve. The slot keeps the WAL
  // that a standby misses during a fault.
  for (const standby of standbys)
    await standby.follow(await network.expose(primary.name, primary.port, { node: standby.name }), standby.name)
  const reported = [...new Set([...REPORTED, ...Object.keys(settings)])]
  const values = [
    "split_part(current_setting('server_version'), ' ', 1)",
    ...reported.map((name) => `current_setting(${quote(name)})`),
  ]
  const [version, ...actual] = JSON.parse(
    await primary.execute(`SELECT json_build_array(${values.join(', ')})`),
  ) as string[]
  const clientPorts = servers.map(({ port }) => port)
  return {
    servers,
    clientPorts,
    url: `postgresql://${POSTGRESQL_USER}:${password}@${hostList(clientPorts)}/postgres?sslmode=disable`,
    sentinels: [],
    layout: standbys.length === 0 ? 'a primary' : `a primary and ${plural(standbys.length, 'standby')}`,
    version: version!,
    settings: Object.fromEntries(reported.map((name, i) => [name, actual[i]!])),
    findLeader: async () => primary,
  }
}

/** A commit returns once every standby has applied it. */
export const synchronousSettings = (nodes: number): ClusterSettings => ({
  synchronous_standby_names: `ANY ${nodes - 1} (*)`,
  synchronous_commit: 'remote_apply',
})

export const LOCAL_POSTGRESQL: LocalSystem<PostgresqlProcess> = {
  roles: ['primary', 'standby'],
  reservedSettings:
    /^(listen_addresses|port|unix_socket_.*|(hba|ident|config|external_pid)_file|data_directory|include.*|primary_(conninfo|slot_name)|cluster_name|logging_collector|log_destination)$/,
  findPrograms: () => {
    for (const tool of ['postgres', 'initdb', 'pg_basebackup', 'psql']) findPostgresqlTool(tool)
  },
  launch,
}
