/** A real MySQL source or replica, version 8.0.26 or later. */
import { writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { allocatePort, findProgram, LOOPBACK, ManagedServer, runProgram, type ServerGroup } from './process.js'

export class MysqlServer extends ManagedServer {
  readonly configFile: string = join(this.folder, 'my.cnf')

  static async launch(group: ServerGroup, config = ''): Promise<MysqlServer> {
    findProgram('mysql')
    const server = group.add(new MysqlServer(await allocatePort()))
    writeFileSync(
      server.configFile,
      `[mysqld]\nserver_id=${server.port}\ngtid_mode=ON\nenforce_gtid_consistency=ON\n${config}`,
    )
    const [program, ...args] = server.commandLine()
    await runProgram(program, [...args, '--initialize-insecure'])
    await server.start()
    return server
  }

  async launchReplica(group: ServerGroup): Promise<MysqlServer> {
    const replica = await MysqlServer.launch(group)
    await replica.execute(`CHANGE REPLICATION SOURCE TO SOURCE_HOST='${LOOPBACK}', SOURCE_PORT=${this.port}, SOURCE_USER='root',
      SOURCE_AUTO_POSITION=1, SOURCE_CONNECT_RETRY=1, SOURCE_RETRY_COUNT=1000; START REPLICA;`)
    return replica
  }

  execute(sql: string): Promise<string> {
    return runProgram(
      findProgram('mysql'),
      ['--no-defaults', '-h', LOOPBACK, '-P', `${this.port}`, '-u', 'root', '-NB'],
      { input: sql },
    )
  }

  protected commandLine(): [string, ...string[]] {
    return [
      findProgram('mysqld'),
      `--defaults-file=${this.configFile}`,
      `--user=${userInfo().username}`,
      `--datadir=${join(this.folder, 'data')}`,
      `--socket=${join(this.folder, 'mysql.sock')}`,
      `--bind-address=${LOOPBACK}`,
      `--port=${this.port}`,
      '--mysqlx=OFF',
    ]
  }

  protected ping(): Promise<unknown> {
    return this.execute('SELECT 1')
  }
}
