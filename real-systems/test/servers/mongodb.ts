/** A real MongoDB server: standalone, or a member of a replica set. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MongoClient } from 'mongodb'
import { allocatePort, findProgram, LOOPBACK, ManagedServer, pollUntil, type ServerGroup } from './process.js'

export class MongodbServer extends ManagedServer {
  readonly configFile: string = join(this.folder, 'mongod.conf')

  static async launch(group: ServerGroup, config = ''): Promise<MongodbServer> {
    const server = group.add(new MongodbServer(await allocatePort()))
    writeFileSync(server.configFile, `storage:\n  dbPath: ${JSON.stringify(server.folder)}\n${config}`)
    await server.start()
    return server
  }

  /** Returns the primary and a secondary. */
  static async launchReplicaSet(group: ServerGroup): Promise<readonly [MongodbServer, MongodbServer]> {
    const launch = () => MongodbServer.launch(group, 'replication:\n  replSetName: test\n')
    const servers = [await launch(), await launch()] as const
    const members = servers.map(({ port }, _id) => ({ _id, host: `${LOOPBACK}:${port}`, priority: 1 - _id }))
    await servers[0].execute(JSON.stringify({ replSetInitiate: { _id: 'test', members } }))
    for (const [i, role] of ['"isWritablePrimary":true', '"secondary":true'].entries())
      await pollUntil(role, async () => (await servers[i]!.execute('{"hello":1}')).includes(role))
    return servers
  }

  /** Runs an administrative command. It and its reply are JSON. */
  async execute(command: string): Promise<string> {
    const client = new MongoClient(
      `mongodb://${LOOPBACK}:${this.port}/?directConnection=true&serverSelectionTimeoutMS=5000`,
    )
    try {
      return JSON.stringify(await client.db('admin').command(JSON.parse(command)))
    } finally {
      await client.close()
    }
  }

  protected commandLine(): [string, ...string[]] {
    const network = ['--bind_ip', LOOPBACK, '--port', `${this.port}`, '--nounixsocket']
    return [findProgram('mongod'), '--config', this.configFile, ...network]
  }

  protected ping(): Promise<unknown> {
    return this.execute('{"ping":1}')
  }
}
