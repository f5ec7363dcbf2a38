/** `http.OutgoingMessage`: collects the headers and the body of a request or a response, and passes them on when Node writes them. */
import type * as NodeHttp from 'node:http'
import type * as NodeStreams from 'node:stream'
import { afterMicrotasks, nextTick, refuseUse } from '../core.js'
import type { HeaderLines } from '../http-message.js'
import { bridgeFunctions, hostModule } from './bridge.js'
import { callableClass, codedError } from './http-incoming.js'
import { declaredLengthOf, expectDeclaredLength, hasHeader, sortHeaders } from './http-wire.js'
import type { Socket } from './socket.js'
import { streamModule } from './stream.js'

type Callback = (error?: Error | null) => void
export type HeaderValue = string | number | readonly string[]
type HeaderPair = readonly [name: string, value: HeaderValue]
export type HeaderList = Readonly<Record<string, HeaderValue>> | readonly (HeaderValue | readonly HeaderValue[])[]

const HIGH_WATER_MARK = hostModule<typeof NodeStreams>('stream').getDefaultHighWaterMark(false)
const Stream: typeof NodeStreams.Stream = streamModule
const { validateHeaderName, validateHeaderValue } = bridgeFunctions(hostModule<typeof NodeHttp>('http'), [
  'validateHeaderName',
  'validateHeaderValue',
])

export const OUTGOING = Symbol('outgoing')

interface OutgoingState {
  /** By lower-case name. */
  readonly fields: Map<string, HeaderPair>
  /** Whether a header has ever been set. */
  hasFields: boolean
  /** The headers as they are sent, once they are fixed. */
  lines: HeaderLines
  readonly chunks: Uint8Array[]
  writtenLength: number
  /** The bytes that count towards the high-water mark. */
  bufferedLength: number
  needsDrain: boolean
  corks: number
  /** Known if the whole body is given to `end`. */
  length: number | undefined
  /** Whether the headers have left, or leave with the next flush. */
  isHeadWritten: boolean
  isFlushScheduled: boolean
  /** The length of the body at the last flush. */
  flushedLength: number | undefined
  /** Whether the body ends only with `end`, and not after a known length. */
  isOpenEnded: boolean
  rejectsBodyWrites: boolean
  /** Gets all bytes so far, whenever there are new ones. `isComplete` says that the receiver expects no more. */
  send: ((headers: HeaderLines, bytes: Uint8Array, isComplete: boolean) => void) | undefined
}

/** Accepts an object, a list of pairs, or a list of names and values in turn. */
export function pairsOf(headers: HeaderList): HeaderPair[] {
  if (!Array.isArray(headers)) return Object.entries(headers) as HeaderPair[]
  if (Array.isArray(headers[0])) return headers
  if (headers.length % 2 !== 0)
    throw codedError('ERR_INVALID_ARG_VALUE', "The argument 'headers' is invalid", TypeError)
  return headers.flatMap((name, i): HeaderPair[] => (i % 2 === 0 ? [[name, headers[i + 1]]] : []))
}

export function validatedPairsOf(headers: HeaderList): HeaderPair[] {
  const pairs = pairsOf(headers)
  for (const [name, value] of pairs) {
    validateHeaderName(name)
    validateHeaderValue(name, value as string)
  }
  return pairs
}

export function expectOpenHead(message: HttpOutgoing, verb: string): void {
  if (message._header)
    throw codedError('ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`)
}

/** Fixes the headers, and adds the one that delimits the body. `expectsBody` is false for a GET request. */
export function closeHead(message: HttpOutgoing, firstLine: string, expectsBody: boolean, given?: HeaderPair[]): void {
  const state = message[OUTGOING]
  const lines = (given ?? [...state.fields.values()]).flatMap(([rawName, value]) => {
    const name = rawName.toLowerCase()
    const values = name === 'cookie' && Array.isArray(value) ? [value.join('; ')] : [value].flat()
    return values.map((each): [string, string] => [name, String(each).trim()])
  })
  const hasLength = hasHeader(lines, 'content-length')
  if (expectsBody && !hasLength && !hasHeader(lines, 'transfer-encoding')) {
    const length = message._removedContLen ? undefined : state.length
    lines.push(length === undefined ? ['transfer-encoding', 'chunked'] : ['content-length', String(length)])
  }
  state.lines = sortHeaders(lines)
  state.isOpenEnded = message._hasBody && hasHeader(lines, 'transfer-encoding')
  message._header = `${[firstLine, ...lines.map((line) => line.join(': '))].join('\r\n')}\r\n\r\n`
}

function flush(message: HttpOutgoing): void {
  const state = message[OUTGOING]
  const { lines, writtenLength, isOpenEnded } = state
  if (message.destroyed || (state.flushedLength === writtenLength && !(isOpenEnded && message.finished))) return
  const declared = message._hasBody ? (declaredLengthOf(lines) ?? 0) : 0
  state.isHeadWritten = true
  if (state.corks > 0 && !message.finished) return
  state.flushedLength = writtenLength
  state.send?.(lines, Buffer.concat(state.chunks), message.finished || !(isOpenEnded || declared > writtenLength))
}

/** Node corks the socket until the next tick, so a message that is destroyed before then sends nothing. */
function scheduleFlush(message: HttpOutgoing): void {
  const state = message[OUTGOING]
  if (state.isFlushScheduled) return
  state.isHeadWritten = true
  state.isFlushScheduled = true
  nextTick(() => {
    state.isFlushScheduled = false
    if (!message.finished) flush(message)
    afterMicrotasks(() => {
      const wasFull = message.writableNeedDrain
      Object.assign(state, { bufferedLength: 0, needsDrain: false })
      if (wasFull) message.emit('drain')
    })
  })
}

function expectStrictLength(message: HttpOutgoing, added: number, isLast: boolean): void {
  const { lines, writtenLength } = message[OUTGOING]
  const [declared, length] = [declaredLengthOf(lines), writtenLength + added]
  if (!message.strictContentLength || !message._hasBody || declared === undefined) return
  if (length > declared || (isLast && length < declared))
    throw codedError(
      'ERR_HTTP_CONTENT_LENGTH_MISMATCH',
      `Response body's content-length of ${length} byte(s) does not match the content-length of ${declared} byte(s) set in header`,
    )
}

function bytesOf(chunk: unknown, encoding: unknown): Uint8Array {
  if (chunk === null) throw codedError('ERR_STREAM_NULL_VALUES', 'May not write null values to stream', TypeError)
  if (typeof chunk === 'string' || chunk instanceof Uint8Array)
    return Buffer.from(chunk as string, typeof encoding === 'string' ? (encoding as BufferEncoding) : undefined)
  const message = 'The "chunk" argument must be of type string or an instance of Buffer or Uint8Array'
  throw codedError('ERR_INVALID_ARG_TYPE', `${message}. Received type ${typeof chunk}`, TypeError)
}

/** Returns whether the message took the bytes. */
function append(message: HttpOutgoing, bytes: Uint8Array, callback: Callback | undefined, isLast: boolean): boolean {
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
  // Node learns the length only when it fixes the headers, so it does not check a write that fixes them.
  if (!isLast) expectStrictLength(message, bytes.length, false)
  if (!message._header) message._implicitHeader()
  if (isLast) expectStrictLength(message, bytes.length, true)
  const state = message[OUTGOING]
  if (message._hasBody) {
    state.chunks.push(bytes)
    state.writtenLength += bytes.length
  } else if (state.rejectsBodyWrites && bytes.length > 0)
    throw codedError(
      'ERR_HTTP_BODY_NOT_ALLOWED',
      'Adding content for this request method or response status is not allowed.',
    )
  return true
}

const isConnecting = ({ socket }: HttpOutgoing): boolean => socket?.connecting === true

function afterWrite(message: HttpOutgoing, callback: () => void): void {
  if (isConnecting(message)) message.socket!.once('ready', () => afterMicrotasks(callback))
  else afterMicrotasks(callback)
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
  declare _removedContLen: boolean
  declare strictContentLength: boolean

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
    return this.finished && !isConnecting(this)
  }

  get writableLength(): number {
    return this[OUTGOING].bufferedLength
  }

  get writableNeedDrain(): boolean {
    return this[OUTGOING].needsDrain && !this.destroyed && !this.finished
  }

  get closed(): boolean {
    return this._closed
  }

  setHeader(name: string, value: HeaderValue): this {
    expectOpenHead(this, 'set')
    validateHeaderName(name)
    validateHeaderValue(name, value as string)
    this[OUTGOING].fields.set(name.toLowerCase(), [name, value])
    this[OUTGOING].hasFields = true
    return this
  }

  setHeaders(headers: Iterable<readonly [string, HeaderValue]>): this {
    expectOpenHead(this, 'set')
    if (typeof Object(headers).get !== 'function')
      throw codedError(
        'ERR_INVALID_ARG_TYPE',
        'The "headers" argument must be an instance of Headers or Map',
        TypeError,
      )
    const cookies: HeaderValue[] = []
    for (const [name, value] of headers)
      if (name === 'set-cookie') cookies.push(value)
      else this.setHeader(name, value)
    if (cookies.length > 0) this.setHeader('set-cookie', cookies.flat() as string[])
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
    this._removedContLen ||= name.toLowerCase() === 'content-length'
  }

  addTrailers(): void {
    refuseUse('HTTP trailers are not simulated: send the values as headers')
  }

  flushHeaders(): void {
    if (!this._header) this._implicitHeader()
    if (!this.finished && !this[OUTGOING].isFlushScheduled) flush(this)
  }

  _implicitHeader(): void {
    throw codedError('ERR_METHOD_NOT_IMPLEMENTED', 'The _implicitHeader() method is not implemented')
  }

  setTimeout(ms: number, callback?: () => void): this {
    if (callback) this.on('timeout', callback)
    this.socket?.setTimeout(ms)
    return this
  }

  cork(): void {
    this[OUTGOING].corks++
  }

  uncork(): void {
    const state = this[OUTGOING]
    if (state.corks > 0 && --state.corks === 0 && state.isHeadWritten) flush(this)
  }

  write(chunk: unknown, ...rest: unknown[]): boolean {
    const [state, callback, bytes] = [this[OUTGOING], callbackIn(rest), bytesOf(chunk, rest[0])]
    if (!append(this, bytes, callback, false)) return false
    if (this._hasBody) {
      scheduleFlush(this)
      state.bufferedLength += bytes.length
      state.needsDrain ||= state.bufferedLength >= HIGH_WATER_MARK
    }
    if (callback) afterWrite(this, () => callback(null))
    return !state.needsDrain
  }

  end(...args: unknown[]): this {
    const [state, callback] = [this[OUTGOING], callbackIn(args)]
    const bytes = args[0] && args[0] !== callback ? bytesOf(args[0], args[1]) : undefined
    if (this.finished) {
      if (bytes !== undefined) append(this, bytes, callback, true)
      else if (this.writableFinished)
        callback?.(codedError('ERR_STREAM_ALREADY_FINISHED', 'Cannot call end after a stream was finished'))
      else if (callback) this.once('finish', callback)
      return this
    }
    if (!this._header) state.length = bytes?.length ?? 0
    append(this, bytes ?? new Uint8Array(), undefined, true)
    this.finished = true
    if (this.destroyed || this.socket?.destroyed) return this
    if (callback) this.prependOnceListener('finish', callback)
    if (this._hasBody && state.send && !state.isOpenEnded) expectDeclaredLength(state.lines, state.writtenLength)
    flush(this)
    afterWrite(this, () => this.emit('finish'))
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

Object.assign(OutgoingMethods.prototype, {
  writableCorked: 0,
  writableObjectMode: false,
  writableHighWaterMark: HIGH_WATER_MARK,
})

export type HttpOutgoing = OutgoingMethods

export const OutgoingMessage = callableClass('OutgoingMessage', OutgoingMethods, (self) => {
  Reflect.apply(Stream, self, [])
  self[OUTGOING] = {
    fields: new Map(),
    hasFields: false,
    lines: [],
    chunks: [],
    writtenLength: 0,
    bufferedLength: 0,
    needsDrain: false,
    corks: 0,
    length: undefined,
    isHeadWritten: false,
    isFlushScheduled: false,
    flushedLength: undefined,
    isOpenEnded: false,
    rejectsBodyWrites: false,
    send: undefined,
  }
  Object.assign(self, { socket: null, writable: true, finished: false, destroyed: false, errored: null })
  Object.assign(self, { _header: null, _hasBody: true, _closed: false, chunkedEncoding: false, shouldKeepAlive: true })
  // `stream.finished` recognises an outgoing message by these.
  Object.assign(self, { _defaultKeepAlive: true, _removedConnection: false, _removedContLen: false })
  self.strictContentLength = false
})

export function emitClose(message: HttpOutgoing): void {
  if (message._closed) return
  message.destroyed = true
  message._closed = true
  message.emit('close')
}
