/** A connection to the private Redis server, read one value at a time. */
import { encodeCommand, parseResp, type RespValue } from '../../guest/environment/resp.js'
import { ServerRefusal } from '../driver.js'
import { Link } from '../link.js'

/** Only a script can keep the server busy for so long. */
const REPLY_TIMEOUT_MS = 30_000

/** A value with the bytes from which it was parsed. Its offsets count from their start. */
export interface RespReply extends RespValue {
  readonly bytes: string
}

export const isErrorReply = ({ type }: RespValue): boolean => type === '-' || type === '!'

export class RespLink {
  /** The server's id of the connection. */
  id = ''
  private unread = ''

  private constructor(
    private readonly link: Link,
    private readonly password: string,
  ) {}

  static async open(port: number, password: string): Promise<RespLink> {
    const link = new RespLink(await Link.open(port), password)
    link.id = (await link.ask(['AUTH', password], ['CLIENT', 'ID']))[1]!.text!
    return link
  }

  send(...commands: readonly (readonly string[])[]): void {
    this.link.write(Buffer.from(commands.map(encodeCommand).join(''), 'latin1'))
  }

  /** The next value, if it has arrived. */
  poll(): RespReply | undefined {
    this.unread += this.link.take().toString('latin1')
    const value = parseResp(this.unread)
    if (value === undefined) return undefined
    const bytes = this.unread.slice(0, value.end)
    this.unread = this.unread.slice(value.end)
    return { ...value, bytes }
  }

  async read(): Promise<RespReply> {
    for (;;) {
      const reply = this.poll()
      if (reply !== undefined) return reply
      // The first wait also ends if this process was suspended.
      if (!(await this.link.arrival(REPLY_TIMEOUT_MS - 1000)) && !(await this.link.arrival(1000)))
        throw new ServerRefusal(
          `a command has run for ${REPLY_TIMEOUT_MS / 1000} s. Look for an endless loop in a Lua script, in which the time stands still`,
          { isFatal: true },
        )
    }
  }

  /** Runs Faultline's own commands, and throws if one fails. */
  async ask(...commands: readonly (readonly string[])[]): Promise<RespReply[]> {
    this.send(...commands)
    const replies: RespReply[] = []
    while (replies.length < commands.length) replies.push(await this.read())
    const failed = replies.findIndex(isErrorReply)
    if (failed >= 0) throw new Error(`Redis refused ${commands[failed]![0]}: ${replies[failed]!.text}`)
    return replies
  }

  /** Resets the connection's state, and discards unread replies. The connection must not be blocked. */
  async recycle(): Promise<void> {
    this.send(['RESET'], ['AUTH', this.password])
    while ((await this.read()).bytes !== '+RESET\r\n');
    await this.read()
  }

  close(): void {
    this.link.close()
  }
}
