/** The ends of the connections at a server's node: their order, their queued requests, and which are closed. */
import { EMPTY_INBOX, type Inbox } from '../nodes/segments.js'

export interface ConnectionEnd {
  inbox: Inbox
  /** The number of segments sent to the client. */
  sentCount: number
  /** The requests that have arrived and have not started. */
  queue: string[]
  /** The handshake, until the first request starts. */
  opening?: string | undefined
  /** Whether a request has started and has no reply yet. */
  isBusy: boolean
  /** Whether the client has closed it, after the requests in `queue`. */
  isEnding: boolean
}

type Stored = [connections: [string, ConnectionEnd | null][], crashedLives: string[]]

export const NO_CONNECTIONS = '[[],[]]'

/** A connection is named `<node>/<life>.<number>`. */
export function splitConnectionName(name: string): { node: string; id: string } {
  const slash = name.lastIndexOf('/')
  return { node: name.slice(0, slash), id: name.slice(slash + 1) }
}

const lifeOf = (name: string): string => name.slice(0, name.lastIndexOf('.'))

export class ConnectionTable {
  /** `null` for a closed connection, whose late requests are dropped. */
  private readonly connections: Map<string, ConnectionEnd | null>
  private readonly crashedLives: string[]

  constructor(text: string) {
    const [connections, crashedLives] = JSON.parse(text) as Stored
    this.connections = new Map(connections)
    this.crashedLives = crashedLives
  }

  get(name: string): ConnectionEnd | undefined {
    return this.connections.get(name) ?? undefined
  }

  /** Returns `undefined` if the connection is closed. */
  open(name: string): ConnectionEnd | undefined {
    if (!this.connections.has(name) && !this.crashedLives.includes(lifeOf(name)))
      this.connections.set(name, { inbox: EMPTY_INBOX, sentCount: 0, queue: [], isBusy: false, isEnding: false })
    return this.get(name)
  }

  close(name: string): void {
    if (!this.crashedLives.includes(lifeOf(name))) this.connections.set(name, null)
  }

  /** Closes the connections of `<node>/<life>`, and returns those that were open. */
  closeLife(life: string): string[] {
    const names = [...this.connections.keys()].filter((name) => lifeOf(name) === life)
    const open = names.filter((name) => this.get(name) !== undefined)
    for (const name of names) this.connections.delete(name)
    if (!this.crashedLives.includes(life)) this.crashedLives.push(life)
    return open
  }

  /** Whether the connection can start a request, or be closed. */
  isReady(name: string): boolean {
    const connection = this.get(name)
    return connection !== undefined && (connection.queue.length > 0 ? !connection.isBusy : connection.isEnding)
  }

  readyNames(): string[] {
    return [...this.connections.keys()].filter((name) => this.isReady(name))
  }

  toString(): string {
    const sorted = [...this.connections].sort(([a], [b]) => (a < b ? -1 : 1))
    return JSON.stringify([sorted, this.crashedLives.sort()] satisfies Stored)
  }
}
