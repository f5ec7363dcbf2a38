/** `http.ClientRequest`. A request is a call of another node, as with `fetch`; agents and proxies play no part. */
import { afterMicrotasks, nextTick, refuseUse, running } from '../core.js'
import type { HttpContent, HttpResponseData } from '../http-message.js'
import { createAbortError } from './dom-exception.js'
import { httpTargetOf, refuseUpgrade } from './http-hosts.js'
import {
  callableClass,
  codedError,
  ExchangeSocket,
  type HttpIncoming,
  IncomingMessage,
  receiveBody,
  receiveHead,
} from './http-incoming.js'
import { closeHead, emitClose, type HeaderValue, OUTGOING, OutgoingMessage } from './http-outgoing.js'
import { pairsOf } from './http-server.js'
import { URL, urlModule } from './url.js'

interface ClientOptions {
  readonly protocol?: string
  readonly hostname?: string
  readonly host?: string
  readonly port?: number | string
  readonly defaultPort?: number
  readonly socketPath?: string
  readonly method?: string
  readonly path?: string
  readonly headers?: Readonly<Record<string, HeaderValue>> | readonly string[]
  readonly auth?: string
  readonly timeout?: number
  readonly signal?: AbortSignal
  readonly agent?: { readonly options?: { readonly timeout?: number } } | false
}

const CLIENT_PORT = 49_152
const METHODS_WITHOUT_BODY = ['GET', 'HEAD', 'DELETE', 'OPTIONS', 'TRACE', 'CONNECT']

class RequestMethods extends OutgoingMessage {
  declare method: string
  declare path: string
  declare aborted: boolean
  declare res: HttpIncoming | null

  override _implicitHeader(): void {
    closeHead(this, `${this.method} ${this.path} HTTP/1.1`, !METHODS_WITHOUT_BODY.includes(this.method))
  }

  override setTimeout(ms: number, callback?: () => void): this {
    if (this.res?.complete) return this
    if (callback) this.once('timeout', callback)
    return super.setTimeout(ms)
  }

  abort(): void {
    if (!this.aborted) nextTick(() => this.emit('abort'))
    this.aborted = true
    this.destroy()
  }

  setNoDelay(): void {}

  setSocketKeepAlive(): void {}
}

function optionsOf([first, second]: readonly unknown[]): ClientOptions {
  if (typeof first !== 'string' && !(first instanceof URL)) return typeof first === 'object' ? { ...first } : {}
  return { ...urlModule.urlToHttpOptions(new URL(first)), ...(typeof second === 'object' && second) } as ClientOptions
}

function receive(req: RequestMethods, { status, statusText, headers, body }: HttpResponseData): void {
  if (req.destroyed) return
  const socket = req.socket!
  const res = new IncomingMessage(socket)
  receiveHead(res, { statusCode: status, statusMessage: statusText, req }, headers)
  req.res = res
  res.on('end', () => nextTick(emitClose, req))
  afterMicrotasks(() => {
    socket.setTimeout(0)
    if (!req.destroyed) receiveBody(res, req.method === 'HEAD' ? null : body)
  })
  if (!req.emit('response', res)) res.resume()
}

/** Emits the events of a connection that opens at once, and passes its errors on to the request. */
function attachSocket(req: RequestMethods, socket: ExchangeSocket, isSecure: boolean): void {
  let hasFailed = false
  req.socket = Object.assign(socket, { connecting: true, _httpMessage: req })
  socket.on('timeout', () => req.emit('timeout'))
  socket.on('error', (error) => {
    hasFailed = true
    req.emit('error', error)
  })
  socket.on('close', () => {
    const { res } = req
    if (res === null && !hasFailed) req.emit('error', codedError('ECONNRESET', 'socket hang up'))
    if (res?.complete === false) res.destroy(codedError('ECONNRESET', 'aborted'))
    emitClose(req)
  })
  nextTick(() => {
    if (req.destroyed) return
    req.emit('socket', socket)
    afterMicrotasks(() => {
      if (socket.destroyed) return
      socket.connecting = false
      for (const event of ['connect', 'ready', ...(isSecure ? ['secureConnect'] : [])]) socket.emit(event)
      if (/^100-continue$/i.test(String(req.getHeader('expect')))) req.emit('continue')
    })
  })
}

function send(req: RequestMethods, origin: string, content: HttpContent): void {
  if (req.method === 'CONNECT' || req.hasHeader('upgrade')) refuseUpgrade()
  const request = { method: req.method, url: origin + req.path, ...content }
  // Listeners run outside the promise, so that their exceptions are uncaught, as in Node.
  running.node.call(httpTargetOf(new URL(origin), 'a request to'), 'fetch', [request]).then(
    (response) => afterMicrotasks(() => receive(req, response as HttpResponseData)),
    (error) => afterMicrotasks(() => req.socket!.destroy(/^ECONN/.test(error?.code ?? '') ? error : undefined)),
  )
}

function initialise(req: RequestMethods, defaultProtocol: string, args: readonly unknown[]): void {
  Reflect.apply(OutgoingMessage, req, [])
  const options = optionsOf(args)
  const { headers = {}, auth, signal, agent } = options
  const [protocol, path] = [options.protocol || defaultProtocol, options.path || '/']
  if (protocol !== defaultProtocol)
    throw codedError(
      'ERR_INVALID_PROTOCOL',
      `Protocol "${protocol}" not supported. Expected "${defaultProtocol}"`,
      TypeError,
    )
  if (/[^\u0021-\u00ff]/.test(path))
    throw codedError('ERR_UNESCAPED_CHARACTERS', 'Request path contains unescaped characters', TypeError)
  if (options.socketPath || !path.startsWith('/'))
    refuseUse('HTTP through a Unix socket or a proxy is not simulated: request the URL directly')
  const [isSecure, host] = [protocol === 'https:', options.hostname || options.host || 'localhost']
  const usualPort = isSecure ? 443 : 80
  const port = Number(options.port || options.defaultPort || usualPort)
  const authority = `${/:.*:/.test(host) && host[0] !== '[' ? `[${host}]` : host}${port === usualPort ? '' : `:${port}`}`
  const method = (options.method || 'GET').toUpperCase()
  Object.assign(req, { method, path, host, protocol, agent, res: null, aborted: false, reusedSocket: false })
  req.setHeaders(Array.isArray(headers) ? pairsOf(headers) : Object.entries(headers ?? {}))
  if (!req.hasHeader('host')) req.setHeader('Host', authority)
  if (auth && !req.hasHeader('authorization'))
    req.setHeader('Authorization', `Basic ${Buffer.from(auth).toString('base64')}`)
  const listener = args.find((arg): arg is () => void => typeof arg === 'function')
  if (listener) req.once('response', listener)
  req[OUTGOING].send = (content) => send(req, `${protocol}//${authority}`, content)
  attachSocket(req, new ExchangeSocket(CLIENT_PORT, port, isSecure), isSecure)
  const timeout = options.timeout ?? (agent ? agent.options?.timeout : undefined)
  if (timeout) req.setTimeout(timeout)
  const abort = () => req.destroy(createAbortError(signal!.reason))
  if (signal?.aborted) abort()
  else signal?.addEventListener('abort', abort)
}

export const ClientRequest = callableClass('ClientRequest', RequestMethods, (self, ...args: unknown[]) =>
  initialise(self, 'http:', args),
)

export function createClientRequest(protocol: string, args: readonly unknown[]): RequestMethods {
  const req: RequestMethods = Object.create(RequestMethods.prototype)
  initialise(req, protocol, args)
  return req
}
