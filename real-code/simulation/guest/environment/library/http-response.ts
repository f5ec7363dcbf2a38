/** `http.ServerResponse`. */
import type * as NodeHttp from 'node:http'
import { nextTick, refuseUse } from '../core.js'
import { hostModule } from './bridge.js'
import { type CallableClass, callableClass, codedError, type HttpIncoming } from './http-incoming.js'
import {
  closeHead,
  expectOpenHead,
  type HeaderList,
  OUTGOING,
  OutgoingMessage,
  pairsOf,
  validatedPairsOf,
} from './http-outgoing.js'
import type { Socket } from './socket.js'

const { STATUS_CODES } = hostModule<typeof NodeHttp>('http')

/** Set on a response to another node, which could observe interim responses. */
export const IS_TO_NODE = Symbol('is to node')

const refuseInterim = (use: string): never =>
  refuseUse(`${use} is not simulated, since interim HTTP responses are not. Send only the final response`)

function skipInterim(res: ResponseMethods, use: string, args: readonly unknown[]): void {
  if (res[IS_TO_NODE]) refuseInterim(use)
  if (typeof args.at(-1) === 'function') nextTick(args.at(-1) as () => void)
}

class ResponseMethods extends OutgoingMessage {
  declare [IS_TO_NODE]: boolean | undefined
  declare statusCode: number
  declare statusMessage: string | undefined
  declare _expect_continue: boolean
  declare _sent100: boolean

  override _implicitHeader(): void {
    this.writeHead(this.statusCode)
  }

  writeHead(given: number, reason?: string | HeaderList, list?: HeaderList): this {
    expectOpenHead(this, 'write')
    const status = given | 0
    if (status < 100 || status > 999)
      throw codedError('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${given}`, RangeError)
    if (status < 200 && this[OUTGOING].send) refuseInterim(`the status ${status}`)
    // The client has been told to continue before its request left.
    if (this[IS_TO_NODE] && this._expect_continue && !this._sent100)
      refuseUse('a reply to "expect: 100-continue" without writeContinue() is not simulated. Leave out that header')
    this.statusCode = status
    this.statusMessage = typeof reason === 'string' ? reason : this.statusMessage || (STATUS_CODES[status] ?? 'unknown')
    const headers = (typeof reason === 'string' ? list : (list ?? reason)) ?? {}
    // Without an earlier `setHeader`, Node sends the given headers, but does not keep them for `getHeader`.
    const pairs = this[OUTGOING].hasFields ? undefined : validatedPairsOf(headers)
    if (pairs === undefined && Array.isArray(headers)) {
      for (const [name] of pairsOf(headers)) this[OUTGOING].fields.delete(name.toLowerCase())
      for (const [name, value] of pairsOf(headers)) this.appendHeader(name, value)
    } else if (pairs === undefined) for (const [name, value] of pairsOf(headers)) if (name) this.setHeader(name, value)
    if (/[^\t\x20-\x7e\x80-\xff]/.test(this.statusMessage))
      throw codedError('ERR_INVALID_CHAR', 'Invalid character in statusMessage', TypeError)
    if (status === 204 || status === 304 || status < 200) this._hasBody = false
    closeHead(this, `HTTP/1.1 ${status} ${this.statusMessage}`, this._hasBody, pairs)
    return this
  }

  writeContinue(callback?: () => void): void {
    this._sent100 = true
    if (typeof callback === 'function') nextTick(callback)
  }

  writeProcessing(...args: unknown[]): void {
    skipInterim(this, 'writeProcessing', args)
  }

  writeEarlyHints(...args: unknown[]): void {
    skipInterim(this, 'writeEarlyHints', args)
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

Object.assign(ResponseMethods.prototype, { statusCode: 200, statusMessage: undefined })

export type HttpResponse = ResponseMethods

export const ServerResponse: CallableClass<HttpResponse, [req: HttpIncoming]> = callableClass(
  'ServerResponse',
  ResponseMethods,
  (self, req) => {
    Reflect.apply(OutgoingMessage, self, [])
    Object.assign(self, {
      req,
      sendDate: true,
      _sent100: false,
      _expect_continue: false,
      _hasBody: req.method !== 'HEAD',
    })
  },
)
