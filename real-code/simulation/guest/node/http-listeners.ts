/** The HTTP servers of one node, by port. */
import type { HttpRequestData } from '../environment/http-message.js'
import type { HttpAcceptor, HttpExchange, HttpPorts, HttpResponder } from '../environment/port.js'

const FIRST_FREE_PORT = 32_768

export class HttpListeners implements HttpPorts {
  hasServer = false
  private readonly acceptors = new Map<number, HttpAcceptor>()

  /** `mainPort` takes the requests for any port without a server. Without it, the oldest server does. */
  constructor(
    private readonly mainPort: number | undefined,
    private readonly onListen: () => void,
  ) {}

  get ports(): number[] {
    return [...this.acceptors.keys()]
  }

  listen(port: number, accept: HttpAcceptor): boolean {
    if (this.acceptors.has(port)) return false
    this.acceptors.set(port, accept)
    if (port === (this.mainPort ?? port)) this.onListen()
    return true
  }

  close(port: number): void {
    this.acceptors.delete(port)
  }

  freePort(): number {
    return Math.max(FIRST_FREE_PORT - 1, ...this.ports) + 1
  }

  /** Calls `reply` or `fail` once, as soon as the program answers, so that the answer keeps its place among the effects. */
  serve(
    request: HttpRequestData,
    exchange: HttpExchange,
    reply: HttpResponder['reply'],
    fail: (error: Error) => void,
  ): void {
    const accept = this.acceptorFor(request)
    if (accept === undefined) {
      fail(Object.assign(new Error('connection refused'), { code: 'ECONNREFUSED', definite: true }))
      return
    }
    let isOpen = true
    const end = (action: () => void) => {
      if (!isOpen) return
      isOpen = false
      action()
    }
    accept(request, exchange, {
      reply: (response, pattern) => end(() => reply(response, pattern)),
      fail: (error) => end(() => fail(error)),
    })
  }

  private acceptorFor({ url }: HttpRequestData): HttpAcceptor | undefined {
    const port = Number(/^\w+:\/\/[^/]*:(\d+)(\/|$)/.exec(url)?.[1])
    return this.acceptors.get(port) ?? this.acceptors.get(this.mainPort ?? this.ports[0]!)
  }
}
