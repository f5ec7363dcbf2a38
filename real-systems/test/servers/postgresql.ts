/** A real PostgreSQL primary or streaming standby. */
import { PostgresqlProcess } from '../../servers/postgresql-server.js'
import { allocatePort, type ServerGroup, serverOptions, UNPRIVILEGED } from './process.js'

export class PostgresqlServer extends PostgresqlProcess {
  static async launch(group: ServerGroup, config = ''): Promise<PostgresqlServer> {
    const server = group.add(new PostgresqlServer(serverOptions(await allocatePort(), UNPRIVILEGED)))
    await server.initialize(config)
    await server.start()
    return server
  }

  async launchStandby(group: ServerGroup): Promise<PostgresqlServer> {
    const standby = group.add(new PostgresqlServer(serverOptions(await allocatePort(), UNPRIVILEGED)))
    await standby.follow(this.port)
    return standby
  }
}
