/**
 * An in-process TCP proxy between two loopback ports, for network faults without privileges.
 *
 * A partition holds traffic back in both directions and delivers it after healing, as TCP does when packets are
 * dropped. Unlike with dropped packets, a new connection is still accepted; it then stays silent.
 */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'

export const LOOPBACK = '127.0.0.1'

/** Bytes of earlier chunks shown to `identify`, so that a marker split across chunks is still found. */
const IDENTIFY_OVERLAP_BYTES = 512

export interface ProxyOptions {
  /** Names the sender from the bytes that it sends (as Latin-1). Called before forwarding, until it returns a name. */
  readonly identify?: (sent: string) => string | undefined
}

/** `close` resets the connection in place of the reply. `hang` leaves the client waiting. */
export type DropMode = 'close' | 'hang'

interface DropRule {
  readonly matches: (request: Buffer) => boolean
  readonly mode: DropMode
  readonly onDropped: () => void
}

/** One direction of a connection. `null` in the queue is the end of the stream. */
interface Direction {
  readonly from: Socket
  readonly to: Socket
  readonly queue: (Buffer | null)[]
}

interface Connection {
  readonly requests: Direction
  readonly replies: Direction
  source: string | undefined
  /** The rule that this connection matched. From then on, no reply is forwarded. */
  drop: DropRule | undefined
}

export class TcpProxy {
  readonly #server: Server = createServer({ noDelay: true, allowHalfOpen: true }, (client) => this.#accept(client))
  readonly #connections = new Set<Connection>()
  readonly #dropRules: DropRule[] = []
  #blocked: 'all' | ReadonlySet<string> = new Set()
  #port = 0

  private constructor(
    private readonly targetPort: number,
    private readonly options: ProxyOptions,
  ) {}

  /** Listens on a free loopback port. The target need not be listening yet. */
  static async start(targetPort: number, options: ProxyOptions = {}): Promise<TcpProxy> {
    const proxy = new TcpProxy(targetPort, options)
    await once(proxy.#server.listen(0, LOOPBACK), 'listening')
    proxy.#port = (proxy.#server.address() as AddressInfo).port
    return proxy
  }

  get port(): number {
    return this.#port
  }

  get cutConnections(): number {
    return [...this.#connections].filter((connection) => this.#isCut(connection)).length
  }

  /** Cuts off the given senders, as named by `identify`, or every connection. Replaces an earlier partition. */
  partition(sources?: Iterable<string>): void {
    this.#block(sources === undefined ? 'all' : new Set(sources))
  }

  heal(): void {
    this.#block(new Set())
  }

  /**
   * Forwards the next chunk from a client that matches, and discards the server's reply.
   * Resolves once that reply has arrived, so the server has then processed the request.
   */
  dropReplyTo(matches: (request: Buffer) => boolean, mode: DropMode = 'close'): Promise<void> {
    return new Promise((onDropped) => this.#dropRules.push({ matches, mode, onDropped }))
  }

  async close(): Promise<void> {
    for (const connection of this.#connections) this.#destroy(connection)
    await new Promise((resolve) => this.#server.close(resolve))
  }

  #accept(client: Socket): void {
    const server = connect({ host: LOOPBACK, port: this.targetPort, noDelay: true, allowHalfOpen: true })
    const connection: Connection = {
      requests: { from: client, to: server, queue: [] },
      replies: { from: server, to: client, queue: [] },
      source: undefined,
      drop: undefined,
    }
    this.#connections.add(connection)
    let recent = ''
    client.on('data', (chunk: Buffer) => {
      if (connection.source === undefined && this.options.identify !== undefined) {
        recent = recent.slice(-IDENTIFY_OVERLAP_BYTES) + chunk.toString('latin1')
        connection.source = this.options.identify(recent)
      }
      if (connection.drop === undefined) {
        const index = this.#dropRules.findIndex(({ matches }) => matches(chunk))
        if (index >= 0) connection.drop = this.#dropRules.splice(index, 1)[0]
      }
      connection.requests.queue.push(chunk)
      this.#flush(connection)
    })
    server.on('data', (chunk: Buffer) => {
      if (connection.drop === undefined) connection.replies.queue.push(chunk)
      else {
        connection.drop.onDropped()
        if (connection.drop.mode === 'close') this.#destroy(connection)
      }
      this.#flush(connection)
    })
    for (const { from, to, queue } of [connection.requests, connection.replies]) {
      const end = (): void => {
        queue.push(null)
        this.#flush(connection)
      }
      // A socket's error is followed by `close`.
      from.on('error', () => {})
      from.on('end', end).on('close', end)
      to.on('drain', () => this.#flush(connection))
    }
  }

  #block(blocked: 'all' | ReadonlySet<string>): void {
    this.#blocked = blocked
    for (const connection of this.#connections) this.#flush(connection)
  }

  #isCut({ source }: Connection): boolean {
    return this.#blocked === 'all' || (source !== undefined && this.#blocked.has(source))
  }

  /** Forwards what is queued unless the connection is cut off. Pausing the sender bounds the queue. */
  #flush(connection: Connection): void {
    const { requests, replies } = connection
    const isBlocked = this.#isCut(connection)
    for (const { from, to, queue } of [requests, replies]) {
      if (!isBlocked)
        for (const chunk of queue.splice(0)) {
          if (chunk !== null) {
            if (to.writable) to.write(chunk)
          } else if (from.destroyed) to.destroySoon()
          else to.end()
        }
      if (queue.length > 0 || to.writableNeedDrain) from.pause()
      else from.resume()
    }
    if (requests.from.destroyed && replies.from.destroyed) this.#connections.delete(connection)
  }

  #destroy({ requests }: Connection): void {
    requests.from.destroy()
    requests.to.destroy()
  }
}
