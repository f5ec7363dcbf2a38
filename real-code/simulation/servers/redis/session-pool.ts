/** The connections to the private server: one for our own commands, and one for each session. They are reused. */
import { RespLink } from './resp-link.js'
import { RedisSession } from './session.js'
import type { TranslationContext } from './translation.js'

export class SessionPool {
  /** The open sessions, by the name of the client's connection. */
  readonly sessions = new Map<string, RedisSession>()
  private readonly spare: RespLink[] = []

  constructor(
    readonly control: RespLink,
    private readonly context: TranslationContext,
    private readonly address: { readonly port: number; readonly password: string },
  ) {}

  /** Sorted, so that nothing depends on the order in which they were opened. */
  sorted(): [string, RedisSession][] {
    return [...this.sessions].sort(([a], [b]) => (a < b ? -1 : 1))
  }

  async sessionOf(connection: string): Promise<RedisSession> {
    if (!this.sessions.has(connection)) this.sessions.set(connection, await this.create())
    return this.sessions.get(connection)!
  }

  /** A session that no client owns. */
  async create(): Promise<RedisSession> {
    const link = this.spare.pop() ?? (await RespLink.open(this.address.port, this.address.password))
    return new RedisSession(link, this.context, async () => (await this.flagsOf(link)).includes('b'))
  }

  /** As in `CLIENT LIST`: `b` is blocked, and `d` says that a watched key has changed. */
  async flagsOf({ id }: RespLink): Promise<string> {
    const [reply] = await this.control.ask(['CLIENT', 'LIST', 'ID', id])
    return / flags=(\w*)/.exec(reply!.text!)![1]!
  }

  async timeOut({ link }: RedisSession): Promise<void> {
    await this.control.ask(['CLIENT', 'UNBLOCK', link.id, 'TIMEOUT'])
  }

  async close(connection: string): Promise<void> {
    const session = this.sessions.get(connection)
    this.sessions.delete(connection)
    if (session !== undefined) await this.release(session)
  }

  async release(session: RedisSession): Promise<void> {
    if (session.blockedOn !== undefined) await this.timeOut(session)
    await session.link.recycle()
    this.spare.push(session.link)
  }
}
