/** `http.Server` and `http.ServerResponse`. A listening server receives the requests that reach its node. */
import type { EventEmitter as NodeEmitter } from 'node:events'
import type * as NodeHttp from 'node:http'
import { afterMicrotasks, nextTick, running } from '../core.js'
import type { HttpRequestData } from '../http-message.js'
import type { HttpResponder } from '../port.js'
import { hostModule } from './bridge.js'
import { eventsModule } from './events.js'
import {
  callableClass,
  codedError,
  ExchangeSocket,
  type HttpIncoming,
  IncomingMessage,
  receiveBody,
  receiveHead,
} from './http-incoming.js'
import { closeHead, emitClose, expectOpenHead, type HeaderValue, OUTGOING, OutgoingMessage } from './http-outgoing.js'
import type { Socket } from './socket.js'

type Callback = (error?: Error | null, count?: number) => void
type HeaderList = Readonly<Record<string, HeaderValue>> | readonly (HeaderValue | readonly HeaderValue[])[]

interface ServerOptions {
  readonly IncomingMessage?: typeof IncomingMessage
  readonly ServerResponse?: typeof ServerResponse
  readonly [setting: string]: unknown
}

const { STATUS_CODES } = hostModule<typeof NodeHttp>('http')
const Emitter = eventsModule as unknown as typeof NodeEmitter
const CLIENT_PORT = 49_152
const TIMEOUT_DEFAULTS = { timeout: 0, keepAliveTimeout: 5_000, headersTimeout: 60_000, requestTimeout: 300_000 }

class ResponseMethods extends OutgoingMessage {
  declare statusCode: number
  declare statusMessage: string | undefined

  override _implicitHeader(): void {
    this.writeHead(this.statusCode)
  }

  writeHead(given: number, reason?: string | HeaderList, list?: HeaderList): this {
    expectOpenHead(this, 'write')
    const status = given | 0
    if (status < 100 || status > 999)
      throw codedError('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${given}`, RangeError)
    this.statusCode = status
    this.statusMessage = typeof reason === 'string' ? reason : this.statusMessage || (STATUS_CODES[status] ?? 'unknown')
    const headers = (typeof reason === 'string' ? list : (list ?? reason)) ?? {}
    if (Array.isArray(headers)) this.setHeaders(Array.isArray(headers[0]) ? headers : pairsOf(headers))
    else for (const [name, value] of Object.entries(headers)) this.setHeader(name, value as HeaderValue)
    if (status === 204 || status === 304 || status < 200) this._hasBody = false
    closeHead(this, `HTTP/1.1 ${status} ${this.statusMessage}`, this._hasBody)
    return this
  }

  assignSocket(socket: Socket): void {
    this.socket = Object.assign(socket, { _httpMessage: this })
    this.emit('socket', socket)
  }

  detachSocket(socket: Socket): void {
    Object.assign(socket, { _httpMessage: null })
    this.socket = null
  }
}

// Interim responses are not delivered.
for (const name of ['writeContinue', 'writeProcessing', 'writeEarlyHints'])
  Reflect.set(ResponseMethods.prototype, name, (...args: unknown[]) => {
    if (typeof args.at(-1) === 'function') nextTick(args.at(-1) as Callback)
  })
Object.assign(ResponseMethods.prototype, { statusCode: 200, statusMessage: undefined })

export const pairsOf = (flat: readonly unknown[]): [string, HeaderValue][] =>
  flat.flatMap((name, i) => (i % 2 === 0 ? [[name as string, flat[i + 1] as HeaderValue]] : []))

export const ServerResponse = callableClass('ServerResponse', ResponseMethods, (self, req: HttpIncoming) => {
  Reflect.apply(OutgoingMessage, self, [])
  Object.assign(self, { req, sendDate: true, _sent100: false, _hasBody: req.method !== 'HEAD' })
})

const SERVER = Symbol('server')

interface ServerState {
  readonly options: ServerOptions
  readonly isSecure: boolean
  /** The sockets of the requests that it has not answered. */
  readonly sockets: Set<Socket>
  address: { address: string; family: string; port: number } | null
  isClosing: boolean
}

/** A Unix socket gets a port too. */
function addressOf([first, second]: readonly unknown[]): NonNullable<ServerState['address']> {
  const { port, host } = (typeof first === 'object' && first !== null ? first : { port: first, host: second }) as never
  const address = typeof host !== 'string' || host === '' ? '::' : host === 'localhost' ? '127.0.0.1' : host
  const number = Number(port) || running.node.http.freePort()
  return { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port: number }
}

class ServerMethods extends Emitter {
  declare [SERVER]: ServerState
  declare timeout: number

  get listening(): boolean {
    return this[SERVER].address !== null
  }

  listen(...args: unknown[]): this {
    if (this.listening)
      throw codedError('ERR_SERVER_ALREADY_LISTEN', 'Listen method has been called more than once without closing.')
    if (typeof args.at(-1) === 'function') this.once('listening', args.at(-1) as Callback)
    const address = addressOf(args)
    if (running.node.http.listen(address.port, (request, responder) => accept(this, request, responder))) {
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

/** Express records the route that matched. */
function patternOf(req: HttpIncoming): string | undefined {
  const { route, baseUrl = '' } = req as { route?: { path?: unknown }; baseUrl?: string }
  return typeof route?.path === 'string' && baseUrl === '' && !route.path.includes('*') ? route.path : undefined
}

function accept(
  server: ServerMethods,
  { method, url, headers, body }: HttpRequestData,
  responder: HttpResponder,
): void {
  const { options, sockets, address, isSecure } = server[SERVER]
  const socket = Object.assign(new ExchangeSocket(address!.port, CLIENT_PORT, isSecure), { server })
  const req = new (options.IncomingMessage ?? IncomingMessage)(socket)
  const [, host, path] = /^\w+:\/\/([^/]*)(.*)/s.exec(url)!
  const has = (...names: string[]) => headers.some(([name]) => names.includes(name))
  const length = body === null || has('content-length', 'transfer-encoding') ? [] : [String(Buffer.byteLength(body))]
  receiveHead(req, { method, url: path || '/' }, [
    ...(has('host') ? [] : [['host', host!] as const]),
    ...headers,
    ...length.map((text) => ['content-length', text] as const),
  ])
  const res = new (options.ServerResponse ?? ServerResponse)(req)
  const release = () => sockets.delete(socket.setTimeout(0)) && closeIfDrained(server)
  res[OUTGOING].send = (content) => {
    if (socket.destroyed) return
    const [, status, statusText] = /^\S+ (\d+) (.*)/.exec(res._header!)!
    responder.reply({ status: Number(status), statusText: statusText!, ...content }, patternOf(req))
  }
  res.on('finish', () => {
    if (req.readableFlowing === null && req.listenerCount('readable') === 0) req.resume()
    res.detachSocket(socket)
    release()
    nextTick(emitClose, res)
  })
  socket.on('timeout', () => {
    const listened = [...(req.complete ? [] : [req]), res, server].map((target) => target.emit('timeout', socket))
    if (!listened.includes(true)) socket.destroy()
  })
  socket.on('error', (error) => server.emit('clientError', error, socket))
  socket.on('close', () => {
    responder.reset()
    req.destroy(codedError('ECONNRESET', 'aborted'))
    emitClose(res)
    release()
  })
  sockets.add(socket.setTimeout(server.timeout))
  server.emit('connection', socket)
  res.assignSocket(socket)
  afterMicrotasks(() => receiveBody(req, body))
  server.emit('request', req, res)
}

function serverClass(isSecure: boolean) {
  class Methods extends ServerMethods {}
  return callableClass('Server', Methods, (self, ...args: unknown[]) => {
    Reflect.apply(Emitter, self, [])
    const options = (typeof args[0] === 'object' && args[0] !== null ? args[0] : {}) as ServerOptions
    self[SERVER] = { options, isSecure, sockets: new Set(), address: null, isClosing: false }
    for (const [name, ms] of Object.entries(TIMEOUT_DEFAULTS)) Reflect.set(self, name, options[name] ?? ms)
    Object.assign(self, { timeout: 0, maxHeadersCount: null, maxRequestsPerSocket: 0 })
    const listener = args.find((arg): arg is Callback => typeof arg === 'function')
    if (listener) self.on('request', listener)
    running.node.http.hasServer = true
  })
}

export const SERVER_CLASSES = { http: serverClass(false), https: serverClass(true) }
