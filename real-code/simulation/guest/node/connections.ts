/** The open connections of one node to the servers of the simulation. */
import type { NodeInput, WireConnection, WireSegment } from '../../wire.js'
import type { ClientConnection, ConnectionListener } from '../environment/port.js'
import { afterMicrotasks } from '../environment/tasks.js'

type ConnectionInput = Extract<NodeInput, { connection: string }>

/** The node's list of outgoing messages. */
export interface SegmentOutlet {
  emit(segment: WireSegment): void
  /** Whether the segment is the latest effect of the current step, so that adding to it keeps the program's order. */
  isLatest(segment: WireSegment): boolean
}

export class SimulatedConnection implements ClientConnection {
  private opening = ''
  private latest: WireSegment | undefined
  /** The requests without a reply, oldest first. */
  private readonly unanswered: string[] = []
  private hasEnded = false
  private isOpen = true

  constructor(
    private readonly id: string,
    private readonly to: string,
    private readonly address: string,
    private readonly listener: ConnectionListener,
    private readonly outlet: SegmentOutlet,
    private readonly onClose: () => void,
  ) {}

  describe(): WireConnection {
    return { id: this.id, to: this.to, unanswered: this.unanswered.length, isUsed: this.latest !== undefined }
  }

  handshake(bytes: string, reply: string): void {
    this.opening += bytes
    afterMicrotasks(() => this.isOpen && this.listener.receive(reply))
  }

  request(bytes: string): void {
    if (this.hasEnded || !this.isOpen) return
    this.unanswered.push(bytes)
    this.segment().requests.push(bytes)
  }

  end(): void {
    this.sendEnd()
    afterMicrotasks(() => this.unanswered.length === 0 && this.finish('end'))
  }

  close(): void {
    this.sendEnd()
    this.isOpen = false
    this.onClose()
  }

  apply(input: ConnectionInput): void {
    if (input.kind === 'reset') this.finish('reset')
    else if (input.kind === 'rejection') this.listener.reject(this.unanswered.shift() ?? '')
    else {
      this.unanswered.splice(0, input.answers)
      if (input.bytes !== '') this.listener.receive(input.bytes)
      if (!input.isLast && !(this.hasEnded && this.unanswered.length === 0)) return
      this.hasEnded = true
      afterMicrotasks(() => this.finish('end'))
    }
  }

  private finish(event: 'end' | 'reset'): void {
    if (!this.isOpen) return
    this.hasEnded = true
    this.close()
    this.listener[event]()
  }

  /** The server does not know a connection that has sent no request. */
  private sendEnd(): void {
    if (!this.hasEnded && this.latest !== undefined) this.segment().isLast = true
    this.hasEnded = true
  }

  private segment(): WireSegment {
    const { latest, id: connection, to, address, opening, outlet } = this
    if (latest !== undefined && outlet.isLatest(latest)) return latest
    const position = latest === undefined ? { sequence: 0, opening, address } : { sequence: latest.sequence + 1 }
    this.latest = { kind: 'segment', to, connection, ...position, requests: [] }
    outlet.emit(this.latest)
    return this.latest
  }
}
