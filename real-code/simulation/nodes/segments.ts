/**
 * The kernel messages of a connection between a program and a server. The network may reorder and duplicate them, so
 * they are numbered for each connection and direction, and the receiver restores their order. Bytes are Latin-1 text.
 */
import type { WireSegment } from '../wire.js'

interface Segment {
  /** `<life>.<number>`, unique for one client node. */
  readonly $connection: string
  readonly $sequence: number
  /** The sender closes the connection after this segment. */
  readonly $end?: true
}

export interface RequestSegment extends Segment {
  readonly type: 'request'
  /** The requests that the client wrote together. The server runs one in each step. */
  readonly $requests: readonly string[]
  /** In the first segment: the handshake, which the socket has already answered. */
  readonly $opening?: string
}

export interface ResponseSegment extends Segment {
  readonly type: 'response'
  readonly $bytes: string
  /** The number of requests that these bytes complete: 0 for a notification. */
  readonly $answers: number
}

/** The connection broke. It may overtake requests, which are then never run. */
export interface ResetMessage {
  readonly type: 'reset'
  readonly $connection: string
}

export const requestSegmentOf = ({ connection, sequence, requests, opening, isLast }: WireSegment): RequestSegment => ({
  type: 'request',
  $connection: connection,
  $sequence: sequence,
  $requests: requests,
  ...(opening !== undefined && { $opening: opening }),
  ...(isLast && { $end: true }),
})

export const isResponseSegment = (message: object): message is ResponseSegment => '$answers' in message

/** The receiving end of one connection, as JSON text: the next sequence number, then the segments that came early. */
export type Inbox = string

export const EMPTY_INBOX: Inbox = '[0]'

/** Returns the segments that can be processed now, in order. A duplicate is dropped. */
export function resequence<T extends Segment>(inbox: Inbox, segment: T): { ready: T[]; inbox: Inbox } {
  const [next, ...early] = JSON.parse(inbox) as [number, ...T[]]
  const isDuplicate = segment.$sequence < next || early.some(({ $sequence }) => $sequence === segment.$sequence)
  if (isDuplicate) return { ready: [], inbox }
  const waiting = [...early, segment].sort((a, b) => a.$sequence - b.$sequence)
  const ready = waiting.filter(({ $sequence }, i) => $sequence === next + i)
  return { ready, inbox: JSON.stringify([next + ready.length, ...waiting.slice(ready.length)]) }
}
