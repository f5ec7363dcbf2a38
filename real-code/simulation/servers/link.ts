/** A connection to a private server, whose received bytes collect in a buffer. */
import { connect, type Socket } from 'node:net'
import { LOOPBACK } from '../../../real-systems/servers/index.js'
import { ServerRefusal } from './driver.js'

const EMPTY = Buffer.alloc(0)

export class Link {
  /** What has arrived and has not been taken. */
  bytes: Buffer = EMPTY
  isClosed = false
  private wake: (() => void) | undefined

  private constructor(private readonly socket: Socket) {
    socket.on('data', (chunk: Buffer) => {
      this.bytes = this.bytes.length === 0 ? chunk : Buffer.concat([this.bytes, chunk])
      this.wake?.()
    })
    socket.on('close', () => {
      this.isClosed = true
      this.wake?.()
    })
  }

  static open(port: number): Promise<Link> {
    return new Promise((resolve, reject) => {
      const socket = connect({ port, host: LOOPBACK, noDelay: true })
      socket.on('error', reject).once('connect', () => resolve(new Link(socket)))
    })
  }

  write(bytes: Buffer): void {
    this.socket.write(bytes)
  }

  take(length = this.bytes.length): Buffer {
    const taken = this.bytes.subarray(0, length)
    this.bytes = this.bytes.subarray(length)
    return taken
  }

  /** Waits for more bytes, or for `timeoutMs`. Resolves with whether any may have arrived. */
  arrival(timeoutMs?: number): Promise<boolean> {
    if (this.isClosed) return Promise.reject(new ServerRefusal('the server closed a connection unexpectedly'))
    return new Promise((resolve) => {
      const timer = timeoutMs === undefined ? undefined : setTimeout(resolve, timeoutMs, false)
      this.wake = () => {
        clearTimeout(timer)
        resolve(true)
      }
    })
  }

  close(): void {
    this.socket.destroy()
  }
}
