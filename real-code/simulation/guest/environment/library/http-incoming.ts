/** `http.IncomingMessage`, and the socket of one HTTP exchange. Messages bypass the socket, which carries no bytes. */
import type { EventEmitter } from 'node:events'
import type { Readable as NodeReadable } from 'node:stream'
import { afterMicrotasks, completeClass, isCalledByUser, refuseUse } from '../core.js'
import type { HeaderLines } from '../http-message.js'
import { hostModule } from './bridge.js'
import { readsOf } from './http-wire.js'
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
  Object.defineProperty(Class, 'name', { value: name })
  return completeClass(Class, hostModule('http')[name] as typeof Object, `http.${name}`, 'http') as never
}

/** Calls `action` whenever the user's own code adds a listener for one of `events`. Packages add them to every message. */
export function onUserListener(emitter: EventEmitter, events: readonly unknown[], action: () => void): void {
  for (const method of ['addListener', 'on', 'once', 'prependListener', 'prependOnceListener']) {
    function listen(this: object, ...args: unknown[]): unknown {
      if (events.includes(args[0]) && isCalledByUser(listen)) action()
      return Object.getPrototypeOf(emitter)[method].apply(this, args)
    }
    Object.defineProperty(emitter, method, { value: listen, configurable: true, writable: true })
  }
}

export class ExchangeSocket extends Socket {
  isReset = false

  constructor(localPort: number, remotePort: number, isSecure: boolean) {
    super()
    Object.assign(this, { localAddress: '10.0.1.1', localPort, remoteAddress: '10.0.1.2', remotePort })
    Object.assign(this, { remoteFamily: 'IPv4' }, isSecure && { encrypted: true, authorized: true })
  }

  override get pending(): boolean {
    return this.destroyed
  }

  /** Restarts the idle timeout. */
  noteActivity(): void {
    if (this.timeout) this.setTimeout(this.timeout)
  }

  override resetAndDestroy(): this {
    this.isReset = true
    return this.destroy()
  }

  /** Node's clients and servers close a connection that the other side has ended. */
  override _final(done: () => void): void {
    done()
    afterMicrotasks(() => this.destroy())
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
export function receiveHead(message: HttpIncoming, fields: object, lines: HeaderLines, joinsAll = false): void {
  Object.assign(message, { httpVersionMajor: 1, httpVersionMinor: 1, httpVersion: '1.1', upgrade: false }, fields)
  const { headers, rawHeaders } = message
  for (const [name, value] of lines) {
    rawHeaders.push(name, value)
    const earlier = Object.hasOwn(headers, name) ? headers[name] : undefined
    if (name === 'set-cookie') headers[name] = [...(earlier ?? []), value]
    else if (earlier === undefined) headers[name] = value
    else if (joinsAll || !SINGLE_HEADERS.has(name))
      headers[name] = `${earlier}${name === 'cookie' ? ';' : ','} ${value}`
  }
}

export function receiveBody(message: HttpIncoming, bytes: Uint8Array, isLast: boolean): void {
  for (const chunk of readsOf(bytes)) if (!message.destroyed) message.push(Buffer.from(chunk))
  if (message.destroyed || !isLast) return
  message.complete = true
  message.push(null)
}
