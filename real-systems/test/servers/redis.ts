/** A real Redis master, replica or sentinel. */
import { RedisProcess } from '../../servers/redis-server.js'
import { allocatePort, LOOPBACK, type ServerGroup, serverOptions } from './process.js'

export class RedisServer extends RedisProcess {
  static async launch(group: ServerGroup, config = '', mode: 'redis' | 'sentinel' = 'redis'): Promise<RedisServer> {
    const server = group.add(new RedisServer(serverOptions(await allocatePort()), mode))
    server.initialize(config)
    await server.start()
    return server
  }

  async launchReplica(group: ServerGroup): Promise<RedisServer> {
    const replica = await RedisServer.launch(group, `replicaof ${LOOPBACK} ${this.port}\n`)
    await replica.waitForReplication()
    return replica
  }
}
