/** Notices when programs use one server for what may be several servers or databases in production. */
import { decodeStartup } from '../servers/postgres/wire.js'
import type { ServerEndpoint, WireSegment } from '../wire.js'

export class ServerAddresses {
  /** The first value that was seen for each note. */
  private readonly firstValues = new Map<string, string>()

  /** Records the address and database of a new connection. Returns a note for each that differs from the server's first. */
  add({ to, address = '', opening = '' }: WireSegment, protocol: ServerEndpoint['protocol']): string[] {
    const uses: [note: string, value: string][] = [
      [
        `${to} is reached at several hosts or ports, which all lead to one server; if they are separate servers or replicas in production, give each a role`,
        address,
      ],
    ]
    if (protocol === 'postgres') {
      const { user = '', database = user } = decodeStartup(Buffer.from(opening, 'latin1'))
      uses.push([
        `${to} is reached under several database names, which all lead to one database. In production they share no tables, advisory locks or notifications; give each a role`,
        database,
      ])
    }
    for (const [note, value] of uses) if (!this.firstValues.has(note)) this.firstValues.set(note, value)
    return uses.filter(([note, value]) => this.firstValues.get(note) !== value).map(([note]) => note)
  }
}
