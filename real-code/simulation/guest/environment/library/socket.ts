/**
 * `net.Socket`, for clients of the servers of a simulation. It answers the handshake itself, once the microtasks of the
 * current step are done. With `driverTimers`, it first waits for a task of the thread pool, like Node's lookup of the host.
 */
import type { Duplex as NodeDuplex } from 'node:stream'
import {
  afterMicrotasks,
  bindContext,
  completeClass,
  finishInPool,
  refuseUse,
  running,
  STANDING_NOTES,
  TIMER_FUNCTIONS,
} from '../core.js'
import type { Dialect } from '../dialect.js'
import type { ClientConnection } from '../port.js'
import type { Timeout } from '../timers.js'
import { hostModule } from './bridge.js'
import { addressOf, resolveServer } from './dns.js'
import { PostgresDialect } from './postgres-dialect.js'
import { RedisDialect } from './redis-dialect.js'
import { streamModule } from './stream.js'

type Callback = (error?: Error | null) => void

interface SocketOptions {
  readonly host?: string | undefined
  readonly port?: unknown
  readonly path?: string
  readonly timeout?: number
  readonly signal?: AbortSignal
  readonly allowHalfOpen?: boolean
  readonly onread?: { buffer: Uint8Array | (() => Uint8Array); callback(length: number, buffer: Uint8Array): unknown }
}

const Duplex: typeof NodeDuplex = streamModule.Duplex
const LOCAL_ADDRESS = { address: '10.0.1.1', family: 'IPv4', port: 49152 }

function optionsOf([first, second]: readonly unknown[]): SocketOptions {
  if (typeof first === 'object' && first !== null) return first
  if (typeof first === 'string' && Number.isNaN(Number(first))) return { path: first }
  return { port: first, host: typeof second === 'string' ? second : undefined }
}

const systemError = (message: string, code: string, errno: number, syscall: string): Error =>
  Object.assign(new Error(message), { errno, code, syscall })

export class Socket extends Duplex {
  connecting = false
  bytesRead = 0
  bytesWritten = 0
  timeout: number | undefined
  remoteAddress: string | undefined
  remotePort: number | undefined
  remoteFamily: string | undefined
  localAddress: string | undefined
  localPort: number | undefined
  readonly #onread: SocketOptions['onread']
  #link: { connection: ClientConnection; dialect: Dialect } | undefined
  /** Written bytes that are not yet a whole request. */
  #partial = ''
  #idleTimer: Timeout | undefined

  constructor({ allowHalfOpen = false, signal, onread }: SocketOptions = {}) {
    super({ allowHalfOpen, emitClose: false, ...(signal && { signal }) })
    this.#onread = onread
  }

  get pending(): boolean {
    return this.#link === undefined || this.connecting
  }

  get bufferSize(): number {
    return this.writableLength
  }

  get localFamily(): string | undefined {
    return this.localAddress && LOCAL_ADDRESS.family
  }

  get readyState(): string {
    if (this.connecting) return 'opening'
    if (this.readable) return this.writable ? 'open' : 'readOnly'
    return this.writable ? 'writeOnly' : 'closed'
  }

  connect(...args: unknown[]): this {
    const { host, port, path } = optionsOf(args)
    const server = resolveServer(path || host || 'localhost', path ? undefined : port)
    if (this.#link !== undefined && !this.destroyed)
      refuseUse('connecting a socket that is still open is not simulated')
    if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy()
    if (typeof args.at(-1) === 'function') this.once('connect', args.at(-1) as Callback)
    const dialect = new (server.protocol === 'redis' ? RedisDialect : PostgresDialect)(server.node, server.version)
    const connection = running.node.connect(server.node, addressOf(server, host || 'localhost', port), {
      receive: bindContext((bytes: string) => this.#receive(bytes)),
      reject: (request) => this.#receive(dialect.rejectionOf(request)),
      end: bindContext(() => {
        this.push(null)
        this.read(0)
      }),
      reset: bindContext(() => this.destroy(systemError('read ECONNRESET', 'ECONNRESET', -104, 'read'))),
    })
    this.#link = connection && { connection, dialect }
    this.#partial = ''
    this.connecting = true
    const finish = running.node.delaysConnections() ? finishInPool : afterMicrotasks
    finish(() => {
      if (this.destroyed) return
      this.connecting = false
      if (connection === undefined) {
        const error = systemError(`connect ECONNREFUSED ${server.ip}:${port}`, 'ECONNREFUSED', -111, 'connect')
        return void this.destroy(Object.assign(error, { address: server.ip, port: Number(port) }))
      }
      Object.assign(this, { remoteAddress: server.ip, remotePort: Number(port), remoteFamily: 'IPv4' })
      Object.assign(this, { localAddress: LOCAL_ADDRESS.address, localPort: LOCAL_ADDRESS.port })
      this.emit('connect')
      this.emit('ready')
    })
    return this
  }

  setTimeout(ms: number, callback?: Callback): this {
    this.timeout = ms
    this.#idleTimer?.close()
    this.#idleTimer = ms > 0 && !this.destroyed ? TIMER_FUNCTIONS.setTimeout(() => this.emit('timeout'), ms) : undefined
    if (callback !== undefined) this[ms > 0 ? 'once' : 'removeListener']('timeout', callback)
    return this
  }

  address(): object {
    return this.pending ? {} : { ...LOCAL_ADDRESS }
  }

  destroySoon(): void {
    this.end(() => this.destroy())
  }

  resetAndDestroy(): this {
    return this.destroy()
  }

  override _read(): void {}

  override _writev(chunks: { chunk: Buffer }[], done: Callback): void {
    if (this.connecting) return void this.once('connect', () => this._writev(chunks, done))
    if (this.#link === undefined)
      return void done(Object.assign(new Error('Socket is closed'), { code: 'ERR_SOCKET_CLOSED' }))
    const bytes = chunks.map(({ chunk }) => chunk.toString('latin1')).join('')
    this.bytesWritten += bytes.length
    this.#partial += bytes
    this.#idleTimer?.refresh()
    this.#sendUnits(this.#link.connection, this.#link.dialect)
    done()
  }

  override _final(done: Callback): void {
    if (this.connecting) return void this.once('connect', () => this._final(done))
    this.#link?.connection.end()
    done()
  }

  override _destroy(error: Error | null, done: Callback): void {
    this.connecting = false
    this.#idleTimer?.close()
    this.#link?.connection.close()
    this.#link = undefined
    done(error)
    afterMicrotasks(() => this.emit('close', Boolean(error)))
  }

  #sendUnits(connection: ClientConnection, dialect: Dialect): void {
    while (this.#partial !== '') {
      const unit = dialect.next(this.#partial)
      if (unit === undefined) return
      const { length, reply, isForwarded, forwarded, isRequest, isLast } = unit
      const bytes = this.#partial.slice(0, length)
      this.#partial = this.#partial.slice(length)
      if (reply !== undefined) connection.handshake(isForwarded ? (forwarded ?? bytes) : '', reply)
      if (isRequest) connection.request(bytes)
      if (isLast) connection.end()
    }
  }

  #receive(text: string): void {
    const bytes = Buffer.from(text, 'latin1')
    this.#link?.dialect.observe?.(text)
    this.bytesRead += bytes.length
    this.#idleTimer?.refresh()
    if (this.#onread === undefined) return void this.push(bytes)
    const { buffer, callback } = this.#onread
    for (let at = 0; at < bytes.length && !this.destroyed;) {
      const target = typeof buffer === 'function' ? buffer() : buffer
      const length = bytes.copy(target, 0, at)
      at += length
      callback.call(this, length, target)
    }
  }
}

for (const name of ['ref', 'unref', 'setKeepAlive', 'setNoDelay'])
  Object.defineProperty(Socket.prototype, name, {
    configurable: true,
    writable: true,
    value(this: Socket) {
      return this
    },
  })
completeClass(Socket, hostModule('net').Socket as typeof Object, 'net.Socket', 'net')

export function connectSocket(...args: unknown[]): Socket {
  const options = optionsOf(args)
  const socket = new Socket(options)
  if (options.timeout) socket.setTimeout(options.timeout)
  return socket.connect(...args)
}

/** `tls.connect`. The bytes never leave the simulation, so they stay plain, and the handshake always succeeds. */
export function connectSecurely(...args: unknown[]): Socket {
  const given = (args.find((arg) => typeof arg === 'object') as { socket?: unknown } | undefined)?.socket
  if (given !== undefined && !(given instanceof Socket)) refuseUse('TLS over a stream is not simulated', 'tls')
  const socket = given ?? connectSocket(...args.filter((arg) => typeof arg !== 'function'))
  running.host.noteAssumption(STANDING_NOTES.TLS)
  Object.assign(socket, { encrypted: true, authorized: true, authorizationError: null })
  if (typeof args.at(-1) === 'function') socket.once('secureConnect', args.at(-1) as Callback)
  const finish = () => void socket.emit('secureConnect')
  if (socket.connecting) socket.once('ready', finish)
  else afterMicrotasks(() => socket.destroyed || finish())
  return socket
}
