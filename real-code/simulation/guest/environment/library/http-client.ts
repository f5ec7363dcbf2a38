/** `http.ClientRequest`. A request is a call of another node, as with `fetch`; it has a connection of its own. */
import { afterMicrotasks, atEndOfStep, bindContext, nextTick, refuseUse, running } from '../core.js'
import type { HeaderLines, HttpRequestData, HttpResponseData } from '../http-message.js'
import type { HttpCall } from '../port.js'
import { createAbortError } from './dom-exception.js'
import { type Agent, claimSocket } from './http-agent.js'
import { httpTargetOf, refuseUpgrade } from './http-hosts.js'
import {
  callableClass,
  codedError,
  ExchangeSocket,
  type HttpIncoming,
  IncomingMessage,
  onUserListener,
  receiveBody,
  receiveHead,
} from './http-incoming.js'
import {
  closeHead,
  emitClose,
  type HeaderList,
  OUTGOING,
  OutgoingMessage,
  pairsOf,
  validatedPairsOf,
} from './http-outgoing.js'
import {
  currentDateHeader,
  fromWireBody,
  hasHeader,
  headErrorOf,
  isOrderlyClose,
  refuseSlowRequest,
  toWireBody,
} from './http-wire.js'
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
  readonly headers?: HeaderList
  readonly setHost?: boolean
  readonly auth?: string
  readonly timeout?: number
  readonly signal?: AbortSignal
  readonly agent?: Agent | false | null
  readonly maxHeaderSize?: number
  readonly joinDuplicateHeaders?: boolean
  readonly uniqueHeaders?: unknown
}

const CLIENT_PORT = 49_152
const METHODS_WITHOUT_BODY = ['GET', 'HEAD', 'DELETE', 'OPTIONS', 'TRACE', 'CONNECT']

class RequestMethods extends OutgoingMessage {
  declare method: string
  declare path: string
  declare aborted: boolean
  declare res: HttpIncoming | null

  override _implicitHeader(): void {
    closeRequestHead(this)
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

  override destroy(error?: Error): this {
    if (!this.destroyed) this.res?.removeAllListeners('data').resume()
    return super.destroy(error)
  }

  clearTimeout(callback?: () => void): void {
    this.setTimeout(0, callback)
  }

  setNoDelay(): void {}

  setSocketKeepAlive(): void {}
}

function closeRequestHead(req: RequestMethods, headers?: ReturnType<typeof pairsOf>): void {
  closeHead(req, `${req.method} ${req.path} HTTP/1.1`, !METHODS_WITHOUT_BODY.includes(req.method), headers)
}

function optionsOf([first, second]: readonly unknown[]): ClientOptions {
  if (typeof first !== 'string' && !(first instanceof URL)) return typeof first === 'object' ? { ...first } : {}
  return { ...urlModule.urlToHttpOptions(new URL(first)), ...(typeof second === 'object' && second) } as ClientOptions
}

/** Carries one request to its server, and the response back. */
class Transfer {
  #call: HttpCall | undefined
  /** The complete request, while it waits for a socket of its agent. */
  #queued: HttpRequestData | undefined
  #hasSocket = false
  #hasEmittedSocket = false
  #hasFailed = false
  #receivedLength = 0

  constructor(
    private readonly req: RequestMethods,
    private readonly socket: ExchangeSocket,
    private readonly origin: string,
    private readonly options: ClientOptions,
  ) {
    req.socket = Object.assign(socket, { connecting: true, _httpMessage: req })
    req[OUTGOING].send = (...message) => this.#send(...message)
    socket.on('timeout', () => {
      req.emit('timeout')
      req.res?.emit('timeout')
    })
    socket.on('error', (error) => {
      this.#hasFailed = true
      req.emit('error', error)
    })
    socket.on('close', () => this.#close())
  }

  /** Emits the events of a connection that opens at once. */
  open(): void {
    const { req, socket } = this
    this.#hasSocket = true
    if (this.#queued !== undefined && !socket.destroyed) this.#start(this.#queued)
    nextTick(() => {
      if (req.destroyed) return
      this.#hasEmittedSocket = true
      req.emit('socket', socket)
      afterMicrotasks(() => {
        if (socket.destroyed) return
        socket.connecting = false
        this.#call?.markWritten()
        for (const event of ['connect', 'ready', ...('encrypted' in socket ? ['secureConnect'] : [])])
          socket.emit(event)
        const expectsContinue = /^100-continue$/i.test(String(req.getHeader('expect')))
        if (expectsContinue) req.emit('continue')
        if (expectsContinue || req[OUTGOING].isHeadWritten) this.#expectCompletion()
      })
    })
  }

  #expectCompletion(): void {
    atEndOfStep(() => this.#call === undefined && refuseSlowRequest())
  }

  #send(headers: HeaderLines, bytes: Uint8Array, isComplete: boolean): void {
    const { method, path } = this.req
    if (method === 'CONNECT' || hasHeader(headers, 'upgrade')) refuseUpgrade()
    if (this.#call !== undefined)
      refuseUse(
        'writing after the end of an HTTP request is not simulated. Set its content-length to that of the whole body',
      )
    if (!isComplete) {
      if (!this.socket.connecting) this.#expectCompletion()
      return
    }
    const body = bytes.length > 0 ? toWireBody(bytes) : null
    const request: HttpRequestData = {
      method,
      url: this.origin + path,
      headers,
      body,
      ...(!hasHeader(headers, 'host') && { omitsHost: true }),
    }
    if (this.#hasSocket) this.#start(request)
    else this.#queued = request
  }

  #start(request: HttpRequestData): void {
    // Listeners run outside the promise, so that their exceptions are uncaught, as in Node.
    const receive = (isFinal: boolean) =>
      bindContext((response: HttpResponseData) => afterMicrotasks(() => this.#receive(response, isFinal)))
    this.#call = running.node.request(httpTargetOf(new URL(this.origin), 'a request to'), request, receive(false))
    if (!this.socket.connecting) this.#call.markWritten()
    this.#call.reply.then(receive(true), (error) =>
      afterMicrotasks(() => {
        const isReported = /^ECONN/.test(error?.code ?? '') && !(this.req.res !== null && isOrderlyClose(error))
        this.socket.destroy(isReported ? error : undefined)
      }),
    )
  }

  #receive(response: HttpResponseData, isFinal: boolean): void {
    const { req, socket } = this
    if (socket.destroyed) return
    const bytes = fromWireBody(req.method === 'HEAD' ? null : response.body)
    const added = bytes.subarray(this.#receivedLength)
    this.#receivedLength = bytes.length
    afterMicrotasks(() => {
      if (socket.destroyed) return
      if (isFinal) socket.setTimeout(0)
      else socket.noteActivity()
      receiveBody(req.res!, added, isFinal && !response.isTruncated)
      if (response.isTruncated) afterMicrotasks(() => socket.destroy())
    })
    if (req.res === null) this.#receiveHead(response)
  }

  #receiveHead({ status, statusText, headers }: HttpResponseData): void {
    const { req, socket, options } = this
    const error = headErrorOf(statusText, headers, options.maxHeaderSize || undefined)
    if (error !== undefined) {
      socket.destroy(error)
      return
    }
    const res = new IncomingMessage(socket)
    receiveHead(res, { statusCode: status, statusMessage: statusText, req }, headers, options.joinDuplicateHeaders)
    if (!hasHeader(headers, 'date')) {
      const set = (value: unknown) =>
        Object.defineProperty(res.headers, 'date', { value, writable: true, enumerable: true })
      Object.defineProperty(res.headers, 'date', { configurable: true, get: currentDateHeader, set })
    }
    req.res = res
    res.on('end', () => nextTick(emitClose, req))
    if (!req.emit('response', res)) res.resume()
  }

  #close(): void {
    const { req } = this
    const { res } = req
    this.#call?.abandon()
    const isSilent = this.#hasFailed || (req.aborted && !this.#hasEmittedSocket)
    if (res === null && !isSilent) req.emit('error', codedError('ECONNRESET', 'socket hang up'))
    if (res?.complete === false) res.destroy(codedError('ECONNRESET', 'aborted'))
    emitClose(req)
  }
}

function expectValid({ protocol, path, method, socketPath, agent, uniqueHeaders }: ClientOptions, usual: string): void {
  // Some agents compute their protocol from the stack.
  const expected = (agent && Object.getOwnPropertyDescriptor(agent, 'protocol')?.value) || usual
  if (/[^\u0021-\u00ff]/.test(path ?? ''))
    throw codedError('ERR_UNESCAPED_CHARACTERS', 'Request path contains unescaped characters', TypeError)
  if ((protocol || usual) !== expected)
    throw codedError(
      'ERR_INVALID_PROTOCOL',
      `Protocol "${protocol || usual}" not supported. Expected "${expected}"`,
      TypeError,
    )
  if (method && !/^[\w!#$%&'*+.^`|~-]+$/.test(method))
    throw codedError('ERR_INVALID_HTTP_TOKEN', `Method must be a valid HTTP token ["${method}"]`, TypeError)
  if (socketPath || (path && !path.startsWith('/')))
    refuseUse('HTTP through a Unix socket or a proxy is not simulated: request the URL directly')
  if (uniqueHeaders) refuseUse('the option uniqueHeaders is not simulated')
}

function setInitialHeaders(
  req: RequestMethods,
  { headers, auth, setHost = true }: ClientOptions,
  authority: string,
): void {
  // Node sends a list as it is.
  if (Array.isArray(headers)) {
    closeRequestHead(req, validatedPairsOf(headers))
    return
  }
  for (const [name, value] of pairsOf(headers ?? {})) req.setHeader(name, value)
  if (setHost && !req.getHeader('host')) req.setHeader('Host', authority)
  if (auth && !req.getHeader('authorization'))
    req.setHeader('Authorization', `Basic ${Buffer.from(auth).toString('base64')}`)
  if (req.getHeader('expect')) closeRequestHead(req)
}

function initialise(req: RequestMethods, usualProtocol: string, globalAgent: Agent, args: readonly unknown[]): void {
  Reflect.apply(OutgoingMessage, req, [])
  const options = optionsOf(args)
  expectValid(options, usualProtocol)
  const { signal } = options
  const [protocol, path] = [options.protocol || usualProtocol, options.path || '/']
  const agent = options.agent ?? globalAgent
  const [isSecure, host] = [protocol === 'https:', options.hostname || options.host || 'localhost']
  const usualPort = isSecure ? 443 : 80
  const port = Number(options.port || options.defaultPort || usualPort)
  const authority = `${/:.*:/.test(host) && host[0] !== '[' ? `[${host}]` : host}${port === usualPort ? '' : `:${port}`}`
  const method = (options.method || 'GET').toUpperCase()
  Object.assign(req, { method, path, host, protocol, agent, res: null, aborted: false, reusedSocket: false })
  setInitialHeaders(req, options, authority)
  const listener = args.find((arg): arg is () => void => typeof arg === 'function')
  if (listener) req.once('response', listener)
  const [origin, socket] = [`${protocol}//${authority}`, new ExchangeSocket(CLIENT_PORT, port, isSecure)]
  const transfer = new Transfer(req, socket, origin, options)
  req.once(
    'close',
    claimSocket(
      agent || {},
      origin,
      bindContext(() => transfer.open()),
    ),
  )
  const timeout = options.timeout ?? (agent ? agent.options?.timeout : undefined)
  // The timeout of the global agent only emits an event, so it needs a timer only if the user listens.
  if (timeout && agent === globalAgent && options.timeout === undefined)
    onUserListener(req, ['timeout'], () => socket.timeout ?? socket.setTimeout(timeout))
  else if (timeout) req.setTimeout(timeout)
  const abort = () => req.destroy(createAbortError(signal!.reason))
  if (signal?.aborted) abort()
  else signal?.addEventListener('abort', abort)
}

export const ClientRequest = callableClass('ClientRequest', RequestMethods, (self, ...args: unknown[]) =>
  initialise(self, 'http:', {}, args),
)

export function createClientRequest(protocol: string, globalAgent: Agent, args: readonly unknown[]): RequestMethods {
  const req: RequestMethods = Object.create(RequestMethods.prototype)
  initialise(req, protocol, globalAgent, args)
  return req
}
