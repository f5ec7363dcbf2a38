/** The calls of a node that await their result. */
import type { WireResult } from '../../wire.js'
import { decodeValue } from '../environment/codec.js'
import {
  type HttpDisconnect,
  type HttpProgress,
  type HttpResponseData,
  isHttpProgress,
} from '../environment/http-message.js'
import type { HttpCall, HttpProgressListener } from '../environment/port.js'
import { running } from '../environment/running.js'
import { STANDING_NOTES } from '../environment/standing-notes.js'

const UNNOTICED_DISCONNECT =
  "the program abandons an HTTP request; its server is told only if it has begun to reply, or if its own code, not a package, has called on('close') or on('aborted') or has read request.signal"

/** Takes back the request of a call, if the current step has made it. Returns whether it did. */
type Retraction = () => boolean
type Sender = (to: string, method: string, args: readonly unknown[], id?: string) => Retraction

interface PendingCall {
  resolve(value: unknown): void
  reject(error: unknown): void
  advance?(progress: HttpProgress): void
}

export class OutgoingCalls {
  count = 0
  private readonly pending = new Map<string, PendingCall>()
  /** The HTTP requests of this step whose bytes Node would not have written yet. */
  private readonly unwritten = new Set<Retraction>()

  constructor(
    private readonly life: number,
    private readonly send: Sender,
  ) {}

  get pendingCount(): number {
    return this.pending.size
  }

  beginStep(): void {
    this.unwritten.clear()
  }

  /** A process that exits takes its unwritten requests with it. */
  retractUnwritten(): void {
    for (const retract of this.unwritten) retract()
  }

  call(to: string, method: string, args: readonly unknown[]): Promise<unknown> {
    const id = this.nextId()
    this.send(to, method, args, id)
    return new Promise((resolve, reject) => this.pending.set(id, { resolve, reject }))
  }

  request(to: string, request: unknown, onProgress: HttpProgressListener): HttpCall {
    const id = this.nextId()
    const retract = this.send(to, 'fetch', [request], id)
    running.host.noteAssumption(STANDING_NOTES.HTTP)
    this.unwritten.add(retract)
    let latest: HttpProgress | undefined
    let isAbandoned = false
    const disconnect = ({ server }: HttpProgress) =>
      this.send(server, 'fetch', [{ kind: 'http disconnect', call: id } satisfies HttpDisconnect])
    const advance = (progress: HttpProgress): void => {
      if (isAbandoned && latest === undefined) disconnect(progress)
      if (progress.sequence <= (latest?.sequence ?? 0)) return
      latest = progress
      if (!isAbandoned && progress.response !== undefined) onProgress(progress.response)
    }
    const reply = new Promise<HttpResponseData>((resolve, reject) => {
      const fail = (error: unknown): void => {
        // A reset may come from the network, and then the server sees it too.
        if (!isAbandoned && latest !== undefined && 'syscall' in Object(error)) disconnect(latest)
        reject(error)
      }
      this.pending.set(id, { resolve, reject: fail, advance })
    })
    const abandon = (): void => {
      if (isAbandoned || !this.pending.has(id)) return
      isAbandoned = true
      if (this.unwritten.delete(retract) && retract()) this.pending.delete(id)
      else if (latest !== undefined) disconnect(latest)
      else running.host.noteAssumption(UNNOTICED_DISCONNECT)
    }
    return { reply, abandon, markWritten: () => void this.unwritten.delete(retract) }
  }

  receive(id: string, result: WireResult): void {
    const call = this.pending.get(id)
    const value = decodeValue('error' in result ? result.error : result.value)
    if (isHttpProgress(value)) {
      call?.advance?.(value)
      return
    }
    this.pending.delete(id)
    call?.['error' in result ? 'reject' : 'resolve'](value)
  }

  /** The id includes the life, so that a late reply cannot answer a call made after a restart. */
  private nextId(): string {
    return `${this.life}.${++this.count}`
  }
}
