/** A PostgreSQL primary or streaming standby. */
import { existsSync, readdirSync, realpathSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { findProgram } from './host.js'
import { LOOPBACK } from './proxy.js'
import { LocalServer } from './server.js'

export const POSTGRESQL_USER = 'postgres'

/** Debian and Red Hat keep the server's programs off PATH, in one folder per version. Newest first. */
function listVersionFolders(): string[] {
  const below = (root: string, prefix: string) =>
    (existsSync(root) ? readdirSync(root) : [])
      .filter((name) => name.startsWith(prefix))
      .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))
      .map((name) => join(root, name, 'bin'))
  return [...below('/usr/lib/postgresql', ''), ...below('/usr', 'pgsql-')]
}

/** Prefers the tool beside the server, so that their versions match. */
export function findPostgresqlTool(name: string): string {
  const find = (program: string) =>
    findProgram(
      program,
      listVersionFolders(),
      'Install the PostgreSQL server (Debian and Ubuntu: apt install postgresql)',
    )
  const sibling = join(dirname(realpathSync(find('postgres'))), name)
  return existsSync(sibling) ? sibling : find(name)
}

export class PostgresqlProcess extends LocalServer {
  readonly configFile: string = join(this.folder, 'postgresql.conf')
  /** An immediate shutdown writes nothing. Unlike SIGKILL, it releases the System V shared memory segment. */
  protected override readonly crashSignal = 'SIGQUIT'
  protected override readonly stopSignal = 'SIGINT'

  /** Creates an empty database. Without a password, every local user is trusted. */
  async initialize(config: string, initdbArgs: readonly string[] = []): Promise<void> {
    const { password, supervisor } = this.options
    // initdb requires its own folder to be empty.
    const passwordFile = join(supervisor.folder, `password-${this.port}`)
    if (password !== undefined) this.writePrivateFile(passwordFile, password)
    const login = password === undefined ? ['-A', 'trust'] : ['-A', 'scram-sha-256', `--pwfile=${passwordFile}`]
    await this.#run('initdb', [
      '-D',
      this.folder,
      '-U',
      POSTGRESQL_USER,
      '-E',
      'UTF8',
      ...login,
      '--no-sync',
      ...initdbArgs,
    ])
    rmSync(passwordFile, { force: true })
    // With `mmap`, dynamic shared memory lives in the folder, so a crash leaves none behind.
    this.writePrivateFile(this.configFile, `shared_buffers = 16MB\ndynamic_shared_memory_type = mmap\n${config}`)
  }

  /** Copies the primary at `port`, starts as its standby, and waits until it streams from that port. */
  async follow(port: number, slot?: string): Promise<void> {
    const slotArgs = slot === undefined ? [] : ['--create-slot', '--slot', slot]
    await this.#run('pg_basebackup', [
      ...connectionArgs(port),
      '-D',
      this.folder,
      '-R',
      '-c',
      'fast',
      '--no-sync',
      ...slotArgs,
    ])
    await this.start()
    await this.waitUntil(
      'to stream from the primary',
      async () => (await this.execute('SELECT status FROM pg_stat_wal_receiver')) === 'streaming',
    )
  }

  /** Runs SQL with psql, and rejects if the server refuses a statement. */
  execute(sql: string): Promise<string> {
    return this.#run('psql', [...connectionArgs(this.port), '-XAtq', '-v', 'ON_ERROR_STOP=1'], sql)
  }

  protected commandLine(): [string, ...string[]] {
    const address = ['-h', LOOPBACK, '-p', `${this.port}`, '-k', '']
    // A standby's cluster_name is its name in synchronous_standby_names.
    return [findPostgresqlTool('postgres'), '-D', this.folder, ...address, '-c', `cluster_name=${this.name}`]
  }

  protected ping(): Promise<unknown> {
    return this.execute('SELECT 1')
  }

  #run(tool: string, args: readonly string[], input = ''): Promise<string> {
    const { password } = this.options
    const env = password === undefined ? {} : { PGPASSWORD: password }
    return this.runTool({ command: [findPostgresqlTool(tool), ...args], env, input })
  }
}

const connectionArgs = (port: number): string[] => ['-h', LOOPBACK, '-p', `${port}`, '-U', POSTGRESQL_USER, '-w']
