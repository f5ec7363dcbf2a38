/** A real MariaDB with a binary log, version 10.6.18 or later. */
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { allocatePort, findProgram, LOOPBACK, ManagedServer, runProgram, type ServerGroup } from './process.js'

export class MariadbServer extends ManagedServer {
  readonly configFile: string = join(this.folder, 'my.cnf')

  static async launch(group: ServerGroup): Promise<MariadbServer> {
    const server = group.add(new MariadbServer(await allocatePort()))
    await runProgram(findProgram('mariadb-install-db'), [
      ...server.#commonFlags(),
      '--auth-root-authentication-method=normal',
    ])
    await server.start()
    return server
  }

  execute(sql: string): Promise<string> {
    const flags = ['--no-defaults', '-h', LOOPBACK, '-P', `${this.port}`, '-u', 'root', '-NB']
    return runProgram(findProgram('mariadb'), flags, { input: sql })
  }

  #commonFlags(): string[] {
    return ['--no-defaults', `--user=${userInfo().username}`, `--datadir=${join(this.folder, 'data')}`]
  }

  protected commandLine(): [string, ...string[]] {
    const network = [`--socket=${join(this.folder, 'mysql.sock')}`, `--bind-address=${LOOPBACK}`, `--port=${this.port}`]
    return [
      findProgram('mariadbd'),
      ...this.#commonFlags(),
      ...network,
      `--server-id=${this.port}`,
      '--log-bin',
      '--skip-name-resolve',
    ]
  }

  protected ping(): Promise<unknown> {
    return this.execute('SELECT 1')
  }
}
