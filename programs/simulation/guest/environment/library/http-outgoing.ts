/** `http.OutgoingMessage`: collects the headers and the body of a request or a response, which leaves when it ends. */
import type * as NodeHttp from 'node:http'
import type { Stream as NodeStream } from 'node:stream'
import { afterMicrotasks, nextTick, refuseUse } from '../core.js'
import type { HttpContent } from '../http-message.js'
import { bridgeFunctions, hostModule } from './bridge.js'
import { bufferModule } from './buffer.js'
import { callableClass, codedError } from './http-incoming.js'
import type { Socket } from './socket.js'
import { streamModule } from './stream.js'

type Callback = (error?: Error | null) => void
export type HeaderValue = string | number | readonly string[]

const Stream: typeof NodeStream = streamModule
const { validateHeaderName, validateHeaderValue } = bridgeFunctions(hostModule<typeof NodeHttp>('http'), [
  'validateHeaderName',
  'validateHeaderValue',
])

export const OUTGOING = Symbol('outgoing')

interface OutgoingState {
  /** By lower-case name. */
  readonly fields: Map<string, readonly [name: string, value: HeaderValue]>
  /** The headers as they are sent, once they are fixed. */
  lines: [string, string][]
  readonly chunks: Uint8Array[]
  /** Known if the whole body is given to `end`. */
  length: number | undefined
  isFlushed: boolean
  send: ((content: HttpContent) => void) | undefined
}

export function expectOpenHead(message: HttpOutgoing, verb: string): void {
  if (message._header)
    throw codedError('ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`)
}

/** Fixes the headers, and adds the one that delimits the body. `expectsBody` is false for a GET request. */
export function closeHead(message: HttpOutgoing, firstLine: string, expectsBody: boolean): void {
  const state = message[OUTGOING]
  const { fields, length } = state
  state.lines = [...fields].flatMap(([name, [, value]]) => {
    const values = name === 'cookie' && Array.isArray(value) ? [value.join('; ')] : [value].flat()
    return values.map((each): [string, string] => [name, String(each).trim()])
  })
  if (expectsBody && !fields.has('content-length') && !fields.has('transfer-encoding'))
    state.lines.push(length === undefined ? ['transfer-encoding', 'chunked'] : ['content-length', String(length)])
  message._header = `${[firstLine, ...state.lines.map((line) => line.join(': '))].join('\r\n')}\r\n\r\n`
}

function contentOf(message: HttpOutgoing): HttpContent {
  const { lines, chunks } = message[OUTGOING]
  const declared = lines.find(([name]) => name === 'content-length')?.[1]
  const written = Buffer.concat(chunks)
  if (message._hasBody && Number(declared) > written.length)
    refuseUse(`an HTTP message ends after ${written.length} bytes, but its content-length is ${declared}`)
  const bytes = declared === undefined ? written : written.subarray(0, Number(declared))
  const body = bufferModule.isUtf8(bytes) ? bytes.toString() : new Uint8Array(bytes)
  return { headers: lines.toSorted(([a], [b]) => Number(a > b) - Number(a < b)), body: body.length > 0 ? body : null }
}

function bytesOf(chunk: unknown, encoding: unknown): Uint8Array {
  if (chunk === null) throw codedError('ERR_STREAM_NULL_VALUES', 'May not write null values to stream', TypeError)
  if (typeof chunk === 'string' || chunk instanceof Uint8Array)
    return Buffer.from(chunk as string, typeof encoding === 'string' ? (encoding as BufferEncoding) : undefined)
  const message = 'The "chunk" argument must be of type string or an instance of Buffer or Uint8Array'
  throw codedError('ERR_INVALID_ARG_TYPE', `${message}. Received type ${typeof chunk}`, TypeError)
}

/** Returns whether the message took the bytes. */
function append(message: HttpOutgoing, bytes: Uint8Array, callback: Callback | undefined): boolean {
  if (message.destroyed) {
    if (callback)
      nextTick(callback, codedError('ERR_STREAM_DESTROYED', 'Cannot call write after a stream was destroyed'))
    return false
  }
  if (message.finished) {
    const error = codedError('ERR_STREAM_WRITE_AFTER_END', 'write after end')
    nextTick(() => {
      callback?.(error)
      if (!message._closed) message.emit('error', error)
    })
    return false
  }
  if (!message._header) message._implicitHeader()
  if (message._hasBody) message[OUTGOING].chunks.push(bytes)
  return true
}

const callbackIn = (args: readonly unknown[]) => args.find((arg): arg is Callback => typeof arg === 'function')

class OutgoingMethods extends Stream {
  declare [OUTGOING]: OutgoingState
  declare socket: Socket | null
  declare finished: boolean
  declare destroyed: boolean
  declare errored: Error | null
  declare _header: string | null
  declare _hasBody: boolean
  declare _closed: boolean

  get connection(): Socket | null {
    return this.socket
  }

  set connection(socket: Socket | null) {
    this.socket = socket
  }

  get headersSent(): boolean {
    return Boolean(this._header)
  }

  get writableEnded(): boolean {
    return this.finished
  }

  get writableFinished(): boolean {
    return this[OUTGOING].isFlushed
  }

  get closed(): boolean {
    return this._closed
  }

  setHeader(name: string, value: HeaderValue): this {
    expectOpenHead(this, 'set')
    validateHeaderName(name)
    validateHeaderValue(name, value as string)
    this[OUTGOING].fields.set(name.toLowerCase(), [name, value])
    return this
  }

  setHeaders(headers: Iterable<readonly [string, HeaderValue]>): this {
    const entries = [...headers]
    for (const [name] of entries) this.removeHeader(name)
    for (const [name, value] of entries) this.appendHeader(name, value)
    return this
  }

  appendHeader(name: string, value: HeaderValue): this {
    expectOpenHead(this, 'append')
    const earlier = this[OUTGOING].fields.get(String(name).toLowerCase())
    return earlier ? this.setHeader(earlier[0], [earlier[1], value].flat() as string[]) : this.setHeader(name, value)
  }

  getHeader(name: string): HeaderValue | undefined {
    return this[OUTGOING].fields.get(name.toLowerCase())?.[1]
  }

  getHeaders(): Record<string, HeaderValue> {
    const entries = Array.from(this[OUTGOING].fields, ([name, [, value]]) => [name, value])
    return Object.setPrototypeOf(Object.fromEntries(entries), null)
  }

  getHeaderNames(): string[] {
    return [...this[OUTGOING].fields.keys()]
  }

  getRawHeaderNames(): string[] {
    return Array.from(this[OUTGOING].fields.values(), ([name]) => name)
  }

  hasHeader(name: string): boolean {
    return this[OUTGOING].fields.has(name.toLowerCase())
  }

  removeHeader(name: string): void {
    expectOpenHead(this, 'remove')
    this[OUTGOING].fields.delete(name.toLowerCase())
  }

  addTrailers(): void {
    refuseUse('HTTP trailers are not simulated: send the values as headers')
  }

  flushHeaders(): void {
    if (!this._header) this._implicitHeader()
  }

  _implicitHeader(): void {
    throw codedError('ERR_METHOD_NOT_IMPLEMENTED', 'The _implicitHeader() method is not implemented')
  }

  setTimeout(ms: number, callback?: () => void): this {
    if (callback) this.on('timeout', callback)
    this.socket?.setTimeout(ms)
    return this
  }

  cork(): void {}

  uncork(): void {}

  write(chunk: unknown, ...rest: unknown[]): boolean {
    const callback = callbackIn(rest)
    const isTaken = append(this, bytesOf(chunk, rest[0]), callback)
    if (isTaken && callback) nextTick(callback, null)
    return isTaken
  }

  end(...args: unknown[]): this {
    const [state, callback] = [this[OUTGOING], callbackIn(args)]
    const bytes = args[0] && args[0] !== callback ? bytesOf(args[0], args[1]) : undefined
    if (this.finished) {
      if (bytes !== undefined) append(this, bytes, callback)
      else if (state.isFlushed)
        callback?.(codedError('ERR_STREAM_ALREADY_FINISHED', 'Cannot call end after a stream was finished'))
      else if (callback) this.once('finish', callback)
      return this
    }
    if (!this._header) state.length = bytes?.length ?? 0
    append(this, bytes ?? new Uint8Array(), undefined)
    this.finished = true
    if (this.destroyed) return this
    if (callback) this.once('finish', callback)
    state.send?.(contentOf(this))
    afterMicrotasks(() => {
      state.isFlushed = true
      this.emit('finish')
    })
    return this
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this
    this.destroyed = true
    this.errored = error ?? null
    this.socket?.destroy(error)
    return this
  }
}

// Nothing is buffered, so a writer never waits.
Object.assign(OutgoingMethods.prototype, {
  writableLength: 0,
  writableCorked: 0,
  writableNeedDrain: false,
  writableObjectMode: false,
  writableHighWaterMark: 16_384,
})

export type HttpOutgoing = OutgoingMethods

export const OutgoingMessage = callableClass('OutgoingMessage', OutgoingMethods, (self) => {
  Reflect.apply(Stream, self, [])
  self[OUTGOING] = { fields: new Map(), lines: [], chunks: [], length: undefined, isFlushed: false, send: undefined }
  Object.assign(self, { socket: null, writable: true, finished: false, destroyed: false, errored: null })
  Object.assign(self, { _header: null, _hasBody: true, _closed: false, chunkedEncoding: false, shouldKeepAlive: true })
  // `stream.finished` recognises an outgoing message by these.
  Object.assign(self, { _defaultKeepAlive: true, _removedConnection: false, _removedContLen: false })
})

export function emitClose(message: HttpOutgoing): void {
  if (message._closed) return
  message.destroyed = true
  message._closed = true
  message.emit('close')
}
