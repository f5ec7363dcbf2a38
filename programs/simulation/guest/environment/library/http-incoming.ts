/** `http.IncomingMessage`, and the socket of one HTTP exchange. Messages travel whole, so the socket carries no bytes. */
import type { Readable as NodeReadable } from 'node:stream'
import { refuseUse } from '../core.js'
import type { HttpContent } from '../http-message.js'
import { Socket } from './socket.js'
import { streamModule } from './stream.js'

const Readable: typeof NodeReadable = streamModule.Readable

/** Node keeps only the first value of these. */
const SINGLE_HEADERS = new Set(
  `age authorization content-length content-type etag expires from host if-modified-since if-unmodified-since last-modified
  location max-forwards proxy-authorization referer retry-after server user-agent`.split(/\s+/),
)

export const codedError = (code: string, message: string, Class: ErrorConstructor = Error): Error =>
  Object.assign(new Class(message), { code })

export type CallableClass<T, Args extends unknown[]> = { new (...args: Args): T; readonly prototype: T }

/** Node's HTTP classes are plain functions, which packages subclass with `Class.call(this)`. */
export function callableClass<T extends object, Args extends unknown[]>(
  name: string,
  methods: { readonly prototype: T },
  initialise: (self: T, ...args: Args) => void,
): CallableClass<T, Args> {
  function Class(this: T | undefined, ...args: Args): T {
    const self: T = this instanceof Class ? this! : Object.create(methods.prototype)
    initialise(self, ...args)
    return self
  }
  Class.prototype = Object.assign(methods.prototype, { constructor: Class })
  Object.setPrototypeOf(Class, Object.getPrototypeOf(methods.prototype).constructor)
  return Object.defineProperty(Class, 'name', { value: name }) as never
}

export class ExchangeSocket extends Socket {
  constructor(localPort: number, remotePort: number, isSecure: boolean) {
    super()
    Object.assign(this, { localAddress: '10.0.1.1', localPort, remoteAddress: '10.0.1.2', remotePort })
    Object.assign(this, { remoteFamily: 'IPv4' }, isSecure && { encrypted: true, authorized: true })
  }

  override get pending(): boolean {
    return this.destroyed
  }

  override _writev(): void {
    refuseUse('writing to the socket of an HTTP message is not simulated: write to the request or the response')
  }
}

class IncomingMethods extends Readable {
  declare socket: Socket
  declare headers: Record<string, string | string[]>
  declare rawHeaders: string[]
  declare method: string | null
  declare complete: boolean
  declare aborted: boolean

  get connection(): Socket {
    return this.socket
  }

  set connection(socket: Socket) {
    this.socket = socket
  }

  get headersDistinct(): Record<string, string[]> {
    const distinct: Record<string, string[]> = Object.create(null)
    for (let i = 0; i < this.rawHeaders.length; i += 2) {
      const name = this.rawHeaders[i]!.toLowerCase()
      distinct[name] = [...(distinct[name] ?? []), this.rawHeaders[i + 1]!]
    }
    return distinct
  }

  setTimeout(ms: number, callback?: () => void): this {
    if (callback) this.on('timeout', callback)
    this.socket.setTimeout(ms)
    return this
  }

  override _read(): void {}

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.readableEnded || !this.complete) {
      this.aborted = true
      this.emit('aborted')
      this.socket?.destroy?.(error ?? undefined)
    }
    process.nextTick(done, this.listenerCount('error') === 0 ? null : error)
  }
}

export type HttpIncoming = IncomingMethods

export const IncomingMessage = callableClass('IncomingMessage', IncomingMethods, (self, socket: Socket) => {
  Reflect.apply(Readable, self, [])
  Object.assign(self, { socket, client: socket, httpVersionMajor: null, httpVersionMinor: null, httpVersion: null })
  Object.assign(self, { headers: {}, rawHeaders: [], trailers: {}, rawTrailers: [], complete: false, aborted: false })
  Object.assign(self, { upgrade: null, url: '', method: null, statusCode: null, statusMessage: null })
})

/** Sets what Node's parser knows before it emits the message. */
export function receiveHead(message: HttpIncoming, fields: object, lines: HttpContent['headers']): void {
  Object.assign(message, { httpVersionMajor: 1, httpVersionMinor: 1, httpVersion: '1.1', upgrade: false }, fields)
  const { headers, rawHeaders } = message
  for (const [name, value] of lines) {
    rawHeaders.push(name, value)
    const earlier = Object.hasOwn(headers, name) ? headers[name] : undefined
    if (name === 'set-cookie') headers[name] = [...(earlier ?? []), value]
    else if (earlier === undefined) headers[name] = value
    else if (!SINGLE_HEADERS.has(name)) headers[name] = `${earlier}${name === 'cookie' ? ';' : ','} ${value}`
  }
}

export function receiveBody(message: HttpIncoming, body: HttpContent['body']): void {
  if (message.destroyed) return
  if (body !== null && body.length > 0) message.push(Buffer.from(body as string))
  message.complete = true
  message.push(null)
}
