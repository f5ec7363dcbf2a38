/** `http.Server`. A listening server receives the requests that reach its node. */
import type { EventEmitter as NodeEmitter } from 'node:events'
import { nextTick, refuseUse, running } from '../core.js'
import type { HttpAcceptor } from '../port.js'
import { type ConnectionOptions, HttpConnection } from './http-connection.js'
import { callableClass, codedError, ExchangeSocket } from './http-incoming.js'
import type { Socket } from './socket.js'

type Callback = (error?: Error | null, count?: number) => void
type ServerOptions = ConnectionOptions & Readonly<Record<string, unknown>>

interface ListenOptions {
  readonly port?: unknown
  readonly host?: unknown
  readonly path?: unknown
  readonly signal?: AbortSignal
}

const Emitter: typeof NodeEmitter = require('node:events')
const CLIENT_PORT = 49_152
const PORT_MAX = 65_535
const TIMEOUT_DEFAULTS = { timeout: 0, keepAliveTimeout: 5_000, headersTimeout: 60_000, requestTimeout: 300_000 }

const SERVER = Symbol('server')

interface ServerState {
  readonly options: ServerOptions
  readonly isSecure: boolean
  /** The sockets of the requests that it has not answered. */
  readonly sockets: Set<Socket>
  address: { address: string; family: string; port: number } | null
  isClosing: boolean
}

function listenOptionsOf([first, second]: readonly unknown[]): ListenOptions {
  if (typeof first === 'object' && first !== null) return first
  if (typeof first === 'string' && !(Number(first) >= 0)) return { path: first }
  return { port: typeof first === 'function' ? undefined : first, host: second }
}

/** A Unix socket gets a port too. */
function addressOf(options: ListenOptions): NonNullable<ServerState['address']> {
  const { host, path } = options
  const port = 'port' in options ? (options.port ?? 0) : undefined
  if (typeof port === 'number' || typeof port === 'string') {
    if (String(port).trim() === '' || Number(port) !== Number(port) >>> 0 || Number(port) > PORT_MAX) {
      const received = `type ${typeof port} (${typeof port === 'string' ? `'${port}'` : port})`
      throw codedError(
        'ERR_SOCKET_BAD_PORT',
        `options.port should be >= 0 and < 65536. Received ${received}.`,
        RangeError,
      )
    }
  } else if (typeof path !== 'string')
    throw codedError(
      'ERR_INVALID_ARG_VALUE',
      `The argument 'options' must have the property "port" or "path"`,
      TypeError,
    )
  const address = typeof host !== 'string' || host === '' ? '::' : host === 'localhost' ? '127.0.0.1' : host
  const number = Number(port) || running.node.http.freePort()
  return { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port: number }
}

class ServerMethods extends Emitter {
  declare [SERVER]: ServerState
  declare timeout: number
  declare maxConnections: number | undefined
  declare maxHeadersCount: number | null

  get listening(): boolean {
    return this[SERVER].address !== null
  }

  listen(...args: unknown[]): this {
    if (this.listening)
      throw codedError('ERR_SERVER_ALREADY_LISTEN', 'Listen method has been called more than once without closing.')
    if (typeof args.at(-1) === 'function') this.once('listening', args.at(-1) as Callback)
    const options = listenOptionsOf(args)
    const address = addressOf(options)
    options.signal?.addEventListener('abort', () => this.close())
    if (running.node.http.listen(address.port, acceptorOf(this))) {
      this[SERVER].address = address
      nextTick(() => this.listening && this.emit('listening'))
    } else {
      const error = codedError(
        'EADDRINUSE',
        `listen EADDRINUSE: address already in use ${address.address}:${address.port}`,
      )
      nextTick(() => this.emit('error', Object.assign(error, { syscall: 'listen', port: address.port })))
    }
    return this
  }

  address(): object | null {
    return this[SERVER].address && { ...this[SERVER].address }
  }

  close(callback?: Callback): this {
    const state = this[SERVER]
    const errors = state.address === null ? [codedError('ERR_SERVER_NOT_RUNNING', 'Server is not running.')] : []
    if (typeof callback === 'function') this.once('close', () => callback(...errors))
    if (state.address !== null) running.node.http.close(state.address.port)
    Object.assign(state, { address: null, isClosing: true })
    closeIfDrained(this)
    return this
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await new Promise<void>((resolve, reject) => this.close((error) => (error ? reject(error) : resolve())))
  }

  closeAllConnections(): void {
    for (const socket of this[SERVER].sockets) socket.destroy()
  }

  closeIdleConnections(): void {}

  getConnections(callback: Callback): this {
    nextTick(callback, null, this[SERVER].sockets.size)
    return this
  }

  setTimeout(ms: number, callback?: Callback): this {
    this.timeout = ms
    return callback ? this.on('timeout', callback) : this
  }

  ref(): this {
    return this
  }

  unref(): this {
    return this
  }
}

function closeIfDrained(server: ServerMethods): void {
  const state = server[SERVER]
  if (!state.isClosing || state.sockets.size > 0) return
  state.isClosing = false
  nextTick(() => server.emit('close'))
}

const acceptorOf =
  (server: ServerMethods): HttpAcceptor =>
  (request, exchange, responder) => {
    const { options, sockets, address, isSecure } = server[SERVER]
    if (sockets.size >= server.maxConnections!) refuseUse('dropping a connection for maxConnections is not simulated')
    if (request.headers.length >= (server.maxHeadersCount || Infinity))
      refuseUse('dropping headers for maxHeadersCount is not simulated')
    const socket = Object.assign(new ExchangeSocket(address!.port, CLIENT_PORT, isSecure), { server })
    const release = () => sockets.delete(socket.setTimeout(0)) && closeIfDrained(server)
    sockets.add(socket.setTimeout(server.timeout))
    new HttpConnection(server, options, socket, exchange, responder, release).serve(request)
  }

function serverClass(isSecure: boolean) {
  class Methods extends ServerMethods {}
  return callableClass('Server', Methods, (self, ...args: unknown[]) => {
    Reflect.apply(Emitter, self, [])
    const options = (typeof args[0] === 'object' && args[0] !== null ? args[0] : {}) as ServerOptions
    if (options.uniqueHeaders) refuseUse('the option uniqueHeaders is not simulated')
    self[SERVER] = { options, isSecure, sockets: new Set(), address: null, isClosing: false }
    for (const [name, ms] of Object.entries(TIMEOUT_DEFAULTS)) Reflect.set(self, name, options[name] ?? ms)
    Object.assign(self, { timeout: 0, maxHeadersCount: null, maxRequestsPerSocket: 0 })
    const listener = args.find((arg): arg is Callback => typeof arg === 'function')
    if (listener) self.on('request', listener)
    running.node.http.hasServer = true
  })
}

export const SERVER_CLASSES = { http: serverClass(false), https: serverClass(true) }
