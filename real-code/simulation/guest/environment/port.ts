/** The interface through which the environment reaches the running node. */
import type { ServerEndpoint } from '../../wire.js'
import type { HttpRequestData, HttpRequestLine, HttpResponseData } from './http-message.js'

export interface TimerRequest {
  readonly callback: () => void
  /** A whole number: 0 for `setImmediate`, otherwise at least 1. */
  readonly delayMs: number
  readonly repeats: boolean
  /** Work of the thread pool, which takes any time. Its delay is 0. */
  readonly isPooled?: true | undefined
  /** See `WireTimer`. */
  readonly poll?: string
}

export interface ServerNode extends ServerEndpoint {
  readonly node: string
  readonly ip: string
}

/** The events of a connection. Bytes are Latin-1 text. */
export interface ConnectionListener {
  receive(bytes: string): void
  /** Acts as if the server had answered the request with an error. */
  reject(request: string): void
  end(): void
  reset(): void
}

export interface ClientConnection {
  /** Delivers `reply` within the step. `bytes` reach the server with the first request. */
  handshake(bytes: string, reply: string): void
  request(bytes: string): void
  /** Sends no more, but still receives the replies to earlier requests. */
  end(): void
  close(): void
}

/** Ends one request. Only the first call counts. */
export interface HttpResponder {
  /** `pattern` is the matched route, such as `/orders/:id`, if the framework exposes it. */
  reply(response: HttpResponseData, pattern: string | undefined): void
  /** Closes the connection before the response is complete. */
  fail(error: Error): void
}

/** The connection of a request whose reply is not complete. */
export interface HttpExchange {
  /** False for a client of the workload, which waits for the whole reply and never disconnects. */
  readonly isFromNode: boolean
  /** Sends the headers and the body so far. */
  flush(response: HttpResponseData): void
  /** Asks the client to report a disconnect, which costs two messages. `flush` asks too. */
  watch(): void
  onDisconnect: (() => void) | undefined
}

export type HttpAcceptor = (request: HttpRequestData, exchange: HttpExchange, responder: HttpResponder) => void

/** Receives the headers and the body so far, which only grows. */
export type HttpProgressListener = (response: HttpResponseData) => void

export interface HttpCall {
  readonly reply: Promise<HttpResponseData>
  /** Until this is called or the step ends, `abandon` or an exit of the process takes the request back. */
  markWritten(): void
  /** Closes the connection. The request may still take effect, and `reply` may still settle. */
  abandon(): void
}

export interface HttpPorts {
  /** Whether the program has created a server. */
  hasServer: boolean
  /** Returns false if the port is taken. */
  listen(port: number, accept: HttpAcceptor): boolean
  close(port: number): void
  freePort(): number
}

export interface NodePort {
  readonly http: HttpPorts
  /** The node or role that a host names: by the option `hosts`, by its own name, or as a port of this node. */
  resolveHost(host: string, port: number): string | undefined
  /** Ends the process. Nothing that the program does afterwards has an effect. */
  exit(call: string): never
  /** The wall clock, in milliseconds since 1970. */
  now(): number
  /** The monotonic clock, in milliseconds since the node started. */
  uptime(): number
  setTimer(request: TimerRequest): number
  /** Ignores a timer that is no longer pending. */
  clearTimer(id: number): void
  randomUint32(): number
  addresses(): readonly string[]
  request(to: string, request: HttpRequestData, onProgress: HttpProgressListener): HttpCall
  servers(): readonly ServerNode[]
  /** Whether a connection opens in a later step, so that other events can come first. */
  delaysConnections(): boolean
  /** Returns `undefined` if a fault refuses the connection. */
  connect(to: string, address: string, listener: ConnectionListener): ClientConnection | undefined
  reportUncaught(error: unknown): void
  /** Receives each value that a `catch` clause or the handler of a rejection is about to get. */
  reportCaught(error: unknown, by: 'clause' | 'handler'): void
  /** Receives each argument of `console`, and what is written to the standard streams. */
  reportLogged(value: unknown, isErrorLevel: boolean): void
  /** Receives each call of `console`. Its text is seldom needed. */
  keepLog(format: () => string): void
  /** Receives the reply to a request that the program has passed to a router of its own. */
  reportReply(request: HttpRequestLine, status: number, body: string): void
}

export interface SteppedNode extends NodePort {
  /** Applies an input. An exception goes to `reportUncaught`. */
  begin(input: string): void
  /** Returns the output of the step, after all ticks and microtasks have run. */
  end(): string
}
