/** An HTTP request that a node is serving, until its reply is complete. */
import type { HttpProgress, HttpResponseData } from '../environment/http-message.js'
import type { HttpExchange } from '../environment/port.js'
import { running } from '../environment/running.js'
import { atEndOfStep } from '../environment/tasks.js'

export class ServedExchange implements HttpExchange {
  onDisconnect: (() => void) | undefined
  private sent: HttpResponseData | undefined
  private sequence = 0
  private isOver = false

  /** `send` is absent for a client of the workload, which waits for the whole reply and never disconnects. */
  constructor(
    private readonly server: string,
    private readonly send: ((progress: HttpProgress) => void) | undefined,
  ) {}

  get isFromNode(): boolean {
    return this.send !== undefined
  }

  flush(response?: HttpResponseData): void {
    if (this.isOver) return
    this.sent = response
    const { server } = this
    this.send?.({ kind: 'http progress', server, sequence: ++this.sequence, ...(response && { response }) })
  }

  watch(): void {
    running.host.noteAssumption(
      'a server listens for the disconnect of an HTTP client, but is not told if that client crashes',
    )
    atEndOfStep(() => this.sequence === 0 && this.flush())
  }

  /** Returns what the client has been sent, as the result of a reply that breaks off here. */
  end(): HttpResponseData | undefined {
    this.isOver = true
    return this.isFromNode && this.sent !== undefined ? { ...this.sent, isTruncated: true } : undefined
  }
}
