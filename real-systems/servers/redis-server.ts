/** A Redis master, replica or Sentinel. */
import { join } from 'node:path'
import { findProgram } from './host.js'
import { LOOPBACK } from './proxy.js'
import { LocalServer, type ServerOptions } from './server.js'

export const findRedisTool = (name: string): string =>
  findProgram(name, [], 'Install Redis 6.2 or later (Debian and Ubuntu: apt install redis-server)')

export class RedisProcess extends LocalServer {
  readonly configFile: string

  constructor(
    options: ServerOptions,
    private readonly mode: 'redis' | 'sentinel',
  ) {
    super(options)
    this.configFile = join(this.folder, `${mode}.conf`)
  }

  initialize(config: string): void {
    const { password } = this.options
    const lines = [`bind ${LOOPBACK}`, `port ${this.port}`, 'repl-diskless-sync-delay 0']
    if (password !== undefined) lines.push(`requirepass ${password}`)
    this.writePrivateFile(this.configFile, `${lines.join('\n')}\n${config}`)
  }

  /** Takes one command per line, with arguments separated by spaces. Rejects if the server refuses one. */
  async execute(commands: string): Promise<string> {
    const { password } = this.options
    const env = password === undefined ? {} : { REDISCLI_AUTH: password }
    const client = [findRedisTool('redis-cli'), '-e', '-h', LOOPBACK, '-p', `${this.port}`] as const
    const replies: string[] = []
    for (const command of commands.split('\n'))
      replies.push(await this.runTool({ command: [...client, ...command.split(' ')], env }))
    return replies.join('\n')
  }

  waitForReplication(): Promise<void> {
    return this.waitUntil('to connect to its master', async () =>
      (await this.execute('INFO replication')).includes('master_link_status:up'),
    )
  }

  protected commandLine(): [string, ...string[]] {
    return [findRedisTool('redis-server'), this.configFile, ...(this.mode === 'sentinel' ? ['--sentinel'] : [])]
  }

  protected ping(): Promise<unknown> {
    // DBSIZE fails while the data set is loading.
    return this.execute(this.mode === 'sentinel' ? 'PING' : 'DBSIZE')
  }
}
