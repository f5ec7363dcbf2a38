/** One request at an `http.Server`, from the parser to the end of its response. */
import type { EventEmitter } from 'node:events'
import { afterMicrotasks, nextTick, refuseUse } from '../core.js'
import type { HttpRequestData } from '../http-message.js'
import type { HttpExchange, HttpResponder } from '../port.js'
import {
  codedError,
  type ExchangeSocket,
  type HttpIncoming,
  IncomingMessage,
  onUserListener,
  receiveBody,
  receiveHead,
} from './http-incoming.js'
import { emitClose, OUTGOING } from './http-outgoing.js'
import { type HttpResponse, IS_TO_NODE, ServerResponse } from './http-response.js'
import {
  declaredLengthOf,
  isSentByFetch,
  type ParsedRequest,
  type ParseError,
  parseRequest,
  rejectionOf,
  toWireBody,
} from './http-wire.js'

export interface ConnectionOptions {
  readonly IncomingMessage?: typeof IncomingMessage
  readonly ServerResponse?: typeof ServerResponse
  readonly maxHeaderSize?: number
  readonly insecureHTTPParser?: boolean
  readonly joinDuplicateHeaders?: boolean
  readonly requireHostHeader?: boolean
  readonly rejectNonStandardBodyWrites?: boolean
}

/** Express records the route that matched. */
function patternOf(req: HttpIncoming): string | undefined {
  const { route, baseUrl = '' } = req as { route?: { path?: unknown }; baseUrl?: string }
  return typeof route?.path === 'string' && baseUrl === '' && !route.path.includes('*') ? route.path : undefined
}

export class HttpConnection {
  /** Absent if the request cannot be parsed. */
  #res: HttpResponse | undefined

  /** `release` is called when the response has finished or the socket has closed, and may be called for both. */
  constructor(
    private readonly server: EventEmitter,
    private readonly options: ConnectionOptions,
    private readonly socket: ExchangeSocket,
    private readonly exchange: HttpExchange,
    private readonly responder: HttpResponder,
    private readonly release: () => void,
  ) {}

  serve(request: HttpRequestData): void {
    const { server, socket, exchange, options } = this
    const parsed = parseRequest(request, options.maxHeaderSize || undefined)
    exchange.onDisconnect = () => socket.destroy()
    socket.on('error', (error) => server.emit('clientError', error, socket))
    socket.on('close', () => {
      const details = socket.isReset && { syscall: 'read' }
      this.responder.fail(
        Object.assign(codedError('ECONNRESET', details ? 'read ECONNRESET' : 'socket hang up'), details),
      )
      this.release()
    })
    server.emit('connection', socket)
    if (parsed.headError !== undefined) this.#reject(parsed.headError)
    else if (!socket.destroyed) this.#dispatch(request, parsed)
  }

  #reject(error: ParseError): void {
    if (this.options.insecureHTTPParser) refuseUse('the option insecureHTTPParser is not simulated')
    if (this.socket.destroyed || this.server.emit('clientError', error, this.socket)) return
    if (!this.#res?.[OUTGOING].isHeadWritten) this.responder.reply(rejectionOf(error), undefined)
    this.socket.destroy()
  }

  #dispatch(request: HttpRequestData, { path, headers, body, trailingError }: ParsedRequest): void {
    const { server, socket, exchange, options } = this
    const req = new (options.IncomingMessage ?? IncomingMessage)(socket)
    receiveHead(req, { method: request.method, url: path }, headers, options.joinDuplicateHeaders)
    const res = new (options.ServerResponse ?? ServerResponse)(req)
    this.#res = res
    res[IS_TO_NODE] = exchange.isFromNode
    res[OUTGOING].rejectsBodyWrites = options.rejectNonStandardBodyWrites === true
    this.#connect(request, req, res)
    if (exchange.isFromNode)
      for (const emitter of [req, res, socket]) onUserListener(emitter, ['close', 'aborted'], () => exchange.watch())
    this.#addSignal(req, res)
    res.assignSocket(socket)
    afterMicrotasks(() => {
      receiveBody(req, body, true)
      if (trailingError !== undefined) this.#reject(trailingError)
    })
    const { host, expect } = req.headers
    if (host === undefined && options.requireHostHeader !== false) res.writeHead(400, { connection: 'close' }).end()
    else if (expect === undefined) server.emit('request', req, res)
    else if (/(^|\W)100-continue($|\W)/i.test(String(expect))) {
      res._expect_continue = true
      if (server.emit('checkContinue', req, res)) return
      res.writeContinue()
      server.emit('request', req, res)
    } else if (!server.emit('checkExpectation', req, res)) res.writeHead(417).end()
  }

  /** `req.signal` aborts if the connection closes before the response has finished. */
  #addSignal(req: HttpIncoming, res: HttpResponse): void {
    let signal: AbortSignal | undefined
    const create = (): AbortSignal => {
      const controller: AbortController = new (require('./abort.js').AbortController)()
      const abort = () => res.writableFinished || controller.abort()
      if (this.exchange.isFromNode) this.exchange.watch()
      if (this.socket.destroyed) abort()
      else this.socket.once('close', abort)
      return controller.signal
    }
    const get = () => {
      signal ??= create()
      return signal
    }
    Object.defineProperty(req, 'signal', { get, configurable: true })
  }

  #connect(request: HttpRequestData, req: HttpIncoming, res: HttpResponse): void {
    const { server, socket, exchange } = this
    res[OUTGOING].send = (headers, written, isComplete) => {
      if (socket.destroyed || (socket.writableEnded && res.finished)) return
      socket.noteActivity()
      if (!isComplete && !exchange.isFromNode) return
      const bytes = written.subarray(0, declaredLengthOf(headers))
      // `fetch` ignores the rest, whereas `node:http` fails while or after it delivers the response.
      if (bytes.length < written.length && exchange.isFromNode && !isSentByFetch(request))
        refuseUse(`an HTTP response has ${written.length} bytes, but its content-length is ${bytes.length}`)
      const [, status, statusText] = /^\S+ (\d+) (.*)/.exec(res._header!)!
      const body = bytes.length > 0 ? toWireBody(bytes) : null
      const response = { status: Number(status), statusText: statusText!, headers, body }
      if (isComplete) this.responder.reply(response, patternOf(req))
      else exchange.flush(response)
    }
    res.on('finish', () => {
      if (req.readableFlowing === null && req.listenerCount('readable') === 0) req.resume()
      res.detachSocket(socket)
      this.release()
      nextTick(emitClose, res)
    })
    socket.on('timeout', () => {
      const listened = [...(req.complete ? [] : [req]), res, server].map((target) => target.emit('timeout', socket))
      if (!listened.includes(true)) socket.destroy()
    })
    socket.on('close', () => {
      req.destroy(codedError('ECONNRESET', 'aborted'))
      emitClose(res)
    })
  }
}
